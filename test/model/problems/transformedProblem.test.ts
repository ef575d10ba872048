import { describe, expect, expectTypeOf, it } from 'vitest';
import { lasso } from '../../../scenarios/convex/lasso.ts';
import { squareOnSimplex } from '../../../scenarios/convex/square-on-simplex.ts';
import { distanceToMatrix } from '../../../scenarios/matrices/distance-to-matrix.ts';
import { matrixFactorization } from '../../../scenarios/non-convex/matrix-factorization.ts';
import { linearOnBox } from '../../../scenarios/online/linear-on-box.ts';
import { rotation } from '../../../scenarios/operators/nonexpansive-maps.ts';
import { cubicBowl } from '../../../scenarios/second-order/cubic-bowl.ts';
import { rotatedQuadratic } from '../../../scenarios/strongly-convex/rotated-quadratic.ts';
import { separableLasso } from '../../../scenarios/strongly-convex/separable-lasso.ts';
import { absoluteQuadratic } from '../../../scenarios/weakly-convex/absolute-quadratic.ts';
import { dimension, scaleOf } from '../../../src/language/ir/dimension.ts';
import type { Method } from '../../../src/model/definitions/method.ts';
import { cubicNewton } from '../../../src/model/library/methods/cubicNewton.ts';
import { steepestDirection } from '../../../src/model/library/methods/directions.ts';
import {
  frankWolfe,
  newton,
  proximalGradient,
  proximalPoint,
} from '../../../src/model/library/methods/gradientSteps.ts';
import { conjugateGradient } from '../../../src/model/library/methods/momentum.ts';
import { muon } from '../../../src/model/library/methods/muon.ts';
import { onlineGradientDescent } from '../../../src/model/library/methods/online.ts';
import { douglasRachford, krasnoselskiiMann } from '../../../src/model/library/methods/operators.ts';
import { sample } from '../../../src/model/problems/generators.ts';
import type { defineProvidedOracle } from '../../../src/model/problems/oracleDefinition.ts';
import type { Problem, Proximal } from '../../../src/model/problems/problem.ts';
import type { PartKinds } from '../../../src/model/problems/problemPart.ts';
import type { Scenario } from '../../../src/model/problems/scenario.ts';
import { transformedProblem } from '../../../src/model/problems/transformedProblem.ts';
import { interpretField } from '../../../src/model/simulation/setup/interpret.ts';
import { precise } from '../../../src/numerics/arithmetic.ts';
import { seededStreams } from '../../../src/numerics/random.ts';
import type { Field } from '../../../src/numerics/spaces/space.ts';

/** Weight decay is not invariant under translation, so it is switched off. */
const STEPS: Record<string, [number, string]> = { eta: [0.3, 'X'], beta: [0.9, '1'], lambda: [0, '1/X'] };

const A = precise as unknown as Field;

const drawn = <I>(scenario: Scenario<I, 'objective'>): Problem => scenario.build(sample(scenario.instance, 5));

/** Returns the iterate after three steps, in 60 digits. */
function end(problem: Problem, method: Method, parameters: Readonly<Record<string, number>>): number[] {
  const { space, oracle, vectorFrom: place } = interpretField({ problem }, A);
  const values = Object.entries(method.parameters).map(([name, [kind]]) => {
    const value = A.of(parameters[name] ?? 0);
    return [name, name === 'k' ? (k: number) => A.of(k) : kind === 'schedule' ? () => value : value];
  });
  const x = place(problem.start);
  const context = { space, oracle, start: place(problem.start), streams: seededStreams('moved') };
  const started = method.init(context, Object.fromEntries(values) as never);
  const step = typeof started === 'function' ? started : started.step;
  for (let k = 0; k < 3; k++) step(x, k);
  return space.coordinates.read(x).map(A.toNumber);
}

describe('moved', () => {
  it.each<[string, Problem, Method, Record<string, [number, string]>]>([
    ['Newton steps', drawn(cubicBowl), newton, {}],
    ['cubic-regularized steps', drawn(cubicBowl), cubicNewton, { M: [2, 'F/X^3'] }],
    ['products with a Hessian', drawn(rotatedQuadratic), conjugateGradient, {}],
    ['proximal steps of h', drawn(lasso), proximalGradient, { eta: [0.1, 'X^2/F'] }],
    ['proximal steps of f', drawn(absoluteQuadratic), proximalPoint, { eta: [0.1, 'X^2/F'] }],
    ['linear minimization', drawn(squareOnSimplex), frankWolfe, { w: [0.3, '1'] }],
    ['resolvents', drawn(separableLasso), douglasRachford, { eta: [0.2, 'X^2/F'], theta: [1, '1'] }],
    ['directions of a norm', drawn(distanceToMatrix), steepestDirection, STEPS],
    ['shapes of matrices', drawn(matrixFactorization), muon, STEPS],
    ['maps', drawn(rotation), krasnoselskiiMann, { w: [0.4, '1'] }],
    ['losses', drawn(linearOnBox), onlineGradientDescent, { eta: [0.1, 'X^2/F'] }],
  ])('transforms the oracles consistently: %s', (_what, problem, method, parameters) => {
    const by = { value: 3, length: 0.5, shift: problem.start.map((_, i) => i - 0.7) };
    const values = (scaled: boolean) =>
      Object.fromEntries(
        Object.entries(parameters).map(([name, [value, text]]) => [
          name,
          scaled ? value * scaleOf(dimension(text), by.value, by.length) : value,
        ]),
      );
    const there = end(transformedProblem(problem, by), method, values(true));
    const here = end(problem, method, values(false));
    here.forEach((xi, i) => {
      expect(there[i]).toBeCloseTo(by.length * xi + by.shift[i], 12);
    });
  });

  it('requires each part of a problem to declare its transformation, by its type', () => {
    expectTypeOf<{ value: ['point', 'F'] }>().not.toExtend<PartKinds<Proximal>>();
    expectTypeOf<{ value: ['point', 'F']; prox: ['point', 'X^2/F', 'point'] }>().toExtend<PartKinds<Proximal>>();
    expectTypeOf<['X', 'F']>().not.toExtend<PartKinds<Proximal>['value']>();
    expectTypeOf<{ title: string }>().not.toExtend<Parameters<typeof defineProvidedOracle<Proximal['prox']>>[0]>();
  });
});
