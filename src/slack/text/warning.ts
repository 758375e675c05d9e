import { SEVERITY_ICONS } from './icons.ts';

/** One risk, as a paragraph of mrkdwn. It begins with a bold phrase that can be read alone. */
export type Warning = `*${string}*${string}`;

/** Puts the icon in front of a warning. */
export function formatWarning(warning: Warning): string {
  return `${SEVERITY_ICONS.warning} ${warning}`;
}
