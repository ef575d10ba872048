/**
 * Recognizes a lemma about sequences of numbers, whose method is a recursion such as
 * `a_{k+1} <= (1 - c/k)*a_k + b/k^2`.
 */

import { maxOf, minOf } from '../../../common/arrays.ts';
import { isOracleName } from '../../../language/check/calls.ts';
import { steppedSymbols } from '../../../language/check/counter.ts';
import { GRADIENT_NAMES } from '../../../language/check/samples.ts';
import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import { isScalarFunction } from '../../../language/ir/functions.ts';
import { allNodes, bareName, childNodes, type NameNode, type Node } from '../../../language/syntax/ast.ts';
import { namesIn, nodesIn } from '../formulas/nodes.ts';
import { headOf, isEquation, isRandomQuantity, linksOf, type Relation, sidesOf } from '../formulas/relations.ts';
import { numberedTerm } from './initialParameters.ts';

/** A term such as a_{k+1}. */
export interface SequenceTerm {
  readonly node: NameNode;
  readonly symbol: string;
  readonly offset: number;
}

export function sequenceTerm(node: Node): SequenceTerm | undefined {
  if (node.kind !== 'name' || node.mark || node.subscripts.length !== 1) return undefined;
  const { symbol, offset = 0 } = offsetOf(node.subscripts[0]) ?? {};
  return symbol ? { node, symbol, offset } : undefined;
}

/**
 * For an inequality with several terms of one sequence, returns the latest ones. A term that is alone on its side is
 * preferred.
 */
export function latestTerms(relation: Relation): SequenceTerm[] {
  if (relation.kind !== 'inequality') return [];
  const bound = nodesIn([relation]).flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
  const terms = namesIn(nodesIn([relation]))
    .flatMap((node) => sequenceTerm(node) ?? [])
    .filter(({ symbol }) => !bound.includes(symbol));
  const offsetsOf = ({ node, symbol }: SequenceTerm): number[] =>
    terms.flatMap((other) => (other.node.name === node.name && other.symbol === symbol ? other.offset : []));
  const latest = terms.filter((term) => term.offset === maxOf(offsetsOf(term)) && term.offset > minOf(offsetsOf(term)));
  const chosen = latest.find(({ node }) => sidesOf(relation).includes(node)) ?? latest[0];
  return latest.filter(({ node }) => node.name === chosen.node.name);
}

/**
 * Returns the recursion of such a lemma. It has no function and nothing random, and it compares its terms as numbers.
 *
 * @param hypotheses - The relations outside the method.
 */
export function findNumberRecursion(
  method: readonly Relation[],
  hypotheses: readonly Relation[],
  claims: readonly Node[],
): Relation | undefined {
  const all = [...method, ...hypotheses];
  const declared = all.flatMap(sidesOf).map(headOf);
  const isOfProblem = (node: Node): boolean =>
    node.kind === 'derivative' ||
    isRandomQuantity(node) ||
    (node.kind === 'call' && (node.callee.name === 'f' || isOracleName(node.callee.name))) ||
    (node.kind === 'name' && GRADIENT_NAMES.includes(node.name) && !declared.includes(node.name));
  const nodes = [...nodesIn(all), ...claims.flatMap((claim) => allNodes(claim))];
  if (all.some(({ kind }) => kind === 'draw') || nodes.some(isOfProblem)) return undefined;

  const isStep = (line: Relation): boolean =>
    isEquation(line) && (scriptsOf(line.left)?.head.mark === '+' || steppedSymbols([line]).length > 0);
  const steps = method.filter(isStep);
  if (steps.length === 0) return all.find((relation) => isRecursiveInequality(relation, all));
  const compared = [...all, ...claims.flatMap(linksOf)].flatMap((relation) =>
    relation.kind === 'inequality' || (relation.kind === 'equation' && isNonzeroNumeral(relation.right))
      ? sidesOf(relation).flatMap(numbersIn)
      : [],
  );
  const isNumber = (name: string | undefined): boolean =>
    compared.some((use) => use.name === name || numberedTerm(use)?.name === name);
  const iterate = steps.find(({ left }) => headOf(left) === 'x');
  return (iterate ? [iterate] : steps).find(({ left }) => isNumber(headOf(left)));
}

const isNonzeroNumeral = (node: Node): boolean =>
  node.kind === 'number' && !node.isBold && node.subscripts.length === 0 && Number(node.digits) !== 0;

/** A sequence that has an equation, or that is declared as a vector, only gets a condition. */
export function isRecursiveInequality(relation: Relation, all: readonly Relation[]): boolean {
  const [latest] = latestTerms(relation);
  const defines = (other: Relation): boolean =>
    other.kind === 'member'
      ? bareName(other.left) === latest.node.name
      : isEquation(other) && headOf(other.left) === latest.node.name && !numberedTerm(other.left);
  return latest !== undefined && !all.some(defines);
}

/** Returns the names that must be numbers if a formula is one. */
function numbersIn(node: Node): NameNode[] {
  switch (node.kind) {
    case 'name':
      return node.mark === '*' ? [] : [node];
    case 'binary':
    case 'group':
    case 'negate':
      return childNodes(node).flatMap(numbersIn);
    case 'power':
      return node.exponent.kind === 'number' ? numbersIn(node.base) : [];
    case 'reduce':
      return numbersIn(node.body);
    case 'product': {
      const factors = childNodes(node);
      const isTransposed = ({ kind }: Node): boolean => kind === 'prime';
      return factors.some(isTransposed) ? [] : factors.flatMap(numbersIn);
    }
    case 'call':
      return isScalarFunction(node.callee.name) && node.args.length === 1 ? numbersIn(node.args[0]) : [];
    default:
      return [];
  }
}
