/** Holds a request up, and compares what its screens say that the clusters lack with what the OCPs really have. */

import { expect } from 'vitest';
import { type Conditions, runTrial, type Trial } from '../support/stories/trial.ts';
import { startScript } from '../support/world/actors/script.ts';
import { listOcpsWith, listStrategies, type OcpStates } from '../support/world/presence.ts';
import type { RequestSetup, Step } from '../support/world/scenario.ts';
import { readTopic } from '../support/world/slack.ts';

export interface StallCase {
  readonly title: string;
  readonly request: RequestSetup;
  /** What goes wrong. Nobody repairs it. */
  readonly steps: readonly Step[];
  readonly conditions?: Conditions;
}

/** A cluster without an OCP has no backups either. */
type TrueLack = 'ocp' | 'backups';
/** By cluster key. A cluster that lacks nothing is absent. */
export type TrueLacks = Record<string, TrueLack>;

const NO_OCP = /(no|without) monitoring|monitoring and backups (are|may be) off/i;
const NO_BACKUPS = /not yet recreated|backups .*\boff\b|(set up|turn on) the (missing )?backups of/i;

/** An outage becomes a stall after five minutes. */
const STALL_MINUTES = 9;

/** Runs a case, and checks its screens during the stall. `inspect` can check more, and go on with the story. */
export function runStall(
  { request, steps, conditions }: StallCase,
  inspect?: (lacks: TrueLacks, trial: Trial) => unknown,
): Promise<void> {
  return runTrial({ requests: [request], ...conditions }, async (trial) => {
    const before = trial.world.ocps.getStates();
    startScript(trial.world, steps, () => undefined);
    await trial.request(request);
    await trial.waitMinutes(STALL_MINUTES);
    const { phase, problems } = trial.getStatus();
    expect(problems.length > 0 || phase === 'paused', 'The request must be held up.').toBe(true);

    const lacks = listTrueLacks(trial, before);
    for (const [name, text] of Object.entries(await readScreens(trial))) {
      expect(listMisstatements(text, lacks, trial), `The ${name} says:\n${text}\n`).toEqual([]);
    }
    await inspect?.(lacks, trial);
  });
}

function listTrueLacks(trial: Trial, before: OcpStates): TrueLacks {
  const states = trial.world.ocps.getStates();
  const lacks: TrueLacks = {};
  for (const { key } of trial.getStatus().clusters) {
    const managers = listOcpsWith(states, key, 'managed');
    const strategies = managers.flatMap((ocp) => listStrategies(states.get(ocp), key));
    if (managers.length === 0) lacks[key] = 'ocp';
    else if (strategies.length < listStrategies(before.get('hz'), key).length) lacks[key] = 'backups';
  }
  return lacks;
}

async function readScreens({ world, slack, getStatus }: Trial) {
  const alert = world.slack.messages.findLast((message) =>
    ['alert', 'pause', 'unapproved-result'].includes(readTopic(message)?.kind ?? ''),
  );
  return {
    card: toMrkdwn(world.slack.findCard(getStatus().id)?.blocks),
    alert: toMrkdwn(alert?.blocks),
    status: toMrkdwn(await slack.ask('status')),
  };
}

/** Joins the texts of some blocks. They keep their markup, which tells a cluster's name and a warning from the rest. */
function toMrkdwn(json = '[]'): string {
  const blocks: { text?: { text: string } }[] = JSON.parse(json);
  return blocks.flatMap(({ text }) => text?.text ?? []).join('\n');
}

/** Compares in both directions: each lack is named, and a warning below the headline is true and says something new. */
function listMisstatements(screen: string, lacks: TrueLacks, trial: Trial): string[] {
  const [headline = '', ...body] = screen.split('\n');

  return trial.getStatus().clusters.flatMap(({ key, label }) => {
    const isAboutLack = (line: string) =>
      line.includes(`\`${label}\``) && (NO_OCP.test(line) || NO_BACKUPS.test(line));
    const statements = [headline, ...body].filter(isAboutLack);
    const warnings = body.filter((line) => isAboutLack(line) && line.startsWith('⚠️ *'));
    const claims = warnings.filter((line) => !/\bmay\b/.test(line));

    const defects = {
      'its missing OCP is not named': lacks[key] === 'ocp' && !statements.some((line) => NO_OCP.test(line)),
      'its missing backups are not named': lacks[key] === 'backups' && statements.length === 0,
      'a warning is false': claims.some((line) => (NO_OCP.test(line) ? lacks[key] !== 'ocp' : !lacks[key])),
      'a warning repeats another line': warnings.length > 0 && statements.length > 1,
      'it has a warning, although nobody has moved it': warnings.length > 0 && isUntouched(key, trial),
    };
    return Object.entries(defects).flatMap(([defect, applies]) => (applies ? `${key}: ${defect}` : []));
  });
}

function isUntouched(key: string, { world: { journal } }: Trial): boolean {
  const wasSent = journal
    .list('event')
    .some(({ event }) => event.type === 'operation-intended' && event.operation.cluster === key);
  return !wasSent && !journal.list('console').some(({ cluster }) => cluster === key);
}
