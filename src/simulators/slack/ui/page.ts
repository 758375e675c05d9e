import { buildStateValues } from '../shared/state-values.ts';
import { postAction } from './api.ts';
import { renderBlocks } from './blocks.ts';
import { createChannelPane, createThreadPane } from './channel.ts';
import { refreshDates } from './dates.ts';
import { createElement, createNotice } from './dom.ts';
import { syncModals } from './modal.ts';
import { createOcpPanel } from './ocp-panel.ts';
import { createSidebar } from './sidebar.ts';
import { fetchPageState, type PageState, parseRoute } from './state.ts';
import { createTopBar } from './top-bar.ts';
import { renderFormTip } from './welcome.ts';

const route = parseRoute(location.search);
const statusBanner = createElement('p', { class: 'status-banner', attributes: { role: 'status' } });
const topBar = createElement('header', { class: 'top-bar' });
const sidebar = createElement('nav', { attributes: { 'aria-label': 'Workspace' } });
const main = createElement('main');
const aside = createElement('aside', { attributes: { hidden: true, 'aria-label': 'Thread' } });
const ocpPanel = createElement('section', {
  class: 'ocp-panel notice-scope',
  attributes: { id: 'ocp-panel', tabindex: '-1', hidden: true, 'aria-label': 'Simulated OCPs' },
});
document.body.append(topBar, statusBanner, sidebar, main, aside, ocpPanel);

const updaters = [
  createTopBar(topBar),
  createSidebar(sidebar),
  route.app === 'home' ? createHomePane() : createChannelPane(main),
  createThreadPane(aside),
  createOcpPanel(ocpPanel),
  updateConnectionStatus,
  (state: PageState) => syncModals(state.workspace, () => renderFormTip(state)),
];

/** Creates the App Home pane and returns the function that updates it. */
function createHomePane(): (state: PageState) => void {
  const blocks = createElement('div', { class: 'blocks' });
  main.append(createElement('div', { class: 'home notice-scope' }, createNotice(), blocks));
  return ({ workspace }) => {
    const { home } = workspace;
    if (!home) return;
    const container = { kind: 'view', view_id: home.id } as const;
    renderBlocks(blocks, home.blocks, { workspace, container, values: buildStateValues(home.blocks) });
  };
}

function updateConnectionStatus({ workspace: { bot, bot_connected: connected } }: PageState): void {
  statusBanner.textContent = connected
    ? ''
    : `${bot.real_name} is not connected. Its buttons will work again once it reconnects.`;
}

let isFetching = false;
let isStale = false;

/** Refetches the state and updates the page. Changes during a fetch trigger one more fetch. */
async function refresh(): Promise<void> {
  isStale = true;
  if (isFetching) return;
  isFetching = true;
  while (isStale) {
    isStale = false;
    try {
      const state = await fetchPageState(route);
      for (const update of updaters) update(state);
      scrollToLinkedMessage();
    } catch (error) {
      statusBanner.textContent = error instanceof Error ? error.message : String(error);
    }
  }
  isFetching = false;
}

let hasScrolled = false;

/** Scrolls to the message that the URL points to, once per page load. */
function scrollToLinkedMessage(): void {
  const message = document.querySelector(`main [data-ts="${CSS.escape(route.message ?? '')}"]`);
  if (hasScrolled || !message) return;
  hasScrolled = true;
  message.scrollIntoView({ block: 'center' });
  message.classList.add('highlighted');
}

document.addEventListener('click', ({ target }) => {
  for (const menu of document.querySelectorAll<HTMLDetailsElement>('.overflow[open]'))
    if (target instanceof Node && !menu.contains(target)) menu.open = false;
});

setInterval(refreshDates, 10_000);

const events = new EventSource('/local/events');
events.addEventListener('open', () => void refresh());
events.addEventListener('message', () => void refresh());
events.addEventListener('error', () => void refresh());
if (route.app === 'home' && route.as !== undefined)
  void postAction('open-app', { as: route.as, tab: 'home' });
