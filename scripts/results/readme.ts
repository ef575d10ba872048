/** Writes the numbers of theorems, methods and bounds into the sentences of the README. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { HandbookIndex } from '../../src/api/list.ts';
import { isMethodRow, selectRows, shownRows } from '../../src/api/survey/rows.ts';
import { isOurs, listSurvey, methodsWithOnlyOurBounds } from '../../src/api/survey/theorems.ts';
import { runNode } from './steps.ts';

/** Lists each generated part of the README: the words before it, its current text, and the words after it. */
function generatedParts({ theorems }: HandbookIndex): [before: string, value: number | string, after: string][] {
  const compared = theorems.filter(({ claims, otherClaims }) =>
    [...claims, ...otherClaims].some(({ standing }) => standing?.seen),
  );
  const cells = listSurvey(undefined, true).filter((claim) => 'principal' in claim);
  const count = (kind: string): number => cells.filter(({ standing }) => standing === kind).length;
  return [
    ['It includes', theorems.length, 'theorems'],
    ['decentralized SGD.', compared.length, 'of them have'],
    ['measures the rates of', shownRows(selectRows([]), true).filter(isMethodRow).length, 'methods'],
    ['Of the', cells.length, 'bounds in the grid'],
    ['in the grid,', count('published'), 'are published'],
    ['quotation of it. Another', count('attributed'), 'are attributed'],
    ['have not seen, and', cells.filter(isOurs).length, 'are ours'],
    ['own papers, for', methodsWithOnlyOurBounds(listSurvey()), '.'],
  ];
}

/** Returns a pattern for some words, which may be on several lines. */
const patternOf = (words: string): string => words.replaceAll('.', '\\.').replaceAll(' ', '\\s+');

/** Returns the README with current numbers. It throws if a sentence with one of them was reworded. */
export function currentReadme(index: HandbookIndex): string {
  let text = readFileSync('README.md', 'utf8');
  for (const [before, value, after] of generatedParts(index)) {
    const old = typeof value === 'number' ? '\\d+' : '[^.]+';
    const part = new RegExp(`(?<=${patternOf(before)}\\s+)(?=\\S)${old}(?=\\s*${patternOf(after)})`);
    if (!part.test(text))
      throw new Error(`README.md lacks the words "${before} ... ${after}". Adapt scripts/results/readme.ts.`);
    text = text.replace(part, () => String(value));
  }
  return text;
}

export function writeReadme(index: HandbookIndex): void {
  writeFileSync('README.md', currentReadme(index));
  runNode(['scripts/lint/format.ts', 'README.md']);
}
