import { findTeammate, toHref, usePage } from './state.ts';
import { formatSwitchLabel } from './welcome.tsx';

/** Names the mode and the current user. */
export function TopBar() {
  const { workspace, route, panel } = usePage();
  const isPractice = panel?.mode === 'practice';
  const teammate = findTeammate(workspace);
  return (
    <header class="top-bar">
      <strong>{isPractice ? 'Practice mode' : 'Moveout demo'}</strong>
      <p>
        {isPractice
          ? 'Slack is simulated, and your real OCPs are only read.'
          : 'Slack and the OCPs are simulated.'}
      </p>
      <span>
        <span>You are </span>
        {workspace.me.real_name}
      </span>
      {teammate && (
        <a class="button" href={toHref({ ...route, as: teammate.id, message: undefined })}>
          {formatSwitchLabel(teammate)}
        </a>
      )}
    </header>
  );
}
