/**
 * The simulator's page brings its own emoji font, with only the emojis that Moveout uses. A comment in its stylesheet
 * has the command that builds that font.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

describe("the command that builds the page's font", () => {
  it("lists every emoji of Moveout's messages", async () => {
    const stylesheet = await readFile('src/simulators/slack/ui/base.css', 'utf8');
    const files = (await readdir('src/slack', { recursive: true })).filter((file) => file.endsWith('.ts'));
    const sources = await Promise.all(files.map((file) => readFile(join('src/slack', file), 'utf8')));
    const emojis = sources.join('').match(/\p{Extended_Pictographic}/gu);

    const missingEmojis = emojis?.filter((emoji) => !stylesheet.includes(emoji));
    expect(missingEmojis).toEqual([]);
  });
});
