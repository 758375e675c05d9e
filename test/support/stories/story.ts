/**
 * Runs a script of ordinary use in the simulated world. Its hours and days pass in virtual time. Stories begin at
 * 23:59, and migrate `payments` from OCP hz to OCP sh unless they name other clusters.
 */

import { assert, expect } from 'vitest';
import { assertNoStalledRequests } from '../../../src/app/health-checks.ts';
import { type ActionInput, createVersionToken } from '../../../src/domain/actions/decision.ts';
import type { ActionKind, MigrationOutcome, StallReason } from '../../../src/domain/events/events.ts';
import type { FollowUpKind } from '../../../src/domain/events/follow-up-ref.ts';
import type { RequestSecrets } from '../../../src/domain/request/secrets.ts';
import { loadRequestSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import type { ReplyTopic } from '../../../src/slack/views/thread/reply.ts';
import { ENCRYPTION_KEY } from '../ocp/example-secrets.ts';
import { HOUR, MINUTE, runInVirtualTime, sleep } from '../system/virtual-time.ts';
import { useConsole } from '../world/actors/console-user.ts';
import { performAction, repairOcp, startScript } from '../world/actors/script.ts';
import { click, submitForm } from '../world/actors/slack-user.ts';
import { PASSWORDS } from '../world/changes.ts';
import type {
  Action,
  ConsoleUse,
  Milestone,
  OcpFault,
  OcpName,
  RequestSetup,
  Setup,
} from '../world/scenario.ts';
import { APPROVER, REQUESTER } from '../world/slack.ts';
import { formatTrace } from '../world/trace.ts';
import { createWorld, type World } from '../world/world.ts';
import {
  type AppliedVariation,
  applyVariation,
  assertVariationsHadEffect,
  rejectCall,
  type Variation,
} from './ocp-variation.ts';

export interface StorySetup extends Omit<Setup, 'requests'> {
  /** What hz manages besides its metadata cluster. Defaults to `payments`. */
  readonly clusters?: RequestSetup['migrations'];
  readonly hasInternalErrors?: boolean;
}

/** Its methods apply to the newest request, unless they are given an ID. */
export type StoryDriver = ReturnType<typeof createStory>;

/** A migration's outcome, or else the reason why it is blocked or stalled. One that is waiting or running is `open`. */
export type StoryState = MigrationOutcome | StallReason | 'open';

/** The operations of a migration in which nothing is repeated. */
export const ONE_OF_EACH = ['hz moveOut', 'sh takeOver'];
/** The duration of a fault that lasts until {@link StoryDriver.repair}. */
export const UNTIL_REPAIRED = { seconds: 1_000_000 };

export function breakOcp(ocp: OcpName, mode: OcpFault['mode'], endpoints?: OcpFault['endpoints']): OcpFault {
  return { do: 'ocp', ocp, mode, ...(endpoints && { endpoints }), ...UNTIL_REPAIRED };
}

/**
 * Starts Moveout and runs a script, whose failure prints the trace. A leaked secret, an internal error or a variation
 * without effect fails the story too.
 */
export function runStory<Result>(
  { clusters = ['payments'], hasInternalErrors = false, ...setup }: StorySetup,
  script: (story: StoryDriver) => Promise<Result>,
): Promise<Result> {
  return runInVirtualTime(async () => {
    const world = await createWorld({ requests: [{ migrations: clusters }], ...setup });
    await world.bot.start();
    const story = createStory(world);

    let result: Result;
    try {
      result = await script(story);
      const log = world.journal.list('log');
      const output = JSON.stringify([log, world.slack.messages, ...world.storage.files.values()]);
      for (const secret of [ENCRYPTION_KEY, ...Object.values(PASSWORDS)]) {
        expect(output).not.toContain(secret);
      }
      expect(log.some(({ text }) => text.startsWith('internal error'))).toBe(hasInternalErrors);
    } catch (error) {
      world.journal.add('log', { level: 'error', text: 'The story failed here.', fields: {} });
      console.log(formatTrace({ world, violations: [] }));
      throw error;
    }

    assertVariationsHadEffect(story.variations);
    return result;
  });
}

function requireValue<Value>(value: Value | undefined, name: string): Value {
  assert(value !== undefined, `There is no ${name}.`);
  return value;
}

export function createStory(world: World) {
  const queries = createQueries(world);
  return { world, ...queries, ...createUsers(world, queries), ...createSurroundings(world) };
}

function createQueries({ bot, journal, network, ocps, storage }: World) {
  const getEngine = () => requireValue(bot.getEngine(), 'process');
  const getContext = () => requireValue(bot.getContext(), 'process');
  const getRequest = (id?: string) =>
    requireValue(
      storage.listRequests().findLast((request) => id === undefined || request.id === id),
      'request',
    );
  const getStatus = (id?: string) => getEngine().getStatus(getRequest(id));
  return {
    hz: requireValue(ocps.backends.get('hz'), 'hz'),
    sh: requireValue(ocps.backends.get('sh'), 'sh'),
    getEngine,
    getContext,
    getRequest,
    getStatus,
    /** Lists the state of each migration, in the order of the request. */
    listStates: (id?: string): StoryState[] =>
      getRequest(id).migrations.map(({ outcome, stallReason }) => outcome ?? stallReason ?? 'open'),
    isArchived: () => !storage.files.has(`active/${getRequest().id}.json`),
    loadSecrets: () => loadRequestSecrets(getContext().secretStore, getRequest().id),
    /** Whether the requests let `/healthz` pass. */
    isHealthy: () =>
      assertNoStalledRequests(getContext(), new Set()).then(
        () => true,
        () => false,
      ),
    fetchVerdict: async () => (await getEngine().assessOcp('hz')).verdict,
    /** Lists the kinds of the open follow-ups. */
    listFollowUps: (id?: string) => getStatus(id).followUps.map(({ kind }) => kind),
    countEvents: () => journal.list('event').length,
    /** Counts the writes with this name, such as `backupStrategy`. */
    countWrites: (name: string) => journal.list('write').filter(({ call }) => call === name).length,
    /**
     * Returns a function that lists the calls from now on whose `<method> <path>` matches. So that a misspelled pattern
     * cannot pass for silence, that function fails unless some call of the story has matched, before or since.
     */
    watchCalls(pattern: RegExp): () => string[] {
      const listMatches = () => network.listCalls(0).filter((call) => pattern.test(call));
      const earlierCount = listMatches().length;
      return () => {
        const matches = listMatches();
        assert(matches.length > 0, `No call of this story has matched ${pattern}.`);
        return matches.slice(earlierCount);
      };
    },
    checkFollowUps: () => getEngine().checkFollowUps(),
    /**
     * Lists the writes about clusters, hosts and tasks that have been sent, such as `hz moveOut`. Those that a
     * variation has rejected are left out.
     */
    listOperations: () =>
      journal
        .list('write')
        .filter(({ call }) => !/PreCheck|export|backup/.test(call))
        .map(({ ocp, call }) => `${ocp} ${call}`),
    /** Lists the replies that mention the requester: all of them, or those with this topic. */
    listMentions: (kind?: ReplyTopic['kind']) =>
      journal
        .list('post')
        .filter(
          ({ notified, topic }) =>
            notified.includes(REQUESTER) && (kind === undefined || topic?.kind === kind),
        ),
    /** Lists the fields of the log lines with this message. */
    listLogged: (message: string) =>
      journal
        .list('log')
        .filter(({ text }) => text.startsWith(`${message} {`))
        .map(({ fields }) => fields),
  };
}

function createUsers(world: World, { getEngine, getRequest, getStatus }: ReturnType<typeof createQueries>) {
  const migrations = world.setup.requests.flatMap((request) => request.migrations);
  const submit = (form?: Partial<RequestSetup>) => submitForm(world, { migrations, ...form });

  async function clickButton(kind: ActionKind, id = getRequest().id): Promise<void> {
    const count = world.journal.list('click').length;
    await click(world, id, kind);
    expect(world.journal.list('click')[count]?.result, kind).toBe('done');
  }

  return {
    /** Submits the form, by default for all clusters, and returns the request's ID. */
    submit,
    /** Submits the form, and has the request approved. */
    async request(form?: Partial<RequestSetup>): Promise<string> {
      const id = await submit(form);
      await clickButton('approve', id);
      return id;
    },
    /** Clicks a button, and confirms it with the correct passwords. Fails unless Moveout accepts that. */
    click: clickButton,
    /** Submits an action, whether or not it is offered, and returns its denial. */
    async tryAction(
      kind: ActionKind,
      {
        user = APPROVER,
        secrets,
        ...input
      }: Partial<ActionInput & { user: string; secrets: RequestSecrets }> = {},
    ) {
      const action = { kind, versionToken: createVersionToken(getRequest(), kind), ...input };
      return (await getEngine().handleAction(getRequest().id, user, action, secrets)).denial;
    },
    /** Closes the follow-ups of one kind, and returns the denial. */
    async closeFollowUps(kind: FollowUpKind, user = APPROVER) {
      const followUps = getStatus().followUps.filter((followUp) => followUp.kind === kind);
      const action = { kind: 'close-follow-ups', versionToken: '', followUps, reason: 'Agreed' } as const;
      return (await getEngine().handleAction(getRequest().id, user, action)).denial;
    },
    /** Acts on the first cluster that allows it, and waits a minute for OCP's task. */
    async useConsole(ocp: OcpName, action: ConsoleUse['action']): Promise<void> {
      await useConsole(world, { ocp, action });
      expect(world.journal.list('console').at(-1)).toMatchObject({ ocp, action });
      await world.bot.runFor(MINUTE);
    },
  };
}

function createSurroundings(world: World) {
  const { bot, faults } = world;
  const variations: AppliedVariation[] = [];
  const endVariation = () => variations.at(-1)?.end();
  return {
    /** Every variation of the story so far. Only the last can still be in force. */
    variations,
    endVariation,
    waitMinutes: (count: number) => bot.runFor(count * MINUTE),
    waitHours: (count: number) => bot.runFor(count * HOUR),
    /** Kills Moveout, and waits until it has been running again for a minute. */
    async restart(downMs = MINUTE): Promise<void> {
      bot.kill(downMs);
      await sleep(downMs + MINUTE);
    },
    cause: (action: Action) => performAction(world, action, world.storage.listRequests().at(-1)?.id ?? ''),
    /** Causes something when a request next reaches the milestone. */
    on: (milestone: Milestone, action: Action) =>
      void startScript(world, [{ on: milestone, ...action }], () => undefined),
    /** Changes how the OCPs respond, in place of any earlier variation. Each pattern must have an effect. */
    vary(responders: Variation): void {
      endVariation();
      variations.push(applyVariation(world, responders));
    },
    /** Ends all faults and the variation, and makes every backup storage reachable. */
    async repair(): Promise<void> {
      endVariation();
      faults.endAll();
      await Promise.all([repairOcp(world, 'hz'), repairOcp(world, 'sh')]);
    },
  };
}

/** Requests a migration whose takeover sh rejects. Afterward, the cluster is unmanaged and sh works again. */
export async function stallOnRejectedTakeover(story: StoryDriver, rejection = rejectCall): Promise<void> {
  story.vary({ 'sh .*takeOver': rejection });
  await story.request();
  await story.waitMinutes(4);
  expect(story.getRequest().migrations[0]?.stallReason).toBe('rejected');
  await story.repair();
}

/** Runs a script once the only cluster has migrated. Its credentials are not imported yet. */
export function runAfterMigration(setup: StorySetup, script: (story: StoryDriver) => Promise<void>) {
  return runStory(setup, async (story) => {
    await story.request();
    await waitAndExpect(story, ['migrated']);
    await script(story);
  });
}

/** Runs a script once `loyalty` has migrated, and an operator has accepted that its backups are off. */
export function runWithoutBackups(script: (story: StoryDriver) => Promise<void>) {
  return runStory({ clusters: ['loyalty'] }, async (story) => {
    await story.request();
    await skipBackups(story);
    await script(story);
  });
}

/** Confirms what every cluster with backups needs after its takeover: the import, and the first backup. */
export async function confirmImportAndBackups(story: Pick<StoryDriver, 'closeFollowUps'>): Promise<void> {
  for (const kind of ['credential-import', 'backup-check', 'first-backup'] as const) {
    await story.closeFollowUps(kind);
  }
}

/** Waits for a stall on backups, and continues without them. */
export async function skipBackups(story: Pick<StoryDriver, 'waitMinutes' | 'tryAction'>): Promise<void> {
  await story.waitMinutes(4);
  expect(await story.tryAction('skip-backups')).toBeUndefined();
  await story.waitMinutes(1);
}

/**
 * Waits some minutes, after which the migrations must be in these states. The default is enough for three migrations.
 */
export async function waitAndExpect(
  story: StoryDriver,
  states: readonly StoryState[],
  { minutes = 4 } = {},
): Promise<void> {
  await story.waitMinutes(minutes);
  expect(story.listStates()).toEqual(states);
}
