/** Certificates for methods that follow SGD up to a perturbation. The checker verifies each use, so none is trusted. */

type Weights = Readonly<Record<string, string>>;

/** @param descent - Shows E f(x+) <= f(x) - eta/2*|∇f(x)|^2 + eta/2*floor. */
export const nonconvexProof = (floor: string, descent: Weights) => ({
  invariant: `gap + eta/2*sum_{j<k} |∇f(x_j)|^2 <= Delta + k*eta/2*${floor}`,
  step: descent,
  conclusion: { scale: 'eta/2*k', 'bounded-below(x)': '1' },
});

/** The same under the PL inequality. */
export const plProof = (floor: string, descent: Weights) => ({
  assuming: ['mu <= L'],
  invariant: `gap <= (1 - eta*mu)^k*Delta + ${floor}/(2*mu)`,
  step: { invariant: '1 - eta*mu', 'pl(x)': 'eta/2', ...descent },
});

/**
 * Minkowski's inequality for a convex loss: if a gradient step adds at most `cost` to the usual potential, and is
 * followed by a shift, then the root of the potential grows by at most that shift.
 *
 * @param stepOf - Gets the bounds on that root before and after the step.
 */
export function shiftedConvexProof(
  { cost, shift = 'shift', point = 'x', gaps = 'sum_{j<k} (f(x_j) - f*)' }: Weights,
  lemmas: Readonly<Record<string, { invariant: string; start?: Weights; step: Weights }>>,
  stepOf: (before: string, after: string) => Weights,
) {
  const rootAt = (k: string): string => `(sqrt(D^2 + T*${cost}) + ${k}*${shift})`;
  const before = rootAt('k');
  const after = rootAt('(k + 1)');
  return {
    assuming: ['sigma2 > 0'],
    horizon: true,
    lemmas: { ...lemmas, gaps: { invariant: `0 <= ${gaps}`, step: { [`bounded-below(${point})`]: '1' } } },
    invariant: `|${point} - x*|^2 + 2*eta*${gaps} + (T - k)*${cost} <= ${before}^2`,
    start: { D: '1' },
    step: { scale: before, invariant: after, 'gaps+': `2*eta*${shift}`, ...stepOf(before, after) },
    conclusion: { scale: '2*eta*k' },
  };
}

/** The leader of Leader SGD is at least as good as a step of SGD from the previous leader. */
export const LEADER_DESCENT = {
  'leader(k, 1)': '1',
  'descent(x, leaderStep)': '1',
  'bounded-variance(k, 2)': 'L*eta^2/2',
};
