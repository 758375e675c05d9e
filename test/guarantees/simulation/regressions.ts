/**
 * Scenarios that new seeds have found, in their shrunken form. They are kept as steps, because a seed generates another
 * scenario whenever the generator or its situations change.
 */
import type { Scenario } from '../../support/world/scenario.ts';

export const REGRESSIONS = {
  'sends no second takeover when an abandoned move-out finishes after the cluster has left the target': {
    setup: { requests: [{ migrations: ['payments'] }], isPermissive: true },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', seconds: 400 },
      { on: 'stalled', do: 'ocp', ocp: 'sh', mode: 'forbidden', scope: 'precheck', seconds: 20 },
      { on: 'stalled', do: 'wait', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'roll-forward' },
      { on: 'takeover-sent', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 700, rate: 0.5 },
      { on: 'stalled', after: 70, do: 'click', button: 'retry' },
    ],
  },
  'reports two managers after a rollback without the target, which had taken the cluster over unseen': {
    setup: { requests: [{ migrations: ['payments'] }], isPermissive: true },
    steps: [
      { on: 'approved', do: 'fail-task', ocp: 'hz' },
      { on: 'move-out-accepted', do: 'ocp', ocp: 'sh', mode: 'refused', seconds: 200 },
      { on: 'stalled', after: 5, do: 'console', ocp: 'sh', action: 'second-takeover' },
      { on: 'stalled', after: 70, do: 'click', button: 'roll-back' },
    ],
  },
  'shows a waived third OCP that comes back with the cluster before the migration has ended': {
    setup: { requests: [{ migrations: ['payments'] }], hasThirdOcp: true, isPermissive: true },
    steps: [
      { on: 'move-out-accepted', do: 'ocp', ocp: 'hz', mode: 'refused', scope: 'tasks', seconds: 280 },
      { on: 'move-out-accepted', after: 30, do: 'console', ocp: 'bj', action: 'takeover' },
      { on: 'move-out-accepted', after: 250, do: 'ocp', ocp: 'bj', mode: 'refused', seconds: 700 },
      { on: 'stalled', after: 5, do: 'click', button: 'retry' },
      { on: 'takeover-sent', do: 'storage', mode: 'full', seconds: 1_100 },
    ],
  },
  'shows that an OBProxy has moved out while the disk is full': {
    setup: { requests: [{ migrations: ['payments'], isProxied: true, hostsProxy: true }] },
    steps: [{ on: 'proxies-left', do: 'storage', mode: 'full', seconds: 400 }],
  },
} satisfies Record<string, Scenario>;
