import { describe, expect, it } from 'vitest';
import { directionOf } from '../../../../src/model/problems/conditions/constants.ts';
import { sample } from '../../../../src/model/problems/generators.ts';
import type { Problem } from '../../../../src/model/problems/problem.ts';
import type { ProblemSetup } from '../../../../src/model/problems/problemSetup.ts';
import { namedAssumption } from '../../../../src/model/reader/assumptions/namedAssumptions.ts';
import { testAssumption } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { allFacts } from '../../../../src/model/simulation/setup/registry.ts';
import { stream } from '../../../../src/numerics/random.ts';
import { library } from '../../../support/library.ts';

const written = Object.entries(library.assumptions).flatMap(([name, { holds, constants = [] }]) =>
  holds ? [{ name, holds, constants }] : [],
);

/** The least number of wrong constants that the conditions must refute. */
const FOUND = 466;

describe('conditions of the handbook', () => {
  it('determine whether each constant is an upper or a lower bound', () => {
    for (const { name, holds, constants } of written) {
      for (const { symbol, is } of constants)
        expect([name, symbol, directionOf(symbol, holds)]).toEqual([name, symbol, is]);
    }
  });

  it('refute wrong constants as often as hand-written audits did', () => {
    let found = 0;
    for (const [scenario, { axis, instance, build }] of Object.entries(library.scenarios)) {
      if (axis !== 'objective') continue;
      const problem = build(sample(instance, 1)) as Problem;
      const setup: ProblemSetup = { problem };
      for (const [fact, constants] of Object.entries(allFacts(library, problem.facts))) {
        const [property, target = ''] = fact.split('@');
        const assumption = library.assumptions[property];
        // Without the f_i*, the test of pl@each objects to any constant.
        if (!assumption.holds || (fact === 'pl@each' && !problem.componentMinimum)) continue;
        const wrongConstants = assumption.constants!.flatMap(({ is }, i) =>
          constants[i] > 0
            ? { upper: [0.5], lower: [2], exact: [0.5, 2] }[is].map((factor) =>
                constants.with(i, factor * constants[i]),
              )
            : [],
        );
        for (const wrong of wrongConstants)
          if (testAssumption(assumption, setup, wrong, stream('wrong', scenario), target) !== undefined) found++;
      }
    }
    expect(found).toBeGreaterThanOrEqual(FOUND);
  });
});

describe('an assumption that is written out', () => {
  it.each([
    ['f(x) >= f(y) + ⟨∇f(y), x − y⟩', 'convex'],
    ['M*|x - y| >= |∇f(y) - ∇f(x)|', 'smooth(M)'],
    ['\\|\\nabla f(x) - \\nabla f(y)\\| \\le L \\|x - y\\|', 'smooth(L)'],
    ['|∇f(x) - ∇f(y)|^2 <= L^2*|x - y|^2', 'smooth(L)'],
    ['|∇f_i(x) - ∇f_i(y)| <= Li*|x - y|', 'smooth(Li)@each'],
    ['f(x) - f* <= |∇f(x)|^2/(2*mu)', 'pl(mu)'],
    ['E[|g(x) - ∇f(x)|^2] <= s2', 'bounded-variance(s2)'],
    ['<B(x) - B(y), x - y> >= mu*|x - y|^2', 'strongly-monotone(mu)@B'],
  ])('is recognized as a built-in one: %s', (text, name) => {
    expect(namedAssumption(text)).toBe(name);
  });

  it('is unchanged if it means something else', () => {
    for (const text of [
      'f(y) <= f(x) + <∇f(x), y - x> + L/2*|y - x|^2',
      '|∇f(x) - ∇f(y)| <= L*|x - y|^2',
      'f(x) >= f(y) - <∇f(y), x - y>',
    ])
      expect(namedAssumption(text)).toBe(text);
  });
});
