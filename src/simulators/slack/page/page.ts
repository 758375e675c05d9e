import { act } from './api.ts';
import { showBlocks } from './blocks.ts';
import { createChannel, createThread } from './channel.ts';
import { element, notice, showParts } from './dom.ts';
import { showModals } from './modal.ts';
import { actionPart, createRail } from './rail.ts';
import { type PageState, readAddress, readState } from './state.ts';
import { stateValues } from './state-values.ts';

const here = readAddress(location.search);
const trouble = element('p', { class: 'trouble', attributes: { role: 'status' } });
const actions = element('div', { class: 'row' });
const rail = element('nav', { attributes: { 'aria-label': 'Workspace' } });
const main = element('main');
const aside = element('aside', { attributes: { hidden: true } });
document.body.append(rail, main, aside);

const parts = [
  createRail(rail),
  here.app === 'home' ? createHome() : createChannel(main),
  createThread(aside),
  showActions,
  showTrouble,
  ({ workspace }: PageState) => showModals(workspace),
];
main.prepend(trouble, element('div', { class: 'page-actions place' }, actions, notice()));

/** The App Home. */
function createHome(): (state: PageState) => void {
  const blocks = element('div', { class: 'blocks' });
  main.append(element('div', { class: 'home place' }, notice(), blocks));
  return ({ workspace }) => {
    const { home } = workspace;
    if (!home) return;
    const container = { kind: 'view', view_id: home.id } as const;
    showBlocks(blocks, home.blocks, { workspace, container, values: stateValues(home.blocks) });
  };
}

/** Buttons that the program around the local Slack has added. */
function showActions({ workspace }: PageState): void {
  showParts(actions, workspace.actions.filter(({ isAside }) => isAside !== true).map(actionPart));
}

function showTrouble({ workspace: { bot, bot_connected: connected } }: PageState): void {
  trouble.textContent = connected ? '' : `${bot.real_name} is not connected. Buttons work again when it is.`;
}

let isReading = false;
let isStale = false;

/** Reads everything again; what changes meanwhile leads to one more reading. */
async function refresh(): Promise<void> {
  isStale = true;
  if (isReading) return;
  isReading = true;
  while (isStale) {
    isStale = false;
    try {
      const state = await readState(here);
      for (const show of parts) show(state);
      reveal();
    } catch (error) {
      trouble.textContent = error instanceof Error ? error.message : String(error);
    }
  }
  isReading = false;
}

let isRevealed = false;

/** Scrolls once to the message that a link led to. */
function reveal(): void {
  const message = document.querySelector(`main [data-ts="${CSS.escape(here.message ?? '')}"]`);
  if (isRevealed || !message) return;
  isRevealed = true;
  message.scrollIntoView({ block: 'center' });
  message.classList.add('wanted');
}

document.addEventListener('click', ({ target }) => {
  for (const menu of document.querySelectorAll<HTMLDetailsElement>('.overflow[open]'))
    if (target instanceof Node && !menu.contains(target)) menu.open = false;
});

const events = new EventSource('/local/events');
events.addEventListener('open', () => void refresh());
events.addEventListener('message', () => void refresh());
events.addEventListener('error', () => void refresh());
if (here.app === 'home' && here.as !== undefined) void act('open-app', { as: here.as, tab: 'home' });
