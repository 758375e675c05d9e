/** Checks the invariants during a run, and collects their violations. */

import { now } from '../../support/system/virtual-time.ts';
import type { Entry, EntryKind } from '../../support/world/journal.ts';
import type { Violation } from '../../support/world/violation.ts';
import type { World } from '../../support/world/world.ts';
import { type EntryInvariant, INVARIANTS, type Invariant } from './invariants/catalog.ts';
import { listShownSubjects, listSubjectsOf, type Subject } from './invariants/subject.ts';

/** A run that has exceeded one of these is in a loop, and is not watched any longer. */
const RUNAWAY = { events: 1_000, ocpCalls: 50_000 };

const ALL_INVARIANTS = Object.values<readonly Invariant[]>(INVARIANTS).flat();
const SAMPLED_INVARIANTS = ALL_INVARIANTS.filter((invariant) => invariant.on === 'sample');
const MORNING_INVARIANTS = ALL_INVARIANTS.filter((invariant) => invariant.on === 'morning');

export type Checker = ReturnType<typeof startChecker>;

/** Starts judging each new journal entry. The caller samples the state regularly, and checks it at the end. */
export function startChecker(world: World) {
  const violations = new Map<string, Violation>();
  /** Since when each sampled invariant has been broken, by `<invariant> <cluster>`. */
  const brokenSince = new Map<string, number>();
  const errors: unknown[] = [];

  const isRunaway = () =>
    world.journal.list('event').length > RUNAWAY.events || world.network.countCalls() > RUNAWAY.ocpCalls;

  function report(invariant: Invariant['holds'], subject: Subject): void {
    const id = `${invariant.name} ${subject.key}`;
    const position = world.journal.entries.length;
    if (!violations.has(id)) {
      violations.set(id, { invariant: invariant.name, cluster: subject.key, position, at: now() });
    }
  }

  function checkEntry(entry: Entry): void {
    const invariants = ALL_INVARIANTS.filter(
      ({ on }) => on === entry.kind,
    ) as readonly EntryInvariant<EntryKind>[];
    for (const subject of invariants.length === 0 ? [] : listSubjectsOf(entry, world)) {
      for (const { holds } of invariants) if (!holds(entry, subject, world)) report(holds, subject);
    }
  }

  function sample(): void {
    if (canWork(world)) checkSampledInvariants();
    else brokenSince.clear();
  }

  function checkSampledInvariants(): void {
    for (const subject of listShownSubjects(world)) {
      for (const { holds, graceMs } of SAMPLED_INVARIANTS) {
        const id = `${holds.name} ${subject.key}`;
        const since = brokenSince.get(id) ?? now();
        if (holds(subject, world)) brokenSince.delete(id);
        else if (now() - since >= graceMs) report(holds, subject);
        else brokenSince.set(id, since);
      }
    }
  }

  world.journal.subscribe((entry) => {
    if (entry.kind === 'process') brokenSince.clear();
    // Moveout is on the stack, and would take an error in an invariant for a failed call.
    try {
      checkEntry(entry);
      // An alert may be answered, and a task may end, before the next sample would see it.
      const isAlert = entry.kind === 'post' && entry.topic?.kind === 'alert';
      if (
        isAlert ||
        entry.kind === 'console' ||
        (entry.kind === 'event' && entry.event.type === 'operation-accepted')
      ) {
        sample();
      }
    } catch (error) {
      errors.push(error);
    }
  });

  return {
    sample,
    /**
     * Checks the final state, once all requests should have ended.
     *
     * @throws The first error of an invariant, or of work that was spawned.
     */
    checkMorning(): void {
      if (errors.length > 0) throw errors[0];
      if (isRunaway() && violations.size === 0) throw new Error('Moveout is in a loop.');
      if (world.bot.getContext() === undefined) throw new Error('Moveout has not started again.');
      for (const subject of listShownSubjects(world)) {
        for (const { holds } of MORNING_INVARIANTS) if (!holds(subject, world)) report(holds, subject);
      }
    },
    /** Lets work run in the background, without losing its error. */
    spawn: (work: Promise<unknown>) => void work.catch((error: unknown) => errors.push(error)),
    isRunaway,
    /** @throws Like `checkMorning`, because a run can continue after it. */
    listViolations(): Violation[] {
      if (errors.length > 0) throw errors[0];
      return [...violations.values()];
    },
  };
}

/** If Slack only rejects some calls, Moveout can still send direct messages. */
function canWork({ faults, storage }: World): boolean {
  const isSlackDown = faults
    .list('slack')
    .some(({ mode }) => ['down', 'lost-response', 'rate-limited'].includes(mode));
  return storage.isReachable() && !isSlackDown && faults.list('bug').length === 0;
}
