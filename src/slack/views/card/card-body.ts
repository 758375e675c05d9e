import type { TextParts } from '../../text/mrkdwn.ts';

/** A labeled fact. Its value is mrkdwn. */
export type CardField = readonly [label: string, value: string];

/** The parts of a card, from top to bottom. The buttons come between `remarks` and `notes`. */
export interface CardBody {
  readonly subtitle?: string | undefined;
  readonly fields?: readonly CardField[];
  readonly lines?: TextParts;
  readonly remarks?: TextParts;
  readonly notes?: TextParts;
}
