import { letter, number } from '../../language/untyped/astBuilders.js';
import { latexOfTree, toLatex } from '../../language/untyped/latex.js';
import { textOf } from '../../language/untyped/printer.js';
import { symbolOf, treeOf } from '../../language/untyped/scalarExpression.js';
import { tidied } from '../../language/untyped/simplify.js';
import { parts, replaced, type Tree } from '../../language/untyped/tree.js';
import { claimNumbers, claimTree, meaningsOf } from '../../simulation/claimLatex.js';
import type { Theorem } from '../../simulation/theorem.js';
import { type BoundOfClass, numberOf, type UnitValues } from './compared.js';

/** A bound at the parameters that were chosen for it, as LaTeX. */
export interface TunedBound {
  /** With whole numbers put in and worked out. */
  readonly latex: string;
  /** The letters that are left, other than those of the problem: '\eta = 0.045'. */
  readonly chosen: readonly string[];
}

/** Signs of a parameter's formula that is put in: what is longer stays a letter. */
const SHORT = 20;

/** The relative change of a bound that rounding its parameters for display may cause. */
const DISPLAY_ERROR = 0.02;

/** @param scope  all letters of the theorem, as they were chosen */
export function tunedBound({ theorem, claim }: BoundOfClass, scope: UnitValues): TunedBound {
  const right = tidied(putIn(treeOf(theorem.checked?.abbreviated(claim.right) ?? claim.right), theorem, scope));
  const tuned = { ...claim, right: textOf(right) };
  const letters = meaningsOf(theorem);
  const left = new Set(parts(right).flatMap((part) => symbolOf(part) ?? []));
  const valueAt = (name: string): number => scope[name] ?? numberOf(theorem.short[name])(scope);
  const chosen = [...left].filter((name) => isChosen(name, theorem));
  const roundedTo = (digits: number): UnitValues =>
    Object.fromEntries(chosen.map((name) => [name, Number(valueAt(name).toPrecision(digits))]));
  // A bound can be very sensitive to a parameter: (1 - h)^(2k) is tiny at h = 1.996, and 1 at h = 2.
  const bound = numberOf(tuned.right);
  const isFaithful = (digits: number): boolean =>
    Math.abs(bound({ ...scope, ...roundedTo(digits) }) / bound({ ...scope, ...roundedTo(17) }) - 1) <= DISPLAY_ERROR;
  const displayed = roundedTo([2, 3, 4, 5, 6].find(isFaithful) ?? 8);
  return {
    latex: latexOfTree(claimTree(tuned, letters), claimNumbers(tuned, letters)),
    chosen: chosen.map((name) => `${toLatex(name, letters)} = ${displayed[name]}`),
  };
}

/** Whether a letter is the method's or the theorem's, and none of the problem. */
const isChosen = (name: string, { parameters, short }: Theorem): boolean =>
  name === 'tk' || Object.hasOwn(parameters, name) || Object.hasOwn(short, name);

/**
 * All steps that were planned are taken; a parameter gives way to its whole value, or to a short formula of the problem, and a short
 * form to its meaning, unless that is a recursion.
 */
function putIn(tree: Tree, theorem: Theorem, scope: UnitValues): Tree {
  const { parameters, short } = theorem;
  const namesIn = (of: Tree): string[] => parts(of).flatMap((part) => symbolOf(part) ?? []);
  return replaced(tree, (part) => {
    const name = symbolOf(part);
    if (name === 'T') return letter('k');
    if (name === undefined || name === 'tk' || !isChosen(name, theorem)) return workedOut(part);
    if (Object.hasOwn(short, name)) {
      const meaning = putIn(treeOf(short[name]), theorem, scope);
      return namesIn(meaning).includes('tk') ? undefined : meaning;
    }
    const rule = parameters[name];
    if (rule.kind !== 'formula') return Number.isInteger(scope[name]) ? number(scope[name]) : undefined;
    const meaning = putIn(treeOf(rule.formula), theorem, scope);
    const isPlain = textOf(meaning).length <= SHORT && !namesIn(meaning).some((one) => isChosen(one, theorem));
    // A step size stays a letter: bounds are written in it.
    return isPlain && name !== 'eta' ? meaning : undefined;
  });
}

const OF_NUMBERS: Readonly<Record<string, (...values: number[]) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '^': (a, b) => a ** b,
  max: Math.max,
  min: Math.min,
};

const numberIn = (tree: Tree | undefined): number => (tree?.is === 'number' ? Number(tree.name) : Number.NaN);

/** An operation on whole numbers as its result, and one with a factor 1 without it. */
function workedOut({ is, name = '', args }: Tree): Tree | undefined {
  const value = OF_NUMBERS[is === 'call' ? name : is]?.(...args.map(numberIn));
  if (Number.isInteger(value)) return number(value);
  const [a, b] = args;
  if (is === '*' && numberIn(a) === 1) return b;
  if ((is === '*' || is === '/') && numberIn(b) === 1) return a;
  // 2 x/2
  return is === '/' && a.is === '*' && numberIn(a.args[1]) === numberIn(b) ? a.args[0] : undefined;
}
