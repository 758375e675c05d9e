import type { MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';
import type { WaitOptions } from '../system/wait-until.ts';
import { getMessageText } from './block-text.ts';
import { waitForCardAction } from './card-driver.ts';
import type { UserDriver } from './user-driver.ts';

/** Waits until a request has ended, and returns the reply that tells its requester (`user`) the outcome. */
export async function waitForClosingMessage(
  user: UserDriver,
  card: MessageSnapshot,
  waitOptions?: WaitOptions,
): Promise<MessageSnapshot> {
  const finishedCard = await waitForCardAction(user, 'summary', card, waitOptions);
  // The reply repeats the card's headline, although its icon and its count of follow-ups may be older.
  const [, outcome = ''] = /^\S+ ([^·\n]+?)(?: ·|$)/m.exec(getMessageText(finishedCard)) ?? [];
  return user.waitForReply(
    card,
    (_, text) => text.includes(`@${user.id}`) && text.includes(outcome),
    waitOptions,
  );
}
