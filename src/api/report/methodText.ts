import { freeSymbols } from '../../language/untyped/formula.js';
import { latexOfEach, toLatex } from '../../language/untyped/latex.js';
import type { Meanings } from '../../language/untyped/meanings.js';
import { everyLine, partsIn } from '../../language/untyped/nameResolution.js';
import { type Line, parts, type Tree } from '../../language/untyped/tree.js';
import type { Tuned } from '../../simulation/method.js';
import type { Theorem } from '../../simulation/theorem.js';
import { parameterLatex } from './typeset.js';

/** A method as the sentence of a theorem has it. */
export interface StatedMethod {
  /** LaTeX of what one step does, line by line. */
  readonly lines: readonly string[];
  /** What its letters are, with the name of the parameter that a theorem may do without. */
  readonly chosen: readonly { readonly latex: string; readonly name?: string }[];
}

/** Between the lines of a method that is a program, in the LaTeX that its author wrote. */
const BETWEEN = /;\\; |,\\;\s*|,\\quad\s*/;

/**
 * The lines of a theorem's method, and what its letters are, each formula before those that it speaks of.
 *
 * @param claimed  what is said of it
 */
export function methodTextOf(
  { method: { lines, latex, parameters: asked }, with: formulas }: Tuned,
  { parameters, letters: own }: Theorem,
  letters: Meanings,
  claimed: Tree,
): StatedMethod {
  const settings = Object.entries(asked).map(([name, [, usual]]) => ({
    // A program calls its parameters by words, and its LaTeX by the letters that they usually have.
    letter: lines ? name : usual,
    formula: formulas[name] ?? usual,
  }));
  const needed = [...new Set(settings.flatMap(({ formula }) => freeSymbols(formula)))];
  for (const name of needed) {
    const rule = Object.hasOwn(parameters, name) ? parameters[name] : undefined;
    if (rule?.kind === 'formula') needed.push(...freeSymbols(rule.formula).filter((inner) => !needed.includes(inner)));
  }
  // A parameter that a theorem calls by a word has a letter there.
  const inLetters = (line: string): string =>
    Object.entries(own).reduce(
      (text, [name, { latex: letter }]) => (letter ? text.replaceAll(`\\mathrm{${name}}`, () => letter) : text),
      line,
    );
  return {
    lines: (lines ? forReaders(lines, claimed) : latex.split(BETWEEN)).map(inLetters),
    chosen: [
      ...settings
        .filter(
          ({ letter, formula }) => /^\w+$/.test(letter) && letter !== formula && !Object.hasOwn(parameters, letter),
        )
        .map(({ letter, formula }) => ({ latex: `${toLatex(letter, letters)} = ${toLatex(formula, letters)}` })),
      ...needed
        .filter((name) => Object.hasOwn(parameters, name))
        .map((name) => ({ latex: parameterLatex(name, parameters[name], letters), name })),
    ],
  };
}

/** Lines as a paper has them: without what is counted for other claims, and with the range of an index behind them. */
function forReaders(all: readonly Line[], claimed: Tree): string[] {
  const isIdle = (line: Line): boolean => {
    if (line.is !== 'set' || line.what.mark !== '+' || line.what.name === 'x') return false;
    const { name } = line.what;
    const others = everyLine(all).filter((other) => other !== line);
    return ![...others.flatMap(partsIn), ...parts(claimed)].some((part) => part.name === name);
  };
  const lines = all.filter((line) => !isIdle(line)).map(withoutNought);
  const written = latexOfEach(lines, '\\gets');
  const ranges = written.filter((_, i) => lines[i].is === 'runs').map((range) => `\\text{for } ${range}`);
  return [...written.filter((_, i) => lines[i].is !== 'runs'), ...ranges];
}

/** 0*x is how the language says a vector of zeros. */
function withoutNought(line: Line): Line {
  const isNought = line.is === 'set' && line.value.is === '*' && line.value.args[0].name === '0';
  return isNought ? { ...line, value: line.value.args[0] } : line;
}
