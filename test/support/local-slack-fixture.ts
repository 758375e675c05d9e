/** A local Slack in a process of its own: prints how to reach it as one line of JSON, and stops on SIGTERM. */
import { readFile } from 'node:fs/promises';
import { startSlackSimulator } from '../../src/simulators/slack/local-slack.ts';

const { stop, ...access } = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
process.once('SIGTERM', () => void stop());
process.stdout.write(`${JSON.stringify(access)}\n`);
