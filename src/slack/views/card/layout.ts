/** The one layout of a request that awaits approval or has ended: its headline, facts, tasks and warnings. */

import type { KnownBlock } from '@slack/types';
import { buildParagraphs, buildSection, getTotalLength, MAX_MESSAGE_LENGTH } from '../../text/blocks.ts';
import { formatChecklistReference } from '../../text/follow-ups.ts';
import { compact, type TextParts } from '../../text/mrkdwn.ts';
import { formatWarning, type Warning } from '../../text/warning.ts';
import { type CardField, renderFields } from './card-body.ts';

/** What follows the headline, in mrkdwn. There is no place for a sentence that is no fact, task or warning. */
export interface Layout {
  /** Continues the headline, in the same block. */
  readonly subtitle?: string | undefined;
  /** The facts that are shown side by side, above the others. */
  readonly fields?: readonly CardField[];
  /** Paragraphs, each of which is a list of lines. */
  readonly facts: readonly TextParts[];
  /** Each is one line with its condition, and without a bullet. */
  readonly tasks?: readonly string[];
  /** Whether the instructions for the tasks are in the thread's checklist. */
  readonly hasChecklist?: boolean;
  readonly warnings: readonly Warning[];
}

/**
 * Renders everything above the buttons.
 *
 * @param maxLength How many characters fit. The facts get what the other parts leave.
 */
export function renderLayout(headline: string, layout: Layout, maxLength = MAX_MESSAGE_LENGTH): KnownBlock[] {
  const { subtitle, fields = [], tasks = [], hasChecklist = false } = layout;
  const title = compact([headline, subtitle]).join('\n');
  const facts = layout.facts.map((lines) => compact(lines).join('\n'));
  const taskParagraphs = compact([
    tasks.map((task) => `☐ ${task}`).join('\n'),
    hasChecklist && tasks.length > 0 && formatChecklistReference(),
  ]);
  const warnings = layout.warnings.map(formatWarning);

  const roomForFacts = maxLength - getTotalLength([title, ...fields.flat(), ...taskParagraphs, ...warnings]);
  const divider: KnownBlock[] = warnings.length === 0 ? [] : [{ type: 'divider' }];
  return [
    buildSection(title),
    ...renderFields(fields),
    ...buildParagraphs(facts, { maxLength: roomForFacts, overflowHint: '. See the ⋯ menu and the thread.' }),
    ...buildParagraphs(taskParagraphs, { maxLength }),
    ...divider,
    ...buildParagraphs(warnings, { maxLength }),
  ];
}
