/** Feasible sets, which a PEP represents by their indicator functions. */

import { Affine } from '../gram/affine.ts';
import type { FunctionClass, InterpolationConditions } from './functionClass.ts';
import { definition, derived } from './inequalities.ts';
import { onPairs } from './operators.ts';

/** Indicators of closed convex sets: 0 at points of the set, with normal vectors as subgradients. */
const indicator: FunctionClass = {
  title: 'indicators of convex sets',
  needs: ['constrained'],
  source:
    'Taylor, Hendrickx & Glineur, Exact worst-case performance of first-order methods for composite convex optimization, 2017',
  of: support,
};

/**
 * Sets of diameter at most `diam`. The convex hull of the points has the same diameter as the points, so the condition
 * suffices.
 */
const boundedIndicator: FunctionClass = {
  title: 'indicators of convex sets of bounded diameter',
  needs: ['constrained', 'bounded-set'],
  source: indicator.source,
  of: (_constrained, [diam]) => ({
    ...support(),
    between: onPairs(derived('diameter', { diam })),
  }),
};

/** Sets within a ball around x*. The convex hull of points in the ball stays in it, so the condition suffices. */
const indicatorWithinRadius: FunctionClass = {
  title: 'indicators of convex sets within a radius of x*',
  needs: ['constrained', 'feasible-radius'],
  source: indicator.source,
  of: (_constrained, [R]) => ({
    ...support(),
    each: (a) => [
      { form: new Affine().plus(1, a.f), is: '=', label: 'feasible' },
      { form: derived('radius', { R })(a), is: '<=', label: 'within the radius' },
    ],
  }),
};

/** An indicator function that a theorem names and defines by a condition. */
export const explicitIndicator: FunctionClass = {
  ...indicator,
  needs: ['convex', 'f(x) = 0'],
};

export const explicitBoundedIndicator: FunctionClass = {
  ...boundedIndicator,
  needs: ['convex', 'f(x) = 0 and |x - y| <= D'],
};

function support(): InterpolationConditions {
  const convexity = definition('convex');
  const f = new Affine();
  return {
    isSet: true,
    setValued: true,
    pair: (a, b) => convexity({ ...b, f }, { ...a, f }),
    each: (a) => [{ form: new Affine().plus(1, a.f), is: '=', label: 'feasible' }],
  };
}

/** Classes of the indicator of a feasible set, the smallest first. */
export const SET_CLASSES: readonly FunctionClass[] = [boundedIndicator, indicatorWithinRadius, indicator];
