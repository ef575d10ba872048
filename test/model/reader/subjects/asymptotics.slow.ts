import { describe, expect, it } from 'vitest';
import { isotropicQuadratic } from '../../../../scenarios/index.ts';
import { check } from '../../../../src/api/check.ts';
import { simulateTestCase } from '../../../../src/api/experiments/simulateTestCase.ts';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { expectClose } from '../../../support/expectClose.ts';

const ball = ['v+ = beta*v - eta*∇f(x)', 'x+ = x + v+'] as const;
const isotropic = {
  assumes: ['isotropic(h)'],
  method: ball,
  parameters: { beta: '[0, 0.9]', q: '[0.1, 3]', eta: 'q/h' },
} as const;
const at = (q: number) => on(isotropicQuadratic({ curvature: 2, start: [1] }), { q, beta: 0.5 });

describe('a claim about the long run', () => {
  it('is decided from one iteration, except at the threshold', () => {
    const limit = theorem({
      ...isotropic,
      claim: 'x -> x* <=> eta*h < 2*(1 + beta)',
      examples: [at(2.99), at(3), at(3.01)],
      mutants: { 'eta*h < 2': 'no momentum' },
    });
    expect(check(limit)).toMatchObject({ verdict: 'holds', stages: { mutation: 'holds' } });
  });

  it('may use the rate, which is sqrt(beta) for complex eigenvalues', () => {
    const { rows } = simulateTestCase(theorem({ ...isotropic, claim: 'rate = sqrt(beta)' }), {
      instance: { objective: { scenario: 'distributed/isotropic-quadratic', instance: { curvature: 2, start: [1] } } },
      set: { beta: 0.25, q: 1 },
    });
    expectClose(rows[0].claims[0]!.left, 0.5, { scale: 1 });
  });

  it('may use the stationary variance, which is that of an autoregressive process', () => {
    const floor = theorem({
      assumes: ['isotropic(h)'],
      method: ['i = 1..B', 'x+ = x - eta*mean_i g_i(x)'],
      parameters: { q: '(0, 1.9]', eta: 'q/h', B: '1..3' },
      claim: 'Var[x] = eta/(B*h*(2 - q))',
      mutants: { 'eta/(h*(2 - q))': 'no gain from larger batches' },
    });
    expect(check(floor, { quick: true })).toMatchObject({ verdict: 'holds', stages: { mutation: 'holds' } });
  });
});

describe('a rate', () => {
  const bowl = { objective: { scenario: 'distributed/isotropic-quadratic', instance: { curvature: 2, start: [1] } } };
  const rowOf = (text: object, params = {}) =>
    simulateTestCase(theorem({ assumes: ['isotropic(h)'], claim: 'rate <= 1', ...text }), {
      instance: bowl,
      set: params,
    }).rows[0];

  it('is distinguished from 1 up to rounding', () =>
    expectClose(rowOf({ method: 'x+ = x - 1e-12*∇f(x)/h' }).claims[0]!.left, 1 - 1e-12, { scale: 1 }));

  it('is not refuted by its rounding where two eigenvalues meet', () => {
    const best = theorem({
      ...isotropic,
      parameters: { beta: '[0, 0.9]', eta: '(1 + sqrt(beta))^2/h' },
      claim: 'rate = sqrt(beta)',
    });
    expect(check(best, { quick: true }).claims[0].verdict).not.toBe('violated');
  });

  it.each([
    ['x+ = x - ∇f(x)/(h*2^(k + 1))', 'change with k'],
    ['x+ = x - sign(∇f(x))', 'non-affine step'],
  ])('is rejected for %s', (method, why) => expect(() => rowOf({ method })).toThrow(why));
});
