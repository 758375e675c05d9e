/** Checks that the links, paths, settings, commands, metrics and labels in the README and docs/ match the code. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import moveout from '../../package.json' with { type: 'json' };
import { createProgram } from '../../src/cli/program.ts';
import { SETTING_NAMES } from '../../src/config/config.ts';
import { OCP_SETTING_SUFFIXES } from '../../src/config/ocp-config.ts';
import { createMetrics } from '../../src/observability/metrics.ts';
import { SUBCOMMANDS } from '../../src/slack/listeners/commands.ts';
import {
  findMatches,
  listAnchors,
  listBoldLabels,
  listCode,
  listIndentedCode,
  listLocalLinks,
  readDocumentation,
} from './markdown.ts';
import { isRealLabel } from './ui-labels.ts';

/** Labels in Slack's own pages, which the code cannot confirm. */
const SLACK_OWN_LABELS = ['Create New App', 'From a manifest', 'Paste a manifest', 'Install to Workspace'];

const pages = readDocumentation();
const allText = pages.map(({ text }) => text).join('\n');
const readText = (path: string) => readFileSync(path, 'utf8');
const program = createProgram([]);

const metrics = createMetrics();
const metricNames = metrics.registry
  .getMetricsAsArray()
  .map(({ name }) => name)
  .filter((name) => name.startsWith('moveout_'));
/** The database tables have the same prefix as the metrics. */
const tableNames = findMatches(
  /create table if not exists (\w+)/g,
  readText('src/storage/backends/mysql.ts'),
);

function isBrokenLink(page: string, link: string): boolean {
  const [file = '', anchor] = link.split('#');
  const target = file === '' ? page : join(dirname(page), file);
  return !existsSync(target) || (anchor !== undefined && !listAnchors(readText(target)).includes(anchor));
}

function listMissingPaths(text: string): string[] {
  const paths = findMatches(
    /(?<![\w./-])((?:src|test|docs|\.ci|\.github)\/[\w./-]*)/g,
    listCode(text).join('\n'),
  );
  return paths.filter((path) => !existsSync(path.replace(/\.$/, '')));
}

/** Lists the subcommands and options in a page's `moveout` command lines that the program does not have. */
function listUnknownArguments(text: string): string[] {
  const commandLines = findMatches(/(?:\bmain\.js|^moveout) ([^#|&;>\n]*)/gm, listCode(text).join('\n'));
  return commandLines.flatMap((line) => {
    const args = line.replace(/--env[ =]\S+/, '').match(/\S+/g) ?? [];
    // Placeholders such as `<command>` and `[options]` do not start with a letter.
    const name = args.find((arg) => /^[a-z]/i.test(arg));
    const command = program.commands.find((candidate) => candidate.name() === name);
    const flags = [...program.createHelp().visibleOptions(program), ...(command?.options ?? [])].flatMap(
      ({ short, long }) => [short, long],
    );
    return [
      ...(name === undefined || name === 'help' || command !== undefined ? [] : [name]),
      ...args.filter((arg) => arg.startsWith('-') && !flags.includes(arg)),
    ];
  });
}

function listUnknownMetrics(text: string): string[] {
  return findMatches(/\b(moveout_[a-z_]+?)(?:_bucket|_sum|_count)?\b/g, text).filter(
    (name) => !metricNames.includes(name) && !tableNames.includes(name),
  );
}

/**
 * Lists the bold texts that a page presents as controls, but that neither a message in the gallery nor the demo page
 * has.
 */
function listUnknownLabels(text: string): string[] {
  return listBoldLabels(text).filter((label) => !isRealLabel(label) && !SLACK_OWN_LABELS.includes(label));
}

describe.each(pages)('$path', ({ path, text }) => {
  it('has no broken links', () => {
    expect(listLocalLinks(text).filter((link) => isBrokenLink(path, link))).toEqual([]);
  });

  it('names only paths, commands, options and metrics that exist', () => {
    const scripts = findMatches(/npm run (?:--silent )?([\w:-]+)/g, text);
    expect([
      ...listMissingPaths(text),
      ...scripts.filter((name) => !(name in moveout.scripts)),
      ...listUnknownArguments(text),
      ...listUnknownMetrics(text),
    ]).toEqual([]);
  });

  it('names only buttons that exist', () => {
    expect(listUnknownLabels(text)).toEqual([]);
  });

  // The checks of paths and commands read only code in backticks or fences, so indented code would escape them.
  it('has no code blocks that are indented instead of fenced', () => {
    expect(listIndentedCode(text)).toEqual([]);
  });
});

describe('the documentation', () => {
  it('links every page from the index', () => {
    const linked = listLocalLinks(readText('docs/README.md')).map((link) =>
      posix.join('docs', link.replace(/#.*/, '')),
    );
    const paths = pages.map(({ path }) => path).filter((path) => !/^(docs\/)?README\.md$/.test(path));
    expect(paths.filter((path) => !linked.includes(path))).toEqual([]);
  });

  it('has every page that the code, the settings template and the deployment files name', () => {
    const text = ['src', 'docs/deploy']
      .flatMap((root) => readdirSync(root, { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .concat('.env.example')
      .map(readText)
      .join('\n');
    expect(findMatches(/\b(docs\/[\w-]+\.md)/g, text).filter((path) => !existsSync(path))).toEqual([]);
  });

  it('has a changelog entry for the current version', () => {
    expect(findMatches(/^## (\S+)/gm, readText('docs/CHANGELOG.md'))).toContain(moveout.version);
  });

  it('never runs the unpublished package with npx, which would download another one', () => {
    expect(allText).not.toMatch(/\b(npx|npm exec)( -\S+)* moveout/);
  });

  it('describes every setting and no unknown ones', () => {
    // The table in configuration.md has a row for each setting, and no page names another one.
    const all = [...SETTING_NAMES, ...OCP_SETTING_SUFFIXES.map((name) => `OCP_<NAME>_${name}`)];
    expect(findMatches(/^\| `([^`]+)`/gm, readText('docs/configuration.md'))).toEqual(all.sort());
    expect(
      findMatches(/\b((?:MOVEOUT|SLACK)_[A-Z_]+)\b/g, allText).filter(
        (name) => !SETTING_NAMES.includes(name),
      ),
    ).toEqual([]);
    expect(
      findMatches(/\bOCP_HZ_([A-Z_]+)/g, allText).filter((name) => !OCP_SETTING_SUFFIXES.includes(name)),
    ).toEqual([]);
  });

  it('describes every slash command', () => {
    const documented = findMatches(/^\| `\/moveout (\w+)/gm, allText);
    expect(SUBCOMMANDS.map(({ name }) => name).filter((name) => !documented.includes(name))).toEqual([]);
  });

  it('describes every subcommand and option of the command line', () => {
    const words = listCode(readText('docs/operations.md')).flatMap((code) => code.split(/[^\w-]+/));
    const options = [program, ...program.commands].flatMap((command) => command.options);
    const names = [
      ...program.commands.map((command) => command.name()),
      ...options.map(({ long = '' }) => long),
    ];
    expect(names.filter((name) => !words.includes(name))).toEqual([]);
  });

  it('describes every metric', () => {
    const code = listCode(readText('docs/monitoring.md'));
    expect(metricNames.filter((name) => !code.includes(name))).toEqual([]);
  });
});
