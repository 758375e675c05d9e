import { existsSync } from 'node:fs';
import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';

const CHROMIUM_ARGS = ['--no-sandbox', '--no-zygote', '--disable-gpu', '--disable-dev-shm-usage'];

/** Launches headless Chromium from CHROMIUM_PATH, or else from npm. */
export async function launchBrowser(): Promise<Browser> {
  const executablePath = process.env.CHROMIUM_PATH;
  if (executablePath) return chromium.launch({ executablePath, args: CHROMIUM_ARGS });
  if (process.platform !== 'linux' || process.arch !== 'x64') {
    throw new Error('npm has a Chromium only for Linux on x64.');
  }
  const directory = await ensureChromiumUnpacked();
  const launch = (libraries: NodeJS.ProcessEnv): Promise<Browser> => {
    const env = { ...process.env, ...libraries, FONTCONFIG_FILE: join(directory, 'fonts.conf') };
    return chromium.launch({ executablePath: join(directory, 'chromium'), args: CHROMIUM_ARGS, env });
  };
  // Minimal systems may lack shared libraries, so fall back to those in the package.
  return launch({}).catch(() => launch({ LD_LIBRARY_PATH: join(directory, 'al2023', 'lib') }));
}

/** Unpacks into a staging directory and renames it, so that no other process runs a half-written binary. */
async function ensureChromiumUnpacked(): Promise<string> {
  const directory = join(tmpdir(), `moveout-chromium-147-open-sans-${process.getuid?.() ?? 0}`);
  if (existsSync(join(directory, 'fonts.conf'))) return directory;
  const stagingDir = await mkdtemp(join(tmpdir(), 'moveout-chromium-'));
  await unpackChromium(stagingDir);
  const fonts = `<dir>${directory}/fonts</dir><dir>/usr/share/fonts</dir><cachedir>${directory}/cache</cachedir>`;
  const fontAlias = '<alias><family>system-ui</family><prefer><family>Open Sans</family></prefer></alias>';
  await writeFile(join(stagingDir, 'fonts.conf'), `<fontconfig>${fonts}${fontAlias}</fontconfig>`);
  await rename(stagingDir, directory).catch(async (error: unknown) => {
    await rm(stagingDir, { recursive: true, force: true });
    if (!existsSync(join(directory, 'fonts.conf'))) throw error;
  });
  return directory;
}

/** The package unpacks into TMPDIR, and includes its shared libraries only if it detects AWS Lambda. */
async function unpackChromium(directory: string): Promise<void> {
  const { default: bundledChromium } = await import('@sparticuz/chromium');
  const { TMPDIR, AWS_LAMBDA_JS_RUNTIME } = process.env;
  Object.assign(process.env, { TMPDIR: directory, AWS_LAMBDA_JS_RUNTIME: 'nodejs20.x' });
  try {
    bundledChromium.setGraphicsMode = false;
    await bundledChromium.executablePath();
  } finally {
    for (const [name, value] of Object.entries({ TMPDIR, AWS_LAMBDA_JS_RUNTIME })) {
      if (value === undefined) delete process.env[name];
      else process.env[name] = value;
    }
  }
}
