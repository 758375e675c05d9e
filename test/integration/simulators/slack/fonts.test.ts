import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';

it("lists every emoji of Moveout's messages in the command that builds the page's font", async () => {
  const stylesheet = await readFile('src/simulators/slack/ui/base.css', 'utf8');
  const files = (await readdir('src/slack', { recursive: true })).filter((file) => file.endsWith('.ts'));
  const sources = await Promise.all(files.map((file) => readFile(join('src/slack', file), 'utf8')));
  const emojis = sources.join('').match(/\p{Extended_Pictographic}/gu);

  expect(emojis?.filter((emoji) => !stylesheet.includes(emoji))).toEqual([]);
});
