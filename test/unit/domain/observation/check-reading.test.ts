import { checkCluster, listExpectedOcps } from '../../../../src/domain/observation/check-reading.ts';
import { getQueryKey, type Query } from '../../../../src/domain/observation/snapshot.ts';
import { getMigration } from '../../../../src/domain/request/request.ts';
import { TENANT_STRATEGY } from '../../../support/domain/backups.ts';
import { OFFLINE_HOST, PAYMENTS_HOST } from '../../../support/domain/clusters.ts';
import {
  answerQuery,
  EMPTY_OCP,
  managing,
  movingOut,
  type OcpState,
  takingOver,
  UNREACHABLE_OCP,
} from '../../../support/domain/ocp-states.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { buildClusterSpec } from '../../../support/domain/requests.ts';
import { combine, testRule } from '../../../support/domain/rule-table.ts';

const SOURCES = ['hz', 'sh', 'bj'].map((ocp) => ({ ocp }));
const clusterSpec = buildClusterSpec({
  backups: { ...buildClusterSpec().backups, strategies: [{ scope: 'pay', summary: 'daily' }] },
});
const REPORTS: Record<string, OcpState> = {
  original: managing(),
  manages: { ...managing({ id: 5 }), backups: { strategies: [TENANT_STRATEGY] } },
  'no strategy': managing({ id: 5 }),
  'unread backups': { ...managing(), failing: ['backups'] },
  offline: managing({ hosts: [OFFLINE_HOST] }),
  'odd status': managing({ status: 'ODD' }),
  hidden: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST] },
  arriving: takingOver('running'),
  leaving: movingOut('running'),
  down: UNREACHABLE_OCP,
  empty: EMPTY_OCP,
};

function buildSubject(script: string) {
  const { request } = playScript(script);
  return { request, migration: getMigration(request, 0), clusterSpec };
}

/** Takes what each OCP reports. By default, it lists only another cluster. */
function check(script: string, hz: string, sh: string, bj: string) {
  const situation = { hz: combine(REPORTS, hz), sh: combine(REPORTS, sh), bj: combine(REPORTS, bj) };
  const queries = SOURCES.flatMap(({ ocp }): Query[] => [
    { kind: 'clusters', ocp },
    { kind: 'hosts', ocp },
    { kind: 'backup-support', ocp },
    ...(['cluster', 'tasks', 'backups'] as const).flatMap((kind) => [1, 5].map((id) => ({ kind, ocp, id }))),
  ]);
  const reads = new Map(queries.map((query) => [getQueryKey(query), answerQuery(situation, query)]));
  const reading = checkCluster({ scope: {}, startedAt: 0, reads }, SOURCES, buildSubject(script));
  if (reading === undefined) return 'no result';
  const {
    check: { ocps, backups, hasLeft },
    ...flags
  } = reading;
  return [ocps ? `in [${ocps}]` : 'unknown', backups, { neverLeft: !hasLeft }, flags];
}

testRule('needs a second read for any move but an arrival, given hz, sh and bj', check, [
  'migrate | | manages | | in [sh], on',
  'migrate | | | | in [], needsSecondRead',
  'migrate | | empty | | in [], isListEmpty needsSecondRead',
  'migrate | empty | manages | empty | in [sh], on',
  'migrate | | | manages | in [bj], on, needsSecondRead',
  'migrate | manages | manages | | in [hz,sh], needsSecondRead',
  'migrate, check none | | arriving | | in []',
  'migrate, check none | | manages | | in [sh], on',
  'migrate, check none | | manages | manages | in [sh,bj], needsSecondRead',
  'migrate, check none | manages | | | in [hz], on, needsSecondRead',
  'migrate, check hz+sh | | manages | | in [sh], on, needsSecondRead',
]);

testRule('needs an answer only from the OCPs that matter, given hz, sh and bj', check, [
  'migrate | down | manages | down | in [sh], on',
  'migrate | offline | manages | | in [sh], on',
  'migrate | | offline | | in [sh], unsent',
  'migrate | | down | | no result',
  'migrate | | hidden | | no result',
  'migrate | | | down | unknown, needsSecondRead',
  'migrate | | down | manages | unknown, needsSecondRead',
  'migrate, check none | down | | | in []',
  'migrate, check none | odd status | | | no result',
  'migrate, check none | | | down | no result',
  'migrate, check unconfigured | | | | no result',
  'migrate, check hz+sh | down | manages | | no result',
]);

testRule('reads the backups only of a cluster that has left, given hz, sh and bj', check, [
  'moving-out, ended handed-off | leaving | | | in [hz], neverLeft',
  'moving-out, ended handed-off | no strategy | | | in [hz], unsent',
  'moving-out, ended handed-off | | | | in [], needsSecondRead',
  'moving-out, ended handed-off | | original | | in [sh], unsent, needsSecondRead',
  'moving-out, ended handed-off | original | manages | | in [hz,sh], neverLeft, needsSecondRead',
  'moving-out, ended handed-off | | down | | unknown, neverLeft, needsSecondRead',
  'moving-out, ended handed-off, check none | original | | | in [hz], unsent, needsSecondRead',
  'move-out, ended rolled-back | original | | | in [hz], unsent',
]);

testRule('keeps the last state of backups that are unread or done, given hz, sh and bj', check, [
  'migrate | | unread backups | | in [sh], no-response',
  'migrate, check sh on | | unread backups | | in [sh], on',
  'migrate, check sh on | | | unread backups | in [bj], no-response, needsSecondRead',
  'migrate, check sh on | | no strategy | | in [sh], on',
  'migrate, check sh backups-unknown | | no strategy | | in [sh], unsent',
]);

testRule('expects a cluster where it was last seen', (script) => listExpectedOcps(buildSubject(script)), [
  'no target: move-out, ended moved-out |',
  'move-out, ended handed-off |',
  'stall-at both, ended handed-off | hz, sh',
  'stall-at both, ended migrated | sh',
]);
