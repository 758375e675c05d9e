import { countUnmanagedClusters, createStatusReport } from '../../../../src/domain/status/report.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

const createReport = (script: string) => createStatusReport([playScript(script).status], false);

testRule(
  'reports the clusters and problems of an open request, and whether to page',
  (script) =>
    createReport(script).requests.map(({ clusters, problems, isAlerting }) => [
      clusters,
      problems,
      { isAlerting },
    ]),
  [
    'migrate |',
    'settle, check none, close unmanaged, crash | payments:1001 10:01 unknown migrated, internal-error payments:1001 error delayed, isAlerting',
    'settle, crash | payments:1001 10:01 target migrated, internal-error payments:1001 error delayed, isAlerting',
    'see bj-delay missing | payments:1001 unknown queued, ocp-unreachable payments:1001 warning 10:00 delayed',
    'moving-out, see slow | payments:1001 source moving-out, slow-subtask payments:1001 warning 10:01 delayed, isAlerting',
    'stall-at both | payments:1001 both stalled, managed-twice payments:1001 critical 10:01 stalled, isAlerting',
    'batch: settle, next, stall-at other, next, move-out | payments:1001 10:01 target migrated, loyalty:1001 other stalled, cards:1001 none taking-over 10:05, managed-by-other-ocp loyalty:1001 error 10:03 stalled, isAlerting',
    'batch: stall blocked | payments:1001 source blocked, loyalty:1001 source queued, cards:1001 source queued, preflight-failed payments:1001 error 10:01 blocked',
  ],
);

testRule(
  'counts the unmanaged clusters that await a takeover, are migrating, or are stalled',
  (script) => countUnmanagedClusters(createReport(script)),
  [
    'batch: move-out, ended handed-off, check none, next, move-out | 1 1 0',
    'batch: move-out, next, stall-at none, next, stall-at none | 0 1 2',
    'migrate | 0 0 0',
  ],
);

testRule('reports the estimated end', (script) => createReport(script).requests[0]?.estimatedEnd, [
  'batch: move-out, ended migrated | 10:32',
]);

testRule(
  'reports only the kind, cluster and request of an open follow-up, and whether to page',
  (script) => createReport(script).followUps,
  ['settle, check sh backups-off | backups-off payments:1001 isAlerting MO-7K3F2A'],
);
