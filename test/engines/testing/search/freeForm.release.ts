/** The costly cases of freeForm.slow.ts. */
import { describe, expect, it } from 'vitest';
import { check, replay } from '../../../../src/index.ts';
import { requirement } from '../../../../src/model/problems/assumption.ts';
import { conditionsOnLine } from '../../../../src/model/simulation/freeForm/conditions.ts';
import { library } from '../../../support/library.ts';
import { DESCENT, search, sharp } from './freeFormFixtures.ts';

describe('a class without a hard scenario', () => {
  const hoelder = (constant: number) => ({
    ...DESCENT,
    assumes: ['convex', 'minimizer', '|∇f(x) - ∇f(y)| <= L*|x - y|^(1/2)'],
    claim: `|∇f(x)|^3 <= ${constant}*L^2*(f(x) - f*)`,
  });

  it('has a counterexample to a constant below the true one, which is 3', () => {
    expect(search(hoelder(2.5), 3).violation).toBeDefined();
    const { violation, whyUndecided, maxRatio } = search(hoelder(3), 2);
    expect([violation, whyUndecided]).toEqual([undefined, undefined]);
    expect(maxRatio).toBeGreaterThan(0.85);
  });

  it('has a counterexample that replays, although no scenario fits', () => {
    const subject = sharp(0.7);
    const { verdict, counterexample } = check(subject);
    expect(verdict).toBe('violated');
    expect(replay(subject, counterexample!).verdict).toBe('violated');
  });
});

// A claim that repeats its assumption makes the search maximize the error of the fit.
describe('an assumption, restated as a claim,', () => {
  const EXPONENTS: Record<string, string> = { theta: '0 < theta < 1' };
  /** For the definitions that are no scalar claims. */
  const CLAIMS: Record<string, string> = {
    unbiased: 'E[<g_0 - ∇f(x_0), x_0 - x*>] = 0',
    'additive-noise': 'E[|g_0 - ∇f(x_0)|^2] = sigma2',
    'same-noise': 'E[|g_k - ∇f(x_k)|^2] <= E[|g_0 - ∇f(x_0)|^2]',
    'bounded-components-on-set': 'max_i f_i(x) <= M',
    interpolation: 'mean_i |∇f_i(x*)| = 0',
    'lipschitz-components-on-set': 'max_i |∇f_i(x)| <= G',
  };
  /** No spline has the first two, and no free-form noise the same variance everywhere within a margin. */
  const WITHOUT_PROBLEMS = ['isotropic', 'falling', 'additive-noise'];
  const fitted = Object.entries(library.assumptions).filter(([name, assumption]) =>
    conditionsOnLine({ requirement: requirement(name), assumption }),
  );

  it.each(fitted)('is not refuted for %s', (name, { holds, constants = [] }) => {
    const [{ text }] = holds!;
    const symbols = constants.map(({ symbol }) => symbol);
    const isMean = text.includes('E[');
    const atStart = isMean ? text.replaceAll('g(x)', 'g_0').replaceAll('(x)', '(x_0)') : text;
    const step = `x_k - eta*${text.includes('g(x)') ? 'g_k' : '∇f(x_k)'}`;
    const { violation, evaluations } = search(
      {
        method: [
          ...(text.includes('g(x)') ? ['g_k = g(x_k)'] : []),
          `x_{k+1} = ${text.includes('proj') ? `proj(${step})` : step}`,
        ],
        assumes: [
          ...(text.includes('f_i') ? ['finite-sum(n)'] : []),
          symbols.length > 0 ? `${name}(${symbols.join(', ')})` : name,
        ],
        where: ['eta > 0', ...symbols.flatMap((symbol) => EXPONENTS[symbol] ?? [])],
        claim: CLAIMS[name] ?? atStart.replaceAll(/\b(y|x0)\b/g, 'x_0').replaceAll('g(x)', 'g_k'),
      },
      0.5,
    );
    expect(violation).toBeUndefined();
    if (!WITHOUT_PROBLEMS.includes(name)) expect(evaluations).toBeGreaterThan(50);
  });
});
