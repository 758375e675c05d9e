/** Collects the labels that users really see, so that the documentation can be compared with them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createExampleInventory } from '../../src/simulators/ocp/state/example-inventory.ts';
import { isObject } from '../../src/simulators/slack/shared/json.ts';
import type { Json } from '../../src/simulators/slack/shared/protocol.ts';
import { GALLERY } from '../gallery/index.ts';
import { toPayload } from '../gallery/sample.ts';
import { findMatches } from './markdown.ts';

/** The demo page is drawn in a browser, so its labels are read from the strings and JSX in this directory. */
const DEMO_PAGE_DIR = 'src/simulators/slack/ui';
/** Matches an expression in a template literal, which may contain another template literal. */
const INTERPOLATION = /\$\{(?:[^{}]|\{[^{}]*\})*\}/g;

const NAMES = ['hz', 'sh', 'Ada', 'Grace', ...createExampleInventory().clusters.map(({ name }) => name)];
/** Matches the slash command, an example name, a count, or a placeholder such as `<cluster>`, `*name*` or `N`. */
const VARIABLE_PART = new RegExp(
  String.raw`/moveout|<.*?>|\*.+?\*|\b_.+?_\b|\x60.*?\x60|…|\.{3}|\b(?:${NAMES.join('|')}|N|\d+)(?::\d+|-[\w-]+)?\b`,
  'g',
);

/** Removes the names and counts from a label, so that "Resume 9 Clusters" equals "Resume 2 Clusters". */
function normalizeLabel(label: string): string {
  return label.replaceAll(VARIABLE_PART, '').replaceAll(/\s+/g, ' ').trim();
}

/** Lists the texts of buttons, menu items, options, fields and modal titles in a Block Kit payload. */
function listControlLabels(value: Json | undefined): string[] {
  if (Array.isArray(value)) return value.flatMap(listControlLabels);
  if (!isObject(value)) return [];
  return value.type === 'plain_text' ? [String(value.text)] : Object.values(value).flatMap(listControlLabels);
}

function listDemoLabels(): string[] {
  return readdirSync(DEMO_PAGE_DIR)
    .filter((name) => /\.tsx?$/.test(name))
    .map((name) =>
      readFileSync(join(DEMO_PAGE_DIR, name), 'utf8').replaceAll(/\/\*[\s\S]*?\*\/|^ *\/\/.*/gm, ''),
    )
    .flatMap((source) => [
      ...findMatches(/'([^'\n]*)'/g, source),
      ...findMatches(/="([^"]*)"/g, source),
      ...findMatches(/>([^<>{]+)[<{]/g, source),
      ...findMatches(/`([^`\n]*)`/g, source.replaceAll(INTERPOLATION, '')),
    ]);
}

const slackLabels = Object.values(GALLERY).flat().map(toPayload).flatMap(listControlLabels);
const labels = new Set([...slackLabels, ...listDemoLabels()].map(normalizeLabel));

/** Whether the gallery or the demo page has this label, apart from names and counts. */
export function isRealLabel(label: string): boolean {
  const normalized = normalizeLabel(label);
  return normalized === '' ? NAMES.includes(label.replaceAll('`', '')) : labels.has(normalized);
}
