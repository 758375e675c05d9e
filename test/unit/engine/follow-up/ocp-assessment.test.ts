/**
 * A long history, in which twelve clusters have left OCP hz, and two OCP sh. A request for `payments` awaits approval.
 */
import { expect, it } from 'vitest';
import { assessOcp } from '../../../../src/engine/follow-up/ocp-assessment.ts';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { PAYMENTS_CLUSTER } from '../../../support/domain/clusters.ts';
import { buildOcpResources } from '../../../support/domain/inventory.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildRequestHistory } from '../../../support/domain/request-history.ts';

it('counts every request toward the progress of its own source, however many are archived', async () => {
  const history = buildRequestHistory();
  const { engine, requestStore, hz, sh } = await createIdleEngine(buildRequest(), history);
  for (const { id } of history) await requestStore.archive(id);
  for (const ocp of [hz, sh]) ocp.fetchResources = async () => buildOcpResources();
  hz.listClusters = async () => [PAYMENTS_CLUSTER];
  sh.listClusters = async () => [];

  const assessments = [await assessOcp(engine, hz), await assessOcp(engine, sh)];

  expect(assessments).toMatchObject([
    { progress: { ocp: 'hz', done: 12, total: 13 } },
    { progress: { ocp: 'sh', done: 2, total: 2 } },
  ]);
});
