/** Every cause of failure can appear in a summary's timeline, which is read when its advice no longer applies. */

import { expect, it } from 'vitest';
import { formatFailure, formatPastFailure } from '../../src/slack/text/failures.ts';
import { FAILURE_CAUSES } from './failures.ts';

const INSTRUCTION = /\. (Ask|Check|Choose|Create|Do|Get|Give|If|Keep|Leave|Make|Never|Open|Start|Type) /;

it.each(FAILURE_CAUSES)('gives no advice about a past $code, but keeps any warning', (cause) => {
  const [warning = ''] = /\*[^*]+\*/.exec(formatFailure({ cause })) ?? [];

  const text = formatPastFailure({ cause });

  expect(text).toContain(warning);
  expect(text.replace(warning, '')).not.toMatch(INSTRUCTION);
});
