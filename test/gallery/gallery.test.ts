/** Wording is checked here and nowhere else. After a change, run `npx vitest run test/gallery -u` and read the diff. */
import { describe, expect, it } from 'vitest';
import { parseMessageBlocks, parseView } from '../../src/simulators/slack/block-kit/block-parser.ts';
import { SlackApiError } from '../../src/simulators/slack/errors.ts';
import { countCodePoints, LIMITS } from '../../src/simulators/slack/limits.ts';
import { filterObjects } from '../../src/simulators/slack/shared/json.ts';
import type { Json } from '../../src/simulators/slack/shared/protocol.ts';
import { flattenBlocks } from '../support/slack/block-text.ts';
import { GALLERY } from './index.ts';
import { formatSample, isFoldable, type Sample, toPayload } from './sample.ts';

/** Slack documents no limit for all blocks of a message together. `MAX_MESSAGE_SECTIONS` has the source of this one. */
const MAX_BLOCK_TEXT = 11_000;

const countBlockText = (blocks: Json) => countCodePoints(flattenBlocks(filterObjects(blocks)));

/** Lists what Slack would reject in a sample, and any value that was formatted by mistake, such as `undefined`. */
function listSlackViolations(sample: Sample): string[] {
  const payload = toPayload(sample);
  const { type, text = '', blocks = [] } = payload;
  const isMessage = type !== 'modal' && type !== 'home';
  const result = type === 'modal' || type === 'home' ? parseView(payload, type) : parseMessageBlocks(blocks);
  return [
    ...(result instanceof SlackApiError ? [JSON.stringify(result)] : []),
    ...(Buffer.byteLength(String(text)) > LIMITS.message.updateTextBytes ? ['the text is too long'] : []),
    ...(isMessage && countBlockText(blocks) > MAX_BLOCK_TEXT ? ['the blocks are too long'] : []),
    ...(formatSample(sample).match(/\bundefined\b|\bNaN\b|\[object Object\]|Invalid DateTime/g) ?? []),
  ].map((violation) => `${sample.name}: ${violation}`);
}

/** Shortens each hidden sample of a small request to the lines that no other has, apart from names and numbers. */
function selectShown(samples: readonly Sample[]): Sample[] {
  const seen = new Set<string>();
  function takeNewLines(sample: Sample): string[] {
    return formatSample(sample)
      .split('\n')
      .filter((line) => {
        const key = line.replaceAll(/`.*?`(,? and |, )?|\d+|^\(notification.*/g, '');
        return !seen.has(key) && seen.add(key);
      });
  }
  const shown = samples.filter(({ isLimitsOnly }) => !isLimitsOnly);
  shown.forEach(takeNewLines);
  const excerpts = samples
    .filter(({ name }) => /^(?!reply).*\((single|pair|batch)/.test(name))
    .map((sample) => ({ name: `excerpt of ${sample.name}`, content: takeNewLines(sample).join('\n') }));
  return [...shown, ...excerpts.filter(({ content }) => content !== '')];
}

it('words everything that users can read as in the reviewed snapshot, gallery.snap.md', async () => {
  const sections = Object.entries(GALLERY).flatMap(([area, samples]) => [
    `## ${area}`,
    ...selectShown(samples).map((sample) => `### ${sample.name}\n\n~~~\n${formatSample(sample)}\n~~~`),
  ]);

  await expect(`${['# Gallery', ...sections].join('\n\n')}\n`).toMatchFileSnapshot('gallery.snap.md');
});

describe.each(Object.entries(GALLERY))('the gallery area %j', (_, samples) => {
  it("stays within Slack's limits, and shows no unformatted value", () => {
    expect(samples.flatMap(listSlackViolations)).toEqual([]);
  });

  it('has no links or date tokens in the text of a notification, which may show them as raw markup', () => {
    const notifications = samples
      .map(toPayload)
      .flatMap(({ blocks, text }) => (blocks && text ? String(text) : []));

    expect(notifications.filter((text) => /<!date|<https:..\w+.example/.test(text))).toEqual([]);
  });

  it("lets Slack fold only the steps of an OBProxy's procedure, because it could otherwise hide a warning", () => {
    const blocks = samples.flatMap((sample) => {
      const all = filterObjects(toPayload(sample).blocks);
      return all[0]?.block_id === JSON.stringify({ kind: 'proxy-procedure' }) ? all.slice(0, 1) : all;
    });

    expect(blocks.filter(isFoldable)).toEqual([]);
  });

  it('never promises that backups return with the takeover', () => {
    const promise = /backups[^.,\n]* (until|between the move-out and) (the|a|a manual) takeover/gi;

    expect(samples.flatMap((sample) => formatSample(sample).match(promise) ?? [])).toEqual([]);
  });

  it('refers to no file in the repository, which Slack users may not have', () => {
    const references = samples.flatMap(
      (sample) => formatSample(sample).match(/\bdocs\/\S+|\b[\w-]+\.md\b/g) ?? [],
    );

    expect(references).toEqual([]);
  });

  it('gives each sample its own name, so that the snapshot and a failure identify it', () => {
    const names = samples.map(({ name }) => name);

    expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  });
});
