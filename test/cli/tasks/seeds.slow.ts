/** Tests `check --random-seeds`, and the classification of unexpected results. */

import { describe, expect, it } from 'vitest';
import { quadratic } from '../../../scenarios/strongly-convex/quadratic.ts';
import { seedProblems } from '../../../src/api/seeds.ts';
import { on } from '../../../src/model/definitions/caseSpec.ts';
import { gradientDescent } from '../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { check } from '../../support/checkByTests.ts';
import { library } from '../../support/library.ts';
import { boundlab } from '../boundlab.ts';

/** Checks a bound and a mutant for gradient descent with step size 1/L, whose tight bound is L D^2 / (4k + 2). */
const problemsOf = (bound: string, mutant: string) => {
  const text = theorem({
    title: 'test',
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: gradientDescent,
    parameters: { eta: '1/L' },
    claim: `gap <= ${bound}`,
    mutants: { [mutant]: { reason: 'a test', counterexample: on(quadratic({ spectrum: [1], start: [1] }), { T: 3 }) } },
  });
  return seedProblems('test', 7, check('test', text, library, { seed: 7 }));
};

describe('boundlab check --random-seeds', () => {
  it('counts seeds and verdicts, and passes if all are as expected', async () => {
    const { status, stdout } = await boundlab([
      'check',
      'model-compression/stochastic-rounding',
      '--random-seeds',
      '2',
      '--quiet',
    ]);
    expect(stdout).toMatch(/^2 random seeds starting at \d+, 2 verdicts: 0 not as expected, 0 inconclusive/);
    expect(status).toBe(0);
  }, 240_000);

  it('reuses the worst cases and proofs of the first seed', async () => {
    const { status, stdout } = await boundlab([
      'check',
      'gd/strongly-convex-distance',
      '--random-seeds',
      '2',
      '--quiet',
    ]);
    expect(stdout).toMatch(
      /2 verdicts: 0 not as expected.*\nWorst cases and proofs do not depend on the seed, so the first result for each theorem is reused\.\n$/,
    );
    expect(status).toBe(0);
  }, 240_000);

  it('rejects --seed', async () => {
    const { status, stderr } = await boundlab(['check', 'gd/*', '--random-seeds', '2', '--seed', '3']);
    expect(status).toBe(2);
    expect(stderr).toMatch(/--random-seeds.*--seed/);
  });

  it('reports nothing if the claim holds and its mutant is killed', () => {
    expect(problemsOf('L*D^2/(4*k + 2)', '0*L*D^2')).toEqual([]);
  });

  it('reports a violated claim and a surviving mutant', () => {
    expect(problemsOf('L*D^2/(8*k + 4)', '0*L*D^2')).toMatchObject([{ kind: 'not as expected', id: 'test', seed: 7 }]);
    expect(problemsOf('L*D^2/(4*k + 2)', '2*L*D^2')).toMatchObject([{ kind: 'mutant survived', seed: 7 }]);
  });
});
