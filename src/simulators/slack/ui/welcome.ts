/** The first steps for a newcomer, shown until the first request is posted. */
import type { OcpPanelSnapshot } from '../../ocp-panel.ts';
import type { UserSnapshot } from '../shared/protocol.ts';
import { postAction } from './api.ts';
import { createElement, createNotice, type KeyedChild, showNotice } from './dom.ts';
import { findTeammate, type PageState } from './state.ts';

const EXAMPLE_KEY = 'Demo-Key-2026';
const LAST_FIELDS = 'Give any reason, and type "move out" in the last field.';

/** Formats the label of the link that switches to another user. */
export function formatSwitchLabel({ real_name: name }: UserSnapshot): string {
  return `Switch to ${name.split(' ')[0]}`;
}

/** Returns what the welcome refers to, or undefined if it is not to be shown. */
function findWelcomeFacts({ workspace, channel, messages, panel }: PageState) {
  const requestChannel = workspace.channels.find(({ members }) => members.includes(workspace.bot.id));
  const isEmpty = (messages.get(channel.id) ?? []).every(({ ephemeral }) => ephemeral);
  const approver = findTeammate(workspace);
  return panel && approver && isEmpty && channel.id === requestChannel?.id ? { panel, approver } : undefined;
}

/** Returns the welcome as a keyed child, or nothing if the channel is already in use. */
export function toWelcomeItems(state: PageState): KeyedChild[] {
  const facts = findWelcomeFacts(state);
  if (facts === undefined) return [];
  const { panel, approver } = facts;
  const command = panel.mode === 'example' ? '/moveout payments' : '/moveout';
  const build = (): HTMLElement => {
    const runButton = createElement('button', { class: 'button primary' }, `Run ${command}`);
    runButton.addEventListener('click', () => {
      const request = { as: state.workspace.me.id, channel: state.channel.id, text: command };
      void postAction('command', request).then(({ error }) => showNotice(runButton, error));
    });
    const renderStep = (title: string, ...content: readonly (Node | string)[]) =>
      createElement('li', {}, createElement('strong', {}, title), createElement('p', {}, ...content));
    return createElement(
      'section',
      { class: 'welcome notice-scope', attributes: { 'aria-label': 'Welcome' } },
      createElement(
        'h2',
        {},
        panel.mode === 'practice' ? 'Practice a migration' : 'Try your first migration',
      ),
      createElement('p', {}, formatIntroduction(panel)),
      createElement(
        'ol',
        {},
        renderStep(panel.mode === 'example' ? 'Request a migration' : 'Choose a cluster', runButton),
        renderStep('Fill in the form', ...renderFormAdvice(panel, approver)),
        renderStep(
          'Approve it',
          `Click "${formatSwitchLabel(approver)}" at the top, approve the request, and watch the cluster move in the OCP panel.`,
        ),
      ),
      createNotice(),
    );
  };
  return [{ key: 'welcome', data: panel.mode, build }];
}

/** Repeats the welcome's advice for a form, which covers the welcome. */
export function renderFormTip(state: PageState): HTMLElement[] {
  const facts = findWelcomeFacts(state);
  if (facts === undefined) return [];
  const advice = renderFormAdvice(facts.panel, facts.approver);
  return [createElement('p', { class: 'form-tip' }, createElement('strong', {}, 'Tip: '), ...advice)];
}

function formatIntroduction({ mode }: OcpPanelSnapshot): string {
  return mode === 'practice'
    ? 'You are working on copies of your OCPs, in a simulated Slack. Your real OCPs are only read, so no real cluster is changed.'
    : 'Moveout migrates OceanBase clusters from one OceanBase Cloud Platform (OCP) to another. Everything here is simulated, so nothing can break.';
}

function renderFormAdvice({ mode }: OcpPanelSnapshot, approver: UserSnapshot): (Node | string)[] {
  const key = createElement('code', {}, EXAMPLE_KEY);
  return mode === 'practice'
    ? [
        'Any password is accepted. If you are asked for an encryption key, use ',
        key,
        `. Choose ${approver.real_name} as the approver. ${LAST_FIELDS}`,
      ]
    : ['Use ', key, ` as the encryption key and ${approver.real_name} as the approver. ${LAST_FIELDS}`];
}
