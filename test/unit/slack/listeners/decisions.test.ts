/** Which follow-ups a submission of the Close Follow-Ups modal selects. */
import { describe, expect, it } from 'vitest';
import { selectFollowUps } from '../../../../src/slack/listeners/decisions.ts';
import {
  KINDS_BLOCK_ID,
  PROXIES_BLOCK_ID,
  renderClosingInputs,
} from '../../../../src/slack/views/modals/follow-up-confirmation.ts';
import { buildExample } from '../../../support/views/example-requests.ts';
import { buildViewState } from '../../../support/views/forms.ts';

describe('the selection of follow-ups', () => {
  it("includes only the chosen OBProxy's follow-up, besides a chosen kind that concerns no OBProxy", () => {
    // The request has follow-ups for three OBProxies, and for its credential import.
    const { followUps } = buildExample('follow-up-obproxy-move').view.status;
    const state = buildViewState({
      [KINDS_BLOCK_ID]: { options: ['obproxy-move', 'credential-import'] },
      [PROXIES_BLOCK_ID]: { options: ['obproxy_web'] },
    });

    expect(selectFollowUps(followUps, state)).toMatchObject([
      { kind: 'obproxy-move', proxy: 'obproxy_web' },
      { kind: 'credential-import' },
    ]);
  });
});

describe('the dialog while `obproxy_pay` is due and `obproxy_web` is not', () => {
  const { view } = buildExample('obproxy-turn');

  function selectProxies(options: string[]) {
    const state = buildViewState({
      [KINDS_BLOCK_ID]: { options: ['obproxy-move'] },
      [PROXIES_BLOCK_ID]: { options },
    });
    return selectFollowUps(view.status.followUps, state).map(({ proxy }) => proxy);
  }

  it('offers only the one that is due', () => {
    const input = renderClosingInputs(view).find(({ block_id }) => block_id === PROXIES_BLOCK_ID);

    expect(input).toMatchObject({ element: { options: [{ value: 'obproxy_pay' }] } });
  });

  it('preselects nothing', () => {
    expect(JSON.stringify(renderClosingInputs(view))).not.toContain('initial_option');
  });

  it('closes neither unless the user selects one', () => {
    expect(selectProxies([])).toEqual([]);
  });

  it('ignores a selection of the one that is not due', () => {
    expect(selectProxies(['obproxy_pay', 'obproxy_web'])).toEqual(['obproxy_pay']);
  });
});
