import { describe, expect, it } from 'vitest';
import { worstCase } from '../../../../src/engines/pep/worstCase.ts';
import { proximalGradient } from '../../../../src/model/library/methods/gradientSteps.ts';
import { stated } from '../../../support/stated.ts';
import { CASES } from '../cases.ts';
import { OPERATOR_CASES } from '../operatorCases.ts';
import { QUADRATIC_CASES } from '../quadraticCases.ts';

/** Relative error of what the method measures on a worst function. */
const ATTAINED = 1e-6;

/**
 * No worst-case function is constructed for line searches, whose conditions are only necessary, nor for coordinate-wise
 * smooth functions or online losses.
 */
const WITHOUT = /^(exact line search|conjugate gradient|greedy)|coordinate|^online/;
const SHORT = [...CASES, ...QUADRATIC_CASES].flatMap((given) =>
  given.horizons.filter((N) => N <= 2 && !WITHOUT.test(given.name)).map((horizon) => ({ ...given, horizon })),
);

describe('the worst-case function', () => {
  it.each(SHORT)('attains the worst case: $name, N = $horizon', ({ underTest, claim, symbols, horizon }) => {
    const { value, worstFunction } = worstCase(underTest, { horizon, symbols, claim }, { construct: true });
    expect(Math.abs(worstFunction!.simulated / value - 1)).toBeLessThan(ATTAINED);
  });

  it.each(OPERATOR_CASES.filter(({ name }) => /^(Krasnoselskii|Halpern|forward step of a cocoercive)/.test(name)))(
    'attains the worst case: $name',
    ({ underTest, symbols, horizons }) => {
      for (const horizon of horizons.filter((N) => N <= 5)) {
        const { value, worstFunction } = worstCase(underTest, { horizon, symbols }, { construct: true });
        expect(Math.abs(worstFunction!.simulated / value - 1), `${horizon} steps`).toBeLessThan(ATTAINED);
      }
    },
  );

  it.each([
    ['Lipschitz strongly monotone operator', /no interpolating operator/],
    ['strongly monotone A and a cocoercive B', /two operators/],
  ])('says why there is none: %s', (name, why) => {
    const { underTest, symbols } = OPERATOR_CASES.find((given) => given.name.includes(name))!;
    const { whyNoFunction } = worstCase(underTest, { horizon: 2, symbols }, { construct: true });
    expect(whyNoFunction).toMatch(why);
  });

  it('of gradient descent is a function of one variable', () => {
    const { underTest } = CASES[0];
    expect(worstCase(underTest, { horizon: 5 }, { construct: true }).worstFunction).toMatchObject({ dimension: 1 });
  });

  it('is small: no more numbers, and no more digits, than it takes to attain the value', () => {
    const { underTest } = CASES[0];
    const { worstFunction } = worstCase(underTest, { horizon: 5 }, { construct: true });
    // The Huber function of Drori & Teboulle 2014, whose slope is 1/11 beyond a kink there: 1 - 1/11 = 0.9091.
    expect(worstFunction!.trial!.instance.objective).toEqual({
      scenario: 'worst/smooth-convex-interpolant',
      instance: { L: 1, anchors: [[0.9091]], heights: [expect.closeTo(0.0826, 4)], start: [1] },
    });
    expect(worstFunction!.replay).toMatch(
      /^boundlab run gd\/convex-last-iterate-exact --instance '.*' --set( \w+=\S+)+$/,
    );
  });

  it.each<[string, string, string, number[]]>([
    ['smooth(L)', '1/L', 'L*D^2/(4*k)', [1]],
    ['lipschitz(G)', 'D/G', 'G*D', [1, 2, 3]],
  ])('on a set is a function on a polytope, onto which it is projected: %s', (assumed, eta, bound, horizons) => {
    const underTest = stated({
      title: 'projected gradient',
      source: 'test',
      method: proximalGradient,
      parameters: { eta },
      assumes: ['convex', assumed, 'constrained'],
      claim: `gap <= ${bound} when k >= 1`,
    });
    for (const horizon of horizons) {
      const { value, worstFunction, whyNoFunction } = worstCase(underTest, { horizon }, { construct: true });
      expect(whyNoFunction).toBeUndefined();
      expect(Math.abs(worstFunction!.simulated / value - 1), `${horizon} steps`).toBeLessThan(ATTAINED);
    }
  });
});
