/** Models of the request form, as the loader would build them. */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { ExcludedCluster } from '../../../src/domain/events/events.ts';
import type { TakeoverPrompts } from '../../../src/domain/request/takeover-prompts.ts';
import { type FormModel, MANUAL_TAKEOVER } from '../../../src/slack/form/model.ts';
import type { ViewState } from '../../../src/slack/modals/view-state.ts';
import { createTestCalendar } from '../domain/calendars.ts';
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
    proxied: [],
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
    ocp: { name: 'hz' },
    migrations,
    excluded: [],
    loadedClusters: { migrations, excluded: [] },
    schedulePolicy: { calendar: createTestCalendar(''), approvalTtlMs: 86_400_000 },
    requiredApprovals: 1,
    approverGroups: [],
    targetOcpNames: ['sh'],
    takeoverRequirements: target === undefined ? undefined : { ...requirements, ocp: target },
    ...overrides,
  };
}

export const CHOICES = [1, 2].map((id) => ({ id, name: `choice ${id}` }));

/** Builds a form whose target, OCP bj, offers these SSH credentials and host types. */
export function buildFormOffering(hostOptions: TakeoverPrompts['hostOptions']): FormModel {
  const { takeoverRequirements, ...form } = buildForm([[buildClusterFacts()]], 'bj', {
    targetOcpNames: ['sh', 'bj'],
  });
  return { ...form, takeoverRequirements: takeoverRequirements && { ...takeoverRequirements, hostOptions } };
}

export const buildHosts = (length: number) =>
  Array.from({ length }, (_, index) => buildExampleHost(index + 1));

/** The action IDs of these inputs end with the name of the form's target. */
const HOST_BLOCK_IDS = ['credential', 'host-type'];

/** Builds a modal's state from texts by block ID. Each suits any type of input, with spaces between several options. */
export function enter(inputs: Record<string, string>): ViewState {
  const toOption = (value: string) => ({ text: { type: 'plain_text', text: value } as const, value });
  const state: ViewState = {};
  for (const [id, value] of Object.entries(inputs)) {
    const words = value.match(/\S+/g) ?? [];
    state[id] = {
      [HOST_BLOCK_IDS.includes(id) ? `${id} bj` : id]: {
        type: 'any',
        value,
        selected_option: toOption(value),
        selected_options: words.map(toOption),
        selected_users: words,
        selected_date_time: Date.parse(value) / 1_000,
      },
    };
  }
  return state;
}
