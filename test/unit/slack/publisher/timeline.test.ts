/** The reply about a takeover. Its rule is in `seen-takeovers.test.ts`, and its wording in the gallery. */

import { describe, expect, it } from 'vitest';
import type { PreviousStrategy } from '../../../../src/domain/backup/previous-strategy.ts';
import { PROXY } from '../../../support/domain/proxies.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';
import { MemoryThread } from '../../../support/views/memory-thread.ts';

const approveMoveOuts = () => buildRequest({ ...THREE_MIGRATIONS, target: undefined }).approve();

async function openThread(builder: RequestBuilder): Promise<MemoryThread> {
  const thread = new MemoryThread();
  await thread.sync(builder);
  return thread;
}

describe('the reply about a takeover', () => {
  it('is posted once for all clusters of a check, without a mention or a broadcast', async () => {
    const builder = approveMoveOuts().migrateRest();
    const thread = await openThread(builder);

    const texts = await thread.sync(builder.recheck({ ocps: ['sh'] }));

    expect(texts).toEqual([expect.not.stringContaining('<@')]);
    for (const { label } of builder.status.clusters) expect(texts[0]).toContain(label);
    expect(thread.posts.at(-1)).not.toHaveProperty('isBroadcast');
    expect(await thread.sync(builder)).toEqual([]);
  });

  it('names each OCP with its own cluster, and leaves out a cluster that no OCP has', async () => {
    const builder = approveMoveOuts().migrateRest();
    const thread = await openThread(builder);
    const keys = builder.status.clusters.map(({ key }) => key);
    const labels = builder.status.clusters.map(({ label }) => `\`${label}\``);

    builder.check({ ocps: ['sh'] }, keys.slice(0, 1));
    builder.check({ ocps: ['hz'] }, keys.slice(1, 2));
    builder.check({ ocps: [] }, keys.slice(2));

    const [text] = await thread.sync(builder);
    expect(text?.match(/OCP \w+|`.*?`/g)).toEqual(['OCP sh', labels[0], 'OCP hz', labels[1]]);
  });

  it.each<{ title: string; crmStrategies: PreviousStrategy[]; paymentsOcps: string[]; hasWarning: boolean }>([
    {
      title: 'omits backups if its cluster had no strategy',
      crmStrategies: [],
      paymentsOcps: [],
      hasWarning: false,
    },
    {
      title: 'warns about backups if the source did not report a strategy',
      crmStrategies: [{ scope: 'crm' }],
      paymentsOcps: [],
      hasWarning: true,
    },
    {
      title: 'warns about backups if one of its clusters had a strategy',
      crmStrategies: [],
      paymentsOcps: ['sh'],
      hasWarning: true,
    },
  ])('$title', async ({ crmStrategies, paymentsOcps, hasWarning }) => {
    // sh always takes `crm` over, and `payments` always had a strategy.
    const crm = buildClusterSpec({
      name: 'crm',
      obClusterId: 7,
      backups: { strategies: crmStrategies, recreated: [] },
    });
    const builder = buildRequest({ migrations: [[crm], [buildClusterSpec()]], target: undefined })
      .approve()
      .migrateRest();
    const thread = await openThread(builder);

    const [text] = await thread.sync(
      builder.check({ ocps: ['sh'] }, ['crm:7']).check({ ocps: paymentsOcps }, ['payments:1001']),
    );

    expect(text?.includes('backups')).toBe(hasWarning);
  });

  it("does not wait for the request's end, and does not replace the reply to the next decision", async () => {
    const builder = approveMoveOuts().migrate();
    const thread = await openThread(builder);

    const texts = await thread.sync(builder.check({ ocps: ['sh'] }).pause());

    expect(texts).toEqual([expect.stringContaining('OCP sh'), expect.stringContaining('Grace')]);
  });

  it('begins the message about an OBProxy whose turn comes with the same check', async () => {
    const builder = buildRequest({ proxies: [{ ...PROXY, order: 'clusters-first' }] }).approve();
    builder
      .start()
      .check({ ocps: ['hz'], hasLeft: false })
      .end('handed-off');
    const thread = await openThread(builder);

    const texts = await thread.sync(builder.check({ ocps: ['sh'] }));

    expect(texts).toEqual([expect.stringMatching(/^OCP sh.*\n.*OBProxy/)]);
  });
});
