import { existsSync } from 'node:fs';
import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';

const CHROMIUM_ARGS = ['--no-sandbox', '--no-zygote', '--disable-gpu', '--disable-dev-shm-usage'];

/** A headless Chromium: that of CHROMIUM_PATH, else one from npm; or the reason why there is none here. */
export async function launchBrowser(): Promise<
  { readonly browser: Browser } | { readonly skipReason: string }
> {
  const own = process.env.CHROMIUM_PATH;
  if (own) return { browser: await chromium.launch({ executablePath: own, args: CHROMIUM_ARGS }) };
  if (process.platform !== 'linux' || process.arch !== 'x64')
    return { skipReason: 'set CHROMIUM_PATH to a Chromium: npm has one for Linux on x64 only' };
  const folder = await ensureChromiumUnpacked();
  const launch = (libraries: NodeJS.ProcessEnv): Promise<Browser> => {
    const env = { ...process.env, ...libraries, FONTCONFIG_FILE: join(folder, 'fonts.conf') };
    return chromium.launch({ executablePath: join(folder, 'chromium'), args: CHROMIUM_ARGS, env });
  };
  // A small machine may lack some libraries; the package has them.
  const browser = await launch({}).catch(() => launch({ LD_LIBRARY_PATH: join(folder, 'al2023', 'lib') }));
  return { browser };
}

/** Unpacked aside and then renamed, so that no second process starts a half-written file. */
async function ensureChromiumUnpacked(): Promise<string> {
  const folder = join(tmpdir(), `moveout-chromium-147-open-sans-${process.getuid?.() ?? 0}`);
  if (existsSync(join(folder, 'fonts.conf'))) return folder;
  const aside = await mkdtemp(join(tmpdir(), 'moveout-chromium-'));
  await unpackChromium(aside);
  const fonts = `<dir>${folder}/fonts</dir><dir>/usr/share/fonts</dir><cachedir>${folder}/cache</cachedir>`;
  const prefer = '<alias><family>system-ui</family><prefer><family>Open Sans</family></prefer></alias>';
  await writeFile(join(aside, 'fonts.conf'), `<fontconfig>${fonts}${prefer}</fontconfig>`);
  await rename(aside, folder).catch(async (error: unknown) => {
    await rm(aside, { recursive: true, force: true });
    if (!existsSync(join(folder, 'fonts.conf'))) throw error;
  });
  return folder;
}

/** The package unpacks into the process's temporary folder, and its libraries only where it looks like AWS. */
async function unpackChromium(folder: string): Promise<void> {
  const { default: packed } = await import('@sparticuz/chromium');
  const { TMPDIR, AWS_LAMBDA_JS_RUNTIME } = process.env;
  Object.assign(process.env, { TMPDIR: folder, AWS_LAMBDA_JS_RUNTIME: 'nodejs20.x' });
  try {
    packed.setGraphicsMode = false;
    await packed.executablePath();
  } finally {
    for (const [name, value] of Object.entries({ TMPDIR, AWS_LAMBDA_JS_RUNTIME })) {
      if (value === undefined) delete process.env[name];
      else process.env[name] = value;
    }
  }
}
