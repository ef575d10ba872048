/** Tests theorems, solvers and problems whose iterate is a matrix. */
import { describe, expect, it } from 'vitest';
import { compareIterates } from '../../src/api/solvers/compareIterates.ts';
import { check, explainVerdict, loadMethod, Problem, run, type Solver, theorem } from '../../src/index.ts';
import { muon } from '../../src/model/library/methods/muon.ts';
import { typesetTheorem } from '../../src/output/statement/typesetTheorem.ts';
import { library } from '../support/library.ts';
import { roundTripChanges } from '../support/roundTrip.ts';
import { inReleaseSuite } from '../support/tiers.ts';

const SHAPE = 'W_0 ∈ ℝ^(m x n)';
const SPECTRAL = '|∇f(X) - ∇f(Y)|_* <= L*|X - Y|_op';
const STEP = 'W+ = W - eta*polar(∇f(W))';
const DESCENT = 'f(W+) <= f(W) - eta*|∇f(W)|_* + L*eta^2/2';
const SPECTRAL_DESCENT = {
  method: `${SHAPE}; ${STEP}`,
  assumes: [SPECTRAL],
  where: ['eta > 0'],
  claim: DESCENT,
};

const MUON = {
  method: `${SHAPE}; G_t = ∇f(W_t; ξ_t); M_0 = G_0; M_t = beta*M_{t-1} + (1 - beta)*G_t; O_t = polar(M_t); W_{t+1} = W_t - eta*O_t`,
  assumes: [SPECTRAL, 'unbiased', 'E[|∇f(W; ξ) - ∇f(W)|_F^2] <= sigma^2'],
  where: ['eta > 0', '0 <= beta < 1'],
};

const withError = (norm: string): string =>
  `f(W_{t+1}) <= f(W_t) - eta*|∇f(W_t)|_* + 2*eta*|∇f(W_t) - M_t|_${norm} + L*eta^2/2`;

type Spec = Parameters<typeof theorem>[0];
const defined = (changes: object) => theorem({ ...SPECTRAL_DESCENT, ...changes } as Spec);
const verdictOf = (changes: object) => check(defined(changes), { quick: true });

describe('reading', () => {
  it.each<[string, object]>([
    ['the method', {}],
    ['where', { method: STEP, where: [SHAPE, 'eta > 0'] }],
    ['a quantifier', { method: STEP, assumes: [`${SPECTRAL}, ∀ X, Y ∈ ℝ^(m x n)`] }],
    ['the domain of f', { method: STEP, where: ['f: ℝ^(m x n) -> ℝ', 'eta > 0'] }],
  ])('takes the shape from %s, shows it, and reads it back', (_, changes) => {
    const read = defined(changes);
    expect(read.reading().join('\n')).toContain(`assuming ${SHAPE}, |∇f(x) - ∇f(y)|_nuc <= L*|x - y|_op`);
    expect(roundTripChanges(read)).toEqual([]);
  });

  it('typesets the shape', () => {
    const read = defined({});
    expect(JSON.stringify(typesetTheorem({ theorem: read, library }, read.claims[0]))).toContain(
      String.raw`$W_0 \\in \\mathbb{R}^{m \\times n}$`,
    );
  });

  it('reads O(...) as an order beside the matrix O_t', () => {
    const claim = '1/T*sum_{t=0}^{T-1} E[|∇f(W_t)|_*] <= O((f(W_0) - f*)/(eta*T) + L*eta + sigma)';
    expect(defined({ ...MUON, claim }).asymptoticClaims).toHaveLength(1);
  });

  it.each<[object, string]>([
    [{ claim: '|W+ - W| <= eta' }, '_F'],
    [{ assumes: ['|∇f(X) - ∇f(Y)| <= L*|X - Y|'] }, '_F'],
    [{ assumes: ['convex', 'smooth(L)'], claim: 'gap <= L*D^2/k' }, '_F'],
    [{ assumes: ['|∇f(X)|_* <= sqrt(n)*L'] }, 'cannot use a size'],
    [{ method: `${SHAPE}; U*S*V^T = SVD(∇f(W)); W+ = W - eta*U*V^T` }, 'polar(M)'],
    [{ method: 'x+ = x - eta*∇f(x)', claim: 'f(x+) <= f(x)' }, 'ℝ^(m x n)'],
  ])('refuses %j with the form that works', (changes, advice) => {
    expect(() => defined(changes)).toThrow(advice);
  });
});

describe('checking', () => {
  it('accepts the descent lemma of spectral descent', () => expect(verdictOf({}).verdict).toBe('holds'));

  it('refutes it under smoothness in the Frobenius norm, and prints matrices', () => {
    const result = verdictOf({ assumes: ['|∇f(X) - ∇f(Y)|_F <= L*|X - Y|_F'] });
    expect(result.verdict).toBe('violated');
    expect(explainVerdict(result)).toMatch(/W_0 = \[\[/);
  });

  it('refutes a bound that has lost the root of the rank', () => {
    expect(verdictOf({ ...MUON, claim: withError('F') }).verdict).toBe('violated');
  });

  /** It scales each row of the gradient to the length 1. */
  const byRows: Solver = function* (gradient, start, steps, { shapes, eta }) {
    const [[, columns]] = shapes;
    let x = start;
    for (let k = 0; k < steps; k++) {
      const g = gradient(x);
      const length = (i: number): number => Math.hypot(...g.slice(i - (i % columns), i - (i % columns) + columns));
      x = x.map((entry, i) => entry - (length(i) > 1e-100 ? (eta * g[i]) / length(i) : 0));
      yield x;
    }
  };

  it.each([
    ['m', 'holds'],
    ['min(m, n)', 'violated'],
  ])('gives a solver the shape: its squared step is at most eta^2*%s', (size, verdict) => {
    const ofSolver = { method: byRows, parameters: { eta: '[0.1, 1]' }, where: ['x_0 ∈ ℝ^(m x n)'] };
    expect(verdictOf({ ...ofSolver, claim: `|x+ - x|_F^2 <= eta^2*${size}` }).verdict).toBe(verdict);
  });

  it('compares a solver with a written rule on a tall and a wide matrix', () => {
    const rule = `${SHAPE}; W+ = W - eta*∇f(W)/|∇f(W)|_F`;
    const normalized: Solver = (gradient, start, steps, { eta }) => {
      let x = start;
      for (let k = 0; k < steps; k++) {
        const g = gradient(x);
        x = x.map((entry, i) => entry - (eta * g[i]) / Math.hypot(...g));
      }
      return x;
    };
    expect(compareIterates(normalized, rule, { set: { eta: 0.1 } }).difference).toBeUndefined();
    expect(compareIterates(byRows, rule, { set: { eta: 0.1 } }).difference).toBeDefined();
  });
});

describe('problems', () => {
  it('runs Muon on a function of a matrix', () => {
    // The polar factor of a diagonal matrix has the signs of its entries.
    const target = [3, 0, 0, 0, -1, 0];
    const loss = (W: Float64Array) => {
      const gradient = W.map((entry, i) => entry - target[i]);
      return [Math.hypot(...gradient) ** 2 / 2, gradient] as const;
    };
    const zeros = [0, 0, 0];
    const on = Problem.fromFunction(loss, { start: [zeros, zeros], assumes: [], lowerBound: 0 });
    const curves = [loadMethod('muon').at({ eta: 0.25, beta: 0 }), `${SHAPE}; W+ = W - polar(∇f(W))/4`];
    for (const { last } of run(curves, { on, steps: 2, measure: 'loss' }).curves)
      expect(last).toBeCloseTo((2.5 ** 2 + 0.5 ** 2) / 2, 12);
  });

  it('computes the softmax loss and its gradient', () => {
    const labels = ['a', 'b', 'c', 'a', 'b', 'c'];
    const features = labels.map((label) => ['a', 'b', 'c'].map((other) => Number(label === other)));
    const on = Problem.fromData(features, labels, { loss: 'softmax', intercept: false });
    const { rows } = run(['x+ = x - 3*∇f(x)'], { on, steps: 1, measure: 'loss' });
    // At 0, the gradient is (1/3 - I)/3. So the step puts the right logit 1 above the others.
    expect(rows.map(({ value }) => value)).toEqual(
      [Math.log(3), Math.log(1 + 2 / Math.E)].map((x) => expect.closeTo(x, 12)),
    );
  });
});

inReleaseSuite(() => {
  describe('checking', () => {
    it('accepts that bound in the nuclear norm', () => {
      expect(verdictOf({ ...MUON, claim: withError('*') }).verdict).toBe('holds');
    });

    it('lets a claim on the built-in Muon use the sizes', () => {
      const ofCode = { method: muon({ eta: 'eta' }), where: ['x_0 ∈ ℝ^(m x n)', 'eta > 0'] };
      expect(verdictOf({ ...ofCode, claim: '|x+ - x|_F^2 <= eta^2*min(m, n)' }).verdict).toBe('holds');
      expect(verdictOf({ ...ofCode, claim: '|x+ - x|_F^2 <= eta^2*sqrt(min(m, n))' }).verdict).toBe('violated');
    });
  });
});
