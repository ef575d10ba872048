/** Assumptions on monotone operators and nonexpansive maps. */

import { maxOf } from '../../../common/arrays.ts';
import { floatField as FLOAT } from '../../../numerics/spaces/float64.ts';
import { assumption } from '../../problems/assumption.ts';
import { implication, type Rule } from '../../problems/facts.ts';
import type { Operator } from '../../problems/problem.ts';
import { difference, scalars } from './pairs.ts';

/**
 * Repeats an implication for the assumptions as they are named, and with the suffixes `@A` and `@B`, which apply them
 * to the operator A or B.
 */
function forEachOperator(premises: readonly string[], conclusion: string, constants: Rule['constants']): Rule[] {
  return ['', '@A', '@B'].map((target) =>
    implication(
      premises.map((premise) => premise + target),
      conclusion + target,
      constants,
    ),
  );
}

export const monotone = assumption({
  axis: 'objective',
  definition: 'Maximal monotone operator.',
  holds: '<A(x) - A(y), x - y> >= 0',
});

export const stronglyMonotone = assumption({
  axis: 'objective',
  definition: 'Maximal mu-strongly monotone operator.',
  holds: '<A(x) - A(y), x - y> >= mu*|x - y|^2',
  constants: { mu: 'lower' },
  implies: forEachOperator(['strongly-monotone'], 'monotone', () => []),
});

export const cocoercive = assumption({
  axis: 'objective',
  definition: 'Cocoercive operator with full domain.',
  holds: '<A(x) - A(y), x - y> >= beta*|A(x) - A(y)|^2',
  constants: { beta: 'lower' },
  implies: [
    ...forEachOperator(['cocoercive'], 'monotone', () => []),
    ...forEachOperator(['cocoercive'], 'lipschitz-operator', ([beta]) => [1 / beta]),
  ],
});

export const lipschitzOperator = assumption({
  axis: 'objective',
  definition: 'Lipschitz operator with full domain.',
  holds: '|A(x) - A(y)| <= L*|x - y|',
  constants: { L: 'upper' },
});

export const nonexpansive = assumption({
  axis: 'objective',
  definition: 'Nonexpansive map T.',
  holds: '|T(x) - T(y)| <= |x - y|',
});

export const resolvable = assumption({
  axis: 'objective',
  definition: 'Resolvent oracle: the resolvent of the operator is known exactly.',
  holds: 'prox(t*A, x + t*A(x)) = x',
  constants: {},
});

/** The relative tolerance within which the value of an operator counts as 0. */
const SOLVED = 1e-9;

export const zero = assumption({
  axis: 'objective',
  definition:
    'Existence of a zero: x* is known and satisfies 0 in A(x*), or 0 in A(x*) + B(x*) if there are two operators.',
  latex: '0 \\in Ax^\\star + Bx^\\star',
  audit({ problem }) {
    const { A, B } = problem?.operators ?? {};
    if (!problem?.minimizer || !A) return 'the problem gives no operator A or no zero';
    const target = Float64Array.from(problem.minimizer);
    const size = Math.max(1, maxOf(target.map(Math.abs)));
    const none = new Float64Array(problem.dim);
    if (!B) return testValue(A, target, none, size);
    const [withValues, other] = A.apply ? [A, B] : [B, A];
    if (!withValues.apply) return 'neither operator has values, so x* cannot be tested';
    const value = new Float64Array(problem.dim);
    withValues.apply(FLOAT, scalars(target), scalars(value));
    return testValue(other, target, value, size);
  },
});

/** Tests whether -value is a value of the operator at x, and describes the violation if not. */
function testValue(
  { apply, resolvent }: Operator,
  x: Float64Array,
  value: Float64Array,
  size: number,
): string | undefined {
  const image = new Float64Array(x.length);
  if (apply) {
    apply(FLOAT, scalars(x), scalars(image));
    const residual = maxOf(image.map((u, i) => Math.abs(u + value[i])));
    return residual > SOLVED * Math.max(1, maxOf(value.map(Math.abs)))
      ? `values at x* add up to ${residual}, not to 0`
      : undefined;
  }
  if (!resolvent) return 'the operator has neither values nor a resolvent';
  image.set(x.map((xi, i) => xi - value[i]));
  resolvent(FLOAT, scalars(image), FLOAT.of(1), scalars(image));
  const residual = maxOf(difference(image, x).map(Math.abs));
  return residual > SOLVED * size ? `a resolvent moves x* by ${residual}` : undefined;
}

export const fixedPoint = assumption({
  axis: 'objective',
  definition: 'Existence of a fixed point x* of the map T, which is known.',
  holds: 'T(x*) = x*',
});
