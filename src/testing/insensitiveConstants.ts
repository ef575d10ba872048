import { BoundlabError, UnsupportedError } from '../common/errors.js';
import { made, number } from '../language/untyped/astBuilders.js';
import { compile, freeSymbols } from '../language/untyped/formula.js';
import { textOf } from '../language/untyped/printer.js';
import { treeOf } from '../language/untyped/scalarExpression.js';
import { parts, replaced, type Tree } from '../language/untyped/tree.js';
import { floatField } from '../numerics/spaces/float64.js';
import type { Entry, TestRunner } from '../simulation/testRunner.js';
import type { Claim } from '../simulation/theorem.js';
import { FLOAT_MARGIN } from '../simulation/tolerances.js';
import { clearest, DIRECTLY } from './reject.js';
import type { ExactRecord } from './verdict.js';

export interface SeenOfClaim {
  /** The trials that came nearest to the bound; then all others, as far as they are remembered. */
  readonly entries: readonly Entry[];
  /** Exact worst cases of the claim. */
  readonly worst: readonly ExactRecord[];
}

/**
 * Numbers of a bound that could be half as large, and twice as large, and nothing that was seen would tell: a constant that its
 * paper chose generously, or one with an error in it.
 */
export function findInsensitiveConstants(runner: TestRunner, claim: Claim, { entries, worst }: SeenOfClaim): string[] {
  const as = DIRECTLY[claim.quantifier.kind];
  if (!as || (claim.is !== '<=' && claim.is !== '>=') || entries.length === 0) return [];
  const tree = treeOf(claim.right);
  const tells = (changed: Tree): boolean => {
    const other = { ...claim, right: textOf(changed) };
    try {
      if (claim.is === '<=' && worst.some((record) => exceeds(record, other.right))) return true;
      return entries.some((entry) => clearest(runner, other, entry, as) !== undefined);
    } catch (error) {
      // A negative bound is none; and where only samples tell of a trial, nothing is said of the number.
      if (error instanceof BoundlabError || error instanceof UnsupportedError) return true;
      throw error;
    }
  };
  return numbersIn(tree)
    .filter((one) => ![0.5, 2].some((factor) => tells(withNumber(tree, one, factor))))
    .map(({ name }) => name!);
}

/** Whether the worst function there is exceeds a bound. */
function exceeds({ horizon, symbols, value }: ExactRecord, bound: string): boolean {
  const scope = { ...symbols, k: horizon, T: horizon } as Readonly<Record<string, number>>;
  if (!freeSymbols(bound).every((symbol) => symbol in scope)) return false;
  return value > (1 + FLOAT_MARGIN) * (compile(bound, floatField)(scope as never) as unknown as number);
}

/** Numbers other than 0, and than exponents of letters, which are what makes the units right. */
function numbersIn(tree: Tree): readonly Tree[] {
  const powers = new Set(parts(tree).flatMap(({ is, args }) => (is === '^' && args[0].is === 'name' ? [args[1]] : [])));
  return parts(tree).filter((part) => part.is === 'number' && Number(part.name) !== 0 && !powers.has(part));
}

const withNumber = (tree: Tree, one: Tree, factor: number): Tree =>
  replaced(tree, (part) => (part === one ? made('*', number(factor), one) : undefined));
