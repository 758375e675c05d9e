/** Describes the subcommands of `/moveout`, and suggests what a mistyped word may have meant. */
import { isLikelyTypo } from '../../domain/cluster/cluster.ts';
import { formatCode } from './mrkdwn.ts';

/** The subcommands, in the order in which `help` lists them. */
export const SUBCOMMAND_HELP = {
  status: {
    usage: '[cluster, request ID or OCP]',
    description:
      'See open requests and follow-ups. With an OCP, see what is left before you can decommission it.',
  },
  list: { usage: '[part of a name]', description: 'List the clusters in each OCP.' },
  history: {
    usage: '[cluster or request ID]',
    description: 'List finished requests. With a request ID, get its summary for a change ticket.',
  },
  doctor: { usage: undefined, description: "Check Moveout's setup and connections." },
  help: { usage: undefined, description: 'Show this list.' },
} as const;

export type SubcommandName = keyof typeof SUBCOMMAND_HELP;

/** Lists the commands that the first word of `input` may be a typo of. */
export function listSimilarCommands(input: string): string[] {
  const [word = ''] = input.toLowerCase().split(' ');
  return Object.keys(SUBCOMMAND_HELP)
    .filter((name) => isLikelyTypo(word, name))
    .map((name) => `/moveout ${name}`);
}

const MAX_SUGGESTIONS = 3;
const disjunction = new Intl.ListFormat('en-US', { type: 'disjunction' });

/** Suggests a few cluster names or commands, if there are any, and points to `help`. */
export function formatTypoHint(suggestions: readonly string[]): string {
  const names = suggestions.slice(0, MAX_SUGGESTIONS).map((suggestion) => formatCode(suggestion));
  const pointer = 'Run `/moveout help` to see all commands.';
  return names.length === 0 ? pointer : `Did you mean ${disjunction.format(names)}? ${pointer}`;
}
