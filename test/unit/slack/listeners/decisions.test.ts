/** Which follow-ups a submission of the Close Follow-Ups modal selects. */
import { describe, expect, it } from 'vitest';
import { selectFollowUps } from '../../../../src/slack/listeners/decisions.ts';
import {
  KINDS_BLOCK_ID,
  PROXIES_BLOCK_ID,
} from '../../../../src/slack/views/modals/follow-up-confirmation.ts';
import { buildExample } from '../../../support/views/example-requests.ts';
import { buildViewState } from '../../../support/views/forms.ts';

describe('the selection of follow-ups', () => {
  it("includes only the chosen OBProxy's follow-up, besides a chosen kind that concerns no OBProxy", () => {
    // The request has left `obproxy_pay`, `obproxy_web` and `obproxy_ocp` in the source, and its import is open.
    const { followUps } = buildExample('follow-up-obproxy-left-behind').view.status;
    const state = buildViewState({
      [KINDS_BLOCK_ID]: { options: ['obproxy-left-behind', 'credential-import'] },
      [PROXIES_BLOCK_ID]: { options: ['obproxy_web'] },
    });

    expect(selectFollowUps(followUps, state)).toMatchObject([
      { kind: 'obproxy-left-behind', proxy: 'obproxy_web' },
      { kind: 'credential-import' },
    ]);
  });
});
