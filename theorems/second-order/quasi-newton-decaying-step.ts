import { on, theorem } from 'boundlab/define';
import { quadratic } from 'boundlab/scenarios';
import { boundedMatrixStep } from './shared/boundedMatrix.ts';

export default theorem({
  title: 'Quasi-Newton method with step sizes β/k: corrected O(1/k) bound',
  summary:
    'On smooth strongly convex functions, with matrices $aI \\preceq H_k \\preceq bI$, $\\beta > ' +
    '\\frac{1}{2a\\mu}$ and gradients bounded along the run, the gap is $O(1/k)$',

  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: boundedMatrixStep('beta/(k + 1)', '∇f(x)'),
  parameters: { a: '(0, inf)', b: '[a, inf)' },
  where: ['beta > 1/(2*a*mu)', 'G = max_{j<=k} |∇f(x_j)|'],
  symbols: {
    a: 'lower bound on the eigenvalues [1]',
    b: 'upper bound on the eigenvalues [1]',
    beta: 'first step size [X^2/F]',
    G: 'largest gradient norm of the run so far [F/X]',
  },
  claim: 'gap <= max(L*(b*beta*G)^2/min(2*(2*a*mu*beta - 1), 1), Delta)/(k + 1)',

  source: 'byrd2016, Theorem 3.2',
  provenance: {
    derived:
      'Let t = k + 1, q = 2 a mu beta and B = L (b beta G)^2/2, and let Q be the maximum in the claim. The descent lemma gives gap+ <= (1 - q/t) gap + B/t^2. If t >= q, then gap <= Q/t and B <= (q - 1) Q give gap+ <= (t - 1) Q/t^2 <= Q/(t + 1). Otherwise gap+ <= B/t^2 <= 2 B/(t + 1) <= Q/(t + 1).',
  },

  proofIdea:
    'Step number $t$ multiplies the bound on the gap by $1 - 2a\\mu\\beta/t$, and adds a term of order $1/t^2$. The ' +
    'usual induction works only while this factor is nonnegative. In the earlier steps the added term alone bounds ' +
    'the gap, and the constant must cover it.',

  mutants: {
    'Delta/(k + 1)': {
      counterexample: scalarQuadratic(2),
      reason: 'omits the term of the gradients, although the first step can overshoot',
    },
  },
  falseClaims: {
    'gap <= max(L*(b*beta*G)^2/(2*(2*a*mu*beta - 1)), Delta)/(k + 1)': {
      source: 'byrd2016, Theorem 3.2',
      erratum: {
        kind: 'slip',
        versionRead: 'The preprint of 17 February 2015, not the journal version.',
        setting:
          'The function is μ-strongly convex and L-smooth. The method is `x+ = x - beta/(k + 1)*H*∇f(x)`, and the ' +
          'eigenvalues of H lie between a and b. Our k + 1 is the source’s k. Assumption (3.14) bounds the second ' +
          'moment of the gradients by G². Its text says “for all w”, which no strongly convex function allows, but ' +
          'its formula has the iterate. The bound fails under the usual reading, in which G bounds the gradients ' +
          'along the run. Read with “for all w”, the theorem is vacuous, and not false. We state the case of exact ' +
          'gradients, where G is their largest norm so far.',
        counterexample:
          'Take f = x²/2 from x = 1 with β = 2. L-BFGS has H = 1, so the iterates are 1, −1, 0, and a = b = G = 1. ' +
          'After one step the gap is 1/2, and the bound is 1/3. With the strict eigenvalue bounds 0.99 and 1.01 for ' +
          'both H and the Hessian, the bound is 0.353.',
        correction:
          'The induction multiplies its hypothesis by 1 − 2aμβ/(k + 1), which is negative in the first step for ' +
          'every admissible β. Our correction limits the denominator to 1, which covers the steps with a negative ' +
          'factor:',
        consequence: 'The order 1/k survives. Only the constant changes, and only for aμβ > 3/4.',
      },
    },
  },
  examples: scalarQuadratic(2),
  testRanges: { T: '1..12', a: '[0.2, 1]', b: '[a, 5*a]', beta: '[0.51/(a*mu), 4/(a*mu)]' },

  notes:
    'The correction is ours, and so is the reading of G as a maximum over the run. The gradients are exact ' +
    'here, and stochastic in the source. The tests use the matrices with the eigenvalue b along the last step ' +
    'and a on its complement.',
});

function scalarQuadratic(beta: number) {
  return on(quadratic({ spectrum: [1], start: [1] }), { a: 1, b: 1, beta, T: 1 });
}
