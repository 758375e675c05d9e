/** Applies each mutation to a copy of the project and checks that its acceptance test fails. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { z } from 'zod';
import { MUTATIONS, type Mutation } from './mutations.js';

const COPIED_PATHS = [
  'src',
  'test',
  'dist',
  'manifest.yml',
  'package.json',
  'tsconfig.json',
  'vitest.config.ts',
];

const projectCopy = await mkdtemp(join(tmpdir(), 'moveout-mutation-'));
afterAll(() => rm(projectCopy, { recursive: true }));
for (const path of COPIED_PATHS) await cp(path, join(projectCopy, path), { recursive: true });
await symlink(resolve('node_modules'), join(projectCopy, 'node_modules'));

/** Runs Node.js in the project copy and returns its standard output. */
async function runNode(...args: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, args, { cwd: projectCopy, stdio: ['ignore', 'pipe', 'inherit'] });
  let stdout = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  await once(child, 'close');
  return stdout;
}

const testResultSchema = z.object({ title: z.string(), status: z.string() });
const reportSchema = z.object({
  testResults: z.array(z.object({ message: z.string(), assertionResults: z.array(testResultSchema) })),
});

/**
 * Runs Vitest in the project copy and returns the status of each test that ran, keyed by title.
 *
 * @throws If a test file cannot be loaded.
 */
async function runTests(path: string, ...options: readonly string[]): Promise<Record<string, string>> {
  const args = ['run', path, '--project=everyday', '--reporter=json', ...options];
  const report = reportSchema.parse(JSON.parse(await runNode('node_modules/vitest/vitest.mjs', ...args)));
  const results = report.testResults.flatMap(({ message, assertionResults }) => {
    if (assertionResults.length === 0) throw new Error(message);
    return assertionResults.filter(({ status }) => status !== 'skipped');
  });
  return Object.fromEntries(results.map(({ title, status }) => [title, status]));
}

/** Mutates the project copy and returns a function that restores the source file. */
async function applyMutation({
  file,
  search,
  replacement,
  needsBuild,
}: Mutation): Promise<() => Promise<void>> {
  const path = join(projectCopy, 'src', file);
  const original = await readFile(path, 'utf8');
  const pieces = original.split(search);
  if (pieces.length !== 2) throw new Error(`${file} must contain this exactly once: ${search}`);
  await writeFile(path, pieces.join(replacement));
  if (needsBuild) await runNode('src/tools/build.js');
  return () => writeFile(path, original);
}

async function findTestFile(title: string): Promise<string> {
  // The mutation list contains every title too.
  const names = (await readdir('test/acceptance')).filter((name) => !name.startsWith('mutation'));
  for (const name of names) {
    const path = `test/acceptance/${name}`;
    if ((await readFile(path, 'utf8')).includes(title)) return path;
  }
  throw new Error(`No acceptance test has the title "${title}".`);
}

it('every acceptance test has a mutation and passes without it', async () => {
  const expected = Object.fromEntries(MUTATIONS.map(({ title }) => [title, 'passed']));
  expect(await runTests('test/acceptance')).toEqual(expected);
});

it.each(MUTATIONS.map((mutation) => [mutation.title, mutation] as const))(
  'the acceptance test detects its mutation: %s',
  async (title, mutation) => {
    const escapedTitle = title.replaceAll(/[()?.]/g, '\\$&');
    const options = [`--testNamePattern=^${escapedTitle}$`, '--testTimeout=20000'];
    const restore = await applyMutation(mutation);
    try {
      expect(await runTests(await findTestFile(title), ...options)).toEqual({ [title]: 'failed' });
    } finally {
      await restore();
    }
  },
);
