/**
 * Kills Moveout right before and right after each of its calls to an OCP, to Slack and to the storage. Every crash
 * point gets a run of its own in the simulated world, in which Moveout restarts and must send each operation exactly
 * once.
 */
import { expect, it } from 'vitest';
import type { MigrationOutcome } from '../../../src/domain/events/events.ts';
import { runStory, type StoryDriver } from '../../support/stories/story.ts';

interface CrashCase {
  readonly situation: string;
  /** `orders` is a primary with a standby. Each of the two migrations has one backup strategy. */
  readonly migration: 'payments' | 'orders';
  readonly outcome: MigrationOutcome;
  readonly operations: readonly string[];
  readonly strategiesInTarget: number;
}

/**
 * Waits for the end. A crash between an intent and its call stalls the migration, and an operator then repeats the
 * call.
 */
async function finishMigration(story: StoryDriver, outcome: MigrationOutcome): Promise<void> {
  for (let round = 0; round < 10 && story.listStates()[0] !== outcome; round += 1) {
    await story.waitMinutes(10);
    if (story.listStates()[0] === 'outcome-unknown') await story.click('resend');
    if (story.listStates()[0] === 'backups-failed') await story.click('retry-backups');
  }
}

/** Checks one run, and returns whether it crashed. It does not if the migration ends before that crash point. */
function checkCrashPoint(crashPoint: number, expected: CrashCase): Promise<boolean> {
  return runStory({ clusters: [expected.migration] }, async (story) => {
    const { journal } = story.world;
    await story.request({ hasNoTarget: expected.outcome === 'moved-out' });
    await story.cause({ do: 'crash', crashPoint });
    // The point 0 calls the crash off.
    story.on('ended', { do: 'crash', crashPoint: 0 });

    await finishMigration(story, expected.outcome);

    const context = `crash point ${crashPoint}`;
    expect(story.listStates(), context).toEqual([expected.outcome]);
    expect(story.listOperations(), context).toEqual(expected.operations);
    expect(story.sh.state().backups, context).toHaveLength(expected.strategiesInTarget);

    const [credentialFile] = journal.list('file');
    const moveOut = journal.list('write').find(({ call }) => call === 'moveOut');
    expect(credentialFile?.position, context).toBeLessThan(moveOut?.position ?? 0);

    return journal.list('process').some(({ state }) => state === 'killed');
  });
}

it.each<CrashCase>([
  {
    situation: 'a move-out without a target',
    migration: 'payments',
    outcome: 'moved-out',
    operations: ['hz moveOut'],
    strategiesInTarget: 0,
  },
  {
    situation: 'a migration',
    migration: 'payments',
    outcome: 'migrated',
    operations: ['hz moveOut', 'sh takeOver'],
    strategiesInTarget: 1,
  },
  {
    situation: 'a migration of a primary and its standby',
    migration: 'orders',
    outcome: 'migrated',
    operations: ['hz moveOut', 'hz moveOut', 'sh takeOver', 'sh takeOver'],
    strategiesInTarget: 1,
  },
])(
  'completes $situation after a crash at any call, and repeats nothing',
  { timeout: 900_000 },
  async (expected) => {
    let crashPoint = 1;
    while (await checkCrashPoint(crashPoint, expected)) crashPoint += 1;

    // Even a move-out makes dozens of calls, so fewer crashes would mean that they were not injected.
    expect(crashPoint).toBeGreaterThan(20);
  },
);
