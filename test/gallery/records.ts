/** The rarer lines of a summary's timeline, and the thread's steps after the rarer kinds of return. */

import type { Failure } from '../../src/domain/failure/failure.ts';
import { formatTimeline } from '../../src/slack/text/summary-timeline.ts';
import { formatProgressMessage } from '../../src/slack/views/thread/progress-message.ts';
import { buildRequest, type RequestBuilder } from '../support/domain/request-builder.ts';
import {
  buildClusterSpec,
  buildClusterWithOwnHost,
  REPLICA,
  THREE_MIGRATIONS,
} from '../support/domain/requests.ts';
import { createSnapshotView } from '../support/views/memory-thread.ts';
import { nameSamples, type Sample } from './sample.ts';

const toView = (builder: RequestBuilder) => createSnapshotView(builder.request, builder);
const toTimeline = (builder: RequestBuilder) => formatTimeline(toView(builder), builder.events).join('\n');
const toSteps = (builder: RequestBuilder) => formatProgressMessage(toView(builder), [0]).text;

/** Blocks the first migrations of three, each for ten minutes with each failure. */
function blockEach(failures: readonly Failure[], migrationCount = 3): RequestBuilder {
  const builder = buildRequest(THREE_MIGRATIONS).approve();
  for (let index = 0; index < migrationCount; index += 1) {
    for (const failure of failures) {
      builder.stall({ reason: 'blocked', failure }).waitMinutes(10).record({ type: 'stall-cleared' });
    }
    builder.nextMigration();
  }
  return builder;
}

function returnStandby(): RequestBuilder {
  const pair = [buildClusterWithOwnHost(2, 'replica', 'STANDBY'), buildClusterSpec()];
  const builder = buildRequest({ migrations: [pair] })
    .approve()
    .start()
    .startTask('move-out')
    .completeTask();
  builder.record({ type: 'hosts-deleted', clusters: [REPLICA], remainingHosts: [] });
  builder.stall({ reason: 'rejected' }).chooseRecovery('roll-back');
  return builder.startTask('takeover', { role: 'source', cluster: REPLICA });
}

const NO_LICENSE = { ocp: 'sh', detail: 'No license.' };
const TRACES = [1, 2].map((trace) => ({ ocp: 'sh', detail: `No license (trace ${trace}).` }));

export const RECORD_SAMPLES: readonly Sample[] = nameSamples({
  'timeline: a blockage that repeats': toTimeline(blockEach([NO_LICENSE, NO_LICENSE], 1)),
  'timeline: a blockage that repeats with another text': toTimeline(blockEach(TRACES, 1)),
  'timeline: one blockage of several migrations': toTimeline(blockEach([NO_LICENSE])),
  'timeline: one blockage of several migrations, with other texts': toTimeline(blockEach(TRACES)),
  'timeline: a move-out that someone undid': toTimeline(
    buildRequest()
      .approve()
      .start()
      .startTask('move-out')
      .record({ type: 'operation-rolled-back', location: 'source' })
      .end('rolled-back'),
  ),
  'steps: the return of a half-moved pair': toSteps(returnStandby()),
  'steps: a failed return': toSteps(returnStandby().stall({ reason: 'task-failed' })),
  'steps: a return after a hand-off': toSteps(
    buildRequest()
      .approve()
      .moveOut()
      .end('handed-off')
      .check({ ocps: ['hz'] }),
  ),
});
