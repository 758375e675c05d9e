/** The gallery: everything that users read, by area. */

import { CARD_SAMPLES } from './cards.ts';
import { COMMAND_SAMPLES } from './commands.ts';
import { FAILURE_SAMPLES } from './failures.ts';
import { FORM_SAMPLES } from './forms.ts';
import { MODAL_SAMPLES } from './modals.ts';
import { RECORD_SAMPLES } from './records.ts';
import type { Sample } from './sample.ts';
import { THREAD_SAMPLES } from './thread.ts';

/** The samples of each area, in the order of the snapshot. */
export const GALLERY: Readonly<Record<string, readonly Sample[]>> = {
  Form: FORM_SAMPLES,
  Cards: CARD_SAMPLES,
  'Modals and denials': MODAL_SAMPLES,
  Failures: FAILURE_SAMPLES,
  Thread: THREAD_SAMPLES,
  Records: RECORD_SAMPLES,
  Commands: COMMAND_SAMPLES,
};
