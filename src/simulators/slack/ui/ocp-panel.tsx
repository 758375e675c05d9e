import { createContext } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ConsoleAction, OcpPanelSnapshot, PanelCluster, PanelOcp, PanelProxy } from '../../ocp-panel.ts';
import { Notice, useAction } from './notice.tsx';
import {
  describeAction,
  describeBlockedTakeover,
  describeClusterState,
  describeFailure,
} from './ocp-labels.ts';

/** The clusters and OBProxies of one OCP, or the unmanaged ones. */
interface ClusterGroup {
  readonly title: string;
  readonly description: string;
  readonly isManaged: boolean;
  readonly clusters: readonly PanelCluster[];
  readonly proxies: readonly PanelProxy[];
}

const RunActionContext = createContext<(id: string) => void>(() => {});

/**
 * The live view of the simulated OCPs, which stands in for their consoles.
 *
 * On a phone it starts collapsed, and shows only the counts, the moving clusters and the active failures.
 */
export function OcpPanel({ snapshot }: { snapshot: OcpPanelSnapshot }) {
  const panel = useRef<HTMLElement>(null);
  const [isExpanded, setExpanded] = useState(false);
  const { error, send } = useAction();
  useFocusFallback();
  useLayoutEffect(() => {
    const reveal = ({ target }: Event) => {
      if (!(target instanceof Element && target.closest('a[href="#ocp-panel"]'))) return;
      setExpanded(true);
      panel.current?.animate({ background: ['var(--warn-soft)', 'var(--sidebar)'] }, 2_000);
    };
    document.addEventListener('click', reveal);
    return () => document.removeEventListener('click', reveal);
  }, []);
  const groups = listGroups(snapshot);
  return (
    <RunActionContext.Provider value={(id) => void send('ocp-action', { id })}>
      <section
        ref={panel}
        id="ocp-panel"
        class={`ocp-panel ${isExpanded ? 'expanded' : ''}`}
        tabIndex={-1}
        aria-label="Simulated OCPs"
      >
        <header>
          <h2>Simulated OCPs</h2>
          <span>{groups.map((group) => `${group.title}: ${countMembers(group)}`).join(' · ')}</span>
          <button
            type="button"
            class="link"
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded ? 'Hide OCPs' : 'Show OCPs'}
          </button>
        </header>
        <div class="ocp-groups">
          {groups.map((group) => (
            <Group key={group.title} {...group} />
          ))}
        </div>
        <Notice error={error} />
        <ul class="active-failures" aria-label="Active failures">
          {snapshot.ocps.map((ocp) => (
            <ActiveFailures key={ocp.name} {...ocp} />
          ))}
        </ul>
        <details class="failures">
          <summary>Simulate a failure</summary>
          {snapshot.ocps.map((ocp) => (
            <FailureButtons key={ocp.name} {...ocp} />
          ))}
        </details>
        <Announcer facts={listFacts(snapshot)} />
      </section>
    </RunActionContext.Provider>
  );
}

/** The unmanaged clusters follow the first OCP, so that a migration runs from top to bottom. */
function listGroups({ ocps, unmanaged, unmanagedProxies }: OcpPanelSnapshot): ClusterGroup[] {
  const groups = ocps.map((ocp) => ({ ...ocp, title: `OCP ${ocp.name}`, isManaged: true }));
  const between = { title: 'Unmanaged', description: 'not in any OCP', isManaged: false };
  return [
    ...groups.slice(0, 1),
    { ...between, clusters: unmanaged, proxies: unmanagedProxies },
    ...groups.slice(1),
  ];
}

/** Counts an OCP's clusters, or everything that is unmanaged, which includes OBProxies. */
function countMembers({
  isManaged,
  clusters,
  proxies,
}: Pick<ClusterGroup, 'isManaged' | 'clusters' | 'proxies'>): number {
  const clusterCount = clusters.filter(
    (cluster) => describeClusterState(cluster, true).tone !== 'gone',
  ).length;
  return isManaged ? clusterCount : clusterCount + proxies.length;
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
  const proxyFacts = listGroups(snapshot).flatMap(({ title, isManaged, proxies }) =>
    proxies.map(({ name }) =>
      isManaged ? `OBProxy ${name} is in ${title}.` : `OBProxy ${name} is unmanaged.`,
    ),
  );
  const failureFacts = snapshot.ocps.flatMap(({ name, failures }) => {
    const effects = failures
      .filter(({ isActive }) => isActive)
      .map((failure) => describeFailure(failure, name).effect);
    return effects.length > 0 ? effects : [`OCP ${name} has no simulated failure.`];
  });
  return [...clusterFacts, ...proxyFacts, ...failureFacts];
}

function Announcer({ facts }: { facts: readonly string[] }) {
  const previous = useRef(facts);
  const [text, setText] = useState('');
  useLayoutEffect(() => {
    const news = facts.filter((fact) => !previous.current.includes(fact));
    previous.current = facts;
    if (news.length > 0) setText(news.join(' '));
  }, [facts]);
  return (
    <p class="visually-hidden" role="status">
      {text}
    </p>
  );
}

/** If an update removes or disables the focused element, focuses its cluster, its group or the failure menu. */
function useFocusFallback(): void {
  const focused = document.activeElement;
  const panel = focused?.closest('.ocp-panel');
  const group = focused?.closest<HTMLElement>('.ocp-group');
  const clusterKey = focused?.closest<HTMLElement>('.cluster')?.dataset.id ?? '';
  useLayoutEffect(() => {
    if (!panel || (focused?.isConnected && !focused.matches(':disabled'))) return;
    const cluster = group?.querySelector<HTMLElement>(`[data-id="${CSS.escape(clusterKey)}"]`);
    (cluster ?? group ?? panel.querySelector('summary'))?.focus({ preventScroll: true });
  });
}

/** Moving clusters and OBProxies stay outside the scrolling list, so they are visible however long it is. */
function Group({ title, description, isManaged, clusters, proxies }: ClusterGroup) {
  const isLong = clusters.length > 3;
  const toRow = (cluster: PanelCluster) => (
    <ClusterRow key={cluster.key} cluster={cluster} isManaged={isManaged} />
  );
  return (
    <section
      class={`ocp-group ${isManaged ? '' : 'unmanaged'} ${isLong ? 'long' : ''}`}
      aria-label={title}
      tabIndex={-1}
    >
      <div class="ocp-title">
        <h3>{title}</h3>
        <small>{description}</small>
        <b>{countMembers({ isManaged, clusters, proxies })}</b>
      </div>
      <ul class="moving-clusters">{clusters.filter(({ task }) => task).map(toRow)}</ul>
      <ul class="resting-clusters" aria-label={`${title} clusters`} tabIndex={isLong ? 0 : -1}>
        {clusters.filter(({ task }) => !task).map(toRow)}
      </ul>
      {clusters.length === 0 && <p class="no-clusters">No clusters</p>}
      {proxies.length > 0 && (
        <ul class="proxies" aria-label={`${title} OBProxies`}>
          {proxies.map((proxy) => (
            <ProxyRow key={proxy.name} {...proxy} />
          ))}
        </ul>
      )}
    </section>
  );
}

function ClusterRow({ cluster, isManaged }: { cluster: PanelCluster; isManaged: boolean }) {
  const { key, isStandby, task, actions } = cluster;
  const { text, tone } = describeClusterState(cluster, isManaged);
  const separator = key.lastIndexOf(':');
  return (
    <li class={`cluster ${tone}`} data-id={key} tabIndex={-1}>
      <span class="cluster-name" title={key}>
        {key.slice(0, separator)}
        <small>
          {key.slice(separator)}
          {isStandby && ' standby'}
        </small>
      </span>
      <span class="cluster-state">{text}</span>
      <ConsoleActions actions={actions} owner={key} />
      {task && (
        <progress value={task.doneSubtasks} max={task.totalSubtasks} aria-label="Completed subtasks" />
      )}
    </li>
  );
}

function ProxyRow({ name, clusters, actions, blockedTakeovers }: PanelProxy) {
  return (
    <li class="proxy" data-id={name}>
      <span class="cluster-name" title={`This OBProxy serves ${clusters.join(', ') || 'no cluster'}.`}>
        {name}
      </span>
      <ConsoleActions actions={actions} owner={name} />
      {blockedTakeovers.map((takeover) => (
        <small key={takeover.ocpName}>{describeBlockedTakeover(takeover)}</small>
      ))}
    </li>
  );
}

function ConsoleActions({ actions, owner }: { actions: readonly ConsoleAction[]; owner: string }) {
  return (
    <div class="cluster-actions">
      {actions.map((action) => (
        <PanelButton key={action.id} id={action.id} context={owner} {...describeAction(action)} />
      ))}
    </div>
  );
}

interface PanelButtonProps {
  readonly id: string;
  readonly label: string;
  /** Completes the label for screen readers, because several buttons can have the same one. */
  readonly context: string;
  readonly hint?: string;
  readonly disabled?: boolean;
}

function PanelButton({ id, label, context, hint, disabled }: PanelButtonProps) {
  const run = useContext(RunActionContext);
  const handleClick = ({ detail: clickCount }: MouseEvent) => {
    // The second click of a double-click would hit whichever button has taken the place of the first.
    if (clickCount <= 1) run(id);
  };
  return (
    <button
      type="button"
      class="link"
      aria-label={`${label}: ${context}`}
      title={hint}
      disabled={disabled}
      onClick={handleClick}
    >
      {label}
    </button>
  );
}

function FailureButtons({ name, failures }: PanelOcp) {
  return (
    <div class="cluster-actions">
      <strong>OCP {name}</strong>
      {failures.map((failure) => (
        <PanelButton
          key={failure.kind}
          id={failure.id}
          label={describeFailure(failure, name).label}
          context={`OCP ${name}`}
          disabled={failure.isActive}
        />
      ))}
    </div>
  );
}

function ActiveFailures({ name, failures }: PanelOcp) {
  return failures
    .filter(({ isActive }) => isActive)
    .map((failure) => {
      const { effect } = describeFailure(failure, name);
      return (
        <li key={failure.id}>
          <span>{effect}</span>
          <PanelButton id={failure.id} label="Undo" context={effect} />
        </li>
      );
    });
}
