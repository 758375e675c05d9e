/** Breaks the program once for each sentence of test/acceptance: its test must notice. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { z } from 'zod';

interface Break {
  readonly sentence: string;
  /** Below src. */
  readonly file: string;
  readonly search: string;
  readonly replacement: string;
  /** Its test starts the built program. */
  readonly isBuilt?: true;
}

const BREAKS: readonly Break[] = [
  {
    sentence: '`/moveout payments` opens a form',
    file: 'slack/form/loader.ts',
    search: "(one) => typed === '' || matchesClusterName(typed, one)",
    replacement: '(_, index, all) => index === all.length - 1',
  },
  {
    sentence:
      'The form has a ticked box for each host that OCP will delete (more than ten hosts: their names)',
    file: 'slack/form/fields/hosts.ts',
    search: '(!isChoice && form.migrations.flat().length > 1)',
    replacement: '!isChoice',
  },
  {
    sentence:
      'A ticked host is deleted from the old OCP. An unticked one stays there (when the cluster moves out alone)',
    file: 'domain/hosts/approved-hosts.ts',
    search: 'return [...hostsToDelete, ',
    replacement: 'return [',
  },
  {
    sentence: 'A host with another service has no box and stays',
    file: 'domain/cluster/cluster.ts',
    search: 'return host.services.filter(',
    replacement: 'return [].filter(',
  },
  {
    sentence:
      'Another OCP gets the cluster only after its online hosts were deleted from the old one, or after an operator has clicked Take Over Anyway',
    file: 'domain/migration/state-machine.ts',
    search: '(hosts === undefined || getRemainingHosts(sight).some(isBlockingHost))',
    replacement: 'false',
  },
  {
    sentence: 'The key has 12 to 32 characters of three kinds; any other key is refused at its field',
    file: 'slack/form/fields/fields.ts',
    search: 'validateEncryptionKey(getTextValue(state, KEY_BLOCK_ID))',
    replacement: 'undefined',
  },
  {
    sentence:
      "The credential file is in the requester's direct messages before the cluster leaves, and opens with that key only",
    file: 'engine/migration/steps/credential-delivery.ts',
    search: 'if (move === undefined || request.spec.exportedInConsole)',
    replacement: 'if (true)',
  },
  {
    sentence: 'Nothing is asked for until `move out` is typed',
    file: 'slack/form/fields/fields.ts',
    search: 'validateConfirmationPhrase(getTextValue(state, PHRASE_BLOCK_ID))',
    replacement: 'undefined',
  },
  {
    sentence: 'Only a cluster that is STOPPED, RUNNING or UNAVAILABLE can go',
    file: 'domain/cluster/cluster.ts',
    search: "const STABLE_STATUSES = ['RUNNING',",
    replacement: "const STABLE_STATUSES = ['RUNNING', 'RESTARTING',",
  },
  {
    sentence: 'A standby goes before its primary, also when another OCP manages the standby',
    file: 'domain/cluster/preflight.ts',
    search: 'const there = listManagedClusters(listings)',
    replacement: 'const there = listManagedClusters(listings.filter(({ ocp }) => ocp === cluster.ocp))',
  },
  {
    sentence: 'With `MOVEOUT_OFF_PEAK` set, off-peak hours are preselected; another start brings a warning',
    file: 'slack/form/fields/start-time.ts',
    search: "calendar.offPeak === undefined ? 'on-approval' : 'off-peak'",
    replacement: "'on-approval'",
  },
  {
    sentence:
      "If OCP does not allow Moveout's user to move or take over clusters, people read it before anybody approves",
    file: 'engine/takeover/precheck.ts',
    search: "return kind === 'still-managed' ||",
    replacement: "return kind === 'permission-denied' ||",
  },
  {
    sentence: 'Only members of the channel approve, nobody their own request, nobody twice',
    file: 'domain/actions/permissions.ts',
    search: "isOwn ? 'own-request' : notApprover",
    replacement: 'notApprover',
  },
  {
    sentence: "View Task shows OCP's task and its steps",
    file: 'slack/card/task-modal.ts',
    search: '[task, ...task.subtasks]',
    replacement: '[]',
  },
  {
    sentence: "The thread shows each step until the cluster is gone from OCP's list",
    file: 'domain/migration/location.ts',
    search: "return isListed === (kind === 'takeover');",
    replacement: 'return true;',
  },
  {
    sentence: '`/moveout status` says where a request stands',
    file: 'slack/commands/status.ts',
    search: 'const open = await loadOpenRequests(bot);',
    replacement: 'const open = [];',
  },
  {
    sentence: 'Kill the process at any of these steps, start it again: the move goes on and happens once',
    file: 'app/app.ts',
    search: 'for (const { request } of active) scheduler.enqueue(request.id);',
    replacement: '',
    isBuilt: true,
  },
  {
    sentence: 'A wrong setting stops the start, with its name; an odd answer of OCP is an error, not a guess',
    file: 'ocp/schemas.ts',
    search: 'const read = record.safeParse(data);',
    replacement: 'const read = { success: true, data };',
  },
  {
    sentence:
      'At nine in the morning people read what a moved cluster still lacks (with the real node-cron and a set clock)',
    file: 'app/app.ts',
    search:
      '(given.scheduleHourly ?? runEveryHour)(() => refreshFollowUps(engine), config.calendar.timezone)',
    replacement: '() => undefined',
  },
];

const COPIED = ['src', 'test', 'dist', 'manifest.yml', 'package.json', 'tsconfig.json', 'vitest.config.ts'];

const copy = await mkdtemp(join(tmpdir(), 'moveout-broken-'));
afterAll(() => rm(copy, { recursive: true }));
for (const name of COPIED) await cp(name, join(copy, name), { recursive: true });
await symlink(resolve('node_modules'), join(copy, 'node_modules'));

async function node(...args: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, args, { cwd: copy, stdio: ['ignore', 'pipe', 'inherit'] });
  let said = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (said += text));
  await once(child, 'close');
  return said;
}

const assertion = z.object({ title: z.string(), status: z.string() });
const report = z.object({
  testResults: z.array(z.object({ message: z.string(), assertionResults: z.array(assertion) })),
});

/** How each test that ran has ended. Throws when a file cannot be loaded. */
async function outcomes(path: string, ...options: readonly string[]): Promise<Record<string, string>> {
  const how = ['--project=everyday', '--reporter=json', ...options];
  const said = await node('node_modules/vitest/vitest.mjs', 'run', path, ...how);
  const ended = report.parse(JSON.parse(said)).testResults.flatMap(({ message, assertionResults }) => {
    if (assertionResults.length === 0) throw new Error(message);
    return assertionResults.filter(({ status }) => status !== 'skipped');
  });
  return Object.fromEntries(ended.map(({ title, status }) => [title, status]));
}

/** Returns what restores the file. */
async function breakCopy({ file, search, replacement, isBuilt }: Break): Promise<() => Promise<void>> {
  const path = join(copy, 'src', file);
  const text = await readFile(path, 'utf8');
  const pieces = text.split(search);
  if (pieces.length !== 2) throw new Error(`${file} must have this once: ${search}`);
  await writeFile(path, pieces.join(replacement));
  if (isBuilt) await node('src/tools/build.js');
  return () => writeFile(path, text);
}

async function testFileOf(sentence: string): Promise<string> {
  // This file quotes every title too.
  const names = (await readdir('test/acceptance')).filter((name) => !name.startsWith('mutation.'));
  for (const name of names)
    if ((await readFile(join('test/acceptance', name), 'utf8')).includes(sentence))
      return `test/acceptance/${name}`;
  throw new Error(`No test is called "${sentence}".`);
}

it('the copy works before it is broken, and each sentence has its row', async () => {
  const passed = BREAKS.map(({ sentence }) => [sentence, 'passed']);
  expect(await outcomes('test/acceptance')).toEqual(Object.fromEntries(passed));
});

it.each(BREAKS.map((one) => [one.sentence, one] as const))(
  'notices when it is broken: %s',
  async (sentence, one) => {
    const name = sentence.replaceAll(/[()?.]/g, '\\$&');
    const options = [`--testNamePattern=^${name}$`, '--testTimeout=20000'];
    const restore = await breakCopy(one);
    try {
      expect(await outcomes(await testFileOf(sentence), ...options)).toEqual({ [sentence]: 'failed' });
    } finally {
      await restore();
    }
  },
);
