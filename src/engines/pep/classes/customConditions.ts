/**
 * Derives interpolation conditions from the formula of an assumption that no built-in function class covers.
 *
 * The formula is imposed at every point, or pair of points, at which the method queries f. Each instance is an affine
 * form in the Gram matrix and the function values, and so a constraint of the performance estimation problem (PEP).
 */

import { START } from '../../../language/check/condition.ts';
import type { Expr, Primitive } from '../../../language/ir/nodes.ts';
import { isApply, isQuery, subexpressions } from '../../../language/ir/traverse.ts';
import { type AssumedCondition, type Assumption, conditionsOf } from '../../../model/problems/assumption.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import { CompiledCondition } from '../../../model/simulation/compile/condition.ts';
import { frameOf } from '../../../model/simulation/compile/frame.ts';
import { seededStreams } from '../../../numerics/random.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { Affine, comparable, inside, simple } from '../gram/affine.ts';
import { type GramSpace, gramSpace } from '../gram/gramSpace.ts';
import type { InterpolationPoint, LabeledForm } from './functionClass.ts';

/** The conditions that an assumption adds to those of a function class. */
export interface CustomConditions {
  /** The source that proves these conditions sufficient, if they are the only ones. */
  readonly source?: string;
  /** Returns the conditions that quantify over exactly this many points. */
  at(...points: readonly InterpolationPoint[]): readonly LabeledForm[];
}

/** The operations of a quadratic form in function values, gradients and points. */
const OPERATIONS: readonly Primitive[] = [
  ...(['add', 'subtract', 'negate', 'multiply', 'divide', 'divideOrZero', 'power', 'abs', 'inner'] as const),
  ...(['<', '<=', '>', '>=', '=', '!=', 'and'] as const),
];

/** Tests whether a condition only relates the values and gradients of f at two points to these points and to x*. */
function isBetweenPoints({ holds, when }: AssumedCondition): boolean {
  const isAllowed = (part: Expr): boolean => {
    if (part.op === 'oracle') {
      if (part.indexCount > 0 || (part.of && part.of.role !== 'objective')) return false;
      const [point] = part.args;
      if (isQuery(part, 'minimizer', 'minimum')) return true;
      return (
        isQuery(part, 'value', 'gradient', 'partial') &&
        point.op === 'variable' &&
        ['x', 'y'].includes(point.variable.name)
      );
    }
    if (part.op === 'variable') return part.variable !== START;
    return ['literal', 'constant', 'norm', 'fill'].includes(part.op) || isApply(part, ...OPERATIONS);
  };
  return !when && subexpressions(holds).every(isAllowed);
}

/**
 * Returns the conditions of an assumption, or undefined if it cannot be written as constraints of a PEP.
 *
 * @param blocks - The number of coordinate blocks, for assumptions about partial gradients.
 */
export function customConditions(
  name: string,
  { definition, holds = [], interpolation, constants = [] }: Assumption,
  values: readonly number[],
  blocks: number,
): CustomConditions | undefined {
  const symbols = constants.map(({ symbol }) => symbol);
  const own = interpolation?.holds;
  const conditions = own ? conditionsOf(own, symbols, `assumption "${definition}"`) : holds;
  if (conditions.length === 0 || !conditions.every(isBetweenPoints)) return undefined;
  const space = gramSpace(blocks);
  const given = Object.fromEntries(symbols.map((name, i) => [name, () => values[i] as unknown as Scalar]));
  const forms = conditions.map((condition) => formsOf(condition, given, space));
  return {
    source: interpolation?.source,
    at: (...points) => forms.flatMap((form) => form(points).map((condition) => ({ ...condition, label: name }))),
  };
}

/**
 * Returns a function that evaluates a condition symbolically at interpolation points, which gives its affine forms in
 * the Gram matrix.
 */
function formsOf(
  condition: AssumedCondition,
  constantValues: Readonly<Record<string, () => Scalar>>,
  space: GramSpace,
) {
  const code = new CompiledCondition(condition, false);
  const pointAt = new Map<Vector, InterpolationPoint>();
  const oracle = {
    value: (x: Vector) => simple(pointAt.get(x)!.f) as unknown as Scalar,
    gradient: (x: Vector, out: Vector) => space.copy(out, [0, ...pointAt.get(x)!.g] as unknown as Vector),
    partialGradient: (i: number, x: Vector, out: Vector) =>
      space.copy(out, space.part([0, ...pointAt.get(x)!.g], i) as unknown as Vector),
    // Function values are relative to f*.
    minimum: 0 as unknown as Scalar,
  } as unknown as Oracle;
  const star = [1] as unknown as Vector;
  const run = frameOf(
    code.layout,
    { space, oracle, start: star, streams: seededStreams('conditions') },
    constantValues,
  );
  if (code.minimizerSlot !== undefined) run.vectors[code.minimizerSlot] = star;
  return (points: readonly InterpolationPoint[]): Omit<LabeledForm, 'label'>[] => {
    if (code.quantifiers.length !== points.length) return [];
    pointAt.clear();
    code.stages[0](run);
    code.quantifiers.forEach(({ slot }, i) => {
      const x = [1, ...points[i].x] as unknown as Vector;
      pointAt.set(x, points[i]);
      run.vectors[slot] = x;
      code.stages[i + 1](run);
    });
    return code.relations.map(({ is, lesser, greater }) => {
      const [a, b] = comparable(inside(lesser(run)), inside(greater(run)));
      return { form: new Affine().plus(1, a).plus(-1, b), is: is === 'equal to' ? '=' : '<=' };
    });
  };
}
