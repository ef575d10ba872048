/** Respells a printed formula sign by sign, as an author would. It shares no code with the printers. */

import { GREEK } from '../../src/common/greek.ts';

const tex = String.raw;

const replacing =
  (pairs: readonly (readonly [string | RegExp, string])[]) =>
  (text: string): string =>
    pairs.reduce((rest, [from, to]) => rest.replaceAll(from, to), text);

/** The `epsilon` of a method in code is another symbol than ε. */
const letterOf = (word: string): string | undefined => (word === 'epsilon' ? undefined : GREEK[word]);

/** `<u, v>` has no space after its first sign, unlike a comparison. */
const withAngles = (text: string, open: string, close: string): string =>
  text.replace(/(?<=^|[ (*/[|-])<(?![ =])/g, open).replace(/(?<![ -])>(?!=)/g, close);

const ascii = replacing([
  [/∇(?![²_])/g, 'grad '],
  ['∈', 'in'],
  ['ξ', 'xi'],
]);

const unicodeSigns = replacing([
  ['<=>', '⇔'],
  ['<=', '≤'],
  ['>=', '≥'],
  ['!=', '≠'],
  [' - ', ' − '],
  [/\^2(?![\d.])/g, '²'],
  [/(?<=[A-Za-z])_0(?![\d.])/g, '₀'],
  [/\bsum(?=_)/g, '∑'],
  [/\bsqrt(?=\()/g, '√'],
  [/\bE(?=\[)/g, '𝔼'],
]);

const unicode = (text: string): string =>
  unicodeSigns(withAngles(text, '⟨', '⟩')).replace(/[A-Za-z]+/g, (word) => letterOf(word) ?? word);

const COMMANDS = ['sum', 'prod', 'min', 'max', 'log', 'exp'];

function wordInLatex(word: string): string {
  if (['if', 'else', 'when', 'and', 'or', 'not'].includes(word)) return tex`\text{ ${word} }`;
  if (word === 'in') return tex`\in `;
  if (COMMANDS.includes(word)) return `\\${word}`;
  if (word === 'eps') return tex`{\epsilon}`;
  return letterOf(word) ? `\\${word} ` : word.length > 1 ? tex`\mathrm{${word}}` : word;
}

const latexSigns = replacing([
  [/(?<=[\w}] ?)\*(?=$|[ ,;)\]/^⟩*]|\|(?:$|[ ,;)\]/^_*]))/g, '^⋆'],
  [/(?<=[\w}] ?)(?<! )\+(?=$|[ ,;)\]|⟩])/g, '^+'],
  ['*', tex` \cdot `],
  ['⋆', tex`\star `],
  ['<=>', tex`\iff `],
  ['<=', tex`\le `],
  ['>=', tex`\ge `],
  ['!=', tex`\ne `],
  ['⟨', tex`\langle `],
  ['⟩', tex`\rangle `],
  ['~', tex`\sim `],
  ['∇²', tex`\nabla^2 `],
  ['∇', tex`\nabla `],
  ['∈', tex`\in `],
  ['ξ', tex`\xi `],
  [/\bE(?=\[)/g, tex`\mathbb{E}`],
]);

function latex(text: string): string {
  const braced = withAngles(text, '⟨', '⟩').replace(
    /([_^])(-?(?:[A-Za-z][A-Za-z\d]*|\d+(?:\.\d+)?))(?![\w(])/g,
    '$1{$2}',
  );
  const words = braced
    .replace(/(?<![\d.])[A-Za-z][A-Za-z\d]*/g, wordInLatex)
    .replaceAll(/ (?=[_^(*])/g, (space, at, all) => (/\\[A-Za-z]+$/.test(all.slice(0, at)) ? '' : space));
  return `$${latexSigns(words)}$`;
}

export const SPELLINGS = { ASCII: ascii, Unicode: unicode, LaTeX: latex };
