/** Prints the demo. A terminal gets pauses and colors, and a pipe gets plain text without delay. */
import { setTimeout as sleep } from 'node:timers/promises';

const { stdout, env } = process;
const IS_ANIMATED = stdout.isTTY === true && env.TERM !== 'dumb';
const HAS_COLOR = IS_ANIMATED && !env.NO_COLOR;

const STYLE_CODES = { plain: 0, bold: 1, dim: 2, red: 31, green: 32, cyan: 36 };
type TextStyle = keyof typeof STYLE_CODES;

const SCENE_PAUSE_MS = 700;
const LINE_PAUSE_MS = 90;
const KEY_PAUSE_MS = 30;

/** Leaves room for the bar, the indent of a continued line and a wide icon. */
const TEXT_WIDTH = Math.max(20, Math.min(stdout.columns || 80, 80) - 8);
const BAR = paint('  │ ', 'dim');

let hasLiveLine = false;

/** Starts a scene with the narrator's words, once the reader has had time for the previous one. */
export async function narrate(text: string, style: TextStyle = 'bold'): Promise<void> {
  await waitForReader(SCENE_PAUSE_MS);
  writeText('\n');
  for (const line of wrapLine(text)) writeText(`${paint(line, style)}\n`);
  await waitForReader(2 * LINE_PAUSE_MS);
}

/** Prints text from the run behind a bar. */
export async function quote(text: string, style: TextStyle = 'plain'): Promise<void> {
  for (const line of text.split('\n').filter(Boolean)) {
    for (const [index, part] of wrapLine(line).entries()) {
      writeText(`${BAR}${index === 0 ? '' : '  '}${paint(part, style)}\n`);
      await waitForReader(LINE_PAUSE_MS);
    }
  }
}

/** Prints what a user types, key by key. */
export async function quoteTyping(text: string): Promise<void> {
  writeText(`${BAR}  > `);
  for (const character of text) {
    writeText(paint(character, 'cyan'));
    await waitForReader(KEY_PAUSE_MS);
  }
  writeText('\n');
}

/** Prints a step in progress. In a terminal, the next output replaces it. */
export async function quoteLive(line: string): Promise<void> {
  // Only one row can be erased, so a longer line is cut.
  const [firstRow, secondRow] = wrapLine(line);
  if (IS_ANIMATED) writeText(`${BAR}${firstRow}${secondRow === undefined ? '' : ' …'}`);
  else await quote(line);
  hasLiveLine = true;
}

/** Leaves the step in progress on the screen. */
export function keepLiveLine(): void {
  if (IS_ANIMATED && hasLiveLine) stdout.write('\n');
  hasLiveLine = false;
}

/** Prints the help or an error, and exits. Once the stage is open, its `exit` does this and cleans up. */
export function exitWithText(code: number, text: string): Promise<never> {
  const stream = code === 0 ? stdout : process.stderr;
  return new Promise(() => stream.write(`${text}\n`, () => process.exit(code)));
}

function writeText(text: string): void {
  const eraseLine = IS_ANIMATED && hasLiveLine ? '\r\x1b[K' : '';
  hasLiveLine = false;
  stdout.write(`${eraseLine}${text}`);
}

function paint(text: string, style: TextStyle): string {
  return HAS_COLOR && style !== 'plain' ? `\x1b[${STYLE_CODES[style]}m${text}\x1b[0m` : text;
}

function wrapLine(line: string): string[] {
  if (line.length <= TEXT_WIDTH) return [line];

  const lastSpace = line.lastIndexOf(' ', TEXT_WIDTH);
  const end = lastSpace > 0 ? lastSpace : TEXT_WIDTH;
  return [line.slice(0, end), ...wrapLine(line.slice(end).trimStart())];
}

async function waitForReader(durationMs: number): Promise<void> {
  if (IS_ANIMATED) await sleep(durationMs);
}
