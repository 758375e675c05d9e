/**
 * Checks that each acceptance test fails when its mutation is applied. Each mutant is a bundle of a test file and
 * the mutated source, so that one Vitest process can run them all, and their waiting overlaps.
 */
import { spawn } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { SHARED } from '../../vitest.config.ts';
import { watchProcess } from '../support/process/bot-process.ts';
import { buildPatchedBot, bundlePatchedTest, type SourcePatch } from '../support/process/source-patch.ts';
import { MUTATIONS, type Mutation } from './mutations.ts';

const UNMUTATED = 'unmutated';
const getMutantName = (mutation: Mutation) => `mutant-${MUTATIONS.indexOf(mutation) + 1}`;

const testResultSchema = z.object({
  ancestorTitles: z.array(z.string()),
  title: z.string(),
  status: z.string(),
  failureMessages: z.array(z.string()),
});
const reportSchema = z.object({
  testResults: z.array(z.object({ message: z.string(), assertionResults: z.array(testResultSchema) })),
});

const directory = await mkdtemp(join(tmpdir(), 'moveout-mutation-'));
afterAll(() => rm(directory, { recursive: true }));
// On Windows, a junction needs no special privilege. Other systems ignore the type.
await symlink(resolve('node_modules'), join(directory, 'node_modules'), 'junction');

const testFiles = (await readdir('test/acceptance'))
  .filter((name) => name.endsWith('.test.ts') && !name.startsWith('mutation'))
  .map((name) => `test/acceptance/${name}`);

async function findTestFile(title: string): Promise<string> {
  for (const path of testFiles) if ((await readFile(path, 'utf8')).includes(title)) return path;
  throw new Error(`No acceptance test has the title "${title}".`);
}

/** Writes a copy of a test file whose tests are in a suite with the given name, and run the patched code. */
async function writeVariant(suite: string, testFile: string, patches: readonly SourcePatch[]): Promise<void> {
  const name = `${suite}-${basename(testFile, '.test.ts')}`;
  await bundlePatchedTest(testFile, join(directory, `${name}.bundle.mjs`), patches);
  await writeFile(
    join(directory, `${name}.test.mjs`),
    `import { describe } from 'vitest'; describe('${suite}', () => import('./${name}.bundle.mjs'));`,
  );
}

/** Builds the mutated bot, and returns the patch that makes the tests start it. */
async function buildMutatedBot(name: string, patch: SourcePatch): Promise<SourcePatch> {
  await buildPatchedBot(join(directory, name), patch);
  const replacement = JSON.stringify(join(directory, name, 'dist/main.js'));
  return { file: 'test/support/process/bot-process.ts', search: "'dist/main.js'", replacement };
}

async function writeMutant(mutation: Mutation): Promise<void> {
  const name = getMutantName(mutation);
  const sourcePatch = { ...mutation, file: `src/${mutation.file}` };
  const patch = mutation.needsBuild ? await buildMutatedBot(name, sourcePatch) : sourcePatch;
  await writeVariant(name, await findTestFile(mutation.title), [patch]);
}

/** Writes a configuration that selects all unmutated tests and the one test of each mutant. Returns its path. */
async function writeConfig(outputFile: string): Promise<string> {
  const mutantPatterns = MUTATIONS.map(
    (mutation) => `${getMutantName(mutation)} ${mutation.title.replaceAll(/[()?.]/g, '\\$&')}`,
  );
  const test = {
    // The tests keep their usual timeouts, so a mutant never fails only because the machine is busy.
    ...SHARED,
    dir: directory,
    testNamePattern: `^(${UNMUTATED} .*|${mutantPatterns.join('|')})$`,
    // Node.js loads the bundles itself, which is faster than through Vite.
    server: { deps: { external: ['.bundle.mjs'] } },
    // Two mutants omit an action, so their tests each occupy a worker until a wait times out.
    maxWorkers: 4,
    reporters: ['json'],
    outputFile,
  };
  const configFile = join(directory, 'vitest.config.mjs');
  await writeFile(configFile, `export default ${JSON.stringify({ test })};`);
  return configFile;
}

/**
 * Runs the variants, and returns the results of the tests that ran.
 *
 * @throws If a test file cannot be loaded.
 */
async function runVariants() {
  const outputFile = join(directory, 'report.json');
  const configFile = await writeConfig(outputFile);
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--config', configFile];
  await watchProcess(spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] })).exited;
  const report = reportSchema.parse(JSON.parse(await readFile(outputFile, 'utf8')));
  return report.testResults.flatMap(({ message, assertionResults }) => {
    if (assertionResults.length === 0) throw new Error(message);
    return assertionResults.filter(({ status }) => status !== 'skipped');
  });
}

let results: readonly z.infer<typeof testResultSchema>[] = [];
const listResults = (suite: string) => results.filter(({ ancestorTitles }) => ancestorTitles[0] === suite);

beforeAll(async () => {
  for (const testFile of testFiles) await writeVariant(UNMUTATED, testFile, []);
  for (const mutation of MUTATIONS) await writeMutant(mutation);
  results = await runVariants();
}, 900_000);

it('every acceptance test has a mutation and passes without it', () => {
  // A test that fails is listed with its error, so that the comparison shows the reason.
  const outcomeByTitle = Object.fromEntries(
    listResults(UNMUTATED).map(({ title, status, failureMessages }) => [title, failureMessages[0] ?? status]),
  );

  expect(outcomeByTitle).toEqual(Object.fromEntries(MUTATIONS.map(({ title }) => [title, 'passed'])));
});

// The test must fail with the error that `mutations.ts` gives for the bug, because any other could be chance.
it.each(MUTATIONS)('an acceptance test fails if $bug', (mutation) => {
  expect(listResults(getMutantName(mutation))).toMatchObject([
    { title: mutation.title, status: 'failed', failureMessages: [expect.stringMatching(mutation.failure)] },
  ]);
});
