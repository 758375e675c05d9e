import { existsSync } from 'node:fs';
import { cp, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { openForm } from '../../support/app/app-harness.ts';
import { FIELDS } from '../../support/slack/ids.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { copyProject, DEVELOPER_SETTINGS } from './project-copy.ts';

describe("npm's commands", () => {
  beforeEach((context) => skipWithout(context, 'signals'));

  it('install the build tools even with NODE_ENV=production', async () => {
    const { directory, run } = await copyProject();
    await rm(join(directory, 'node_modules'));
    await cp('package-lock.json', join(directory, 'package-lock.json'));

    const install = run('npm ci --dry-run --offline --no-audit', { NODE_ENV: 'production' });
    await install.exited;

    expect(install.stdout()).toMatch(/^add esbuild /m);
  });

  it("build and start the browser demo with settings that are common on developers' machines", async () => {
    const { run } = await copyProject();

    const demo = run('npm start', { ...DEVELOPER_SETTINGS, MOVEOUT_LOCAL_PORT: '0' });
    const url = await demo.waitForOutput(/(?<=Open )http:\S+/);

    const form = await openForm(new UserDriver(url, 'U0ADA'), 'payments');
    expect(form.hasField(FIELDS.phrase)).toBe(true);
  });

  it('keep every file that a running demo may load during another build, and delete obsolete ones', async () => {
    const { directory, run } = await copyProject();
    const dist = join(directory, 'dist');
    await run('npm run build').exited;
    const files = await readdir(dist, { recursive: true });
    await writeFile(join(dist, 'obsolete.js'), '');

    const missingFiles = new Set<string>();
    const watcher = setInterval(() => {
      for (const file of files) if (!existsSync(join(dist, file))) missingFiles.add(file);
    }, 20);
    const { code } = await run('npm run build').exited;
    clearInterval(watcher);

    expect({ code, missingFiles }).toEqual({ code: 0, missingFiles: new Set() });
    expect(new Set(await readdir(dist, { recursive: true }))).toEqual(new Set(files));
  });
});
