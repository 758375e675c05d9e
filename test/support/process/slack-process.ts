import { spawn } from 'node:child_process';
import type { SlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { watchProcess } from './bot-process.ts';

/**
 * Starts the Slack simulator in its own process, so that it can be suspended or excluded from measurements.
 */
export async function startSlackProcess() {
  const child = watchProcess(
    spawn(process.execPath, ['--import', 'tsx', 'test/support/process/slack-server.ts']),
  );
  const access: Omit<SlackSimulator, 'stop'> = JSON.parse(await child.waitForOutput(/^\{.*\}$/m));
  return { ...access, process: child };
}
