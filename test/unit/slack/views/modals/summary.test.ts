/** The summary of a request for a change ticket. The gallery checks its wording. */
import { describe, expect, it } from 'vitest';
import { formatSummary } from '../../../../../src/slack/views/modals/summary.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';
import { buildThreadRequest } from '../../../../support/views/thread-script.ts';

describe('the summary', () => {
  it("lists the credential import without a file if no delivery is recorded, as after restoring Moveout's data", () => {
    const builder = buildThreadRequest('single').approve().check().end('migrated');

    const summary = formatSummary(createSnapshotView(builder.request, builder), builder.events).join('\n');

    // The name of the file would be on the line after the instruction. Instead, the section ends there.
    expect(summary).toContain('Credential Management.\n\n');
  });
});
