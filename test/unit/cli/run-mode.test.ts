import { describe, expect, it } from 'vitest';
import { chooseRunMode, type RunMode } from '../../../src/cli/run-mode.ts';
import { SetupError } from '../../../src/ports/errors.ts';

type Settings = Parameters<typeof chooseRunMode>[0];

const slack = { botToken: 'xoxb-1', appToken: 'xapp-1', apiUrl: undefined, proxy: undefined };
const DEMO: Settings = { isPractice: false, slack: undefined, storageLocation: './data' };

describe('the run mode', () => {
  it('is a demo without Slack tokens, which is saved unless it is fresh', () => {
    expect(chooseRunMode(DEMO, { isFresh: false })).toEqual({ kind: 'saved-demo' });
    expect(chooseRunMode(DEMO, { isFresh: true })).toEqual({ kind: 'fresh-demo' });
  });

  it.each<{ title: string; settings: Settings; mode: RunMode }>([
    {
      title: 'has the configured storage in a workspace',
      settings: { ...DEMO, slack },
      mode: { kind: 'workspace', slack, storageLocation: './data' },
    },
    {
      title: 'lacks that storage when practicing in a workspace',
      settings: { ...DEMO, slack, isPractice: true },
      mode: { kind: 'practice', slack },
    },
    {
      title: 'is no demo when practicing with the Slack simulator',
      settings: { ...DEMO, isPractice: true },
      mode: { kind: 'practice', slack: undefined },
    },
  ])('$title, and cannot be fresh', ({ settings, mode }) => {
    expect(chooseRunMode(settings, { isFresh: false })).toEqual(mode);
    expect(() => chooseRunMode(settings, { isFresh: true })).toThrow(SetupError);
  });
});
