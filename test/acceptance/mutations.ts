/** A deliberate bug that one acceptance test must detect. */
export interface Mutation {
  /** The title of the acceptance test that must fail. */
  readonly title: string;
  /** The file to mutate, relative to `src`. */
  readonly file: string;
  /** The text to replace. It must occur exactly once in the file. */
  readonly search: string;
  readonly replacement: string;
  /** Set when the test starts `dist/main.js`, so the mutated source has to be rebuilt. */
  readonly needsBuild?: true;
}

/** One mutation for each acceptance test. */
export const MUTATIONS: readonly Mutation[] = [
  {
    title: '`/moveout payments` opens a form',
    file: 'slack/form/loader.ts',
    search: "(cluster) => query === '' || matchesClusterName(query, cluster)",
    replacement: '(_, index, all) => index === all.length - 1',
  },
  {
    title: 'The form has a ticked box for each host that OCP will delete (more than ten hosts: their names)',
    file: 'slack/form/fields/hosts.ts',
    search: '(!isManualTakeover && form.migrations.flat().length > 1)',
    replacement: '!isManualTakeover',
  },
  {
    title:
      'A ticked host is deleted from the old OCP. An unticked one stays there (when the cluster moves out alone)',
    file: 'domain/hosts/approved-hosts.ts',
    search: 'return [...hostsToDelete, ',
    replacement: 'return [',
  },
  {
    title: 'A host with another service has no box and stays',
    file: 'domain/cluster/cluster.ts',
    search: 'return host.services.filter(',
    replacement: 'return [].filter(',
  },
  {
    title:
      'Another OCP gets the cluster only after its online hosts were deleted from the old one, or after an operator has clicked Take Over Anyway',
    file: 'domain/migration/state-machine.ts',
    search: '(hosts === undefined || getRemainingHosts(sight).some(isBlockingHost))',
    replacement: 'false',
  },
  {
    title: 'The key has 12 to 32 characters of three kinds; any other key is refused at its field',
    file: 'slack/form/fields/fields.ts',
    search: 'validateEncryptionKey(getTextValue(state, KEY_BLOCK_ID))',
    replacement: 'undefined',
  },
  {
    title:
      "The credential file is in the requester's direct messages before the cluster leaves, and opens with that key only",
    file: 'engine/migration/steps/credential-delivery.ts',
    search: 'if (clusterSpec === undefined || request.spec.exportedInConsole)',
    replacement: 'if (true)',
  },
  {
    title: 'Nothing is asked for until `move out` is typed',
    file: 'slack/form/fields/fields.ts',
    search: 'validateConfirmationPhrase(getTextValue(state, PHRASE_BLOCK_ID))',
    replacement: 'undefined',
  },
  {
    title: 'Only a cluster that is STOPPED, RUNNING or UNAVAILABLE can go',
    file: 'domain/cluster/cluster.ts',
    search: "const STABLE_STATUSES = ['RUNNING',",
    replacement: "const STABLE_STATUSES = ['RUNNING', 'RESTARTING',",
  },
  {
    title: 'A standby goes before its primary, also when another OCP manages the standby',
    file: 'domain/cluster/preflight.ts',
    search: 'const there = listManagedClusters(listings)',
    replacement: 'const there = listManagedClusters(listings.filter(({ ocp }) => ocp === cluster.ocp))',
  },
  {
    title: 'With `MOVEOUT_OFF_PEAK` set, off-peak hours are preselected; another start brings a warning',
    file: 'slack/form/fields/start-time.ts',
    search: "calendar.offPeak === undefined ? 'on-approval' : 'off-peak'",
    replacement: "'on-approval'",
  },
  {
    title:
      "If OCP does not allow Moveout's user to move or take over clusters, people read it before anybody approves",
    file: 'engine/takeover/precheck.ts',
    search: "return kind === 'still-managed' ||",
    replacement: "return kind === 'permission-denied' ||",
  },
  {
    title: 'Only members of the channel approve, nobody their own request, nobody twice',
    file: 'domain/actions/permissions.ts',
    search: "isOwn ? 'own-request' : notApprover",
    replacement: 'notApprover',
  },
  {
    title: "View Task shows OCP's task and its steps",
    file: 'slack/card/task-modal.ts',
    search: '[task, ...task.subtasks]',
    replacement: '[]',
  },
  {
    title: "The thread shows each step until the cluster is gone from OCP's list",
    file: 'domain/migration/location.ts',
    search: "return isListed === (kind === 'takeover');",
    replacement: 'return true;',
  },
  {
    title: '`/moveout status` says where a request stands',
    file: 'slack/commands/status.ts',
    search: 'const openRequests = await loadOpenRequests(slack);',
    replacement: 'const openRequests = [];',
  },
  {
    title: 'Kill the process at any of these steps, start it again: the move goes on and happens once',
    file: 'app/app.ts',
    search: 'for (const { request } of active) scheduler.enqueue(request.id);',
    replacement: '',
    needsBuild: true,
  },
  {
    title: 'A wrong setting stops the start, with its name; an odd answer of OCP is an error, not a guess',
    file: 'ocp/schemas.ts',
    search: 'const parsed = schema.safeParse(data);',
    replacement: 'const parsed = { success: true, data };',
  },
  {
    title:
      'At nine in the morning people read what a moved cluster still lacks (with the real node-cron and a set clock)',
    file: 'app/app.ts',
    search:
      '(given.scheduleHourly ?? runEveryHour)(() => refreshFollowUps(engine), config.calendar.timezone)',
    replacement: '() => undefined',
  },
];
