/** Tests claims that fail only on special sequences, and recomputes counterexamples from their descriptions. */
import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { theoremFromJson } from '../../../../src/model/reader/json.ts';
import { explainVerdict } from '../../../../src/output/format/explain.ts';

const checkText = (text: Parameters<typeof theoremFromJson>[0], quick = false) =>
  check(theoremFromJson(text), { quick });

describe('a sequence of segments', () => {
  it('refutes the step bound of the Adam paper, and is printed as a formula', () => {
    const verdict = checkText({
      where: [
        't ∈ ℕ',
        'g ∈ ℝ^t',
        'm = 0.1/(1 - 0.9^t)*sum_{j=1}^{t} 0.9^(t - j)*g_j',
        'v = 0.001/(1 - 0.999^t)*sum_{j=1}^{t} 0.999^(t - j)*g_j^2',
      ],
      claim: '|m| <= 0.1/sqrt(0.001)*sqrt(v)',
    });
    expect(explainVerdict(verdict)).toMatch(/^VIOLATED.*g_i = \S*exp\(/s);
  });

  it('refutes a regret of order sqrt(T) with harmonic step sizes', () => {
    const verdict = checkText({
      method: 'x_{t+1} = proj(x_t - D/(G*t)*∇f_t(x_t))',
      assumes: ['convex', 'G-Lipschitz', 'bounded-set(D)'],
      claim: 'sum_{t=1}^{T} (f_t(x_t) - f_t(x*)) <= 3*G*D*sqrt(T)',
    });
    expect(explainVerdict(verdict)).toMatch(/^VIOLATED.*slopes_i = /s);
  });

  it.each([
    ['d*sqrt(T)', /^BOUNDED/],
    ['sqrt(d*T)', /^GROWS/],
  ])('decides whether the regret on a cube is of order %s', (rate, label) => {
    const verdict = checkText({
      method: 'x_{t+1} = proj(x_t - B/(G*sqrt(t))*∇f_t(x_t))',
      assumes: ['online-losses', 'coordinate-lipschitz-losses(G)', 'box(B)'],
      claim: `sum_{t=1}^{T} (f_t(x_t) - f_t(x*)) <= O(G*B*${rate})`,
    });
    expect(explainVerdict(verdict)).toMatch(label);
  });
});

describe('a nonincreasing step size', () => {
  const descent = (step: string) => ({
    method: 'x_{k+1} = x_k - eta_k*∇f(x_k)',
    assumes: ['L-smooth'],
    where: ['eta_{k+1} <= eta_k <= 1/L'],
    claim: `f(x_{k+1}) <= f(x_k) - ${step}/4*|∇f(x_k)|^2 when k >= 1`,
  });

  it('can drop suddenly, and is printed as a formula', () => {
    expect(explainVerdict(checkText(descent('eta_{k-1}')))).toMatch(/^VIOLATED.*eta_k = [^\n]* else 0\.\d/s);
  });

  it('satisfies the descent lemma', () => {
    expect(checkText(descent('eta_k'), true).verdict).toBe('holds');
  });
});

describe('the points of a counterexample', () => {
  it.each([
    ['x', 'y', undefined, '|x - y| <= 0.1*|∇f(x) - ∇f(y)|/L'],
    ['u', 'v', undefined, '|u - v| <= 0.1*|∇f(u) - ∇f(v)|/L'],
    ['start', 'u', 'x_{k+1} = x_k - ∇f(x_k)/L', 'for all u: |x_0 - u| <= |x_k - u|'],
    ['start', 'z_0', 'any z_0; x_{k+1} = x_k - ∇f(x_k)/L; z_{k+1} = z_k - ∇f(z_k)/L', '|x_0 - z_0| <= |x_k - z_k|'],
  ])('reproduce the distance between %s and %s', (first, second, method, claim) => {
    const { description, measured } = checkText({ method, assumes: ['convex', 'L-smooth'], claim }, true)
      .counterexample!;
    const points: Record<string, readonly number[]> = { start: description.initialPoint!, ...description.points };
    const distance = Math.hypot(...points[first].map((entry, i) => entry - points[second][i]));
    expect(distance / Number(measured)).toBeCloseTo(1, 9);
  });
});
