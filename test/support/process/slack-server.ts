/**
 * Runs the Slack simulator as a process. It prints its URLs and tokens as one JSON line, and stops on
 * SIGTERM.
 */
import { readFile } from 'node:fs/promises';
import { startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';

const { stop, ...access } = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
process.once('SIGTERM', () => void stop());
process.stdout.write(`${JSON.stringify(access)}\n`);
