/** Reads the documentation's Markdown, as far as the tests of the documentation need it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toPosixPath } from '../support/system/posix-path.ts';

const FENCED_BLOCK = /^( *)(`{3,}|~{3,}).*\n([\s\S]*?)^ *\2 *$/gm;
/** Matches bold text, which may end in italic text. */
const BOLD = /\*\*(.+?)\*\*(?!\*)/g;

/** Reads the README and every Markdown file under docs/. */
export function readDocumentation(): { readonly path: string; readonly text: string }[] {
  const names = readdirSync('docs', { recursive: true, encoding: 'utf8' });
  return ['README.md', ...names.map((name) => toPosixPath(join('docs', name)))]
    .filter((path) => path.endsWith('.md'))
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
}

/** Returns the distinct values of the pattern's first capture group, sorted. */
export function findMatches(pattern: RegExp, text: string): string[] {
  return [...new Set([...text.matchAll(pattern)].map(([, value = '']) => value))].sort();
}

const removeFencedBlocks = (text: string) => text.replaceAll(FENCED_BLOCK, '');

/** Lists the code of each fenced block, with its indentation. */
export function listFencedBlocks(text: string): string[] {
  return [...text.matchAll(FENCED_BLOCK)].map(([, , , code = '']) => code);
}

/** Lists each code span, and each line of the fenced code blocks. */
export function listCode(text: string): string[] {
  const blocks = listFencedBlocks(text).map((code) => code.replaceAll('\\\n', ' '));
  const spans = findMatches(/`([^`]+)`/g, removeFencedBlocks(text));
  return [...blocks.flatMap((code) => code.split('\n')), ...spans.map((span) => span.replaceAll('\n', ' '))];
}

/** Lists the targets of the links and images that point into the repository. */
export function listLocalLinks(text: string): string[] {
  return findMatches(/(?:\]\(|(?:src|href)=")((?!https?:)[^)"]+)/g, removeFencedBlocks(text));
}

/** Lists the anchors that GitHub generates for the headings. */
export function listAnchors(text: string): string[] {
  return findMatches(/^#+ (.+)$/gm, removeFencedBlocks(text)).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

/** Lists the first line of each indented code block. In a list, the indentation counts from the item's text. */
export function listIndentedCode(text: string): string[] {
  const firstLines: string[] = [];
  let listIndent = 0;
  for (const block of removeFencedBlocks(text).split(/\n\s*\n/)) {
    const indent = block.search(/[^ ]/);
    if (indent >= listIndent + 4) {
      firstLines.push(block.trim().replace(/\n[\s\S]*/, ''));
      continue;
    }
    const lastMarker = block.match(/^ *(?:[-*]|\d+\.) /gm)?.at(-1);
    listIndent = lastMarker?.length ?? Math.min(listIndent, Math.max(indent, 0));
  }
  return firstLines;
}

/**
 * Lists the bold texts that name a control: those that follow "click", "choose" or "select" in a sentence, and
 * those in a table column whose header mentions a button or a label. A bold sentence is emphasis, not a label.
 */
export function listBoldLabels(text: string): string[] {
  const paragraphs = removeFencedBlocks(text).split(/\n\s*\n|\n(?= *(?:[-*]|\d+\.) )/);
  const passages = paragraphs.flatMap((paragraph) => [
    ...listInstructions(paragraph.replaceAll(/\s+/g, ' ')),
    ...listButtonCells(paragraph),
  ]);
  return [...new Set(passages.flatMap((passage) => findMatches(BOLD, passage)))];
}

/** Lists the rest of each sentence or table cell after "click", "choose" or "select". */
function listInstructions(paragraph: string): string[] {
  const withoutEmphasis = paragraph.replaceAll(BOLD, (bold, content: string) =>
    /\w[.:!?]$/.test(content) ? content : bold,
  );
  // The first alternative skips bold text, so that a label such as "Select All" does not count as the verb.
  return findMatches(
    /\*\*.+?\*\*(?!\*)|\b(?:click|choos|select)(?:e|es|s|ing)?\b((?:\*\*.+?\*\*(?!\*)|(?![.:!?] )[^|])*)/gi,
    withoutEmphasis,
  );
}

function listButtonCells(paragraph: string): string[] {
  const [header = [], ...rows] = findRows(paragraph);
  return rows.flatMap((cells) => cells.filter((_, column) => /button|label/i.test(header[column] ?? '')));
}

function findRows(paragraph: string): string[][] {
  return (paragraph.match(/^ *\|.*/gm) ?? []).map((row) => row.split(/(?<!\\)\|/));
}
