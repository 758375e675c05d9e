/** Describes the subcommands of `/moveout`, and suggests what a mistyped word may have meant. */
import { isLikelyTypo } from '../../domain/cluster/cluster.ts';
import { formatCode } from './mrkdwn.ts';

/** The subcommands, in the order in which `help` lists them. */
export const SUBCOMMAND_HELP = {
  status: { usage: '[cluster or request ID]', description: 'Show open requests and follow-ups.' },
  list: { usage: '[part of a name]', description: 'List the clusters in each OCP.' },
  history: {
    usage: '[cluster or request ID]',
    description: 'List finished requests. With a request ID, get its summary for a change ticket.',
  },
  doctor: { usage: undefined, description: "Check Moveout's setup and connections." },
  help: { usage: undefined, description: 'Show this list.' },
} as const;

export type SubcommandName = keyof typeof SUBCOMMAND_HELP;

/** Lists the commands that the first word of `input` may be a typo of, each with the rest of `input`. */
export function listSimilarCommands(input: string): string[] {
  const [word = '', ...rest] = input.split(' ');
  return Object.keys(SUBCOMMAND_HELP)
    .filter((name) => isLikelyTypo(word.toLowerCase(), name))
    .map((name) => ['/moveout', name, ...rest].join(' '));
}

const disjunction = new Intl.ListFormat('en-US', { type: 'disjunction' });

/** Suggests these commands, if there are any, and points to `help`. */
export function formatTypoHint(commands: readonly string[]): string {
  const names = commands.map((command) => formatCode(command));
  const pointer = 'Run `/moveout help` to see all commands.';
  return names.length === 0 ? pointer : `Did you mean ${disjunction.format(names)}? ${pointer}`;
}

export function formatUnknownRequest(id: string): string {
  return `There is no request with the ID ${formatCode(id)}.`;
}
