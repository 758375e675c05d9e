/** Alerts, reminders and all-clears. Only the stored cursor survives between two syncs, as in a restart. */
import { expect, it } from 'vitest';
import type { Task } from '../../../../src/domain/cluster/task.ts';
import type { TrackedCluster } from '../../../../src/domain/follow-up/cluster-record.ts';
import { deriveFollowUps } from '../../../../src/domain/follow-up/follow-up.ts';
import { getClusterLabel } from '../../../../src/domain/status/cluster-status.ts';
import { ADA, GRACE } from '../../../fixtures/requests.ts';
import { buildFixture, type Size } from '../../../gallery/requests.ts';
import { Story } from '../../../gallery/story.ts';
import { ADMIN, MemoryThread } from '../../../support/memory-thread.ts';

const MENTIONS = `<@${ADA}> <@${GRACE}>`;
const OUTAGE = { reason: 'unreachable', failure: { message: 'Timed out.', ocp: 'sh' } } as const;
const BLOCKER = { reason: 'blocked', failure: { message: 'Another task is running.' } } as const;

/** Starts a thread, and returns a function that syncs it and lists the icons of the new mentions. */
async function startThread(tell: (story: Story) => Story, size: Size = 'single') {
  const story = tell(new Story(buildFixture('running', size).request.spec, 0).approve());
  const thread = new MemoryThread();
  await thread.sync(story);
  const syncMentions = async () =>
    (await thread.sync(story)).filter((text) => text.includes(MENTIONS)).map((text) => text.split(' ')[0]);
  return { story, thread, syncMentions };
}

it('marks a stall as critical only if a cluster is or may be unmanaged', async () => {
  const harmless = await startThread((story) => story.start().run('move-out'));
  harmless.story.stall({ reason: 'task-failed' });
  expect(await harmless.syncMentions()).toEqual(['❌']);
  const unclear = await startThread((story) => story.start().send('move-out'));
  unclear.story.stall({ reason: 'outcome-unknown' });
  expect(await unclear.syncMentions()).toEqual(['🚨']);
  const unmanaged = await startThread((story) => story.moveOut());
  unmanaged.story.stall(OUTAGE);
  expect(await unmanaged.syncMentions()).toEqual(['🚨']);
});

it('mentions the operators again, once, when the cluster of a stalled migration is seen gone', async () => {
  const { story, syncMentions } = await startThread((story) =>
    story.start().run('move-out').stall({ reason: 'task-failed' }),
  );
  story.observe({ inconclusiveOcps: ['hz'] });
  expect(await syncMentions()).toEqual([]);
  story.wait(1).observe({ locations: story.locate('none') });
  expect(await syncMentions()).toEqual(['🚨']);
  story.wait(1);
  expect(await syncMentions()).toEqual([]);
});

it('reminds the operators and administrators after 15 minutes, and then hourly', async () => {
  const { story, thread } = await startThread((story) => story.moveOut().stall(OUTAGE));
  expect(await thread.sync(story.wait(14))).toEqual([]);
  expect(await thread.sync(story.wait(1))).toEqual([expect.stringContaining(`${MENTIONS} <@${ADMIN}>`)]);
  expect(await thread.sync(story.wait(59))).toEqual([]);
  expect(await thread.sync(story.wait(1))).toHaveLength(1);
});

it.each<[string, (story: Story) => Story]>([
  ['stalled', (story) => story.moveOut().stall(OUTAGE)],
  ['blocked', (story) => story.stall(BLOCKER)],
])('counts the 15 minutes from the alert about a %s migration if that is posted late', async (_, fail) => {
  const { story, thread, syncMentions } = await startThread((story) => story);
  fail(story).wait(20);
  expect(await syncMentions()).toHaveLength(1);
  expect(await thread.sync(story.wait(14))).toEqual([]);
  expect(await thread.sync(story.wait(1))).toEqual([expect.stringContaining(ADMIN)]);
});

it("counts the 15 minutes from the alert about a stall, not from the watchdog's before it", async () => {
  const { story, thread } = await startThread((story) => story.moveOut());
  await thread.sync(story.observe({ watchedSince: story.now }).wait(3));
  await thread.sync(story.wait(10).stall(OUTAGE));
  expect(await thread.sync(story.wait(14))).toEqual([]);
  expect(await thread.sync(story.wait(1))).toEqual([expect.stringContaining(ADMIN)]);
});

it('mentions the operators once for the watchdog, and ends it and the stall after it with one all-clear', async () => {
  const { story, thread, syncMentions } = await startThread((story) => story.moveOut());
  story.observe({ watchedSince: story.now }).wait(3);
  expect(await syncMentions()).toEqual(['🚨']);
  story.wait(1);
  expect(await syncMentions()).toEqual([]);
  story.stall(OUTAGE);
  expect(await syncMentions()).toEqual(['🚨']);
  // The cluster is still unmanaged, so the end of the stall is no recovery yet.
  expect(await thread.sync(story.record({ type: 'stall-cleared' }).wait(2))).toEqual([]);
  await thread.sync(story.run('takeover').observe({ underControlAt: story.now }));
  const [allClear] = await thread.sync(story.wait(1));
  expect(allClear?.match(/✅/g)).toHaveLength(1);
});

it('counts the two minutes of the watchdog from the end of a long task after a restart', async () => {
  const { story, syncMentions } = await startThread((story) => story.start().run('move-out').wait(10));
  story.record({ type: 'operation-succeeded' }).record({ type: 'operation-confirmed' });
  story.observe({ watchedSince: story.now }).wait(0.5);
  expect(await syncMentions()).toEqual([]);
  story.wait(2);
  expect(await syncMentions()).toEqual(['🚨']);
});

it('reminds the operators when the clock was set back', async () => {
  const { story, thread } = await startThread((story) => story.moveOut().stall(OUTAGE));
  expect(await thread.sync(story.wait(-480))).toHaveLength(1);
  expect(await thread.sync(story.wait(-50))).toHaveLength(1);
});

it('posts the all-clear once a stall has been gone for a minute, followed by the progress', async () => {
  const { story, thread } = await startThread((story) => story.moveOut().stall(OUTAGE));
  expect(await thread.sync(story.record({ type: 'stall-cleared' }))).toEqual([]);
  expect(await thread.sync(story.wait(1))).toEqual([
    expect.stringMatching(`^✅ ${MENTIONS}.*OCP sh`),
    expect.stringMatching('^▶️ `payments'),
  ]);
  expect(await thread.sync(story.wait(5))).toEqual([]);
});

it('treats a stall that keeps recurring as one episode, and still reminds the operators', async () => {
  const { story, thread, syncMentions } = await startThread((story) => story.moveOut().stall(OUTAGE));
  for (let attempt = 0; attempt < 3; attempt += 1) {
    expect(await thread.sync(story.record({ type: 'stall-cleared' }))).toEqual([]);
    expect(await thread.sync(story.stall(OUTAGE).wait(3))).toEqual([]);
  }
  story.record({ type: 'stall-cleared' }).stall(OUTAGE).wait(1);
  expect(await syncMentions()).toEqual(['🚨']);
});

it('keeps alerts and all-clears in order when they are posted late', async () => {
  const { story, syncMentions } = await startThread((story) => story.moveOut());
  story.stall(OUTAGE).record({ type: 'stall-cleared' }).wait(2).stall(OUTAGE);
  story.record({ type: 'stall-cleared' }).takeOver().record({ type: 'ended', outcome: 'migrated' });
  expect(await syncMentions()).toEqual(['🚨', '✅', '🚨', '✅', '✅']);
});

it('answers an alert with the decision instead of an all-clear', async () => {
  const { story, thread, syncMentions } = await startThread((story) =>
    story.moveOut().run('takeover').stall({ reason: 'task-failed' }),
  );
  expect((await thread.sync(story.choose('retry')))[0]).toMatch(new RegExp(`^<@${GRACE}>.*payments`));
  story.wait(5);
  expect(await syncMentions()).toEqual([]);
});

it('shares one mention between blocked migrations, and clears it', async () => {
  const { story, syncMentions } = await startThread((story) => story, 'batch');
  story.stall(BLOCKER).next().stall(BLOCKER);
  expect(await syncMentions()).toEqual(['❌']);
  for (const migration of [0, 1])
    story.events.push({ type: 'stall-cleared', migration, actor: 'moveout', at: story.now });
  story.wait(1);
  expect(await syncMentions()).toEqual(['✅']);
});

it.each<[string, (story: Story) => Story]>([
  ['an internal error', (story) => story.observeRequest({ hasInternalError: true })],
  [
    'a storage failure',
    (story) =>
      story.observe({
        delay: { failure: { message: 'Full.' }, since: story.now, isStorage: true, isLasting: true },
      }),
  ],
])('alerts %s at once, adds the administrators after an hour, and clears it', async (_, fail) => {
  const { story, thread, syncMentions } = await startThread((story) => story.start().run('move-out'));
  expect(await thread.sync(fail(story))).toEqual([expect.not.stringContaining(ADMIN)]);
  expect(await thread.sync(story.wait(60))).toEqual([expect.stringContaining(ADMIN)]);
  story.observations = {};
  expect(await syncMentions()).toEqual([]);
  story.wait(1);
  expect(await syncMentions()).toEqual(['✅']);
});

it('clears a slow subtask only when the task has moved on, although a restart resets its timer', async () => {
  const { story, syncMentions } = await startThread((story) => story.start().run('move-out'));
  const buildTask = (...statuses: string[]) =>
    ({
      id: story.request.migrations[0]?.history.task?.id,
      subtasks: statuses.map((status, id) => ({ id, name: `Subtask ${id}`, status })),
    }) as unknown as Task;
  const task = buildTask('RUNNING', 'PENDING');
  story.observe({ task, slowSubtask: task.subtasks[0] && { subtask: task.subtasks[0], since: story.now } });
  expect(await syncMentions()).toEqual(['⚠️']);
  for (const observation of [{}, { task }, { task }, { task: buildTask('SUCCESSFUL', 'RUNNING') }]) {
    story.observe(observation).wait(2);
    expect(await syncMentions()).toEqual([]);
  }
  story.wait(1);
  expect(await syncMentions()).toEqual(['✅']);
});

it.each([
  { type: 'operation-rejected', failure: { message: 'No.' } },
  { type: 'stalled', reason: 'outcome-unknown' },
] as const)('names only the cluster of a pair whose move-out went wrong ($type)', async (event) => {
  const { story, thread } = await startThread((story) => story.start().run('move-out').confirm(), 'pair');
  const [standby, primary] = story.clusters.map((cluster) => getClusterLabel(story.spec, cluster));
  const texts = await thread.sync(story.send('move-out', { cluster: story.keys[1] ?? '' }).record(event));
  const problem = texts.join('\n').split('*Problem:*')[1]?.split('*Return')[0];
  expect(problem).toContain(`\`${primary}\``);
  expect(problem).not.toContain(`\`${standby}\``);
});

it('mentions everyone once each time that two OCPs manage a cluster whose request has ended', async () => {
  const { events, observations, view } = buildFixture('follow-up-managed-twice');
  const thread = new MemoryThread();
  const sync = (ocps: readonly string[], locations: TrackedCluster['locations']) => {
    const trackedClusters = observations.trackedClusters?.map(({ cluster }) => ({
      cluster: { ...cluster, locations },
      followUps: deriveFollowUps(cluster, { ocps, isCertain: true }),
      ocp: ocps[0],
    }));
    return thread.sync({
      events,
      observations: { trackedClusters: trackedClusters ?? [] },
      now: view.now.toISOString(),
    });
  };
  const alert = expect.stringMatching(`^🚨 ${MENTIONS} <@${ADMIN}> [^]*Never use Delete`);
  await sync(['sh'], { hz: false, sh: true });
  expect(await sync(['hz', 'sh'], { hz: true, sh: true })).toContainEqual(alert);
  // An OCP that does not respond has not released the cluster.
  expect(await sync(['sh'], { hz: true, sh: true })).toEqual([]);
  expect(await sync(['hz', 'sh'], { hz: true, sh: true })).toEqual([]);
  expect(await sync(['sh'], { hz: false, sh: true })).toEqual([
    expect.stringMatching(/^✅ Two OCPs no longer/),
  ]);
  expect(await sync(['hz', 'sh'], { hz: true, sh: true })).toEqual([alert]);
});

it('mentions the operators again for a later blockage, and for the same stall in another OCP', async () => {
  const batch = await startThread((story) => story.stall(BLOCKER), 'batch');
  batch.story.wait(6).next().stall(BLOCKER);
  expect(await batch.syncMentions()).toHaveLength(1);

  const { story, syncMentions } = await startThread((story) => story.moveOut().stall(OUTAGE));
  story.record({ type: 'stall-cleared' }).stall({ ...OUTAGE, failure: { ...OUTAGE.failure, ocp: 'hz' } });
  expect(await syncMentions()).toHaveLength(1);
});
