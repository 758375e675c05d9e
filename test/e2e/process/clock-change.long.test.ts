/** The hourly job on a machine whose own clocks go back. Only a child process can have another time zone. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const TIMEZONE = 'Europe/Berlin';

/** Prints the time of each run. It fires only so many timers, because node-cron 4.6.0 spun in the repeated hour. */
const SCRIPT = `
  import FakeTimers from '@sinonjs/fake-timers';
  import { runEveryHour } from './src/engine/scheduler.ts';

  const now = new Date('2026-10-25T00:30:00+02:00');
  const clock = FakeTimers.install({ now, toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  runEveryHour(() => console.log(new Date().toISOString()), '${TIMEZONE}');
  for (let count = 0; count < 50; count += 1) await clock.nextAsync();
`;

it('runs the hourly job at 09:00 after the clocks have gone back', async () => {
  const args = ['--import', 'tsx', '--input-type=module', '--eval', SCRIPT];

  const { stdout } = await promisify(execFile)(process.execPath, args, {
    env: { ...process.env, TZ: TIMEZONE },
  });

  expect(stdout).toContain(new Date('2026-10-25T09:00:00+01:00').toISOString());
});
