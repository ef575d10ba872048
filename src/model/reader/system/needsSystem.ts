/**
 * Decides from the syntax alone whether a method is a system of indexed equations. Every other method is an update
 * rule, which has one counter, at most one further index, and only numbers and vectors as values.
 */

import { ownValue } from '../../../common/records.ts';
import { INVERSE, isMatrixFunctionName } from '../../../language/check/calls.ts';
import { steppedSymbols } from '../../../language/check/counter.ts';
import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { GRADIENT_NAMES } from '../../../language/check/samples.ts';
import { Start } from '../../../language/check/start.ts';
import { nodesOfStatement, offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import { allNodes, bareName, COIN, childNodes, type Node, ungrouped } from '../../../language/syntax/ast.ts';
import { type Span, spanText } from '../../../language/syntax/source.ts';
import { assumptions as library } from '../../library/assumptions.ts';
import type { Property } from '../assumptions/assumptions.ts';
import { formulasAmong } from '../assumptions/isFormula.ts';
import { claimNodes } from '../formulas/fieldTexts.ts';
import { isListedFamily, nodesIn } from '../formulas/nodes.ts';
import { headOf, isEquation, type Relation, sidesOf, statementOf } from '../formulas/relations.ts';
import { isMatrixDeclaration } from '../methodLines/matrixShape.ts';
import { findNumberRecursion, latestTerms, type SequenceTerm } from '../methodLines/numberSequences.ts';
import type { Formulas, Statement } from '../statement/statement.ts';
import { findClaimFeature } from './claimFeatures.ts';

/** The distributions of the vectors that an update rule can draw. */
const VECTOR_DRAWS = ['normal', 'uniform', 'exponential', 'signs'];

export const isOfNetwork = (assumption: Property | string): boolean =>
  typeof assumption !== 'string' && ownValue(library, assumption.name)?.axis === 'network';

/** Tests whether a theorem assumes something about a network, whose mixing matrix is then W. */
const assumesNetwork = ({ written, propertiesOf }: Written): boolean =>
  written
    .of('assumes')
    .some(
      ({ source, lines }) =>
        lines.length === 0 && propertiesOf(source).some(({ assumption }) => isOfNetwork(assumption)),
    );

/** Returns the relations of the assumptions that are formulas. */
const assumedRelations = (formulas: Formulas): Relation[] =>
  formulasAmong(formulas.of('assumes').map(({ source }) => source)).flatMap((source) => formulas.relationsOf(source));

const claimsOf = (formulas: Formulas): Node[] => formulas.of('claims').flatMap(({ tree }) => claimNodes(tree));

/** A theorem with its formulas before any symbol is renamed. */
type Written = Pick<Statement, 'spec' | 'written' | 'propertiesOf'>;

/**
 * Returns the first part of a method that an update rule cannot have, with its text, or undefined for an update rule.
 * The result completes the sentence "The method has ...", as 'several indices, in "y_{j+1}^k"' does.
 */
export function systemFeatureOf(statement: Written): string | undefined {
  const method = statement.written.methodRelations;
  const feature = method && findSystemFeature(statement, method);
  const recursion = feature ? undefined : numberRecursionOf(statement);
  return recursion ? `a recursion of numbers, in "${spanText(recursion.span)}"` : feature;
}

/** Returns the recursion of a lemma about sequences of numbers. Without a method, it is one of the hypotheses. */
export function numberRecursionOf({ spec, written }: Written): Relation | undefined {
  const assumed = written.of('assumes').map(({ source }) => source);
  const hasProblem =
    spec.computation || spec.parameters?.x0 !== undefined || formulasAmong(assumed).length < assumed.length;
  if (hasProblem) return undefined;
  const method = spec.method === undefined ? [] : written.methodRelations;
  const where = spec.method !== undefined || Array.isArray(spec.where) ? written.whereRelations : [];
  const recursion = method && findNumberRecursion(method, [...assumedRelations(written), ...where], claimsOf(written));
  const isData = (term: SequenceTerm): boolean => Object.hasOwn(spec.parameters ?? {}, term.node.name);
  return recursion && !latestTerms(recursion).some(isData) ? recursion : undefined;
}

/** Returns the part of the claims for which an update rule may have to be read as a system. */
export function claimFeatureOf({ written }: Written): string | undefined {
  const method = written.methodRelations;
  return method && findClaimFeature(claimsOf(written), method, written.whereRelations);
}

function findSystemFeature(statement: Written, method: readonly Relation[]): string | undefined {
  const { spec, written } = statement;
  const where = written.whereRelations;
  const lines = method.filter(isEquation);
  const quoted = (feature: string, part: Located | undefined): string | undefined =>
    part && `${feature}, in "${spanText(part.span).trim()}"`;
  const ofIndices = quoted('several indices', findSeveralIndices(lines));
  if (ofIndices) return ofIndices;
  // The author's own function has its own data and derivatives.
  const isOwnFunction = ({ kind, left }: Relation): boolean =>
    kind === 'equation' &&
    left.kind === 'call' &&
    bareName(left.callee) === 'f' &&
    !hasOracle(left, [...method, ...where]);
  if (spec.parameters?.x0 !== undefined || where.some(isOwnFunction)) return undefined;
  const start = new Start({
    counter: steppedSymbols(lines)[0] ?? DEFAULT_NOTATION.counter,
    ...spec.notation,
    method: written.of('method').flatMap(({ lines }) => lines),
    definitions: where.filter(isEquation).map(statementOf),
    claims: claimsOf(written),
    hypotheses: where.flatMap(sidesOf),
  });
  return (
    quoted('a distribution or a set with parameters', findOtherDraw(method, where)) ??
    quoted('arbitrary values with indices', findArbitraryFamily(method, where)) ??
    quoted('a computed iteration', findComputedIteration(lines)) ??
    quoted('only copies or coordinates of an iterate', findOnlyFamily(lines)) ??
    quoted('a matrix', findMatrix(method, where, assumesNetwork(statement))) ??
    quoted('a matrix', [...method, ...where, ...assumedRelations(written)].find(isMatrixDeclaration)) ??
    quoted('an initial value in another iteration', start.findOtherStart()) ??
    quoted('a sample in an initial value', findInitialSample(start))
  );
}

interface Located {
  readonly span: Span;
}

/** Tests whether the definition of f is in terms of its components, as `f(x) = 1/n*sum_i f_i(x)` is. */
const hasOracle = (left: Node, relations: readonly Relation[]): boolean =>
  nodesIn(relations.filter((relation) => relation.left === left)).some(
    (node) => node.kind === 'call' && node.callee.name === 'f' && node.callee.subscripts.length + node.args.length > 1,
  );

/**
 * Looks for a line with more indices than an update rule can have. An index is stepped if a left side increases it.
 *
 *     y_{i,r,j+1} = ...                      three indices
 *     x_{k+1}^s = ...                        a second index above a stepped one
 *     x_{k+1,j} = x_{k,j} - eta*∇_j f(x_k)   an index of a coordinate
 *     y_{s,t+1} = ...; x_{s+1} = ...         two stepped indices, so two loops
 */
function findSeveralIndices(lines: readonly Relation[]): Located | undefined {
  const stepped = steppedSymbols(lines);
  const isStepped = (script: Node): boolean => stepped.includes(offsetOf(script)?.symbol ?? '');
  const hasOtherIndex = (line: Relation): boolean => {
    const { left } = line;
    const { head, scripts = [] } = scriptsOf(left) ?? {};
    const isAbove = left.kind === 'power' && offsetOf(left.exponent)?.symbol && head?.subscripts.some(isStepped);
    const isCoordinate = (node: Node): boolean =>
      node.kind === 'derivative' &&
      scripts.some((script) => bareName(script) !== undefined && bareName(script) === bareName(node.subscript));
    return scripts.length > 2 || Boolean(isAbove) || (scripts.some(isStepped) && nodesIn([line]).some(isCoordinate));
  };
  const isOfSecondLoop = (line: Relation): boolean => steppedSymbols([line]).some((symbol) => symbol !== stepped[0]);
  const ofLoops = stepped.length > 1 ? lines.filter(({ left }) => scriptsOf(left)?.scripts.length !== 1) : [];
  return (
    lines.find(hasOtherIndex) ??
    ofLoops.find((line) => steppedSymbols([line]).length > 0) ??
    lines.find(isOfSecondLoop)
  )?.left;
}

/** Looks for `m_0 = ∇f(x_0; ξ_0)` and `m_0 = ∇f_{i_0}(x_0)`. */
function findInitialSample({ terms }: Start): Located | undefined {
  const isTerm = (script: Node): boolean => Boolean(scriptsOf(script)?.scripts.length);
  const hasSample = (node: Node): boolean =>
    node.kind === 'derivative' && (node.args.length > 1 || node.callee.subscripts.some(isTerm));
  return terms.ofRun
    .flatMap(({ given }) => [...given.values()].map(({ statement }) => statement))
    .find((line) => nodesOfStatement(line).some(hasSample));
}

function findOtherDraw(method: readonly Relation[], where: readonly Relation[]): Located | undefined {
  const all = [...method, ...where];
  const isOther = (relation: Relation): boolean => {
    if (isListedFamily(relation.left)) return true;
    if (relation.kind === 'member') return relation.set.kind === 'named' && relation.set.args !== undefined;
    if (relation.kind !== 'draw') return false;
    const { distribution } = relation;
    if (distribution.kind === 'integers') return distribution.sizes.length > 0;
    // An unknown name is the distribution of the sample ξ, unless a hypothesis gives it a value.
    const isVector = all.some((other) => other.kind !== 'draw' && headOf(other.left) === distribution.name);
    const hasSizes = distribution.sizes.length > 0 && !VECTOR_DRAWS.includes(distribution.name);
    return distribution.args.length > 0 || isVector || hasSizes;
  };
  return all.find(isOther) ?? nodesIn(method).find((node) => node.kind === 'call' && node.callee.name === COIN);
}

/** Looks for `u_t ∈ X`, and for limits on a symbol with two indices. */
function findArbitraryFamily(method: readonly Relation[], where: readonly Relation[]): Located | undefined {
  const all = [...method, ...where];
  const defined = all.filter(isEquation).map(({ left }) => headOf(left));
  const ofNoise = nodesIn(method).flatMap((node) => {
    if (node.kind === 'derivative') return node.args.slice(1);
    return node.kind === 'binary' && ungrouped(node.left).kind === 'derivative' ? node.right : [];
  });
  const indexCount = (node: Node): number => {
    const name = headOf(node) ?? '';
    const isOpen = !defined.includes(name) && !GRADIENT_NAMES.includes(name) && !ofNoise.map(headOf).includes(name);
    return isOpen && node.kind === 'name'
      ? node.subscripts.filter((subscript) => offsetOf(subscript)?.symbol).length
      : 0;
  };
  const stepped = steppedSymbols(method.filter(isEquation));
  const hasCounter = (node: Node): boolean =>
    scriptsOf(node)?.scripts.some((script) => stepped.includes(offsetOf(script)?.symbol ?? '')) ?? false;
  const isOfPoints = (relation: Relation): boolean =>
    relation.kind === 'member' &&
    relation.set.kind === 'named' &&
    (relation.set.sizes.length > 0 || ['X', 'Xcal'].includes(relation.set.name));
  const isIndexedRange = (relation: Relation): boolean =>
    relation.kind === 'member' && relation.set.kind === 'integers' && indexCount(relation.left) > 0;
  return (
    method.find(isIndexedRange) ??
    all.find(
      (relation) =>
        !isEquation(relation) &&
        [relation.left, ...('right' in relation ? [relation.right] : [])].some(
          (side) => hasCounter(side) && indexCount(side) > (isOfPoints(relation) ? 0 : 1),
        ),
    )
  );
}

/**
 * Looks for a method that only updates the copies or the coordinates x_{i,k}. An update rule has one vector as its
 * iterate.
 */
function findOnlyFamily(lines: readonly Relation[]): Located | undefined {
  const isUpdate = (line: Relation): boolean =>
    scriptsOf(line.left)?.head.mark === '+' || steppedSymbols([line]).length > 0;
  const updates = lines.filter(isUpdate);
  return updates.every(({ left }) => scriptsOf(left)!.scripts.length > 1) ? updates[0]?.left : undefined;
}

/** Looks for `x_{k - tau}`. An iteration that only a sum selects, as in `sum_j x_{k-j}`, fits an update rule. */
function findComputedIteration(lines: readonly Relation[]): Located | undefined {
  const [counter = 'k'] = steppedSymbols(lines);
  const nodes = nodesIn(lines);
  const isMarked = (name: string): boolean =>
    lines.some(({ left }) => left.kind === 'name' && left.name === name && left.mark === '+' && !left.subscripts[0]);
  const isSequence = (name: string): boolean =>
    isMarked(name) ||
    (lines.every(({ left }) => headOf(left) !== name || scriptsOf(left)?.scripts.length === 1) &&
      lines.some(({ left }) => headOf(left) === name && offsetOf(scriptsOf(left)!.scripts[0])?.symbol === counter));
  const bound = nodes.flatMap((node) => (node.kind === 'reduce' ? node.binder.variable.name : []));
  const isComputed = (script: Node): boolean => {
    const names = allNodes(script).map(bareName);
    const isSelected = ungrouped(script).kind !== 'name' && names.some((name) => bound.includes(name!));
    return !offsetOf(script) && names.includes(counter) && !(isSelected && ungrouped(script).kind === 'binary');
  };
  return nodes.find((node) => {
    const use = scriptsOf(node);
    if (use?.scripts.length !== 1 || !counter || !isSequence(use.head.name)) return false;
    return isComputed(use.scripts[0]);
  });
}

function findMatrix(method: readonly Relation[], where: readonly Relation[], hasNetwork: boolean): Located | undefined {
  const ofMethod = nodesIn(method.filter(isEquation));
  const nodes = [
    ...ofMethod,
    ...nodesIn(where.filter(({ kind, left }) => kind === 'equation' && left.kind === 'name')),
  ];
  const products = nodes.flatMap((node) => (node.kind === 'product' ? [childNodes(node)] : []));
  const inside = (factor: Node): Node[] => {
    const node = ungrouped(factor);
    if (node.kind === 'call' && node.callee.name === INVERSE) return node.args.flatMap(inside);
    return node.kind === 'power' || node.kind === 'negate' ? inside(childNodes(node)[0]) : [node];
  };
  // An update rule can multiply a vector by the Hessian of the objective or by its inverse.
  const divisors = nodes.flatMap((node) =>
    node.kind === 'product' ? node.factors.filter(({ operator }) => operator === '/') : [],
  );
  const beforeVectors = [
    ...products.flatMap((factors) => factors.slice(0, -1)),
    ...divisors.map(({ operand }) => operand),
  ].flatMap(inside);
  // An update rule has only the product ∇²f(x)*v and its inverse. This matches any other Hessian, such as ∇²f_i(x).
  const isOtherHessian = (node: Node): boolean =>
    node.kind === 'derivative' &&
    node.order === 2 &&
    (node.callee.subscripts.length + node.args.length > 1 || !beforeVectors.includes(node));
  // An outer product, such as g*g'.
  const isOuter = (factors: readonly Node[]): boolean =>
    factors.at(-1)!.kind === 'prime' && ofMethod.includes(factors[0]);
  const isDeclared = (relation: Relation): boolean =>
    relation.kind === 'member' &&
    relation.set.kind === 'named' &&
    relation.set.sizes.length > 1 &&
    !relation.set.isDomain;
  const all = [...method, ...where];
  const isDefined = (name: string): boolean =>
    all.some((relation) => headOf(relation.left) === name && isEquation(relation));
  const isOfMatrix = (node: Node): boolean =>
    node.kind === 'call' &&
    node.isTight &&
    isMatrixFunctionName(node.callee) &&
    !all.flatMap(sidesOf).some((side) => bareName(side) === node.callee.name) &&
    !isDefined(node.callee.name);
  return (
    nodes.find(isOtherHessian) ??
    products.find(isOuter)?.at(-1) ??
    ofMethod.find(isOfMatrix) ??
    all.find(isDeclared) ??
    (hasNetwork && !isDefined('W') ? nodesIn(all).find((node) => bareName(node) === 'W') : undefined)
  );
}
