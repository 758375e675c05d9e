/** The breadth-first search of the model checker. It knows nothing about migrations. */
import { createStateMap } from './state-map.ts';

/** A transition system for {@link exploreStates}. Each transition has a label, which appears in traces. */
interface CheckedModel<S> {
  readonly initial: S;
  readonly getSuccessors: (state: S) => Iterable<readonly [label: string, next: S]>;
  /** Describes the invariant that a state violates, if any. It is called once for each state. */
  readonly findStateViolation: (state: S) => string | undefined;
  /** Describes the invariant that a transition into `state` violates, if any. */
  readonly findTransitionViolation: (state: S, label: string) => string | undefined;
  readonly isTerminal: (state: S) => boolean;
}

interface VisitedState<S> {
  readonly state: S;
  /** The label of the transition that first led here. */
  readonly label: string;
  readonly parent: VisitedState<S> | undefined;
  /** All states with a transition to this one. */
  readonly predecessors: VisitedState<S>[];
}

const getTrace = <S>(node: VisitedState<S> | undefined): string[] =>
  node === undefined ? [] : [...getTrace(node.parent), node.label];

/** Finds the first state from which no terminal state is reachable. */
function findStuckState<S>(nodes: readonly VisitedState<S>[], isTerminal: (state: S) => boolean) {
  const canTerminate = new Set(nodes.filter(({ state }) => isTerminal(state)));
  for (const { predecessors } of canTerminate) {
    for (const predecessor of predecessors) canTerminate.add(predecessor);
  }
  return nodes.find((node) => !canTerminate.has(node));
}

/**
 * Explores the reachable states breadth-first, and checks that each can reach a terminal state. Returns the
 * visited states and, in `violations`, the first violation with its shortest trace.
 */
export function exploreStates<S>(model: CheckedModel<S>) {
  const nodes: VisitedState<S>[] = [];
  const nodesByState = createStateMap<VisitedState<S>>();
  const visit = (state: S, label: string, parent?: VisitedState<S>) =>
    nodesByState.getOrCreate(state, () => {
      const node = { state, label, parent, predecessors: [] };
      nodes.push(node);
      return node;
    });
  const report = (...violations: string[][]) => ({
    states: nodes.map(({ state }) => state),
    violations: violations.map((lines) => lines.join('\n  ')),
  });

  visit(model.initial, 'initial state');
  for (const node of nodes) {
    try {
      for (const [label, state] of model.getSuccessors(node.state)) {
        const { predecessors } = visit(state, label, node);
        const violation =
          (predecessors.length === 0 ? model.findStateViolation(state) : undefined) ??
          model.findTransitionViolation(state, label);
        if (violation !== undefined) return report([violation, ...getTrace(node), label]);
        predecessors.push(node);
      }
    } catch (error) {
      return report([String(error), ...getTrace(node)]);
    }
  }
  const stuck = findStuckState(nodes, model.isTerminal);
  return stuck === undefined ? report() : report(['no terminal state is reachable', ...getTrace(stuck)]);
}
