import { playScript } from '../../../support/domain/request-script.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

testRule(
  'marks a step as done only once it was observed',
  (script) =>
    playScript(script)
      .status.steps.flat()
      .map(({ state, ...step }) => (state === 'done' ? step : { ...step, state })),
  [
    'started, stall blocked |',
    'started, ended not-migrated |',
    'pair: started, credentials-delivered | preflight, credentials current, move-out pending, host-deletion pending, takeover pending',
    'moving-out, fail-task, see task-1 | preflight, credentials, move-out current FAILED 2 3, host-deletion pending, takeover pending',
    'moving-out, operation-succeeded | preflight, credentials, move-out current, host-deletion pending, takeover pending',
    'moving-out, stall unreachable, choose roll-forward abandon | preflight, credentials, takeover current',
    'moving-out, stall unreachable, choose roll-forward abandon, reject, choose retry | preflight, credentials, takeover current',
    'moving-out, ended rolled-back | preflight, credentials, rollback',
    'moving-out, ended rolled-back aborted | preflight, credentials',
    'move-out | preflight, credentials, move-out, host-deletion current, takeover pending',
    'move-out, stall-at both | preflight, credentials, move-out, host-deletion current, takeover pending',
    'move-out, stall-at target | preflight, credentials, move-out, takeover, backups current',
    'move-out, hosts-deleted, stall-at source, choose retry, moving-out | preflight, credentials, move-out current, host-deletion pending, takeover pending',
    'move-out, hosts-deleted | preflight, credentials, move-out, host-deletion payments-a1, takeover current',
    'move-out, hosts-deleted payments-a1 | preflight, credentials, move-out, takeover current',
    'move-out, hosts-deleted, stall hosts-not-deleted | preflight, credentials, move-out, host-deletion current, takeover pending',
    'move-out, taking-over, see task-1 | preflight, credentials, move-out, takeover current',
    'move-out, ended migrated | preflight, credentials, move-out, takeover',
    'move-out, ended handed-off | preflight, credentials, move-out, host-deletion pending, takeover pending',
    'pair: move-out, stall hosts-not-deleted | preflight, credentials, move-out pending, host-deletion current, takeover pending',
    'pair: move-out, hosts-deleted, primary, move-out | preflight, credentials, move-out, host-deletion current, takeover pending',
    'pair: move-out, hosts-deleted, primary, move-out, hosts-deleted, taking-over, confirm | preflight, credentials, move-out, host-deletion orders-12, payments-a1, takeover current',
    'started, stall-at both | preflight, credentials current, move-out pending, host-deletion pending, takeover pending',
    'ended migrated | takeover',
  ],
);
