/**
 * Which part of a subtask's log is quoted as the reason for its failure. OCP writes a Java log, with a section for each
 * run. Each entry begins with a timestamp, and may end with a stack trace.
 */
import { describe, expect, it } from 'vitest';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import { replyWithData, stubOcp } from '../../../support/ocp/stub-server.ts';

/** The beginning of every entry. */
const PREFIX = '2026-01-02 03:04:05.678  WARN 57 --- [pool-1,8ae3] c.o.o.Some$Task : ';
/** The entry that reports the failure. */
const FAILED = `${PREFIX}Execute task failed, subtask=Overview{id=2, name=Check passwords}`;
/** The line before a new run. */
const RETRY = '############{RETRY}{2026-01-02T03:05:00+08:00}############';
/** A dump of the subtask's variables, which may be secret and may contain brackets. It is never quoted. */
const CONTEXT = 'Context{stringMap={login=a}\n1b}, password=c}, listMap={}}';
const TRACE = [
  '',
  'com.example.AgentException: status=500',
  '\tat com.example.Agent.call(Agent.java:5)',
  'Caused by: java.net.NoRouteToHostException: No route to host',
  '\tat java.net.Socket.connect(Socket.java:7)',
  '\t... 12 common frames omitted',
];

const KNOWN_PASSWORD = 'first,second';

async function fetchFailure(lines: readonly string[]): Promise<Failure | undefined> {
  const { ocp } = await stubOcp(replyWithData({ log: lines.join('\n') }));
  return ocp.fetchSubtaskFailure(1, 2, [KNOWN_PASSWORD]);
}

describe('the reason for a failed subtask', () => {
  it.each<{ title: string; lines: string[]; detail: string | undefined }>([
    { title: 'the root cause of a stack trace', lines: [FAILED, ...TRACE], detail: 'No route to host' },
    {
      // An indented exception happened during the cleanup after the real one.
      title: 'the root cause instead of a suppressed exception',
      lines: [...TRACE, '\tSuppressed: java.io.IOException: Closed', '\tCaused by: Reset', '\t\t... 3 more'],
      detail: 'No route to host',
    },
    {
      title: 'the class of an exception without a message',
      lines: [FAILED, 'java.lang.NullPointerException: null'],
      detail: 'java.lang.NullPointerException: null',
    },
    {
      // The lines are joined with a space.
      title: "all lines of OCP's own message instead of the stack trace",
      lines: [`${FAILED}, failedMessage=The agent is down.\r`, 'Start it.', ...TRACE, `${PREFIX}Cleaned up`],
      detail: 'The agent is down. Start it.',
    },
    {
      title: "the root cause if OCP's message is empty",
      lines: [`${FAILED}, failedMessage=`, ...TRACE],
      detail: 'No route to host',
    },
    {
      title: 'the failure instead of a later entry',
      lines: [FAILED, ...TRACE, `${PREFIX}Cleaned up`],
      detail: 'No route to host',
    },
    {
      title: 'only the last run',
      lines: [`${FAILED}, failedMessage=Disk full`, RETRY, `${PREFIX}Timed out`],
      detail: 'Timed out',
    },
    { title: 'nothing if the last run is empty', lines: ['Disk full', RETRY], detail: undefined },
    {
      title: 'the line before a state change',
      lines: ['Disk full', `${PREFIX}Set state for subtask: 1, state: FAILED`],
      detail: 'Disk full',
    },
    {
      title: 'the last line without its timestamp',
      lines: ['a', ' 2026-01-02T03:04:05Z mkdir -p /data\r', ' '],
      detail: 'mkdir -p /data',
    },
    {
      title: 'nothing from an entry that only dumps its context in braces',
      lines: [`${PREFIX}Run subtask, context=${CONTEXT}`],
      detail: undefined,
    },
    {
      title: 'the line before an entry that only dumps its context in parentheses',
      lines: ['Disk full', `${PREFIX}Run subtask, context=Context(stringMap={login=a)`, '1b), host_id=3})'],
      detail: 'Disk full',
    },
    { title: 'the text before a context', lines: [`${PREFIX}No host: ${CONTEXT}`], detail: 'No host:' },
    {
      title: 'the message after a context',
      lines: [`${FAILED}, context=${CONTEXT}, failedMessage=Disk full`],
      detail: 'Disk full',
    },
    {
      title: 'the root cause after a context',
      lines: [`${FAILED}, context=${CONTEXT}`, ...TRACE],
      detail: 'No route to host',
    },
    {
      // The password begins four characters before the limit, so cutting first would leave "firs". Masked first, it
      // becomes three characters, and one space still fits.
      title: 'no part of a known password that crosses the limit of 300 characters',
      lines: [`${'x'.repeat(296)}${KNOWN_PASSWORD} and more`],
      detail: `${'x'.repeat(296)}*** `,
    },
    {
      title: 'nothing if the reason mentions a password',
      lines: [`${PREFIX}Connected`, `${PREFIX}The password Example-22 is too weak`],
      detail: undefined,
    },
    {
      title: 'nothing if the cause may repeat a part of a statement with a password',
      lines: [`${FAILED}, sql=CREATE USER a IDENTIFIED BY Example-22`, 'Caused by: Error near Example-22'],
      detail: undefined,
    },
  ])('quotes $title', async ({ lines, detail }) => {
    expect((await fetchFailure(lines))?.detail).toBe(detail);
  });

  it('is missing if the subtask has no log', async () => {
    const { ocp } = await stubOcp(replyWithData({}));

    expect(await ocp.fetchSubtaskFailure(1, 2)).toBeUndefined();
  });
});

describe('the cause of a failed subtask', () => {
  it('is guessed from the reason, not from earlier lines', async () => {
    const failure = await fetchFailure(['Checked the clock diff', 'ssh failed']);

    // The reason is the last line, which mentions SSH. The first one would suggest a clock skew.
    expect(failure).toMatchObject({ kind: 'wrong-ssh-credential' });
  });

  it('is guessed even from a reason that is withheld because it contains a password', async () => {
    const failure = await fetchFailure(['clockdiff failed, password=Example-22']);

    expect(failure).toEqual({ kind: 'clock-skew', certainty: 'probable' });
  });
});
