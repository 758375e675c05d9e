/** Shows in the terminal what a user sees and enters in the simulated Slack. */
import { filterObjects } from '../../../src/simulators/slack/shared/json.ts';
import type { MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';
import { listStatefulElements } from '../../../src/simulators/slack/shared/state-values.ts';
import { PHASE_ICONS } from '../../../src/slack/text/icons.ts';
import type { ReplyTopic } from '../../../src/slack/views/thread/reply.ts';
import { flattenBlocks, getMessageText, getVisibleText } from '../../support/slack/block-text.ts';
import { FIELDS } from '../../support/slack/ids.ts';
import type { ModalDriver } from '../../support/slack/modal-driver.ts';
import type { UserDriver } from '../../support/slack/user-driver.ts';
import { waitUntil } from '../../support/system/wait-until.ts';
import { quote, quoteLive, quoteTyping } from './terminal.ts';

const FINISHED_STEP_MARK = '✓';

/** Shows a message with names instead of user IDs, and without its overflow menu. */
export async function showMessage(reader: UserDriver, message: MessageSnapshot): Promise<void> {
  let text = removeMarkup(getMessageText(message)).replaceAll(/ ?\[… [^\]]*\]/g, '');
  for (const { id, name } of (await reader.fetchWorkspace()).users) {
    text = text.replaceAll(`@${id}`, `@${name}`);
  }

  const [headline = '', ...body] = text.split('\n');
  await quote(headline, 'bold');
  await quote(body.join('\n'));
}

export async function typeSlashCommand(user: UserDriver, command: string): Promise<void> {
  await quoteTyping(command);
  await user.runCommand(command);
}

export async function showModal(modal: ModalDriver): Promise<void> {
  await quote(removeMarkup(modal.text()));
}

/** Shows a form's title, and everything above its first field. */
export async function showFormIntro({ view }: ModalDriver): Promise<void> {
  const firstField = view.blocks.findIndex(({ type }) => type === 'input');
  await quote(view.title, 'bold');
  await quote(
    removeMarkup(flattenBlocks(view.blocks.slice(0, firstField).filter(({ type }) => type !== 'header'))),
  );
}

/** Shows each filled field with the value that the form will submit. Of the unselected options, it shows only hosts. */
export async function showFilledFields(reader: UserDriver, form: ModalDriver): Promise<void> {
  const { users } = await reader.fetchWorkspace();
  for (const { block, blockId, actionId, element } of listStatefulElements(form.view.blocks)) {
    const state = form.values[blockId]?.[actionId] ?? {};
    const userIds = [state.selected_users].flat();
    const selected = filterObjects(state.selected_options);
    const boxes =
      blockId === FIELDS.hosts && element.type === 'checkboxes' ? filterObjects(element.options) : selected;
    const selectedValues = selected.map(({ value }) => value);
    const choices = [
      ...boxes.map(
        ({ text, value }) => `[${selectedValues.includes(value) ? 'x' : ' '}] ${getVisibleText(text)}`,
      ),
      ...filterObjects([state.selected_option ?? null]).map(({ text }) => `${getVisibleText(text)} ▾`),
      ...users.filter(({ id }) => userIds.includes(id)).map(({ name }) => `@${name} ▾`),
    ];
    if (!state.value && choices.length === 0) continue;

    await quote(getVisibleText(block.label));
    for (const choice of choices) await quote(`  ${choice}`, 'cyan');

    // A user's inventory may hold real passwords.
    const isPassword = FIELDS.rootPassword.test(blockId) || FIELDS.proxyroPassword.test(blockId);
    if (typeof state.value === 'string') await quoteTyping(isPassword ? '••••••••' : state.value);
  }
  await quote(`[${form.view.submit}]`);
}

/**
 * Returns a function that shows the progress in a card's thread until `hasEnded` holds. The bot keeps editing one
 * reply, and each line is shown once.
 */
export function createProgressFollower(reader: UserDriver, card: MessageSnapshot) {
  const shownSteps = new Set<string>();

  async function showNewSteps(): Promise<void> {
    const reply = await fetchLatestReply(reader, card, 'progress');
    if (reply === undefined) return;

    // The steps are quoted, and the other lines name the clusters.
    const lines = getMessageText(reply)
      .split('\n')
      .filter((line) => line.startsWith('> '))
      .map(removeMarkup);

    for (const step of lines.filter((line) => line.startsWith(FINISHED_STEP_MARK))) {
      if (!shownSteps.has(step)) await quote(step, 'green');
      shownSteps.add(step);
    }

    const runningStep = lines.findLast((line) => line.startsWith(PHASE_ICONS.running));
    if (runningStep === undefined) return;

    // After a restart or at the end of a task, the same step appears without its subtask, so it is skipped.
    if ([...shownSteps].some((step) => step.startsWith(runningStep))) return;
    shownSteps.add(runningStep);
    await quoteLive(runningStep);
  }

  return async (hasEnded: () => Promise<boolean>): Promise<void> => {
    await waitUntil(
      async () => {
        await showNewSteps();
        return (await hasEnded()) || undefined;
      },
      async () => `The migration is stuck:\n${getMessageText(await reader.refetchMessage(card))}`,
      { timeoutMs: 120_000, intervalMs: 100 },
    );

    // The last edit may have come after the last read.
    await showNewSteps();
  };
}

/** Fetches the reply that the bot keeps current. A kill right after a post leaves an older copy, which is never edited. */
export async function fetchLatestReply(
  reader: UserDriver,
  card: MessageSnapshot,
  kind: ReplyTopic['kind'],
): Promise<MessageSnapshot | undefined> {
  const replies = await reader.fetchReplies(card.channel, card.ts);
  return replies.findLast((reply) => getReplyTopic(reply)?.kind === kind);
}

/** Returns what a reply is about, or `undefined` if its first block does not say. */
export function getReplyTopic({ blocks }: MessageSnapshot): ReplyTopic | undefined {
  const blockId = blocks?.[0]?.block_id;
  return typeof blockId === 'string' && blockId.startsWith('{') ? JSON.parse(blockId) : undefined;
}

/** Whether a reply reports a blocked or stalled migration. A delay may still pass. */
export function isStandstillAlert(reply: MessageSnapshot): boolean {
  const topic = getReplyTopic(reply);
  return topic?.kind === 'alert' && topic.state !== 'delayed';
}

function removeMarkup(text: string): string {
  return text.replaceAll(/\*|^> /gm, '');
}
