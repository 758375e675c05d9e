/** `loyalty` also ran on host 11 of `payments`, and has moved out. Only its request knows, and 100 have ended since. */
import { describe, expect, it, vi } from 'vitest';
import { fetchSelectedFacts } from '../../../../../src/engine/observation/cluster-facts.ts';
import { StorageError } from '../../../../../src/ports/errors.ts';
import { buildReader } from '../../../../support/app/fake-reader.ts';
import { createIdleEngine, failWith } from '../../../../support/app/idle-engine.ts';
import { buildExampleHost, IDLE_HOST } from '../../../../support/domain/clusters.ts';
import { buildRequest } from '../../../../support/domain/request-builder.ts';
import { buildClusterWithOwnHost, LOYALTY, PAYMENTS } from '../../../../support/domain/requests.ts';
import {
  AFTER_MOVE_OUT,
  approving,
  JUST_APPROVED,
  NEXT_PASS,
  READY_TO_MOVE_OUT,
  STANDBY_MOVED_OUT,
  type StepSituation,
} from '../situations.ts';
import { runPasses } from '../step-cases.ts';
import { StepRunner } from '../step-runner.ts';

const HOST_LEFT = { ...AFTER_MOVE_OUT, hz: { hosts: [IDLE_HOST] } };
const ARCHIVE_ERROR = new StorageError('The archive cannot be read.');

const loyalty = { ...buildClusterWithOwnHost(2, 'loyalty'), retainedHosts: [IDLE_HOST] };
const neighbor = buildRequest({ target: undefined, migrations: [[loyalty]] }, { id: 'MO-222222' })
  .approve()
  .migrate()
  .closeFollowUps();
const ended = [...Array(100).fill(buildRequest().cancel().request), neighbor.request];
const listHistory = async (limit: number) => ended.slice(0, limit);

async function runStep(situation: StepSituation, listEnded = listHistory) {
  const runner = new StepRunner((await createIdleEngine()).engine);
  runner.engine.requestStore.listEnded = listEnded;
  await runner.runPass(situation);
  return runner.effects;
}

describe('a host that only another request knows to be in use', () => {
  const retention = expect.objectContaining({
    type: 'hosts-retained',
    hosts: [IDLE_HOST.name],
    reason: { code: 'in-use' },
  });

  it('has that service in the form', async () => {
    const { engine, hz } = await createIdleEngine();
    engine.requestStore.listEnded = listHistory;
    const ocps = [{ ...hz, ...buildReader(JUST_APPROVED).from('hz') }];

    expect(await fetchSelectedFacts({ ...engine, ocps }, 'hz', [PAYMENTS], false)).toMatchObject({
      migrations: [[{ cluster: { hosts: [{ services: [{ name: PAYMENTS }, { name: LOYALTY }] }] } }]],
    });
  });

  it.each([
    { title: 'the move-out', situation: READY_TO_MOVE_OUT },
    { title: "a pair's second move-out", situation: STANDBY_MOVED_OUT },
  ])('is not deleted with $title', async ({ situation }) => {
    const effects = await runStep(situation);

    expect(effects).toContainEqual(retention);
    expect(effects.at(-1)).toMatchObject({ kind: 'move-out', params: { deleteHostIds: [] } });
  });

  it('is not deleted separately', async () => {
    expect(await runStep(HOST_LEFT)).toEqual([retention]);
  });

  it('is left out of a separate deletion of two hosts', async () => {
    const hosts = [IDLE_HOST, { ...buildExampleHost(20), services: [] }];
    const spec = approving({ hostsToDelete: hosts });
    const given = { ...AFTER_MOVE_OUT, spec, hz: { hosts }, otherRequests: [neighbor.request] };

    const runner = await runPasses({ given });
    expect(runner.effects).toEqual([retention]);

    await runner.runPass(NEXT_PASS);
    expect(runner.effects.at(-1)).toMatchObject({ kind: 'delete-hosts', hosts: [{ id: 20 }] });
  });
});

describe.each([
  { title: 'a move-out', situation: READY_TO_MOVE_OUT },
  { title: 'a separate deletion', situation: HOST_LEFT },
])('$title', ({ situation }) => {
  const readError = new StorageError('The file cannot be read.');

  async function runWithFailedRead({ engine, backend }: Awaited<ReturnType<typeof createIdleEngine>>) {
    // The runner replaces `listActive`, but only the real one reads files.
    const { listActive } = engine.requestStore;
    const runner = new StepRunner(engine);
    engine.requestStore.listActive = listActive;
    vi.spyOn(backend, 'read').mockRejectedValueOnce(readError);
    await runner.runPass(situation);
  }

  // The search for ended requests reads the file again, but leaves out a request that is open.
  it('is held up by one failed read of an open batch that has left a cluster on the host', async () => {
    const migrations = [[loyalty], [buildClusterWithOwnHost(3, 'cards')]];
    const batch = buildRequest({ target: undefined, migrations }, { id: 'MO-222222' }).approve().migrate();

    await expect(runWithFailedRead(await createIdleEngine(batch))).rejects.toBe(readError);
  });

  it('is held up by one failed read of an archived request that has left a cluster on the host', async () => {
    const idle = await createIdleEngine(neighbor);
    await idle.requestStore.archive(neighbor.id);
    expect(await idle.requestStore.listActive()).toEqual([]);

    await expect(runWithFailedRead(idle)).rejects.toBe(readError);
  });
});

describe('an archive that cannot be listed', () => {
  it.each([
    { title: 'a move-out', situation: READY_TO_MOVE_OUT },
    { title: 'a separate deletion', situation: HOST_LEFT },
  ])('holds up $title, as any storage error does', async ({ situation }) => {
    await expect(runStep(situation, failWith(ARCHIVE_ERROR))).rejects.toThrow(ARCHIVE_ERROR);
  });
});
