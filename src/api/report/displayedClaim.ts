import { under } from '../../common/suggestions.js';
import { letter } from '../../language/untyped/astBuilders.js';
import { latexOfTree } from '../../language/untyped/latex.js';
import { inFull, type Meanings, numbersIn } from '../../language/untyped/meanings.js';
import { read } from '../../language/untyped/parser.js';
import { symbolOf, treeOf } from '../../language/untyped/scalarExpression.js';
import { tidied } from '../../language/untyped/simplify.js';
import { BIG, COMPARISONS, parts, type Tree } from '../../language/untyped/tree.js';
import { claimTree, isOfVectors, meaningsOf } from '../../simulation/claimLatex.js';
import type { Claim, DefiningLine, Theorem } from '../../simulation/theorem.js';
import { conditions, isOfRounding } from './typeset.js';

/** A claim as a reader sees it: no word is a symbol, and short forms are written out where they are spoken of once. */
export interface WrittenClaim {
  readonly latex: string;
  /** The same in pieces between which lines may break, each with what it stands for: 'the start, soon forgotten'. */
  readonly terms: readonly WrittenTerm[];
  /** Conditions on the rows that it speaks of. */
  readonly when: readonly string[];
  /** Those that only leave out rows which rounding would spoil. */
  readonly compared: readonly string[];
  /** Names that are left, in the order in which they are spoken of; those of short forms follow them. */
  readonly names: readonly string[];
  /** LaTeX of what follows a short form that stays, from its sign on; nothing for other names. */
  readonly meaningOf: (name: string) => string | undefined;
}

export interface WrittenTerm {
  readonly latex: string;
  readonly says?: string;
}

/** Signs of a formula that may stand below a fraction line: what is longer stays a letter there. */
const BELOW = 12;
/** Kinds of claims whose formula is made of both sides as they stand, but for a mean on the left. */
const IN_SIDES = new Set(['every-run', 'in-expectation']);
/** Signs of words that have room below a term. */
const SHORT = 32;

export function writtenClaim(theorem: Theorem, claim: Claim): WrittenClaim {
  const { when } = claim;
  const fold = (side: string): string => theorem.checked?.abbreviated(side) ?? side;
  const folded = { ...claim, left: fold(claim.left), right: fold(claim.right) };
  const sides = [folded.left, folded.right].map((side) => treeOf(side));
  const lines = linesOf(theorem);
  const { times, kept } = spokenOf(sides, theorem, lines);
  const isInserted = (name: string): boolean => isPlain(lines.get(name)) && times.get(name) === 1 && !kept.has(name);
  const letters = meaningsOf(theorem);
  const meanings: Record<string, Tree> = { ...letters };
  const numbers = new Set(sides.flatMap((side) => [...numbersIn(side, letters)]));
  // Without a method no letter changes from step to step.
  if (!theorem.method && !theorem.iterated) for (const name of times.keys()) numbers.add(name);
  for (const [name, [{ is: tree }]] of lines) {
    if (!times.has(name)) continue;
    for (const one of namesIn(tree)) numbers.add(one);
    if (isInserted(name)) meanings[name] = inFull(tree, meanings);
  }
  // Quantities that are formulas themselves speak of the same letters.
  for (const name of Object.keys(letters)) if (isFormula(name)) meanings[name] = inFull(letters[name], meanings);
  const latexOf = (tree: Tree): string => latexOfTree(tidied(tree), numbers);
  const rows = when === undefined ? [] : conditions(when);
  const conditionLatex = (one: string): string => latexOf(inFull(treeOf(one), meanings));
  const whole = claimTree(folded, meanings);
  const isInSides = IN_SIDES.has(claim.quantifier.kind) && !isOfVectors(folded, meanings);
  return {
    latex: latexOf(whole),
    terms: termsOf(whole, isInSides ? sides : [], meanings, latexOf).map(({ latex, name }) => {
      const says = name !== undefined && isInserted(name) ? theorem.letters[name]?.words : undefined;
      return { latex, ...(says && says.length <= SHORT && { says }) };
    }),
    when: rows.filter((one) => !isOfRounding(one)).map(conditionLatex),
    compared: rows.filter(isOfRounding).map(conditionLatex),
    names: [...times.keys()].filter((name) => !isInserted(name) && !isFormula(name)),
    meaningOf: (name) => {
      const own = lines.get(name);
      const right = ({ is, isDrawn }: DefiningLine): string =>
        `${isDrawn ? '\\sim' : '='} ${latexOf(inFull(is, meanings))}`;
      if (!own || (own.length === 1 && isLetter(own[0].what))) return own && right(own[0]);
      const isTold = theorem.letters[name]?.words !== name;
      return `${isTold ? '' : '\\colon '}${own.map((line) => `${latexOf(inFull(line.what, letters))} ${right(line)}`).join(',\\; ')}`;
    },
  };
}

type Lines = ReadonlyMap<string, readonly DefiningLine[]>;

/** What tells each short form, or each letter of data. */
const linesOf = ({ short, defining }: Theorem): Lines =>
  new Map<string, readonly DefiningLine[]>(
    defining
      ? Object.entries(defining)
      : Object.entries(short).map(([name, formula]) => [name, [{ what: letter(name), is: read(formula) }]]),
  );

const isLetter = ({ is, index }: Tree): boolean => is === 'name' && !index;
/** Whether one formula can stand in the place of a letter. */
const isPlain = (lines: readonly DefiningLine[] = []): boolean =>
  lines.length === 1 && isLetter(lines[0].what) && !lines[0].isDrawn;

/** |x_0|, which is called by what it says. */
const isFormula = (name: string): boolean => name.startsWith('‹');

const namesIn = (tree: Tree): string[] => parts(tree).flatMap((part) => symbolOf(part) ?? []);

/** How often each name is spoken of, by formulas and by the short forms in them, and which stay where they are. */
function spokenOf(
  sides: readonly Tree[],
  theorem: Theorem,
  lines: Lines,
): { readonly times: ReadonlyMap<string, number>; readonly kept: ReadonlySet<string> } {
  const { short } = theorem;
  const letters = meaningsOf(theorem);
  const times = new Map<string, number>();
  const kept = new Set<string>();
  const visit = (tree: Tree, names: readonly string[]): void => {
    for (const below of parts(tree).flatMap(({ is, args }) => (is === '/' ? [args[1]] : [])))
      for (const name of namesIn(below)) if ((short[name] ?? '').length > BELOW) kept.add(name);
    for (const name of names) {
      times.set(name, (times.get(name) ?? 0) + 1);
      if (times.get(name) !== 1) continue;
      const isOfData = isFormula(name) || theorem.defining !== undefined;
      for (const inner of lines.get(name)?.map(({ is }) => is) ?? (isFormula(name) ? [letters[name]] : [])) {
        const names = inner ? explainedIn(inner, theorem, isOfData) : [];
        if (isOfData) for (const one of names) kept.add(one);
        if (inner) visit(inner, names);
      }
    }
  };
  for (const side of sides) visit(side, namesIn(side));
  return { times, kept };
}

/** Letters of a short form; of one about data those that the theorem explains, and no running index. */
function explainedIn(
  tree: Tree,
  { letters, short, parameters, defining = {} }: Theorem,
  isOfData: boolean,
): readonly string[] {
  const isKnown = (name: string): boolean => [letters, short, parameters].some((names) => Object.hasOwn(names, name));
  const isOfNumbers = !isOfData && parts(tree).every(({ is, index }) => !index && !BIG.has(is));
  const called = parts(tree).flatMap(({ is, name = '' }) => (is !== 'name' && under(defining, name) ? name : []));
  return [...namesIn(tree).filter((name) => isOfNumbers || isKnown(name)), ...called];
}

interface Term {
  readonly latex: string;
  /** What the theorem calls it, if it is one name. */
  readonly name?: string;
}

/** A comparison cut before its sign and before the summands of its sides. */
function termsOf(whole: Tree, folded: readonly Tree[], meanings: Meanings, latexOf: (tree: Tree) => string): Term[] {
  if (!COMPARISONS.has(whole.is) && whole.is !== '<=>') return [{ latex: latexOf(whole) }];
  const [a, b] = whole.args.map(latexOf);
  const sign = latexOf(whole).slice(a.length).replace(b, '');
  const [left, right] = whole.args.map((side, i): Term[] =>
    folded.length === 0 || whole.is === '<=>' || side.is === 'E'
      ? [{ latex: latexOf(side) }]
      : summandsIn(folded[i], meanings, latexOf),
  );
  return [...left, { ...right[0], latex: `{}${sign}${right[0].latex}` }, ...right.slice(1)];
}

/** Each summand of a side; a short form that is a sum itself is taken apart, too. */
function summandsIn(side: Tree, meanings: Meanings, latexOf: (tree: Tree) => string): Term[] {
  const named = summandsOf(side).flatMap(({ tree, isTaken }) => {
    const whole = tidied(inFull(tree, meanings));
    // A sum that is taken away keeps its brackets.
    const parts: Summand[] = isTaken && /^[+-]$/.test(whole.is) ? [{ tree: whole }] : summandsOf(whole);
    return parts.map((part) => ({
      ...part,
      isTaken: Boolean(part.isTaken) !== Boolean(isTaken),
      name: parts.length === 1 ? symbolOf(tree) : undefined,
    }));
  });
  return named.map(({ tree, isTaken, name }, i) => {
    const latex = isTaken && /^[+-]$/.test(tree.is) ? `\\left( ${latexOf(tree)} \\right)` : latexOf(tree);
    return { latex: i === 0 ? `${isTaken ? '-' : ''}${latex}` : `{} ${isTaken ? '-' : '+'} ${latex}`, name };
  });
}

interface Summand {
  readonly tree: Tree;
  /** Whether it is taken away. */
  readonly isTaken?: boolean;
}

function summandsOf(tree: Tree): Summand[] {
  const [a, b] = tree.args;
  if (tree.is === 'negative' && !/^[+-]$/.test(a.is)) return [{ tree: a, isTaken: true }];
  if (tree.is !== '+' && tree.is !== '-') return [{ tree }];
  return [...summandsOf(a), { tree: b, isTaken: tree.is === '-' }];
}
