import { on, theorem } from 'boundlab/define';
import { heterogeneousLocalSgd } from 'boundlab/methods';
import { gaussian, noNoise, tiltedCopies } from 'boundlab/scenarios';
import { withinRound } from './shared/rounds.ts';

export default theorem({
  title: 'Local SGD (FedAvg), heterogeneous non-convex',
  summary:
    'With $H$ local steps, $\\eta \\le 1/L$ and $\\eta L(H - 1) \\le 1/2$, the expected mean squared gradient is at ' +
    'most $\\frac{2\\Delta}{\\eta k} + \\frac{\\eta L\\sigma^2}{n} + 8\\eta^2L^2(H - 1)(\\sigma^2 + (H - 1)\\zeta^2)$',

  assumes: [
    'finite-sum(n)',
    'smooth(L)@each',
    'dissimilarity(zeta2)',
    'bounded-below',
    'unbiased',
    'bounded-variance(sigma2)',
  ],
  method: heterogeneousLocalSgd,
  parameters: { H: '1..inf' },
  where: ['0 < eta <= 1/L', 'drift = ((eta*L*sqrt((H - 1)*sigma2) + sqrt(zeta2))*(1 + eta*L)^(H - 1) - sqrt(zeta2))^2'],
  symbols: {
    zeta2: '$\\zeta^2$ heterogeneity: variance of the local gradients [F^2/X^2]',
    H: 'number of local steps per round',
    drift: 'client drift term [F^2/X^2]',
  },
  claims: {
    rate: {
      claim:
        'E[meanGradSquared] <= 2*Delta/(eta*k) + eta*L*sigma2/n + 8*(eta*L)^2*(H - 1)*(sigma2 + (H - 1)*zeta2) when k >= 1 and eta*L*(H - 1) <= 1/2',
      provenance: {
        derived:
          'In the second claim, u = eta L (H - 1) <= 1/2 gives (1 + eta L)^(H - 1) <= exp(u) <= 1 + 1.3 u. Then use (a + b)^2 <= 2 a^2 + 2 b^2.',
      },
      proof: [
        { when: 'H < 2', ...descent('0', { spread: '1' }) },
        descent('4*eta^2*(sigma2 + (H - 1)*zeta2)*mod(k, H)*(1 + (mod(k, H)/(H - 1))^2)', {
          spread: 'H/(H - 1)*(1 + 1/(2*(H - 1)))',
          'smooth@each(x_i, x)': '2*H*eta^2',
          'dissimilarity(x)': '2*H*eta^2',
          'bounded-variance': 'eta^2',
        }),
      ],
      mutants: {
        'Delta/(2*eta*k) + eta*L*sigma2/n + 8*(eta*L)^2*(H - 1)*(sigma2 + (H - 1)*zeta2)':
          'a quarter of the first term',
      },
    },
    sharp: {
      summary: 'a sharper bound, for any number of local steps',
      claim: 'E[meanGradSquared] <= 2*Delta/(eta*k) + eta*L*sigma2/n + drift when k >= 1',
      provenance: {
        derived:
          'Let a_t be the root mean square distance of the workers from their mean, t steps after a round. Then a_t <= eta sqrt(H - 1) sigma + eta sum_{s<t} (L a_s + zeta), so (L a_t)^2 <= drift by Gronwall’s inequality. The mean takes SGD steps with variance sigma^2/n and squared bias at most (L a_t)^2. Sum the descent lemma.',
      },
      tightness: { ratio: 0.45, on: on(bowls(3, [0, 0]), noiseless(), { eta: '0.5/L', H: 1, T: 2 }) },
      mutants: {
        'Delta/(2*eta*k) + eta*L*sigma2/n + drift': 'a quarter of the first term',
        '2*Delta/(eta*k) + eta*L*sigma2/(4*n) + drift': {
          counterexample: on(bowls(0, [0, 0]), gaussian({ sigma2: 1 }), { eta: '0.1/L', H: 1, T: 200 }),
          reason: 'a quarter of the noise',
        },
        '2*Delta/(eta*k) + eta*L*sigma2/n': {
          counterexample: on(
            tiltedCopies({
              shape: 'waves',
              curvature: 0.1,
              start: [Math.PI / 2],
              linearTerms: [[Math.PI], [-Math.PI]],
            }),
            noiseless(),
            { eta: '0.1/L', H: 8, T: 400 },
          ),
          reason: 'no heterogeneity term',
        },
      },
    },
  },

  source: ['koloskova2020', 'yu2019'],

  proofIdea:
    'The average iterate takes SGD steps whose bias is at most $L$ times the client drift, the root mean square ' +
    'distance of the workers from their average. Each local step multiplies the drift by at most $1 + \\eta L$, and ' +
    'adds terms from the noise and the heterogeneity. Averaging resets the drift to 0, so Gronwall’s inequality ' +
    'bounds it within a round. Insert this bound into the descent lemma.',

  examples: on(bowls(3, [1, -1]), noiseless(), { eta: '0.1/L', H: 2, T: 40 }),
  testRanges: { T: '1..20', H: '1..8' },

  notes:
    'This is the bound of Koloskova et al. for periodic averaging, with explicit constants. With a step size ' +
    'of order sqrt(n/T), up to T^(1/4)/n^(3/4) local steps keep the rate O(1/sqrt(n T)), as Yu et al. showed ' +
    'for bounded gradients.',
  tier: 'core',
});

/** Proves the first claim from a bound on the spread of the workers, and the multipliers for that bound. */
function descent(spread: string, step: Record<string, string>) {
  return {
    each: ['mod(k, H)'],
    state: ['x = mean_i x_i'],
    lemmas: { spread: { invariant: `mean_i |x_i - x|^2 <= ${spread}`, step: withinRound(step) } },
    invariant:
      'gap + eta/2*sum_{j<k} |∇f(x_j)|^2 <= Delta + k*eta/2*(eta*L*sigma2/n + 8*(eta*L)^2*(H - 1)*(sigma2 + (H - 1)*zeta2))',
    step: {
      'descent(x, x+)': '1',
      'smooth@each(x_i, x)': 'eta/2',
      spread: 'eta*L^2/2',
      'bounded-variance': 'L*eta^2/(2*n)',
    },
    conclusion: { scale: 'eta/2*k', 'bounded-below(x)': '1' },
  };
}

function bowls(start: number, pulls: readonly number[]) {
  return tiltedCopies({ shape: 'quadratic', curvature: 1, start: [start], linearTerms: pulls.map((pull) => [pull]) });
}

function noiseless() {
  return noNoise({ sigma2: 0 });
}
