/** Parses the command line of `npm run demo`. It does no I/O. */
import { resolve } from 'node:path';
import { Command, CommanderError, InvalidArgumentError } from 'commander';

export interface DemoArguments {
  /** A name or a key, or `undefined` for the inventory's first cluster. */
  readonly cluster: string | undefined;
  /** An absolute path, or `undefined` for the example clusters. */
  readonly inventory: string | undefined;
  readonly hasTarget: boolean;
  /** Names or addresses. */
  readonly keptHosts: readonly string[];
}

type ParsedCommandLine =
  | ({ readonly kind: 'run' } & DemoArguments)
  | { readonly kind: 'help' | 'invalid'; readonly text: string };

const EXAMPLE = 'npm run demo -- payments --keep-host payments-a1';

/** Parses the arguments after `--`. A path is relative to the directory in which the user has run npm. */
export function parseDemoArguments(args: readonly string[], env: NodeJS.ProcessEnv): ParsedCommandLine {
  const swallowed = findSwallowedOption(env);
  if (swallowed !== undefined) {
    return {
      kind: 'invalid',
      text: `npm took ${swallowed} for itself. Put -- before the arguments, as in:\n${EXAMPLE}`,
    };
  }

  const command = createDemoCommand();
  try {
    command.parse(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) {
      return { kind: 'help', text: `${command.helpInformation()}\nExample: ${EXAMPLE}` };
    }
    return { kind: 'invalid', text: `${error.message}\nFor the usage, run: npm run demo -- --help` };
  }

  const {
    inventory = env.MOVEOUT_INVENTORY,
    target,
    keepHost = [],
  } = command.opts<{ inventory?: string; target: boolean; keepHost?: string[] }>();
  return {
    kind: 'run',
    cluster: command.args[0],
    inventory: inventory ? resolve(env.INIT_CWD ?? '', inventory) : undefined,
    hasTarget: target && keepHost.length === 0,
    keptHosts: keepHost,
  };
}

function createDemoCommand(): Command {
  return new Command('npm run demo --')
    .description('Migrates a simulated cluster, and kills the bot halfway. Every run starts anew.')
    .argument('[cluster]', 'a name, or a key such as orders:1003 (default: the first cluster)', requireValue)
    .option(
      '--inventory <file>',
      "your own clusters (default: the shell's MOVEOUT_INVENTORY, or else the example clusters)",
      requireSingleValue,
    )
    .option('--no-target', 'configure only one OCP, and only move the cluster out')
    .option(
      '--keep-host <host>',
      'leave the host with this name or address in the old OCP; can be repeated, and implies --no-target',
      (host: string, earlier: string[] | undefined) => [...(earlier ?? []), requireValue(host)],
    )
    .configureOutput({ writeOut: () => undefined, writeErr: () => undefined })
    .exitOverride();
}

function requireValue(value: string): string {
  // Commander takes the next option for the value of one that lacks it.
  if (value.trim() === '' || value.startsWith('--')) throw new InvalidArgumentError('A value is missing.');
  return value;
}

function requireSingleValue(value: string, earlier: string | undefined): string {
  if (earlier !== undefined) throw new InvalidArgumentError('Give this option only once.');
  return requireValue(value);
}

/** Without `--`, npm turns an option into a variable instead of passing it on. */
function findSwallowedOption(env: NodeJS.ProcessEnv): string | undefined {
  if (env.npm_config_inventory !== undefined) return '--inventory';
  if (env.npm_config_keep_host !== undefined) return '--keep-host';

  // Any other target is a setting of node-gyp.
  return env.npm_config_target === '' || env.npm_config_target === 'false' ? '--no-target' : undefined;
}
