import { on, theorem } from 'boundlab/define';
import { localSgd } from 'boundlab/methods';
import { noNoise, quadratic, rademacher } from 'boundlab/scenarios';
import { withinRound } from './shared/rounds.ts';

export default theorem({
  title: 'Local SGD under the PL inequality, identical data',
  summary:
    'With $M$ workers, $H$ local steps and $\\eta \\le \\frac{1}{2LH}$, the expected gap falls like $(1 - ' +
    '\\eta\\mu)^k$ to at most $\\frac{\\eta L\\sigma^2}{2\\mu}(\\frac{1}{M} + 3\\eta L(H - 1))$',

  assumes: ['pl(mu)', 'smooth(L)', 'minimizer', 'unbiased', 'bounded-variance(sigma2)'],
  method: localSgd,
  where: ['H ∈ ℕ', 'M ∈ ℕ', '0 < eta <= 1/(2*L*H)'],
  symbols: { M: 'number of workers', H: 'number of local steps per round' },
  claim: 'E[gap] <= (1 - eta*mu)^k*Delta + eta*L*sigma2/(2*mu)*(1/M + 3*eta*L*(H - 1))',

  source: 'khaled2020, for the method',
  provenance: {
    derived:
      'The mean squared spread of the workers satisfies V+ <= (1 + eta L)^2 V + eta^2 sigma^2, and is 0 after each round. Since (1 + eta L)^(2 H) < 3, it is at most r^2 = 3 (H - 1) eta^2 sigma^2. Apply theorems/derivations/derivations.md#gradients-at-nearby-points.',
  },

  proofIdea:
    'Within a round, the noise separates the workers by $O(\\eta\\sigma\\sqrt{H})$. By smoothness, their average ' +
    'takes mini-batch SGD steps whose bias is at most $L$ times this distance. The descent lemma and the PL ' +
    'inequality then give the contraction factor $1 - \\eta\\mu$.',
  proof: {
    assuming: ['mu <= L'],
    each: ['mod(k, H)'],
    state: ['x = mean_i x_i'],
    lemmas: {
      spread: {
        invariant: 'mean_i |x_i - x|^2 <= eta^2*sigma2*mod(k, H)*(1 + 2*mod(k, H)/H)',
        step: withinRound({
          spread: '(1 + 1/(2*H))^2',
          'smooth(query(k, 1), x)': 'eta^2*(1 + 2*H)',
          'bounded-variance': 'eta^2',
        }),
      },
    },
    invariant: 'gap <= (1 - eta*mu)^k*Delta + (eta*L*sigma2*(1/M + 3*eta*L*(H - 1)))/(2*mu)',
    step: {
      invariant: '1 - eta*mu',
      'descent(x, x+)': '1',
      'pl(x)': 'eta/2',
      'smooth(query(k, 1), x)': 'eta/2',
      spread: 'eta*L^2/2',
      'bounded-variance': 'L*eta^2/(2*M)',
    },
  },

  mutants: {
    '(1 - eta*mu)^k*Delta + eta*L*sigma2/(2*mu)*(1/M^2 + 3*eta*L*(H - 1))': {
      counterexample: on(noisy(), { H: 1, eta: 0.5 }),
      reason: 'claims a noise term of order 1/M^2 instead of 1/M',
    },
    '(1 - eta*mu)^(3*k)*Delta + eta*L*sigma2/(2*mu)*(1/M + 3*eta*L*(H - 1))': {
      counterexample: noiseless(),
      reason: 'claims the contraction factor (1 - eta*mu)^3',
    },
  },
  examples: noiseless(),
  testRanges: { T: '1..8', H: '1..4', M: '1..3' },

  notes: 'The bound is ours. The local steps enter only the term of second order in the step size.',
  tier: 'core',
});

function parabola(start: number) {
  return quadratic({ spectrum: [1], start: [start] });
}

/** Exact gradients, which isolate the term of the initial point. */
function noiseless() {
  return on(parabola(1), noNoise({ sigma2: 0 }), { H: 2, M: 2, eta: 0.25, T: 12 });
}

/** A start at the minimizer, which isolates the noise floor. */
function noisy() {
  return on(parabola(0), rademacher({ B: 1 }), { H: 2, M: 2, eta: 0.25, T: 4 });
}
