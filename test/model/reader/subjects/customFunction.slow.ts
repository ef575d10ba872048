import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { simulateTestCase } from '../../../../src/api/experiments/simulateTestCase.ts';
import { formulaText } from '../../../../src/language/print/formula.ts';
import { on } from '../../../../src/model/definitions/caseSpec.ts';
import { parseDefinitions } from '../../../../src/model/reader/methodLines/trees.ts';
import { OwnFunction } from '../../../../src/model/reader/subjects/customFunction.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { expectClose } from '../../../support/expectClose.ts';

const step = 'x+ = x - eta*∇f(x)';
const parabola = {
  where: { 'f(x)': 'h*x^2/2', 'x*': '0' },
  method: step,
  parameters: { h: '[0.5, 2]', eta: '(0, 1/h]', x0: '[1, 3]' },
  claim: '|x - x*| <= (1 - eta*h)^k*|x0 - x*|',
} as const;

describe('a theorem about a user-defined function', () => {
  it('is checked for all parameter values, and its mutants are refuted', () => {
    const bound = theorem({
      ...parabola,
      tightness: { ratio: 1, on: on({ h: 1, x0: 1, eta: 0.5, T: 3 }) },
      mutants: { '(1 - eta*h)^(2*k)*|x0 - x*|': 'twice the rate' },
    });
    const { verdict, mutants, scenarios, stages } = check(bound, { runs: 1, quick: true });
    expect(verdict).toBe('holds');
    expect(mutants).toHaveLength(2);
    expect(scenarios.map(({ name }) => name)).toEqual(['f(x) = h*x^2/2']);
    expect(stages).toMatchObject({ worstCase: 'not-applicable', proof: 'not-applicable' });
  });

  it("computes D and Delta in the run's arithmetic, so that rounding does not refute an attained bound", () => {
    const bound = (claim: string) =>
      check(
        theorem({
          where: { 'f(x)': 'x^2/2' },
          method: step,
          parameters: { x0: '[0.1, 2]', eta: '0.5', T: '2' },
          claim,
        }),
        { quick: true },
      ).claims[0].verdict;
    expect(bound('x^(-3) >= x0^(-3)*8^k')).toBe('holds');
    expect(bound('x^(-3) >= x0^(-3)*8^k*(1 + 1e-12)')).toBe('violated');
  });

  it('can be run and replayed on a test case', () => {
    const { rows } = simulateTestCase(theorem(parabola), {
      instance: { objective: { scenario: 'f(x) = h*x^2/2', instance: { h: 2, x0: 1 } } },
      set: { eta: 0.25, T: 2 },
    });
    expect(rows.map(({ claims: [claim] }) => claim)).toMatchObject([{ left: 1 }, { left: 0.5 }, { left: 0.25 }]);
  });

  it('treats an indexed symbol as a vector', () => {
    const plane = theorem({
      where: { 'f(x)': '<a, x>' },
      method: step,
      parameters: { a: '[1, 2]', eta: '[0.1, 1]', T: '3' },
      claim: '|x - (x0 - k*eta*a)| = 0',
      scale: '1',
      mutants: { '|x - (x0 - eta*a)| = 0': 'one step for all' },
    });
    const { verdict, mutants } = check(plane, { quick: true });
    expect([verdict, ...mutants.map((mutant) => mutant.status)]).toEqual(['holds', 'killed']);
  });

  it.each(['|a - <a, x>/|x|^2*x| <= |a|', '|(f(x) - f*)*a| <= Delta*|a|', 'sum_{j<k} (f(x_j) - f*) <= 2*Delta'])(
    'reads what has a short name within a longer quantity: %s',
    (claim) => {
      const bowl = theorem({
        where: { 'f(x)': '|x - a|^2/2', 'x*': 'a' },
        method: 'x+ = x - ∇f(x)/2',
        parameters: { a: '[1, 2]^d', x0: '[3, 4]^d', T: '3' },
        claim,
      });
      expect(check(bowl, { runs: 1, quick: true }).claims[0].verdict).toBe('holds');
    },
  );

  it('expands the definitions in `where`', () => {
    const parameters = { c: '[1, 2]' };
    const spec = {
      fields: parseDefinitions({ 'f(x)': 'h*r^2' }, String),
      where: parseDefinitions({ h: '2*c', r: 'x - h' }, String),
      parameters,
      hypotheses: parameters,
    };
    expect(new OwnFunction(spec, String).instanceNames).toEqual(['c', 'x0']);
  });

  it('has claims about coordinates, their past, and constants of the start', () => {
    const valley = theorem({
      where: { 'f(x)': '(x_1*x_2)^2/2' },
      method: step,
      parameters: { eta: 0.2, x0: '2, 1', T: '2' },
      when: 'eta*|x0|^2 <= 1',
      claims: {
        product: { claim: 'x_1*x_2 <= 2' },
        past: { claim: 'sum_{j<k} f(x_j) <= 3' },
        before: { claim: '|x|^2 <= |x-|^2' },
      },
    });
    const { rows } = simulateTestCase(valley, {
      instance: { objective: { scenario: 'f(x) = (x_1*x_2)^2/2', instance: { x0: [2, 1] } } },
      set: { T: 2 },
    });
    const lefts = rows.map(({ claims }) => claims.map((claim) => claim?.left));
    // With steps of 1/5, (2, 1) leads to (1.6, 0.2).
    expectClose(lefts[1][0]!, 0.32, { scale: 1 });
    expectClose(lefts[1][2]!, 2.6, { scale: 1 });
  });

  it('may omit the function, and then is about a recursion', () => {
    const root = theorem({
      where: { 'f(x)': 'a*x' },
      method: 'x+ = (3*x - x^3)/2',
      parameters: { a: '{0.25}', x0: 'sqrt(a)', T: '30' },
      claim: '1 - x+ = (1 - x)^2*(2 + x)/2',
      scale: '1',
      mutants: { '(1 - x)^2': 'two thirds of it' },
    });
    expect(check(root, { runs: 1, quick: true }).verdict).toBe('holds');
  });

  it('rejects a wrong minimum', () => {
    const wrong = theorem({ ...parabola, where: { 'f(x)': 'h*x^2/2', 'f*': '1' }, claim: 'f(x) - f* <= 10' });
    expect(() => check(wrong)).toThrow(/where\['f\*'\]: the minimum of .* is not 1: f is/);
  });

  it.each([
    [{ where: { 'f(x)': 'x^2' }, claim: 'f(x) - f* <= 9' }, /Add 'f\*' to `where`/],
    [{ where: { 'f(x)': 'a*x^2' } }, /the symbol "a" is not defined/],
    [{ parameters: { h: '[1, 2]^n', eta: '1' } }, /parameters.h: a vector next to a function has d entries/],
    [{ where: { 'f(x)': 'foo(x)' } }, /the function "foo" is not defined/],
    [{ where: { 'f(x)': 'sum_i (x_i^2 + a_i)' } }, /the symbol "a" is not defined/],
    [{ parameters: { h: '[0.5, 2]', x0: '[1, h]', eta: '1' } }, /parameters.x0: expected a number/],
  ] as const)('says what is missing or wrong: %j', (change, message) => {
    expect(() => theorem({ ...parabola, ...(change as object) })).toThrow(message);
  });
});

it('a claim about a user-defined function may use its initial value', () => {
  const { claims } = theorem({
    where: { 'f(x)': 'x^4' },
    method: 'x+ = x - ∇f(x)/100',
    parameters: { x0: '[-1, 1]' },
    claim: 'f(x) <= f(x0)',
  });
  expect(formulaText(claims[0].right)).toBe('f(x_0)');
});

describe('a sum over the iterations on a user-defined function', () => {
  const saying = (claim: string) =>
    theorem({ where: { 'f(x)': 'x^2/2' }, method: 'x+ = x - ∇f(x)/2', parameters: { x0: '[1, 2]', T: '4' }, claim });

  it('may use the previous iterate', () => {
    expect(check(saying('sum_{j<=k} |x_j - x_{j-1}| = |x - x0| when k <= 4'), { quick: true }).claims[0].verdict).toBe(
      'holds',
    );
  });

  it('may use the next iterate', () => {
    expect(check(saying('sum_{j<k} |x_{j+1} - x_j| = |x - x0|'), { quick: true }).claims[0].verdict).toBe('holds');
  });
});
