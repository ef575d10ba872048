import { gradientDescent } from 'boundlab/methods';
import { describe, expect, it } from 'vitest';
import { theorem } from '../../../src/index.ts';
import { formulaText } from '../../../src/language/print/formula.ts';
import { mapQuantifier } from '../../../src/model/definitions/claim.ts';
import { claimText } from '../../../src/model/simulation/text/describe.ts';

const claimOf = (claim: string) =>
  theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: gradientDescent,
    parameters: { eta: '(0, 1/L]', delta: '(0, 1)' },
    claim,
  }).claims[0];

describe('a claim as a paper writes it', () => {
  it.each([
    ['f(x) - f* <= L‖x_0 - x*‖²/(2k) when k ≥ 1', 'gap <= L*D^2/(2*k)'],
    ['f(x_k) - f(x^*) \\le \\frac{L \\|x_0 - x^\\star\\|^2}{4 \\eta L k + 2}', 'gap <= L*D^2/(4*eta*L*k + 2)'],
    ['gap <= \\tfrac{L}{2} D^2', 'gap <= L/2*D^2'],
    ['||x - x*||^2 <= D**2', 'distSquared <= D^2'],
    ['|x* - x| <= |x0 - x*|', 'dist <= D'],
    ['min_{j<=k} |∇f(x_j)|^2 <= 2 L (f(x0) - f*)/(eta k)', 'leastGradSquared <= 2*L*Delta/(eta*k)'],
    ['|x_k - x*| <= |x_{k-1} - x*|', 'dist <= dist_{k - 1}'],
    ['|x+ - x*|^2 <= |x - x*|^2', 'distSquared <= distSquared_{k - 1}'],
    ['f(x+) <= f(x)', 'f(x_k) <= f(x_{k - 1})'],
    ['<∇f(x), x - x*> <= L*|x - x*|^2', '<∇f(x_k), x_k - x*> <= L*distSquared'],
  ])('%s', (written, known) => {
    expect(claimText(claimOf(written))).toBe(known);
  });

  it('lets a parameter hide a built-in name', () => {
    const { claims } = theorem({
      assumes: ['smooth(L)', 'minimizer'],
      method: gradientDescent({ eta: 'lambda/L' }),
      parameters: { lambda: '(0, 1]' },
      claim: '|x+ - x*| <= (1 + lambda)*|x - x*|',
    });
    expect(claimText(claims[0])).toBe('dist <= (1 + lambda)*dist_{k - 1}');
  });

  it('does not mistake the norm of any e for the memory of error feedback', () => {
    const { claims } = theorem({
      assumes: ['smooth(L)', 'minimizer'],
      method: ['e+ = x - x0', 'x+ = x - ∇f(x)/L'],
      claim: '|e| <= D',
    });
    expect(claimText(claims[0])).toBe('|e_k| <= D');
  });

  it.each([
    ['E‖∇f(x)‖² <= L*Delta', 'in-expectation', 'gradSquared <= L*Delta'],
    ['P[f(x) - f* <= L*D^2] >= 1 - delta', 'with-probability', 'gap <= L*D^2'],
    ['|x - x*| → 0', 'limit', 'dist = 0'],
  ])('%s holds %s', (written, kind, known) => {
    const claim = claimOf(written);
    expect(claim.quantifier.kind).toBe(kind);
    expect(claimText(claim)).toBe(known);
  });

  it.each([
    ['P[gap <= L*D^2] >= 1 - delta', 'delta'],
    ['P[gap <= L*D^2] >= 0.9', '0.1'],
    ['P[gap <= L*D^2] >= 1 - 0.05', '0.05'],
    ['P[gap <= L*D^2] >= 1/2', '1 - 1/2'],
    ['P[f(x) - f* > L*D^2] <= delta/2', 'delta/2'],
  ])('%s fails with probability %s', (written, delta) => {
    const claim = claimOf(written);
    expect(mapQuantifier(claim.quantifier, formulaText)).toMatchObject({ kind: 'with-probability', delta });
    expect(claimText(claim)).toBe('gap <= L*D^2');
  });

  it.each([
    ['P[gap <= D] >= 1.5', 'not strictly between 0 and 1'],
    ['P[gap <= D] >= 1', 'not strictly between 0 and 1'],
    ['P[for all k: gap <= D] <= 0.1', "Write 'P[for all k: gap <= ...] >= 1 - delta'"],
  ])('%s is refused', (written, says) => {
    expect(() => claimOf(written)).toThrow(says);
  });

  it('may use named definitions', () => {
    const { parameters } = theorem({ method: gradientDescent, parameters: { η: '(0, 1]' }, claim: 'gap <= η*Delta' });
    expect(Object.keys(parameters)).toEqual(['eta']);
  });

  it.each([
    ['f(x) <= x', '"x" is a vector of size d, but a number is needed here'],
    ['∇f(x)*(x - x*) >= 0', 'an inner product is <u, v>'],
    ['x - x* <= D', 'Its norm is |x - x*|'],
    ['gap <= L*D^2/(4kL + 2)', 'Try: replace "kL" with "k*L"'],
    ['gap <= L D^2/2 k', 'whether "k" is part of the divisor'],
    ['gap < D', 'Try: replace "<" with "<="'],
  ])('%s is rejected with a hint', (written, complaint) => {
    expect(() => claimOf(written)).toThrow(complaint);
  });
});
