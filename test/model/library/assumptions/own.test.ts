import { describe, expect, it } from 'vitest';
import { worstCase } from '../../../../src/engines/pep/worstCase.ts';
import { gradientDescent } from '../../../../src/model/library/methods/gradientSteps.ts';
import { assumption } from '../../../../src/model/problems/assumption.ts';
import { implication } from '../../../../src/model/problems/facts.ts';
import { diagonalQuadratic } from '../../../../src/model/problems/functions/diagonalQuadratic.ts';
import { testAssumption } from '../../../../src/model/simulation/cases/validateScenario.ts';
import { stream } from '../../../../src/numerics/random.ts';
import { library } from '../../../support/library.ts';
import { stated } from '../../../support/stated.ts';

const gentle = (source?: string) =>
  assumption({
    axis: 'objective',
    definition: 'a class of the test',
    holds: 'f(x) >= f(y) + <∇f(y), x - y> + |∇f(x) - ∇f(y)|^2/(2*M)',
    constants: { M: 'upper' },
    interpolation: { source },
    implies: [implication(['convex', 'smooth'], 'gentle', (_, [L]) => [L])],
  });
const problem = {
  dim: 2,
  start: [1, 1],
  minimizer: [0, 0],
  minimum: 0,
  objective: diagonalQuadratic([1, 2]),
  facts: {},
};
const text = {
  title: 'test',
  method: gradientDescent,
  claim: 'gap <= M*D^2/(4*k + 2)',
};
const asked = (assumes: string[], source?: string, eta = '1/M') =>
  worstCase(
    stated(
      { ...text, assumes, parameters: { eta } },
      {
        ...library,
        assumptions: { ...library.assumptions, gentle: gentle(source) },
      },
    ),
    { horizon: 3 },
    { construct: true },
  );

describe('an assumption of one condition', () => {
  it('has units for its constants, and LaTeX', () => {
    expect(gentle().constants).toEqual([{ symbol: 'M', dimension: 'F/X^2', is: 'upper' }]);
    expect(gentle().latex).toMatch(/^f\(x\) \\ge f\(y\) \+ \\langle \\nabla f\(y\), x - y \\rangle/);
  });

  it('is refuted by a constant that is too small, and by none that is true', () => {
    const found = (M: number) => testAssumption(gentle(), { problem }, [M], stream('test'), '');
    expect(found(2)).toBeUndefined();
    expect(found(1.9)).toMatch(/is false at x = \[/);
  });

  it('has the same worst case as the equivalent built-in class', () => {
    expect(asked(['gentle(M)', 'minimizer'], 'a proof').value).toBeCloseTo(1 / 14, 7);
  });

  it('gives only an upper bound without an interpolation theorem or a worst-case function', () => {
    expect(asked(['gentle(M)', 'minimizer'], 'a proof').exactness).toBe('at most');
    expect(asked(['gentle(M)', 'minimizer'])).toMatchObject({ exactness: 'at most', lower: Number.NEGATIVE_INFINITY });
  });

  it('may be written in the theorem, next to built-in ones', () => {
    const said = 'f(x) >= f(y) + <∇f(y), x - y> + |∇f(x) - ∇f(y)|^2/(2*M)';
    const worst = asked([said, 'minimizer']);
    expect(worst).toMatchObject({ exactness: 'at most', classes: [`functions with ${said}`] });
    expect(worst.value).toBeCloseTo(1 / 14, 7);
    expect(asked(['convex', 'smooth(M)', '|∇f(x)| <= M*|x - x*|', 'minimizer']).value).toBeCloseTo(1 / 14, 7);
  });
});
