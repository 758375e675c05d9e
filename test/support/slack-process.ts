import { spawn } from 'node:child_process';
import type { SlackSimulator } from '../../src/simulators/slack/simulator.ts';
import { watchProcess } from './bot-process.ts';

/** Starts a local Slack in a process of its own, which can be stopped (SIGSTOP) or measured without the bot's or the test's. */
export async function startSlackProcess() {
  const started = watchProcess(spawn(process.execPath, ['--import', 'tsx', 'test/fixtures/slack-server.ts']));
  const access: Omit<SlackSimulator, 'stop'> = JSON.parse(await started.waitForOutput(/^\{.*\}$/m));
  return { ...access, process: started };
}
