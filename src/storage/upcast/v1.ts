/**
 * Converts records from format 1, which Moveout 1.0.0 wrote, to format 2.
 *
 * The formats differ in their names, and format 1 has sentences where format 2 has codes.
 * Each event becomes exactly one event, because cursors and
 * the buttons of posted cards refer to events by position. Nothing is validated here: unexpected
 * input passes through unchanged, and the record's schema rejects it afterward.
 */

type Upcast = (value: unknown) => unknown;

/** For each format 1 field: its new name, a conversion of its value, or both. Other fields are copied. */
type FieldChanges = Readonly<Record<string, string | Upcast | readonly [name: string, convert: Upcast]>>;

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function mapFields(changes: FieldChanges): Upcast {
  const changesByName = new Map(Object.entries(changes));
  const convertField = ([name, value]: [string, unknown]): [string, unknown] => {
    const change = changesByName.get(name) ?? name;
    if (typeof change === 'string') return [change, value];
    if (typeof change === 'function') return [name, change(value)];
    const [newName, convert] = change;
    return [newName, convert(value)];
  };
  return (value) => (isObject(value) ? Object.fromEntries(Object.entries(value).map(convertField)) : value);
}

function mapLiterals(literals: Readonly<Record<string, string>>): Upcast {
  const replacements = new Map<unknown, string>(Object.entries(literals));
  return (value) => replacements.get(value) ?? value;
}

function mapItems(convert: Upcast): Upcast {
  return (value) => (Array.isArray(value) ? value.map(convert) : value);
}

function mapValues(convert: Upcast): Upcast {
  return (value) =>
    isObject(value)
      ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, convert(item)]))
      : value;
}

const upcastLocation = mapLiterals({ old: 'source', new: 'target', neither: 'none', elsewhere: 'other' });

const toLegacyCode: Upcast = (value) =>
  typeof value === 'string' ? { code: 'legacy', detail: value } : value;

const toLegacyFailure: Upcast = (value) =>
  typeof value === 'string' ? { cause: toLegacyCode(value) } : value;

const upcastFailure = mapFields({
  message: ['cause', toLegacyCode],
  kind: mapLiterals({
    'login refused': 'login-rejected',
    'no permission': 'permission-denied',
    'not found': 'not-found',
    'metadata cluster': 'metadata-cluster',
    'record exists': 'record-exists',
    'primary first': 'primary-first',
    'still managed': 'still-managed',
    'other place': 'idc-mismatch',
    'wrong password': 'wrong-password',
    'wrong proxyro password': 'wrong-proxyro-password',
    'wrong credential': 'wrong-ssh-credential',
    'cannot decrypt': 'decryption-failed',
    'clocks differ': 'clock-skew',
    'host check failed': 'host-check-failed',
    'no backup strategy': 'no-backup-strategy',
  }),
});

const upcastClusterSpec = mapFields({
  deleteHosts: 'hostsToDelete',
  keepHosts: 'retainedHosts',
  warnings: mapItems(toLegacyCode),
});

const upcastRequestSpec = mapFields({
  ask: 'approvers',
  neededApprovals: 'requiredApprovals',
  start: mapFields({ kind: mapLiterals({ 'when approved': 'on-approval' }) }),
  ocp: 'source',
  to: 'target',
  parts: ['migrations', mapItems(mapItems(upcastClusterSpec))],
  leftOut: ['excluded', mapItems(mapFields({ why: ['reason', toLegacyFailure] }))],
});

const upcastEventType = mapLiterals({
  waits: 'scheduled',
  began: 'started',
  delivered: 'credentials-delivered',
  intended: 'operation-intended',
  accepted: 'operation-accepted',
  'put off': 'operation-deferred',
  refused: 'operation-rejected',
  succeeded: 'operation-succeeded',
  confirmed: 'operation-confirmed',
  undone: 'operation-rolled-back',
  'hosts retained': 'hosts-retained',
  'host deletion requested': 'host-deletion-requested',
  'hosts deleted': 'hosts-deleted',
  'hosts reappeared': 'hosts-reappeared',
  'backups set': 'backups-recreated',
  stopped: 'stalled',
  'went on': 'stall-cleared',
  decided: 'recovery-chosen',
  steered: 'task-recovery-sent',
});

const upcastOperation = mapFields({
  name: ['kind', mapLiterals({ leave: 'move-out', arrive: 'takeover' })],
  ocp: upcastLocation,
});

const upcastStallReason = mapLiterals({
  refused: 'rejected',
  failed: 'task-failed',
  undone: 'task-rolled-back',
  'no answer': 'outcome-unknown',
  silent: 'unreachable',
  'not listed': 'listing-mismatch',
  'host not deleted': 'hosts-not-deleted',
  'in both': 'managed-twice',
  'moved by somebody': 'moved-externally',
});

/** Covers the outcome of a migration and that of a closed request. */
const upcastOutcome = mapLiterals({
  arrived: 'migrated',
  out: 'moved-out',
  back: 'rolled-back',
  stays: 'not-migrated',
  'by hand': 'handed-off',
  cancelled: 'canceled',
});

/** These fields have the same meaning in every event type, so one table serves them all. */
const upcastEventFields = mapFields({
  type: upcastEventType,
  part: 'migration',
  terms: ['spec', upcastRequestSpec],
  how: ['outcome', upcastOutcome],
  awaySince: 'downSince',
  step: ['intent', upcastOperation],
  deleteHosts: 'hostsToDelete',
  keptHosts: 'remainingHosts',
  wish: ['pendingAction', mapLiterals({ undo: 'roll-back' })],
  failure: upcastFailure,
  rejection: upcastFailure,
  place: ['location', upcastLocation],
  places: ['locations', mapValues(upcastLocation)],
  why: ['reason', upcastStallReason],
  way: ['action', mapLiterals({ back: 'roll-back', on: 'roll-forward' })],
  isGivenUp: 'isOcpAbandoned',
});

const upcastEndReason = mapFields({ reason: toLegacyFailure });

/** Only the `reason` of an `ended` event is Moveout's own sentence. That of a `closed` event is a user's. */
const upcastEvent: Upcast = (event) =>
  upcastEventFields(isObject(event) && event.type === 'ended' ? upcastEndReason(event) : event);

/** Converts a stored request: its events and its Slack cursor. */
export const upcastRequestRecord = mapFields({
  events: mapItems(upcastEvent),
  cursor: mapFields({
    toDoTs: 'checklistTs',
    morningAt: 'reminderCheckedAt',
    isMorningOver: 'areRemindersDone',
  }),
});

/** Converts the record of a tracked cluster. */
export const upcastClusterRecord = mapFields({
  isMoving: 'isMigrating',
  strategies: mapItems(mapFields({ refusal: 'rejection', isFromMemory: 'isFromEarlierMigration' })),
  from: 'source',
  byHand: 'handoff',
  places: 'locations',
  isOcpsOwn: 'isMetadataCluster',
  hasAll: 'isResolved',
  elsewhere: 'externalOcp',
});

/** Converts the record of an OCP. */
export const upcastOcpRecord = mapFields({
  clocksFailedFor: 'clockCheckFailedFor',
  refusedCredentials: ['rejectedCredentials', mapValues(toLegacyFailure)],
});
