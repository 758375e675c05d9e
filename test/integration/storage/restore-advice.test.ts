/** The messages about unusable data, which are all that an operator has when they decide on a restore. */
import { describe, expect, it } from 'vitest';
import { withSignatures } from '../../../src/storage/backends/signing.ts';
import { FORMAT_VERSION, formatRefusal } from '../../../src/storage/format-version.ts';
import { verifyRequests } from '../../../src/storage/request-store.ts';
import { buildRequestedEvent, REQUEST_ID } from '../../support/domain/requests.ts';
import { createMemoryBackend } from '../../support/storage/memory-backend.ts';

const RECORD = {
  format: FORMAT_VERSION,
  id: REQUEST_ID,
  events: [buildRequestedEvent()],
  cursor: { postedSeq: 0 },
};
const LAST_RESORT = /last resort.*loses.*requests.*`moveout restore`/;

describe('a restore is suggested last, and with its loss,', () => {
  it.each([
    { flaw: 'damaged', text: '{' },
    { flaw: 'unsigned', text: JSON.stringify(RECORD) },
  ])('for a file that is $flaw, after a repair and after moving it away', async ({ text }) => {
    const disk = createMemoryBackend();
    await disk.write(`archive/2026-${REQUEST_ID}.json`, text);

    const [problem] = (await verifyRequests(withSignatures(disk, 'key'))).problems;

    expect(problem?.message).toMatch(/repair.*move it out.*hosts.*last resort/i);
    expect(problem?.message).toMatch(LAST_RESORT);
  });

  it('for a damaged version file', () => {
    expect(formatRefusal('data', { kind: 'damaged' })).toMatch(LAST_RESORT);
  });

  it("for a newer version's data", () => {
    expect(formatRefusal('data', { kind: 'other', format: '99' })).toMatch(LAST_RESORT);
  });
});
