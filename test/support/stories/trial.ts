/**
 * A trial is a story that goes through Slack's real modals: a first migration with default settings, from the slash
 * command on. It also has all methods of a story, such as `request` and `click`, which bypass Slack.
 */

import { assert } from 'vitest';
import type { ActionKind } from '../../../src/domain/events/events.ts';
import { filterObjects } from '../../../src/simulators/slack/shared/json.ts';
import type { CardAction } from '../../../src/slack/ids.ts';
import { ENCRYPTION_KEY, EXAMPLE_PASSWORD } from '../ocp/example-secrets.ts';
import { flattenBlocks } from '../slack/block-text.ts';
import { buildClick } from '../slack/button-finder.ts';
import { FIELDS } from '../slack/ids.ts';
import type { ModalDriver } from '../slack/modal-driver.ts';
import { MINUTE, now, runInVirtualTime, SECOND, sleep } from '../system/virtual-time.ts';
import type { Setup } from '../world/scenario.ts';
import { APPROVER, REQUESTER } from '../world/slack.ts';
import { createWorld } from '../world/world.ts';
import { applyVariation, assertVariationsHadEffect, type Variation } from './ocp-variation.ts';
import { startWithSlackClient } from './slack-client.ts';
import { createStory, type StoryDriver } from './story.ts';

export interface Conditions extends Partial<Setup> {
  readonly ocp?: Variation;
  readonly slackLatencyMs?: number;
  /** By default, the target manages its metadata cluster. It never knows the hosts of the others. */
  readonly isTargetEmpty?: boolean;
}

export type Trial = Awaited<ReturnType<typeof startTrial>>;

/** Runs a script in virtual time. Fails if a pattern of `ocp` or of a later variation had no effect. */
export function runTrial(conditions: Conditions, script: (trial: Trial) => Promise<unknown>): Promise<void> {
  return runInVirtualTime(async () => {
    const trial = await startTrial(conditions);
    await script(trial);
    assertVariationsHadEffect([trial.variation, ...trial.variations]);
  });
}

/** Gives a tenant of `payments` a strategy that shares the cluster's storage, and removes the target's idle hosts. */
async function arrangeOcps({ hz, sh }: StoryDriver, isTargetEmpty = false): Promise<void> {
  await hz.updateState((state) => ({
    ...state,
    backups: state.backups.flatMap((backup) =>
      backup.clusterName === 'payments' ? [backup, { ...backup, tenantName: 'checkout' }] : [backup],
    ),
  }));
  const services = [{ type: 'OB_CLUSTER', name: 'metadb:9' }];
  const host = { id: 1, name: 'meta', innerIpAddress: '10.9.0.1', status: 'ONLINE', services };
  const cluster = { id: 1, name: 'metadb', obClusterId: 9, type: 'PRIMARY', status: 'RUNNING', zones: [] };
  const inventory = isTargetEmpty ? { hosts: [] } : { hosts: [host], clusters: [cluster] };
  await sh.updateState((state) => ({ ...state, ...inventory }));
}

async function startTrial({ ocp = {}, slackLatencyMs, isTargetEmpty, ...setup }: Conditions) {
  const requests = [{ migrations: ['payments'] }] as const;
  const world = await createWorld({ requests, isExportedInConsole: true, isPermissive: true, ...setup });
  const story = createStory(world);
  const { getStatus } = story;
  await arrangeOcps(story, isTargetEmpty);
  const variation = applyVariation(world, ocp);
  const slack = await startWithSlackClient(world, slackLatencyMs);

  const getCardBlocks = () => filterObjects(JSON.parse(world.slack.findCard(getStatus().id)?.blocks ?? '[]'));

  /** Fills in the required fields that are still empty, and confirms that no OBProxy needs the others. */
  async function fill(modal: ModalDriver): Promise<void> {
    const texts: Record<string, string> = {
      phrase: 'move out',
      key: ENCRYPTION_KEY,
      reason: 'First try',
      credential: '7',
    };
    for (const { blockId, element } of modal.listMissingFields()) {
      if (element.type === 'plain_text_input') await modal.type(blockId, texts[blockId] ?? EXAMPLE_PASSWORD);
      else if (element.type === 'checkboxes') await modal.check(blockId);
      else if (blockId === FIELDS.approvers) await modal.selectUsers(blockId, [APPROVER]);
      else await modal.select(blockId, /./);
      await slack.settle();
    }
    if (modal.hasField(FIELDS.noProxy)) await modal.check(FIELDS.noProxy);
  }

  /** Submits a modal, and waits for the result. Returns the reason that the user sees if it asks for more. */
  async function submitModal(modal: ModalDriver): Promise<string | undefined> {
    await modal.submit();
    await slack.settle();
    if (!(await modal.refresh()) || modal.view.submit === undefined) return undefined;
    const notice = flattenBlocks(modal.view.blocks.filter(({ block_id }) => block_id === 'notice'));
    const reason = Object.values(modal.errors).join(' ') || notice;
    assert(reason, `The submission was rejected without a reason:\n${modal.text()}`);
    return reason;
  }

  /** Fills in and submits a modal, and adds the proxyro password if OCP turns out to need it. */
  async function complete(modal: ModalDriver): Promise<string | undefined> {
    await fill(modal);
    const reason = await submitModal(modal);
    if (!reason?.includes('proxyro@sys')) return reason;

    const inputs = modal.listFieldIds().filter((id) => FIELDS.proxyroPassword.test(id));
    for (const id of inputs) await modal.type(id, EXAMPLE_PASSWORD);
    return submitModal(modal);
  }

  async function openForm(clusters = 'payments'): Promise<ModalDriver> {
    const form = await slack.runCommand(REQUESTER, `/moveout ${clusters}`);
    assert(form);
    return form;
  }

  /** Clicks a button on the card, and returns its confirmation if it has one. */
  async function clickCard(kind: CardAction): Promise<ModalDriver | undefined> {
    await sleep(10 * SECOND);
    const blocks = getCardBlocks();
    return slack.click(
      APPROVER,
      blocks,
      buildClick(blocks, ({ value }) => value.startsWith(`${kind}|`)),
    );
  }

  /** Waits until the request has ended or needs someone, and its card says so. */
  async function waitForRest() {
    const deadline = now() + 30 * MINUTE;
    const isAtRest = ({ endedAt, problems } = getStatus()) =>
      endedAt || problems.some(({ state }) => state !== 'delayed');
    // Polling OCP every second would take most of a trial's time.
    world.bot.settings.tickMs = 5 * SECOND;
    while (now() < deadline && !isAtRest()) await sleep(5 * SECOND);
    world.bot.settings.tickMs = SECOND;
    await sleep(10 * SECOND);
    return getStatus();
  }

  async function decide(kind: ActionKind) {
    const confirmation = await clickCard(kind);
    if (confirmation) assert.isUndefined(await complete(confirmation));
    return waitForRest();
  }

  return {
    ...story,
    slack,
    variation,
    readCard: () => flattenBlocks(getCardBlocks()),
    openForm,
    /** Returns a modal once the bot has finished updating it. */
    async settle(modal: ModalDriver) {
      await slack.settle();
      await modal.refresh();
      return modal;
    },
    fill,
    submitModal,
    complete,
    clickCard,
    /** Clicks and confirms a button, and returns the status in which the request comes to rest. */
    decide,
    /** Requests and approves the migration of `payments`. Returns the status in which the request comes to rest. */
    async migrate() {
      assert.isUndefined(await complete(await openForm()));
      return decide('approve');
    },
  };
}
