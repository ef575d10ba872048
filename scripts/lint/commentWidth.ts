/**
 * Checks that comments keep to the formatter's width. The formatter itself leaves comments as they are.
 *
 * With `--write`, it wraps each paragraph that has a longer line. Code and tables in a comment are only reported.
 */
import { globSync, readFileSync, writeFileSync } from 'node:fs';

const WIDTH = JSON.parse(readFileSync('biome.json', 'utf8')).formatter.lineWidth;
const FILES = '{src,theorems,scenarios,test,bench,scripts}/**/*.{ts,tsx,mjs,cjs,as}';
const IGNORED = ['**/node_modules', '**/*.generated*.ts', '**/*.wasm.ts'];

/** Splits a line of a comment into its mark, its further indentation, and its text. */
const LINE = /^(\s*(?:\*|\/\/) )( *)(.*)$/;
const ONE_LINE = /^(\s*)\/\*\* (.*) \*\/$/;
/** A tag or an item of a list begins a paragraph, whose further lines are indented. */
const ITEM = /^(?:@\w+|- |\d+\. )/;
/** So does a label, as in "Parameters: ...". */
const LABEL = /^[A-Z][a-z]+: /;
/** Formulas in backticks and links are not broken. */
const WORD = /(?:`[^`]{1,60}`|\{@link [^}]*\}|\S)+/g;

/** A paragraph of a comment. Any other line has no mark. */
interface Paragraph {
  readonly mark?: string;
  readonly indent: string;
  readonly lines: string[];
}

const isLong = (line: string) =>
  [...line].length > WIDTH && /^\s*(\/\/|\/\*|\* )/.test(line) && !line.includes('biome-ignore');

/** Tables, aligned columns and indented formulas must keep their lines. */
const isProse = (indent: string, text: string) => text !== '' && indent.length < 4 && !/^\||\S {3}|^```/.test(text);

function fill(first: string, rest: string, text: string): string[] {
  const lines: string[] = [];
  for (const word of text.match(WORD)!) {
    const fits = lines.length > 0 && [...`${lines.at(-1)} ${word}`].length <= WIDTH;
    if (fits) lines[lines.length - 1] += ` ${word}`;
    else lines.push((lines.length > 0 ? rest : first) + word);
  }
  return lines;
}

/** A line that ends early, after a sentence, also ends its paragraph. */
function continues(paragraph: Paragraph, indent: string, text: string): boolean {
  const previous = paragraph.lines.at(-1)!;
  const endsEarly = /[.:]$/.test(previous) && previous.length + text.split(' ')[0].length < WIDTH;
  return !endsEarly && !ITEM.test(text) && !LABEL.test(text) && indent.length >= paragraph.indent.length;
}

/** Groups the lines of a file. Each group is a paragraph of a comment, or a single other line. */
function paragraphs(lines: readonly string[]): Paragraph[] {
  const groups: Paragraph[] = [];
  let isExample = false;
  for (const line of lines) {
    const [, mark, indent = '', text = ''] = LINE.exec(line) ?? [];
    if (text.startsWith('@') || line.includes('*/')) isExample = text.startsWith('@example');
    const last = groups.at(-1);
    if (isExample || !isProse(indent, text) || text.endsWith('*/')) groups.push({ indent, lines: [line] });
    else if (last && last.mark === mark && continues(last, indent, text)) last.lines.push(line);
    else groups.push({ mark, indent, lines: [line] });
  }
  return groups;
}

/** Wraps a paragraph from its first long line on. */
function wrap({ mark, indent, lines }: Paragraph): string[] {
  const start = lines.findIndex(isLong);
  if (mark === undefined || start < 0) return lines;
  const parts = lines.map((line) => LINE.exec(line)!);
  const hanging = indent + ' '.repeat(ITEM.test(parts[0][3]) ? (/^\d+\. /.exec(parts[0][3])?.[0].length ?? 2) : 0);
  const text = parts.slice(start).map(([, , , words]) => words);
  return [...lines.slice(0, start), ...fill(mark + parts[start][2], mark + hanging, text.join(' '))];
}

function expand(line: string): string | string[] {
  const [, indent, text] = (isLong(line) && ONE_LINE.exec(line)) || [];
  return text === undefined ? line : [`${indent}/**`, `${indent} * ${text}`, `${indent} */`];
}

for (const file of globSync(FILES, { exclude: IGNORED })) {
  let lines = readFileSync(file, 'utf8').split('\n');
  if (process.argv.includes('--write') && lines.some(isLong)) {
    lines = paragraphs(lines.flatMap(expand)).flatMap(wrap);
    writeFileSync(file, lines.join('\n'));
  }
  for (const [i, line] of lines.entries()) {
    if (!isLong(line)) continue;
    console.error(`${file}:${i + 1}: error: this comment is wider than ${WIDTH} columns`);
    process.exitCode = 1;
  }
}
if (process.exitCode) console.error('hint: `node scripts/lint/commentWidth.ts --write` wraps prose.');
