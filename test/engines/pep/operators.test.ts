import { describe, expect, it } from 'vitest';
import { reflectedAbsoluteValues, rotation } from '../../../scenarios/operators/nonexpansive-maps.ts';
import { normalPair, rotationField } from '../../../scenarios/operators/normal-operators.ts';
import { separableLasso } from '../../../scenarios/strongly-convex/separable-lasso.ts';
import { UnsupportedError } from '../../../src/common/errors.ts';
import { worstCase } from '../../../src/engines/pep/worstCase.ts';
import { previousKey } from '../../../src/language/ir/formula.ts';
import { forwardStep } from '../../../src/model/library/methods/operators.ts';
import { at, type ScenarioInstance } from '../../../src/model/problems/scenario.ts';
import { prepare } from '../../../src/model/simulation/run/prepareRuns.ts';
import { composeInstance } from '../../../src/model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../src/numerics/random.ts';
import { library } from '../../support/library.ts';
import { stated } from '../../support/stated.ts';
import { OPERATOR_CASES } from './operatorCases.ts';

const ACCURACY = 1e-6;

/** Returns the measured value at the last iteration, or with `ratio` its ratio to the previous one. */
function simulated(
  underTest: TheoremUnderTest,
  objective: ScenarioInstance,
  T: number,
  parameters: Readonly<Record<string, number>>,
  ratio = false,
): number {
  const testCase = { instance: composeInstance(library, { objective }), parameters: { ...parameters, T } };
  const { symbol } = underTest.theorem.measures[0];
  const measurements = prepare(underTest, testCase, 'float64').run(seededStreams('test')).rows.at(-1)!;
  return Number(measurements[symbol]) / (ratio ? Number(measurements[previousKey(symbol)]) : 1);
}

const named = (start: string) => OPERATOR_CASES.filter(({ name }) => name.startsWith(start));

describe('the exact worst case over operators', () => {
  it.each([1, 2, 5, 10])('is attained by a rotation: Krasnoselskii-Mann, %i steps', (N) => {
    // T turns by 2t with tan(t) = 1/sqrt(N), so that each averaged step turns by t and shortens by cos(t).
    const angle = 2 * Math.atan(1 / Math.sqrt(N));
    const instance = { angles: [angle], center: [{ u: 0, v: 0 }], start: [{ u: 1, v: 0 }] };
    const [{ underTest }] = named('Krasnoselskii-Mann');
    const { value } = worstCase(underTest, { horizon: N });
    expect(Math.abs(simulated(underTest, at(rotation, instance), N, {}) / value - 1)).toBeLessThan(ACCURACY);
  });

  it.each([1, 2, 5, 10])('is attained by a reflected proximal map: Halpern, %i steps', (N) => {
    const [{ underTest }] = named('Halpern');
    const { value } = worstCase(underTest, { horizon: N });
    const instance = { weights: [1 / (N + 1)], start: [1] };
    expect(Math.abs(simulated(underTest, at(reflectedAbsoluteValues, instance), N, {}) / value - 1)).toBeLessThan(
      ACCURACY,
    );
  });

  it.each([2, 5, 10])('is attained by the field of a bilinear game: proximal point, %i steps', (N) => {
    const eta = 3;
    const [{ underTest }] = named('proximal point of a monotone');
    const instance = { speeds: [1 / (eta * Math.sqrt(N - 1))], start: [{ u: 1, v: 0 }] };
    const { value } = worstCase(underTest, { horizon: N, symbols: { eta } });
    expect(Math.abs(simulated(underTest, at(rotationField, instance), N, { eta }) / value - 1)).toBeLessThan(ACCURACY);
  });

  it('is attained by a scalar pair: Douglas-Rachford with A = mu I and B = I/beta', () => {
    const { underTest, symbols } = named('Douglas-Rachford of a strongly').at(-1)!;
    const { mu, beta, theta } = symbols as Record<string, number>;
    const origin = [{ u: 0, v: 0 }];
    const instance = {
      first: [{ real: mu, imaginary: 0 }],
      second: [{ real: 1 / beta, imaginary: 0 }],
      center: origin,
      start: [{ u: 1, v: 0 }],
    };
    const ratio = simulated(underTest, at(normalPair, instance), 2, { eta: 1, theta }, true);
    const worst = worstCase(underTest, { horizon: 2, symbols });
    expect(Math.abs(ratio / worst.value - 1)).toBeLessThan(ACCURACY);
  });

  it('is attained by a quadratic with an absolute value: Douglas-Rachford of functions', () => {
    const [{ underTest }] = named('Douglas-Rachford of smooth');
    const instance = {
      spectrum: [0.1],
      weight: 0.05,
      support: [1] as (0 | 1)[],
      values: [1],
      dual: [0],
      start: [10],
    };
    const ratio = simulated(underTest, at(separableLasso, instance), 3, { eta: 2 }, true);
    // mu = L = 0.1 and eta = 2; the claim's value is relative to its right side, the contraction factor.
    expect(Math.abs(ratio - 1 / 1.2)).toBeLessThan(ACCURACY);
  });
});

describe('an operator without a class', () => {
  it('is refused with the classes of operators that have interpolation conditions', () => {
    const underTest = stated({
      title: 'a nonexpansive Lipschitz map',
      source: 'this test',
      method: forwardStep,
      parameters: { eta: '1/L' },
      assumes: ['lipschitz-operator(L)@A', 'nonexpansive@A', 'zero'],
      claim: 'dist <= D',
    });
    const refused = () => worstCase(underTest, { horizon: 1 });
    expect(refused).toThrow(UnsupportedError);
    expect(refused).toThrow(/together have no known .* cocoercive, .* nonexpansive/);
  });

  it('is rejected if the method uses an operator without assumptions', () => {
    const underTest = stated({
      title: 'a forward step of nothing',
      source: 'this test',
      method: forwardStep,
      parameters: { eta: '1' },
      assumes: ['nonexpansive@T', 'fixed-point'],
      claim: 'dist <= D',
    });
    expect(() => worstCase(underTest, { horizon: 1 })).toThrow(/no operator A/);
  });
});
