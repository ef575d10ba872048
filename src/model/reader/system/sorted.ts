/** Completes a system of indexed equations once its hypotheses are sorted, and checks its equations a first time. */

import { ownValue } from '../../../common/records.ts';
import { START } from '../../../language/check/condition.ts';
import type { ParsedDefinition } from '../../../language/check/definitions.ts';
import { reference, variable } from '../../../language/ir/build.ts';
import type { Statement, UpdateRule } from '../../../language/ir/nodes.ts';
import { mentions } from '../../../language/ir/traverse.ts';
import { allNodes, bareName, type Node } from '../../../language/syntax/ast.ts';
import { fail, type Span } from '../../../language/syntax/source.ts';
import { assumptions as library } from '../../library/assumptions.ts';
import { conditionAssumption } from '../../problems/assumption.ts';
import { symbolsOfShape } from '../../problems/oracles/matrixShapes.ts';
import { mayBeNoise, type Property } from '../assumptions/assumptions.ts';
import { STANDARD_SYMBOLS } from '../fields/standardNames.ts';
import { nodesIn } from '../formulas/nodes.ts';
import { type Relation, sidesOf } from '../formulas/relations.ts';
import { excerpt } from '../formulas/scalars.ts';
import type { Conditions } from '../sorting/conditions.ts';
import type { ParsedTheorem } from '../sorting/parse.ts';
import type { CheckedMethod, SortedHypotheses } from '../sorting/stages.ts';
import { definingLines } from '../subjects/subject.ts';
import { checkSystem, type SystemSpec } from './check.ts';
import { isOfNetwork } from './needsSystem.ts';
import { RANDOM_ORACLES } from './samples.ts';
import { countsIn, type StandardForm } from './standardForm.ts';
import { type Entry, indexSymbol, type Line, type SystemText, targetOf } from './text.ts';

/** A system in its standard form. */
export interface ParsedSystem {
  readonly parsed: ParsedTheorem;
  /** What makes the method a system. */
  readonly feature: string;
  readonly text: SystemText;
  readonly form: StandardForm;
  readonly hasNetwork: boolean;
}

/** A compressor takes its dimension from the objective. */
export const hasObjective = ({ form }: ParsedSystem, given: readonly (Property | string)[]): boolean =>
  form.objectives.length > 0 || given.some((assumption) => !isOfNetwork(assumption));

/** Returns the names whose values the problem gives a system. */
export const builtInNames = (system: ParsedSystem, given: readonly (Property | string)[]): string[] => [
  ...(hasObjective(system, given) ? ['d'] : []),
  ...(system.hasNetwork ? ['W', system.form.nodes ?? []].flat() : []),
  ...symbolsOfShape(system.form.shape),
];

/** @throws {@link FormulaError} if an equation has no meaning. */
export function checkedSystem(sorted: SortedHypotheses, parsedSystem: ParsedSystem): CheckedMethod {
  const { parsed, given, relations, known, equations, conditions, extracted } = sorted;
  const { feature, text, form, hasNetwork } = parsedSystem;
  const lines = [...text.lines, ...extracted.relations.filter((relation) => text.isLine(relation))];
  const builtIn = builtInNames(parsedSystem, given);
  for (const name of countsIn([...nodesIn(lines), ...text.claimNodes], lines)) {
    if (conditions.symbols.has(name) || equations.isFree(name)) conditions.declare(name, { isInteger: true });
  }
  for (const name of form.freeIndices) conditions.declare(name, { isInteger: true });
  expectNoIndex(relations, lines, conditions, form.freeIndices);

  const { notation, first, start, step, objectives, positions, starts } = form;
  const system: SystemSpec = {
    feature,
    notation,
    first,
    start,
    step,
    definitions: lines
      .toSorted((a, b) => Number(hasCounter(a, notation.counter)) - Number(hasCounter(b, notation.counter)))
      .map(definitionOf),
    variables: [...parsed.variables],
    objectives,
    positions,
    point: starts.point,
    startsAtPoint: starts.own && targetOf(starts.own)!.name,
    hasObjective: hasObjective(parsedSystem, given),
    hasNetwork,
    nodes: form.nodes,
    shape: form.shape,
  };
  const ofLines = lines.map((line) => targetOf(line)!.name);
  const numbers = [...new Set([...known, ...conditions.symbols.keys()])].filter(
    (name) => !ofLines.includes(name) && !builtIn.includes(name),
  );
  // A standard symbol may still get its assumption. If not, the second check of the equations refuses it.
  const open = STANDARD_SYMBOLS.filter(
    (name) => ![...numbers, ...ofLines].includes(name) && nodesIn(lines).some((node) => bareName(node) === name),
  );
  const rule = asRule(
    system,
    [...numbers, ...open],
    (name) => conditions.symbols.get(name)?.isInteger ?? Object.hasOwn(parsed.parameters, name),
  );
  if (!starts.point) expectNoInitialPoint(given, parsed.lines.span);
  const hypotheses = [...new Set<Entry>([...parsed.relations, ...text.entries])];
  return {
    system,
    rule,
    lines: parsed.lines,
    explicit: { ...parsed.samples, statements: [] },
    assumptions: withUniformSampling(given, parsed, lines),
    declared: [...numbers, ...ofLines],
    stated: [...parsed.claims, ...hypotheses.filter(({ isOfMethod }) => !isOfMethod).flatMap(sidesOf)],
    problemWith: () => ({ hasNoise: parsed.samples!.statements !== undefined, isOnline: false }),
  };
}

/** An initial value for the whole run comes before one for each iteration. */
const hasCounter = (line: Line, counter: string): boolean =>
  targetOf(line)!.subscripts.some((script) => indexSymbol(script) === counter);

function definitionOf(line: Line): ParsedDefinition {
  const value =
    line.kind === 'draw'
      ? ({ kind: 'draw', distribution: line.distribution, text: excerpt(line.distribution.span) } as const)
      : ({ kind: 'formula', node: line.right, text: excerpt(line.right.span) } as const);
  return { key: line.left, value };
}

/** A condition such as `1 <= i <= n` would make the index a parameter, which its equations ignore. */
function expectNoIndex(
  relations: readonly Relation[],
  lines: readonly Line[],
  { symbols }: Conditions,
  ofClaims: readonly string[],
): void {
  const indices = lines
    .flatMap((line) => targetOf(line)!.subscripts.map(indexSymbol))
    .filter((name) => !ofClaims.includes(name!));
  const defined = lines.map(({ left }) => bareName(left));
  const isIndex = (node: Node): boolean =>
    indices.includes(bareName(node) ?? '') && (symbols.has(bareName(node)!) || defined.includes(bareName(node)!));
  const index = [...relations.flatMap(sidesOf), ...lines.map(({ left }) => left)]
    .flatMap((side) => allNodes(side))
    .find(isIndex);
  if (index)
    fail(
      index.span,
      `${bareName(index)} is both the index of an equation and a number`,
      `Give an index its range as in ${bareName(index)} = 1, ..., n, or rename the number.`,
    );
}

/** The properties that depend on the initial point and have no formula that shows it. */
const OF_INITIAL_POINT = ['sublevel-smooth', 'nearest-minimizer'];

/** The constant of an assumption about the initial sublevel set is known only for the problem's own initial point. */
function expectNoInitialPoint(given: readonly (Property | string)[], span: Span): void {
  const conditionsOf = (assumption: Property | string) =>
    (typeof assumption === 'string' ? conditionAssumption(assumption) : ownValue(library, assumption.name))?.holds ??
    [];
  const conditions = given.flatMap(conditionsOf).flatMap(({ holds, when }) => [holds, when ?? []].flat());
  const isListed = given.some(
    (assumption) => typeof assumption !== 'string' && OF_INITIAL_POINT.includes(assumption.name),
  );
  if (isListed || conditions.some((condition) => mentions(condition, START)))
    fail(
      span,
      'an assumption is about the initial point, so the method cannot set it',
      'Remove the line that gives it a value.',
    );
}

/** Returns the equations as the statements of a rule, in which the assumptions look for oracles. */
function asRule(system: SystemSpec, numbers: readonly string[], isInteger: (name: string) => boolean): UpdateRule {
  const { definitions } = checkSystem(system, {
    numbers: numbers.filter((name) => name !== system.point),
    constants: [],
    isInteger,
  });
  const statements = Object.entries(definingLines(definitions)).flatMap(([name, lines]) =>
    lines.map(({ value }): Statement => ({ kind: 'assign', target: reference(variable(name, 'local')), value })),
  );
  return {
    notation: system.notation,
    iterate: variable(system.notation.iterate, 'state'),
    variables: [],
    parameters: [],
    statements,
  };
}

/** Without a stochastic gradient, an assumption on the noise is about the gradient of a uniformly random component. */
function withUniformSampling(
  given: readonly (Property | string)[],
  { samples, lines }: ParsedTheorem,
  all: readonly Line[],
): readonly (Property | string)[] {
  const properties = given.filter((assumption) => typeof assumption !== 'string');
  const isInexact = lines.nodes.some((node) => node.kind === 'call' && node.callee.name === RANDOM_ORACLES.d);
  if (
    samples!.statements ||
    isInexact ||
    !properties.some(mayBeNoise) ||
    properties.some(({ name }) => name === 'uniform-sampling')
  )
    return given;
  const draws = all.flatMap((line) =>
    line.kind === 'draw' && line.isOfMethod && !line.distribution.arbitrary ? line.distribution : [],
  );
  const isUniform = draws.some(
    (draw) => draw.kind === 'integers' || draw.name === 'subset' || draw.name === 'permutation',
  );
  if (!isUniform || !properties.some(({ name }) => name === 'finite-sum'))
    fail(
      lines.span,
      'an assumption is about stochastic gradients, but the method has none',
      'Write ∇f(x_k; ξ_k), or draw a component uniformly.',
    );
  return [...given, { name: 'uniform-sampling', constants: [], default: 'sampling' }];
}
