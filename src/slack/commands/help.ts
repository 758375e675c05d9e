import { buildMessage, type MessageContent } from '../blocks/builders.ts';

/** How a subcommand is described in `/moveout help`. */
export interface HelpEntry {
  readonly name: string;
  /** The subcommand's argument, such as `[cluster]`. */
  readonly usage?: string;
  readonly help: string;
}

/** Renders the response to `/moveout help`, with one line per subcommand. */
export function renderHelp(subcommands: readonly HelpEntry[]): MessageContent {
  const lines = subcommands.map(({ name, usage = '', help }) => {
    const syntax = `/moveout ${name} ${usage}`.trim();
    return `\`${syntax}\` ${help}`;
  });
  const openFormLine = '`/moveout [cluster]` asks for a move-out';
  return buildMessage('Move an OceanBase cluster out of OCP, with approval.', [openFormLine, ...lines]);
}
