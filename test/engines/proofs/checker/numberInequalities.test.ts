/** Tests the trusted inequalities between numbers on numbers, and attacks the rule that compares two bounds. */

import { describe, expect, it } from 'vitest';
import { NUMBER_INEQUALITIES } from '../../../../src/engines/proofs/checker/numberInequalities.ts';
import { parseIn } from '../../../../src/engines/proofs/checker/obligation.ts';
import { readStatement } from '../../../../src/engines/proofs/checker/statement.ts';
import type { Expr } from '../../../../src/language/ir/nodes.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { edited, expectVerdicts, type Spec } from '../verdicts.ts';

const OPERATIONS: Record<string, (a: number, b: number) => number> = {
  add: (a, b) => a + b,
  subtract: (a, b) => a - b,
  multiply: (a, b) => a * b,
  divide: (a, b) => a / b,
  negate: (a) => -a,
  power: Math.pow,
  sqrt: Math.sqrt,
  exp: Math.exp,
  log: Math.log,
  // A comparison gives its slack.
  '<=': (a, b) => b - a,
};

function evaluate(expr: Expr, values: Record<string, number>): number {
  if (expr.op === 'literal') return Number(expr.digits);
  if (expr.op === 'variable') return values[expr.variable.name];
  const [a, b] = expr.args.slice(0, 2).map((arg) => evaluate(arg, values));
  if (expr.op === 'apply') return OPERATIONS[expr.primitive](a, b);
  let sum = 0;
  for (let j = a; j <= b; j++) sum += evaluate(expr.args[2], { ...values, j });
  return sum;
}

describe('an inequality between numbers', () => {
  const where = ['a ∈ ℝ', 'b ∈ ℝ'];
  const defined = theorem({ assumes: ['smooth(L)'], method: 'x+ = x - ∇f(x)/L', where, claim: 'f(x) <= a + b' });
  const statement = readStatement(defined, defined.claims[0]);
  const reals = [-3, -1, -0.25, 0, 0.25, 0.5, 1, 1.25, 2, 3, 4, 4.5, 7, 40, 1000];
  const points = reals.flatMap((a) => reals.flatMap((b) => [0, 1, 2, 3, 7, 39].map((k) => ({ a, b, k }))));
  const INSTANCES: Record<string, string[][]> = {
    logarithm: [['a', 'b']],
    exponential: [
      ['a/4', 'b'],
      ['a', 'k'],
    ],
    harmonic: [
      ['sum_{j<k} 1/(j + a)', 'b'],
      ['sum_{j=2}^{k} 1/(a + j - 1)', 'k + b'],
    ],
    'least-term': [
      ['sum_{j<k} 1/sqrt(j + a)', 'b'],
      ['sum_{j=2}^{k} 1/sqrt(a + j - 1)', 'k + b'],
    ],
    integral: [['sum_{j<k} 1/sqrt(j + a)'], ['sum_{j=2}^{k} 1/sqrt(a + j - 1)']],
  };

  it.each([...NUMBER_INEQUALITIES])('holds wherever its premises hold and it is defined: %s', (name, { at }) => {
    for (const operands of INSTANCES[name]) {
      const { holds, premises } = at(...operands.map((text) => parseIn(statement, text)));
      const slacks = points
        .filter((values) => premises.every((premise) => evaluate(premise, values) >= 0))
        .map((values) => evaluate(holds, values))
        .filter(Number.isFinite);
      expect(slacks.length).toBeGreaterThan(50);
      // Each is an equation at some point, so a formula that is too weak fails too.
      expect(Math.min(...slacks)).toBeCloseTo(0, 12);
    }
  });
});

const NEGATIVE_NUMBER = 'the comparison: a number remains that is not seen to be nonnegative';

describe('a standard bound', () => {
  const linear: Spec = {
    assumes: ['smooth(L)', 'pl(mu)'],
    method: 'x+ = x - ∇f(x)/L',
    where: ['mu <= L'],
    claim: 'gap <= exp(-mu/L*k)*Delta',
    proof: {
      invariant: 'gap <= (1 - mu/L)^k*Delta',
      step: { invariant: '1 - mu/L', 'descent(x, x+)': '1', 'pl(x)': '1/(2*L)' },
      bound: '(1 - mu/L)^k*Delta',
      comparison: { 'exponential(mu/L, k)': 'Delta' },
    },
  };
  const withProof = (fields: object, changes: Spec = {}): Spec => ({
    ...linear,
    ...changes,
    proof: { ...(linear.proof as object), ...fields },
  });
  const faster = { claim: 'gap <= exp(-3*mu/L*k)*Delta' };
  expectVerdicts([
    ['it implies an exponential one', 'proved', linear],
    ['the claim is faster', NEGATIVE_NUMBER, withProof({}, faster)],
    ['the comparison is missing', NEGATIVE_NUMBER, withProof({ comparison: undefined }, faster)],
    [
      'the bound is not shown',
      'the conclusion: the function values',
      withProof({ bound: 'exp(-3*mu/L*k)*Delta', comparison: {} }, faster),
    ],
    ['the bound is the left side', 'do not depend on the run', withProof({ bound: 'gap', comparison: {} }, faster)],
    ['the bound is missing', 'needs a `bound`', withProof({ bound: undefined })],
    ['the comparison uses the invariant', 'not available', withProof({ comparison: { invariant: '1' } }, faster)],
    [
      'the base may be negative',
      'is not known to be true',
      withProof({ comparison: { 'exponential(3*mu/L, k)': 'Delta' } }, faster),
    ],
    ['the exponent is negative', 'which is false', withProof({ comparison: { 'exponential(1/2, -1)': 'Delta' } })],
    ['an argument is missing', 'has 2 arguments', withProof({ comparison: { 'exponential(mu/L)': 'Delta' } })],
    [
      'a lower bound is compared like an upper one',
      NEGATIVE_NUMBER,
      { method: 'x+ = x', claim: '|x|^2 >= 1', proof: { bound: '0' } },
    ],
    [
      'the early iterations are left out of the comparison',
      NEGATIVE_NUMBER,
      { method: 'x+ = x', claim: '|x - x0|^2 <= k - 1', proof: { invariant: '|x - x0|^2 <= 0', from: 1, bound: '0' } },
    ],
  ]);

  const tuned: Spec = {
    assumes: ['smooth(L)', 'bounded-below', 'unbiased', 'bounded-variance(sigma2)'],
    method: 'x+ = x - eta*g(x)',
    where: ['c > 0', 'eta = min(1/L, c/sqrt(T))'],
    claim: 'E[mean_{j<T} |∇f(x_j)|^2] <= 2*L*Delta/T + (2*Delta/c + L*c*sigma2)/sqrt(T)',
    proof: {
      each: ['1/L <= c/sqrt(T)'],
      invariant: 'gap + eta/2*sum_{j<k} |∇f(x_j)|^2 <= Delta + k*L*eta^2*sigma2/2',
      step: { 'descent(x, x+)': '1', 'bounded-variance': 'L*eta^2/2' },
      conclusion: { scale: 'eta*T/2', 'bounded-below(x)': '1' },
      bound: '2*Delta/(eta*T) + L*eta*sigma2',
    },
  };
  expectVerdicts([
    ['it implies the bound of a tuned step size', 'proved', tuned],
    ['one of the two regimes is forgotten', NEGATIVE_NUMBER, edited(tuned, { '2*L*Delta/T + ': '' })],
  ]);
});

describe('the estimate of a sum', () => {
  const between = (bound: string, right: string, key: string): Spec => ({
    method: 'x+ = x',
    claim: `|x - x0|^2 <= ${right} when k >= 1`,
    proof: { invariant: '|x - x0|^2 <= 0', bound, comparison: { [key]: '1' } },
  });
  const harmonic = (sum: string, m: string) => between(sum, `1 + log(${m})`, `harmonic(${sum}, ${m})`);
  const leastTerm = (sum: string, m: string) => between('0', `(${sum}) - k/sqrt(${m})`, `least-term(${sum}, ${m})`);
  const EXPECTED = 'expected a sum over iterations';
  expectVerdicts([
    ['a harmonic sum', 'proved', harmonic('sum_{j<k} 1/(j + 1)', 'k')],
    ['its first term is above 1', 'which is false', harmonic('sum_{j<k} 1/(j + 0.1)', 'k')],
    ['it has more terms', 'which is false', harmonic('sum_{j<=k} 1/(j + 1)', 'k')],
    ['its terms fall more slowly', EXPECTED, harmonic('sum_{j<k} 1/(j/2 + 1)', 'k')],
    ['its index cancels', EXPECTED, harmonic('sum_{j<k} 1/(j + 1 - j/1)', 'k')],
    ['its terms are doubled', EXPECTED, harmonic('sum_{j<k} 2/(j + 1)', 'k')],
    ['it has roots', EXPECTED, harmonic('sum_{j<k} 1/sqrt(j + 1)', 'k')],
    ['a sum of inverse roots', 'proved', leastTerm('sum_{j<k} 1/sqrt(j + 1)', 'k')],
    ['its terms are smaller', 'which is false', leastTerm('sum_{j<k} 1/sqrt(j + 9)', 'k')],
    ['it has no roots', EXPECTED, leastTerm('sum_{j<k} 1/(j + 1)', 'k')],
    ['it is a mean', EXPECTED, leastTerm('mean_{j<k} 1/sqrt(j + 1)', 'k')],
  ]);
});
