import { createElement } from './dom.ts';
import { findTeammate, type PageState, toHref } from './state.ts';
import { formatSwitchLabel } from './welcome.ts';

/** Creates the bar that names the mode and the current user, and returns the function that updates it. */
export function createTopBar(bar: HTMLElement): (state: PageState) => void {
  const title = createElement('strong');
  const caption = createElement('p');
  const user = createElement('span');
  const switchLink = createElement('a', { class: 'button' });
  bar.append(title, caption, user, switchLink);
  return ({ workspace, route, panel }) => {
    const isPractice = panel?.mode === 'practice';
    title.textContent = isPractice ? 'Practice mode' : 'Moveout demo';
    caption.textContent = isPractice
      ? 'Slack is simulated, and your real OCPs are only read.'
      : 'Slack and the OCPs are simulated.';
    user.replaceChildren(createElement('span', {}, 'You are '), workspace.me.real_name);
    const teammate = findTeammate(workspace);
    switchLink.hidden = teammate === undefined;
    if (teammate === undefined) return;
    switchLink.textContent = formatSwitchLabel(teammate);
    switchLink.href = toHref({ ...route, as: teammate.id, message: undefined });
  };
}
