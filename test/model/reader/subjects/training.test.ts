/** Tests how a claim about generalization is read, and which ones are refused. */
import { expect, it } from 'vitest';
import { stochasticGradientDescent } from '../../../../src/methods.ts';
import { computation } from '../../../../src/model/library/computations/computation.ts';
import { parseReading } from '../../../../src/model/reader/parts/parseReading.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';

const SGD = {
  assumes: ['smooth(L)@each'],
  method: 'x+ = x - eta*∇f_i(x)',
  where: ['0 < eta <= 2/L'],
  claim: 'E[genGap] <= k/n',
} as const;

it('defines the quantity in a reading that can be read back', () => {
  const reading = theorem(SGD).reading();
  expect(reading.at(-1)).toMatch(/training set of n examples; genGap is the population risk minus f/);
  expect(
    theorem(parseReading(reading.join('\n')))
      .reading()
      .slice(-2),
  ).toEqual(reading.slice(-2));
});

it.each([
  { method: stochasticGradientDescent, claim: 'argStability <= k/n' },
  { method: 'x+ = x - eta*g(x)', claim: 'argStability <= k/n' },
  { method: 'x+ = x - eta*g(x)', where: ['eta > 0', 's = argStability'], claim: 's <= k/n' },
])('reads a sampled gradient in the claim $claim about every run', (changes) => {
  expect(theorem({ ...SGD, ...changes }).reading()[0]).toContain('g(x_k)');
});

const withSample = (line: string) => theorem({ ...SGD, method: `${line}; x+ = x - eta*∇f(x; xi)` });

it.each(['xi ~ 1..n', 'xi ~ D'])('reads %s as a sample of the training set', (line) => {
  expect(withSample(line).reading()[0]).toContain('g(x_k)');
});

it.each([
  ['xi ~ 1..2', /all components/],
  ['xi in 1..2', /has no range/],
  ['xi ~ 1..k', /all components/],
  ['xi ~ 1..m', /all components/],
  ['xi ~ 2..n', /numbered from 1/],
  ['xi ~ k + 1..n', /numbered from 1/],
  ['xi ~ 1..n; xi ~ 1..2', /drawn twice/],
  ['xi ~ normal', /this distribution/],
])('refuses the sample %s instead of dropping its range', (line, problem) => {
  expect(() => withSample(line)).toThrow(problem);
});

it('reads the n that ends a range as the number of workers', () => {
  const { notation, parameters } = theorem({
    ...SGD,
    assumes: ['smooth(L)@each', 'doubly-stochastic'],
    method: 'x_i+ = sum_j W_ij*x_j - ∇f_i(x_i; ξ_i)/(r*L)',
    where: ['r ∈ {1, ..., n}'],
  });
  expect(notation!.horizon).toBe('T');
  expect(Object.keys(parameters)).not.toContain('n');
});

it('admits a written condition on each loss', () => {
  expect(theorem({ ...SGD, assumes: ['smooth(L)@each', 'f_i(x) <= C'] }).training).toBeDefined();
});

it.each<[object, RegExp]>([
  [{ assumes: ['smooth(L)'] }, /every training set/],
  [{ assumes: ['smooth(L)@each', 'f_i(x) <= 2*f(x)'] }, /every training set/],
  [{ assumes: ['smooth(L)@each', 'mean_i |∇f_i(x)|^4 <= B'] }, /every training set/],
  [{ claim: 'E[genGap + gap] <= k/n' }, /excessRisk/],
  [{ claim: 'E[genGap + |x - x*|^3] <= k/n' }, /excessRisk/],
  [{ claim: 'E[genGap - stability] <= 0' }, /onAverageStability/],
  [{ method: 'x_{k+1} = x_k - g(x_k)/L, k = 0, ..., n', claim: 'E[genGap_n] <= 1' }, /Assume finite-sum/],
  [{ claim: 'E[testGap] <= k/n' }, /genGap/],
])('refuses %j', (changes, advice) => {
  expect(() => theorem({ ...SGD, ...changes })).toThrow(advice);
});

it.each(['moved <= T', 'E[moved^2] <= T', 'P[moved <= T] >= 1/2'])(
  'rejects "%s", which mistakes the estimate of a computation for its expectation',
  (claim) => {
    const sampled = computation({ estimates: ['moved'], run: (_, { random }) => ({ moved: random.uniform() }) });
    expect(() => theorem({ computation: sampled, parameters: { T: '1..3' }, claim })).toThrow(
      'only estimates the expectation',
    );
  },
);
