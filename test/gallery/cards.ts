import { formatHeadline } from '../../src/slack/messages/headline.ts';
import { listFixtures } from './requests.ts';
import type { Sample } from './sample.ts';

/** The card of a request in every state and size. */
export const CARD_SAMPLES: readonly Sample[] = listFixtures().map(({ title, size, view }) => ({
  name: title,
  content: formatHeadline(view),
  isLimitsOnly: size !== 'single',
}));
