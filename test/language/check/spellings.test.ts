import { describe, expect, it } from 'vitest';
import { simulateTestCase } from '../../../src/api/experiments/simulateTestCase.ts';
import { symbolic } from '../../../src/language/ir/formula.ts';
import { formulaText } from '../../../src/language/print/formula.ts';
import { latexOf } from '../../../src/language/print/latex.ts';
import { claimText } from '../../../src/model/simulation/text/describe.ts';
import { expectClose } from '../../support/expectClose.ts';
import { stated, type TestText } from '../../support/stated.ts';

const descent = { assumes: ['convex', 'smooth(L)', 'minimizer'], method: 'x+ = x - ∇f(x)/L' };

/** Returns the normalized claim, followed by the right sides of its mutants. */
function readAs(text: TestText): string[] {
  const { claims, mutants } = stated({ ...descent, ...text }).theorem;
  const { when } = claims[0];
  const claim = claimText({ ...claims[0], notation: undefined });
  return [
    `${claim}${when ? ` when ${formulaText(when)}` : ''}`,
    ...mutants.map((mutant) => formulaText(mutant.right!)),
  ];
}

describe('a claim about the next iterate', () => {
  it.each<[TestText, ...string[]]>([
    [{ where: { V: 'k*gap' }, claim: 'V+ <= V' }, 'k*gap <= (k - 1)*gap_{k - 1}'],
    [{ where: { V: '(k + 1)*gap' }, claim: 'V <= V0' }, '(k + 1)*gap <= 1*gap_0'],
    [{ where: { A: 'A0 = 0, A+ = A + 1', V: 'A*gap' }, claim: 'V+ <= V' }, 'A*gap <= A_{k - 1}*gap_{k - 1}'],
    [
      { where: { c: '1/k' }, claim: 'gap+ <= c*gap', mutants: { 'c^2*gap': 'less' } },
      'gap <= 1/(k - 1)*gap_{k - 1}',
      '(1/(k - 1))^2*gap_{k - 1}',
    ],
    [
      { where: { s: '|x+ - x|' }, claim: 's <= dist', mutants: { 'dist/2': 'half' } },
      'moved <= dist_{k - 1}',
      'dist_{k - 1}/2',
    ],
    [{ claim: 'E[gap+] <= E[gap]', mutants: { 'E[gap]/2': 'half' } }, 'gap <= gap_{k - 1}', 'gap_{k - 1}/2'],
    [{ where: { W: 'gap+ - gap' }, claim: 'W <= 0' }, 'gap - gap_{k - 1} <= 0'],
    [{ parameters: { w: '[1, 2]' }, claim: 'gap+ <= w*gap' }, 'gap <= w*gap_{k - 1}'],
    [{ claim: 'dist+^2 <= dist^2' }, 'dist^2 <= dist_{k - 1}^2'],
    [{ claim: 'dist+ <= D/2' }, 'dist <= D/2 when k >= 1'],
    [{ claim: '|x^{k+1} - x*| <= |x^k - x*| + |x^0 - x*|' }, 'dist <= dist_{k - 1} + D'],
  ])('is shifted back by one iteration, with its definitions: %j', (text, ...read) =>
    expect(readAs(text)).toEqual(read),
  );

  it('is also shifted if x has a description', () =>
    expect(
      readAs({ assumes: [], parameters: { x0: '1' }, symbols: { x: 'weight' }, method: 'x+ = x/2', claim: 'x+ <= x' }),
    ).toEqual(['x_k <= x_{k - 1}']));

  it('has its scale shifted too', () => {
    const { claims } = stated({ ...descent, claim: '|x+ - x| = |∇f(x)|/L', scale: 'dist' }).theorem;
    expect(formulaText(claims[0].scale!)).toBe('dist_{k - 1}');
  });

  it('is shifted even if only a mutant uses the next iterate', () => {
    const [{ left, right }] = stated({ ...descent, claim: 'gap <= Delta', mutants: { 'gap+': 'later' } }).theorem
      .mutants;
    expect([left!, right!].map((side) => formulaText(side))).toEqual(['gap_{k - 1}', 'gap']);
  });
});

describe('a claim as papers write it', () => {
  it.each([
    ['\\sum_{j=0}^{k-1} \\|x_j - x^*\\|_2', 'sum_{j<k} |x_j - x*|'],
    ['sum_{j=1}^k |x_j - x_{j-1}|', 'sum_{j<k} |x_{j+1} - x_j|'],
    ['t*|x_t - x*|', 'k*dist'],
    ['E[f(x)] - f*', 'E[gap]'],
    ['max_{0<=j<=k} |x_j - x*|', 'max_{j<=k} |x_j - x*|'],
  ])('reads %s as %s', (written, plain) =>
    expect(readAs({ claim: `${written} <= D` })).toEqual(readAs({ claim: `${plain} <= D` })),
  );

  it('refuses 1/2k', () => expect(() => readAs({ claim: 'gap <= L*D^2*1/2k' })).toThrow('part of the divisor'));

  it.each(['x(\\eta)', 'p_{T,2}', 'A_{1,2}', 'R(2 \\eta)'])('keeps the symbol %s', (latex) =>
    expect(latexOf(symbolic('s'), { spelling: () => latex })).toBe(latex),
  );
});

describe('a theorem about data', () => {
  const own = {
    x: [3, -4],
    z: [
      [1, 2],
      [6, 8],
    ],
    m: 3,
  };
  const parameters = { n: '1..3', d: '1..3', m: '-1..4', x: '[-2*pi, 2*pi]^d', z: '[0,9]^(n x d)', s: '2^m/d' };
  const where = { p_ti: '10*t + i', q_0: '1', q_i: 'q_{i-1}/2' };

  it.each([
    ['p_{m,2}', 32],
    ['p_{2,m}', 23],
    ['z_{2,1}', 6],
    ['|z_2|', 10],
    ['|z2|', 10],
    ['q_m', 1 / 8],
    ['|x|_2', 5],
    ['|x|_m', Math.cbrt(91)],
    ['sum_{k=1}^d sum_{j=1}^k x_j', 2],
    ['s', 4],
  ])('reads %s as %d', (left, value) => {
    const { rows } = simulateTestCase(stated({ parameters, where, claim: `${left} <= 100` }).theorem, {
      instance: { own },
    });
    expectClose(rows[0].claims[0]!.left, value, { scale: value });
  });

  it('refuses vectors of two lengths', () =>
    expect(() => stated({ parameters: { ...parameters, y: '[0, 1]^n' }, claim: '<x, y> <= 1' })).toThrow(
      'the shapes do not match',
    ));
});

describe('a claim about a user-defined function', () => {
  it.each([
    ['|x[1]/x0_1|', 1 / 4],
    ['sum_{j<k} x_{j,2}/x0_2', 3 / 2],
    ['prod_{j<=k} x_{j,1}', 27 / 8],
    ['|x|_2', 5 / 4],
    ['|∇_2 f(x)|', 1],
    ['|x0|_3', Math.cbrt(91)],
  ])('reads %s as %d', (left, value) => {
    const { theorem } = stated({
      where: { 'f(x)': '|x|_2^2/2' },
      method: 'x+ = x - ∇f(x)/2',
      claim: `${left} <= 100`,
    });
    const objective = { scenario: theorem.problem!.title, instance: { x0: [3, 4] } };
    const { rows } = simulateTestCase(theorem, { instance: { objective }, set: { T: 2 } });
    expectClose(rows[2].claims[0]!.left, value, { scale: value });
  });

  it.each([
    ['sum_{j<k} k*x_j', 2 * 1.5],
    ['sum_{j<k} (x_j - x)', 1.5 - 2 * 0.25],
    ['sum_{j<k} y*x_j', 0.5 * 1.5],
  ])('keeps the current iteration apart from the index in %s', (left, value) => {
    const { theorem } = stated({ parameters: { x0: '1' }, method: ['y+ = x', 'x+ = x/2'], claim: `${left} <= 9` });
    expectClose(simulateTestCase(theorem, { set: { T: 2 } }).rows[2].claims[0]!.left, value, { scale: value });
  });
});

describe('the values of a parameter', () => {
  it('may be fractions, but not formulas in other symbols', () => {
    const rule = (c: string) => stated({ ...descent, parameters: { c }, claim: 'gap <= c*Delta' }).theorem.parameters.c;
    expect(rule('{1/2, max(1, 2)}')).toMatchObject({ kind: 'choice', values: [0.5, 2] });
    expect(() => rule('{1/L, 2/L}')).toThrow('expected a number');
  });

  it('are rejected for a constant of the problem', () => {
    const method = ['any d: |d - ∇f(x)| <= eps*|∇f(x)|', 'x+ = x - d/L'];
    expect(() => readAs({ method, parameters: { eps: '0.3' }, claim: 'gap <= Delta' })).toThrow("when: 'eps <=");
  });
});
