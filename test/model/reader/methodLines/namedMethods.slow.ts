/** Gives every built-in method by its name, with values for its parameters, and runs it. */

import { expect, it } from 'vitest';
import { simulateTestCase } from '../../../../src/api/experiments/simulateTestCase.ts';
import { parseExpression } from '../../../../src/language/syntax/parser.ts';
import { symbolsIn } from '../../../../src/model/reader/formulas/scalars.ts';
import { BUILTIN_METHODS, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { oneIn } from '../../../support/tiers.ts';

const STOCHASTIC = ['strongly-convex(mu)', 'smooth(L)', 'unbiased', 'bounded-variance(sigma2)'];
const COMPONENTS = ['finite-sum(n)', 'strongly-convex(mu)@each', 'smooth(L)@each'];

/** A method must run in one of these settings. */
const SETTINGS = [
  STOCHASTIC,
  COMPONENTS,
  [...COMPONENTS, 'doubly-stochastic', 'unbiased', 'bounded-variance(sigma2)'],
  [...COMPONENTS, 'doubly-stochastic', 'contraction(delta)', 'unbiased'],
  ['hessian-lipschitz(M2)', 'regularizable'],
  ['convex', 'smooth(L)', 'bounded-set(R)'],
  ['online-losses'],
  ['monotone@A', 'monotone@B'],
  ['monotone'],
  ['nonexpansive'],
];

const GIVEN = ['k', 'T', 'L', 'mu'];
const COUNTS = ['m', 'M', 'H', 'b', 'B', 'p', 'P', 'N', 'tau'];

it.each(oneIn(20, Object.entries(BUILTIN_METHODS), ([name]) => name))('runs %s', (method, { parameters }) => {
  const symbols = new Set(
    Object.values(parameters).flatMap(([, text]) => symbolsIn(parseExpression({ text, where: method }))),
  );
  // The letter b is a batch size in some methods, and a shrink factor in another.
  const isCount = (name: string): boolean => COUNTS.includes(name) && parameters[name]?.[2] !== '(0, 1)';
  const where = [...symbols]
    .filter((name) => !GIVEN.includes(name))
    .map((name) => `${name} = ${isCount(name) ? 2 : 0.1}`);
  const errors: string[] = [];
  const runs = (assumes: string[]): boolean => {
    try {
      const stated = theoremFromJson({ method, assumes, where, claim: '|x - x0|^2 >= 0' });
      const { rows } = simulateTestCase(stated, { steps: 3, runs: 1 });
      return Number.isFinite(rows.at(-1)?.claims[0]?.left);
    } catch (error) {
      errors.push(String(error));
      return false;
    }
  };
  expect(SETTINGS.some(runs), errors.join('\n')).toBe(true);
});
