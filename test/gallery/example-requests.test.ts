/**
 * The compiler checks that every phase, pause, problem and follow-up has a scenario. This checks that each leads there.
 */
import { expect, it } from 'vitest';
import type { RequestStatus } from '../../src/domain/status/status.ts';
import { listExamples } from '../support/views/example-requests.ts';
import {
  FOLLOW_UP_SCENARIOS,
  PAUSE_SCENARIOS,
  PHASE_SCENARIOS,
  PROBLEM_SCENARIOS,
} from '../support/views/state-scenarios.ts';

/** Lists the states that a request is in, by the names that their examples have. */
const listStates = ({ phase, pause, problems, followUps }: RequestStatus) => [
  phase,
  `pause-${pause?.reason}`,
  ...problems.map(({ code }) => `problem-${code}`),
  ...followUps.map(({ kind }) => `follow-up-${kind}`),
];

it('brings each example request into the state that it is named after, in every size', () => {
  const named = { ...PHASE_SCENARIOS, ...PAUSE_SCENARIOS, ...PROBLEM_SCENARIOS, ...FOLLOW_UP_SCENARIOS };

  const misnamed = listExamples().filter(
    ({ name, view }) => name in named && !listStates(view.status).includes(name),
  );

  expect(misnamed.map(({ title }) => title)).toEqual([]);
});
