/** The live view of the simulated OCPs. It stands in for their consoles. */
import type { ConsoleAction, OcpPanelSnapshot, PanelCluster, PanelOcp } from '../../ocp-panel.ts';
import { postAction } from './api.ts';
import { createElement, createNotice, type KeyedChild, showNotice, syncChildren } from './dom.ts';
import { describeAction, describeClusterState, describeFailure } from './ocp-labels.ts';
import type { PageState } from './state.ts';

/** The clusters of one OCP, or the unmanaged ones. */
interface ClusterGroup {
  readonly title: string;
  readonly description: string;
  readonly isManaged: boolean;
  readonly clusters: readonly PanelCluster[];
  readonly actions: readonly ConsoleAction[];
}

/**
 * Creates the OCP panel and returns the function that updates it.
 *
 * On a phone it starts collapsed, and shows only the counts, the moving clusters and the active failures.
 */
export function createOcpPanel(panel: HTMLElement): (state: PageState) => void {
  const counts = createElement('span');
  const toggle = createElement(
    'button',
    { class: 'link', attributes: { 'aria-expanded': 'false' } },
    'Show OCPs',
  );
  toggle.addEventListener('click', () => {
    const isExpanded = panel.classList.toggle('expanded');
    toggle.ariaExpanded = String(isExpanded);
    toggle.textContent = isExpanded ? 'Hide OCPs' : 'Show OCPs';
  });
  document.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element && target.closest(`a[href="#${panel.id}"]`))) return;
    if (!panel.classList.contains('expanded')) toggle.click();
    panel.animate({ background: ['var(--warn-soft)', 'var(--sidebar)'] }, 2_000);
  });
  const groupList = createElement('div', { class: 'ocp-groups' });
  const activeFailures = createElement('ul', {
    class: 'active-failures',
    attributes: { 'aria-label': 'Active failures' },
  });
  const failureButtons = createElement('div');
  const failureSummary = createElement('summary', {}, 'Simulate a failure');
  const announcer = createElement('p', { class: 'visually-hidden', attributes: { role: 'status' } });
  panel.append(
    createElement('header', {}, createElement('h2', {}, 'Simulated OCPs'), counts, toggle),
    groupList,
    createNotice(),
    activeFailures,
    createElement('details', { class: 'failures' }, failureSummary, failureButtons),
    announcer,
  );
  const views = new Map<string, ReturnType<typeof createGroupView>>();
  let previousFacts: readonly string[] | undefined;

  return ({ panel: snapshot }) => {
    panel.hidden = snapshot === undefined;
    if (snapshot === undefined) return;
    const groups = listGroups(snapshot);
    counts.textContent = groups
      .map(({ title, clusters }) => `${title}: ${countClusters(clusters)}`)
      .join(' · ');
    keepFocus(panel, failureSummary, () => {
      for (const group of groups) {
        const update = views.get(group.title) ?? createGroupView(groupList, group);
        views.set(group.title, update);
        update(group);
      }
      syncChildren(activeFailures, snapshot.ocps.flatMap(toActiveFailureItems));
      syncChildren(failureButtons, snapshot.ocps.map(toFailureButtons));
    });
    const facts = listFacts(snapshot);
    const news = facts.filter((fact) => previousFacts !== undefined && !previousFacts.includes(fact));
    if (news.length > 0) announcer.textContent = news.join(' ');
    previousFacts = facts;
  };
}

/** The unmanaged clusters follow the first OCP, so that a migration runs from top to bottom. */
function listGroups({ ocps, unmanaged }: OcpPanelSnapshot): ClusterGroup[] {
  const groups = ocps.map((ocp) => ({ ...ocp, title: `OCP ${ocp.name}`, isManaged: true }));
  const between = { title: 'Unmanaged', description: 'not in any OCP', isManaged: false, actions: [] };
  return [...groups.slice(0, 1), { ...between, clusters: unmanaged }, ...groups.slice(1)];
}

function countClusters(clusters: readonly PanelCluster[]): number {
  return clusters.filter((cluster) => describeClusterState(cluster, true).tone !== 'gone').length;
}

/** Describes the state in sentences. Those that are new after an update are announced to screen readers. */
function listFacts(snapshot: OcpPanelSnapshot): string[] {
  const clusterFacts = listGroups(snapshot).flatMap(({ title, isManaged, clusters }) =>
    clusters.map((cluster) =>
      isManaged
        ? `${cluster.key} in ${title}: ${describeClusterState(cluster, true).text}.`
        : `${cluster.key} is unmanaged.`,
    ),
  );
  const failureFacts = snapshot.ocps.flatMap(({ name, failures }) => {
    const effects = failures
      .filter(({ isActive }) => isActive)
      .map((failure) => describeFailure(failure, name).effect);
    return effects.length > 0 ? effects : [`OCP ${name} has no simulated failure.`];
  });
  return [...clusterFacts, ...failureFacts];
}

/** Runs an update. If that removes the focused element, focuses its replacement, its cluster or `fallback`. */
function keepFocus(panel: HTMLElement, fallback: HTMLElement, update: () => void): void {
  const focused = document.activeElement;
  const isInPanel = focused instanceof HTMLElement && panel.contains(focused);
  const ids = isInPanel ? [focused.dataset.id, focused.closest<HTMLElement>('.cluster')?.dataset.id] : [];
  const group = focused?.closest<HTMLElement>('.ocp-group');
  update();
  if (!isInPanel || focused.isConnected) return;
  const [successor] = ids.flatMap((id) =>
    id === undefined
      ? []
      : [...(group ?? panel).querySelectorAll<HTMLElement>(`[data-id="${CSS.escape(id)}"]`)],
  );
  (successor ?? group ?? fallback).focus({ preventScroll: true });
}

/** Appends a group's section to `parent`, and returns the function that updates it. */
function createGroupView(parent: HTMLElement, { title, description, isManaged }: ClusterGroup) {
  const count = createElement('b');
  // Moving clusters stay above the scrolling list, so they are visible however long it is.
  const moving = createElement('ul', { class: 'moving-clusters' });
  const resting = createElement('ul', { class: 'resting-clusters' });
  const emptyState = createElement('p', { class: 'no-clusters' }, 'No clusters');
  const ocpActions = createElement('div', { class: 'cluster-actions' });
  const section = createElement(
    'section',
    {
      class: `ocp-group ${isManaged ? '' : 'unmanaged'}`,
      attributes: { 'aria-label': title, tabindex: '-1' },
    },
    createElement(
      'div',
      { class: 'ocp-title' },
      createElement('h3', {}, title),
      createElement('small', {}, description),
      count,
    ),
    moving,
    resting,
    emptyState,
    ocpActions,
  );
  parent.append(section);
  return ({ clusters, actions }: ClusterGroup): void => {
    const isMoving = ({ task }: PanelCluster) => task !== undefined;
    const toItem = (cluster: PanelCluster): KeyedChild => ({
      key: cluster.key,
      data: cluster,
      build: () => renderCluster(cluster, isManaged),
    });
    count.textContent = String(countClusters(clusters));
    emptyState.hidden = clusters.length > 0;
    section.classList.toggle('long', clusters.length > 3);
    resting.tabIndex = clusters.length > 3 ? 0 : -1;
    resting.ariaLabel = `${title} clusters`;
    syncChildren(moving, clusters.filter(isMoving).map(toItem));
    syncChildren(resting, clusters.filter((cluster) => !isMoving(cluster)).map(toItem));
    syncChildren(
      ocpActions,
      actions.map((action) => ({ key: action.id, data: action, build: () => renderAction(action, title) })),
    );
  };
}

function renderCluster(cluster: PanelCluster, isManaged: boolean): HTMLElement {
  const { key, isStandby, task, actions } = cluster;
  const { text, tone } = describeClusterState(cluster, isManaged);
  const separator = key.lastIndexOf(':');
  const row = createElement(
    'li',
    { class: `cluster ${tone}`, attributes: { 'data-id': key, tabindex: '-1' } },
    createElement(
      'span',
      { class: 'cluster-name', attributes: { title: key } },
      key.slice(0, separator),
      createElement('small', {}, `${key.slice(separator)}${isStandby ? ' standby' : ''}`),
    ),
    createElement('span', { class: 'cluster-state' }, text),
    createElement('div', { class: 'cluster-actions' }, ...actions.map((action) => renderAction(action, key))),
  );
  if (task !== undefined) {
    const progress = { value: String(task.doneSubtasks), max: String(task.totalSubtasks) };
    row.append(
      createElement('progress', { attributes: { ...progress, 'aria-label': 'Completed subtasks' } }),
    );
  }
  return row;
}

function renderAction(action: ConsoleAction, owner: string): HTMLElement {
  const { label, hint } = describeAction(action);
  const button = renderActionButton(action.id, label, owner);
  button.title = hint;
  return button;
}

/** `context` completes the label for screen readers, because several buttons can have the same one. */
function renderActionButton(id: string, label: string, context: string): HTMLButtonElement {
  const attributes = { 'data-id': id, 'aria-label': `${label}: ${context}` };
  const button = createElement('button', { class: 'link', attributes }, label);
  button.addEventListener('click', ({ detail: clickCount }) => {
    // The second click of a double-click would hit whichever button has taken the place of the first.
    if (clickCount > 1) return;
    // The button may be gone by the time the response arrives.
    const panel = button.closest('.ocp-panel') ?? button;
    void postAction('ocp-action', { id }).then(({ error }) => showNotice(panel, error));
  });
  return button;
}

function toFailureButtons({ name, failures }: PanelOcp): KeyedChild {
  const renderButton = (failure: PanelOcp['failures'][number]) => {
    const button = renderActionButton(failure.id, describeFailure(failure, name).label, `OCP ${name}`);
    button.disabled = failure.isActive;
    return button;
  };
  const build = () =>
    createElement(
      'div',
      { class: 'cluster-actions' },
      createElement('strong', {}, `OCP ${name}`),
      ...failures.map(renderButton),
    );
  return { key: name, data: failures, build };
}

function toActiveFailureItems({ name, failures }: PanelOcp): KeyedChild[] {
  return failures
    .filter(({ isActive }) => isActive)
    .map((failure) => {
      const { effect } = describeFailure(failure, name);
      const build = () =>
        createElement(
          'li',
          {},
          createElement('span', {}, effect),
          renderActionButton(failure.id, 'Undo', effect),
        );
      return { key: failure.id, data: effect, build };
    });
}
