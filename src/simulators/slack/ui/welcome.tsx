import type { OcpPanelSnapshot } from '../../ocp-panel.ts';
import { isObject } from '../shared/json.ts';
import type { JsonObject, UserSnapshot } from '../shared/protocol.ts';
import { toPlainText } from './mrkdwn.tsx';
import { Notice, useAction } from './notice.tsx';
import { findTeammate, usePage } from './state.ts';

interface WelcomeFacts {
  readonly panel: OcpPanelSnapshot;
  readonly approver: UserSnapshot;
}

interface FormAdviceProps {
  readonly panel: OcpPanelSnapshot;
  readonly asksForKey: boolean;
}

const EXAMPLE_KEY = 'Demo-Key-2026';
const LAST_FIELDS = 'Give any reason, and type "move out" in the last field.';

export function formatSwitchLabel({ real_name: name }: UserSnapshot): string {
  return `Switch to ${name.split(' ')[0]}`;
}

/** Returns what the welcome refers to, or undefined if it is not to be shown. */
export function useWelcome(): WelcomeFacts | undefined {
  const { workspace, channel, messages, panel } = usePage();
  const requestChannel = workspace.channels.find(({ members }) => members.includes(workspace.bot.id));
  const isEmpty = (messages.get(channel.id) ?? []).every(({ ephemeral }) => ephemeral);
  const approver = findTeammate(workspace);
  return panel && approver && isEmpty && channel.id === requestChannel?.id ? { panel, approver } : undefined;
}

/** The first steps for a newcomer, shown until the first request is posted. */
export function Welcome({ panel, approver }: WelcomeFacts) {
  const { workspace, channel } = usePage();
  const { error, send } = useAction();
  const command = panel.mode === 'example' ? '/moveout payments' : '/moveout';
  const run = () => void send('command', { as: workspace.me.id, channel: channel.id, text: command });
  return (
    <section class="welcome" aria-label="Welcome">
      <h2>{panel.mode === 'practice' ? 'Practice a migration' : 'Try your first migration'}</h2>
      <p>{formatIntroduction(panel)}</p>
      <ol>
        <li>
          <strong>{panel.mode === 'example' ? 'Request a migration' : 'Choose a cluster'}</strong>
          <p>
            <button type="button" class="button primary" onClick={run}>
              Run {command}
            </button>
          </p>
        </li>
        <li>
          <strong>Fill in the form</strong>
          <p>
            <FormAdvice panel={panel} asksForKey={panel.mode === 'example'} />
          </p>
        </li>
        <li>
          <strong>Approve it</strong>
          <p>
            Click "{formatSwitchLabel(approver)}" at the top, and approve the request. Its thread opens and
            shows each step.
          </p>
        </li>
        <li>
          <strong>Check the result</strong>
          <p>
            Click "View Task" on the card. Then type "/moveout status" and "/moveout list" in the channel.
          </p>
        </li>
      </ol>
      <Notice error={error} />
    </section>
  );
}

/** Repeats the welcome's advice in a form that asks for text, because the form covers the welcome. */
export function FormTip({ blocks }: { blocks: readonly JsonObject[] }) {
  const welcome = useWelcome();
  const textFields = blocks.filter(({ element }) => isObject(element) && element.type === 'plain_text_input');
  if (!welcome || textFields.length === 0) return null;
  const asksForKey = textFields.some(({ label }) => /encryption key/i.test(toPlainText(label)));
  return (
    <p class="form-tip">
      <strong>Tip: </strong>
      <FormAdvice panel={welcome.panel} asksForKey={asksForKey} />
    </p>
  );
}

function FormAdvice({ panel, asksForKey }: FormAdviceProps) {
  return (
    <>
      {panel.mode === 'practice' && 'Any password is accepted. '}
      {asksForKey && (
        <>
          Use <code>{EXAMPLE_KEY}</code> as the encryption key.{' '}
        </>
      )}
      {LAST_FIELDS}
    </>
  );
}

function formatIntroduction({ mode }: OcpPanelSnapshot): string {
  return mode === 'practice'
    ? 'You are working on copies of your OCPs, in a simulated Slack. Your real OCPs are only read, so no real cluster is changed.'
    : 'Moveout moves OceanBase clusters out of an OceanBase Cloud Platform (OCP), and can have another OCP take them over. Everything here is simulated, so nothing can break.';
}
