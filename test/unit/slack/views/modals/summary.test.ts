import { expect, it } from 'vitest';
import { formatSummary } from '../../../../../src/slack/views/modals/summary.ts';
import type { ExampleBuilder } from '../../../../support/views/example-builder.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';
import { buildThreadRequest } from '../../../../support/views/thread-script.ts';

const summarize = (builder: ExampleBuilder) => formatSummary(createSnapshotView(builder.request, builder));

it('lists the import without a file when no delivery is recorded, as after restoring a backup', () => {
  const builder = buildThreadRequest('single').approve().check().end('migrated');
  expect(summarize(builder).join('\n')).toContain('Credential Management.\n\n');
});
