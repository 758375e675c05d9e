/** The files in which the saved demo keeps its conversations and its OCPs. */
import fs from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { createLogger } from '../../../src/observability/logger.ts';
import { openOcpSimulators } from '../../../src/simulators/ocp/factory.ts';
import { parseAppManifest } from '../../../src/simulators/slack/app-manifest.ts';
import { keepHistory } from '../../../src/simulators/slack/history.ts';
import { createWorkspace } from '../../../src/simulators/slack/workspace.ts';
import { exampleWorkspace } from '../../../src/simulators/slack/workspace-seed.ts';
import { replaceBuiltin } from '../../support/system/builtin-mock.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

const DRAFT = { channel: 'C0ONCALL', author: 'U0ADA', text: 'first' };

function openMessages(directory: string) {
  const manifest = parseAppManifest(fs.readFileSync('manifest.yml', 'utf8'));
  const workspace = createWorkspace({ seed: exampleWorkspace, manifest });
  keepHistory(workspace, join(directory, 'slack.json'), (error) => {
    throw error;
  });
  return workspace.messages;
}

function failNextRename(code: string): void {
  const rename = vi.fn(fs.renameSync).mockImplementationOnce(() => {
    throw Object.assign(new Error(code), { code });
  });
  replaceBuiltin(fs, 'renameSync', rename);
}

describe('the saved demo', () => {
  it("keeps a message's edit", async () => {
    const directory = await createTempDir();
    const messages = openMessages(directory);

    messages.edit(messages.post(DRAFT), { text: 'second' });

    expect(openMessages(directory).list(DRAFT.channel)).toMatchObject([{ text: 'second' }]);
  });

  it('saves a message although its file is briefly in use', async () => {
    const directory = await createTempDir();
    failNextRename('EPERM');

    openMessages(directory).post(DRAFT);

    expect(openMessages(directory).list(DRAFT.channel)).toMatchObject([DRAFT]);
  });

  it('saves an OCP although its file is briefly in use', async () => {
    const folder = await createTempDir();
    const log = createLogger('error', () => undefined);
    failNextRename('EPERM');

    await openOcpSimulators({
      folder,
      inventory: undefined,
      subtaskDurationMs: 0,
      clock: { now: () => new Date() },
      log,
    });

    expect(fs.readdirSync(folder)).toContain('ocp.json');
  });

  it('reports any other error at once', async () => {
    const messages = openMessages(await createTempDir());
    failNextRename('ENOSPC');

    expect(() => messages.post(DRAFT)).toThrow('ENOSPC');
  });
});
