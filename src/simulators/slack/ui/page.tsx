import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { ViewSnapshot } from '../shared/protocol.ts';
import { postAction } from './api.ts';
import { Blocks } from './blocks.tsx';
import { ChannelPane, ThreadPane } from './channel.tsx';
import { Modal } from './modal.tsx';
import { Notice } from './notice.tsx';
import { OcpPanel } from './ocp-panel.tsx';
import { Sidebar } from './sidebar.tsx';
import { fetchPageState, PageContext, type PageState, parseRoute } from './state.ts';
import { useSurface } from './surface.ts';
import { TopBar } from './top-bar.tsx';

function Page() {
  const { state, error } = useLiveState();
  if (!state) return <StatusBanner text={error} />;
  const { route } = state;
  const { bot, bot_connected: isConnected, home, views } = state.workspace;
  const warning = isConnected
    ? undefined
    : `${bot.real_name} is not connected. Its buttons will work again once it reconnects.`;
  return (
    <PageContext.Provider value={state}>
      <TopBar />
      <StatusBanner text={error ?? warning} />
      <Sidebar />
      {route.app === 'home' ? <main>{home && <AppHome {...home} />}</main> : <ChannelPane />}
      {route.thread && <ThreadPane thread={route.thread} />}
      {state.panel && <OcpPanel snapshot={state.panel} />}
      {views.map((view) => (
        <Modal key={view.id} view={view} />
      ))}
    </PageContext.Provider>
  );
}

function StatusBanner({ text }: { text: string | undefined }) {
  return (
    <p class="status-banner" role="status">
      {text}
    </p>
  );
}

function AppHome({ id, blocks }: Pick<ViewSnapshot, 'id' | 'blocks'>) {
  const surface = useSurface({ kind: 'view', view_id: id }, blocks);
  return (
    <div class="home">
      <Notice error={surface.error} />
      <Blocks surface={surface} />
    </div>
  );
}

/** Refetches the state after every change. Changes during a fetch trigger one more fetch. */
function useLiveState() {
  const [state, setState] = useState<PageState>();
  const [error, setError] = useState<string>();
  useEffect(() => {
    let isFetching = false;
    let isStale = false;
    const refresh = async () => {
      isStale = true;
      if (isFetching) return;
      isFetching = true;
      while (isStale) {
        isStale = false;
        try {
          setState(await fetchPageState(parseRoute(location.search)));
          setError(undefined);
        } catch (cause) {
          setError(cause instanceof Error ? cause.message : String(cause));
        }
      }
      isFetching = false;
    };
    const events = new EventSource('/local/events');
    for (const type of ['open', 'message', 'error']) events.addEventListener(type, () => void refresh());
    const followRoute = () => void refresh();
    addEventListener('popstate', followRoute);
    return () => {
      events.close();
      removeEventListener('popstate', followRoute);
    };
  }, []);
  return { state, error };
}

render(<Page />, document.body);
const initialRoute = parseRoute(location.search);
if (initialRoute.app === 'home' && initialRoute.as !== undefined) {
  void postAction('open-app', { as: initialRoute.as, tab: 'home' });
}
