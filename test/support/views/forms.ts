/** Models of the request form, as the loader would build them. */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { ExcludedCluster } from '../../../src/domain/events/events.ts';
import type { TakeoverPrompts } from '../../../src/domain/request/takeover-prompts.ts';
import { type FormModel, MANUAL_TAKEOVER } from '../../../src/slack/form/model.ts';
import type { ViewState } from '../../../src/slack/modals/view-state.ts';
import { buildCalendar } from '../domain/calendars.ts';
import { buildClusterFacts, buildExampleHost } from '../domain/clusters.ts';

/** A selected cluster that cannot move. */
export const SKIPPED_SEARCH: ExcludedCluster = {
  name: 'search',
  obClusterId: 1007,
  reason: { cause: { code: 'already-requested', requestId: 'MO-3QF0T1' } },
};

/** Builds a form for clusters of OCP hz. Without `target`, the requester takes them over manually. */
export function buildForm(
  migrations: FormModel['migrations'],
  target?: string,
  overrides: Partial<FormModel> = {},
): FormModel {
  const clusters = migrations.flat().map(({ cluster }) => cluster);
  const keys = clusters.map(getClusterKey);
  const requirements = {
    passwords: [
      { account: 'root@sys', clusters: keys, isRequired: true },
      { account: 'proxyro@sys', clusters: keys, isRequired: false },
    ] as const,
    hostOptions: { credentials: [{ id: 1, name: 'ops-ssh' }], types: [] },
    clusters: keys,
    possiblyProxiedKeys: [],
    unlinked: keys,
    newHosts: clusters.flatMap(({ hosts }) => hosts.map(({ address }) => address)),
    isOcpEmpty: false,
  };
  return {
    userId: 'U0ADA',
    now: new Date('2026-11-02T21:14:00Z'),
    timezone: 'UTC',
    selection: { ocp: 'hz', clusters: keys },
    values: { start: { kind: 'on-approval' }, target: target ?? MANUAL_TAKEOVER },
    source: { name: 'hz' },
    migrations,
    excluded: [],
    loadedClusters: { migrations, excluded: [] },
    schedulePolicy: { calendar: buildCalendar(), approvalTtlMs: 86_400_000 },
    requiredApprovals: 1,
    approverGroups: [],
    targetOcpNames: ['sh'],
    takeoverRequirements: target === undefined ? undefined : { ...requirements, ocp: target },
    ...overrides,
  };
}

/** Two SSH credentials or host types, with the IDs 1 and 2. */
export const CHOICES = [1, 2].map((id) => ({ id, name: `choice ${id}` }));

/** Builds a form whose target, OCP bj, offers these SSH credentials and host types. */
export function buildFormOffering(hostOptions: TakeoverPrompts['hostOptions']): FormModel {
  const { takeoverRequirements, ...form } = buildForm([[buildClusterFacts()]], 'bj', {
    targetOcpNames: ['sh', 'bj'],
  });
  return { ...form, takeoverRequirements: takeoverRequirements && { ...takeoverRequirements, hostOptions } };
}

/** Builds hosts of `orders` with the addresses 10.0.0.1, 10.0.0.2 and so on. */
export const buildHosts = (length: number) =>
  Array.from({ length }, (_, index) => buildExampleHost(index + 1));

/** What a user has typed or selected in one input. */
export interface InputValue {
  /** Defaults to the block ID. */
  readonly actionId?: string;
  readonly text?: string;
  /** The value of the selected option of a select or a radio group. */
  readonly option?: string;
  /** The values of the checked boxes, or of the selected options of a multi-select. */
  readonly options?: readonly string[];
  readonly users?: readonly string[];
  readonly dateTime?: Date;
}

/** Builds the state that Slack sends with a submitted modal, from the values of its inputs by block ID. */
export function buildViewState(inputs: Readonly<Record<string, InputValue>>): ViewState {
  const toOption = (value: string) => ({ text: { type: 'plain_text', text: value } as const, value });

  const state: ViewState = {};
  for (const [blockId, { actionId = blockId, text, option, options, users, dateTime }] of Object.entries(
    inputs,
  )) {
    state[blockId] = {
      [actionId]: {
        type: 'any',
        value: text ?? null,
        selected_option: option === undefined ? null : toOption(option),
        selected_options: (options ?? []).map(toOption),
        selected_users: [...(users ?? [])],
        selected_date_time: dateTime === undefined ? null : dateTime.getTime() / 1_000,
      },
    };
  }
  return state;
}
