import { on, theorem } from 'boundlab/define';
import { quadratic } from 'boundlab/scenarios';
import { boundedMatrixStep } from './shared/boundedMatrix.ts';

export default theorem({
  title: 'Multi-batch L-BFGS, strongly convex: corrected bound',
  summary:
    'With matrices $aI \\preceq H_k \\preceq bI$, $\\alpha < \\frac{1}{2a\\mu}$ and gradients at most $G$ ' +
    'along the run, the gap converges like $(1 - 2\\alpha a\\mu)^k$ to at most $\\frac{\\alpha b^2 G^2 ' +
    'L}{4a\\mu}$',

  assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: boundedMatrixStep('alpha', '∇f(x)'),
  parameters: { a: '(0, inf)', b: '[a, inf)' },
  where: ['0 < alpha < 1/(2*a*mu)', 'G = max_{j<=k} |∇f(x_j)|'],
  symbols: {
    a: 'lower bound on the eigenvalues [1]',
    b: 'upper bound on the eigenvalues [1]',
    alpha: 'step size [X^2/F]',
    G: 'largest gradient norm of the run so far [F/X]',
  },
  claim: 'gap <= (1 - 2*alpha*a*mu)^k*Delta + (1 - (1 - 2*alpha*a*mu)^k)*alpha*b^2*G^2*L/(4*a*mu)',

  source: 'berahas2016, Theorem 3.2',
  provenance: {
    derived:
      'The descent lemma and strong convexity give gap+ <= (1 - 2 alpha a mu) gap + L (alpha b G)^2/2. Unroll this recursion.',
  },

  proofIdea:
    'A step multiplies the gap by at most $1 - 2\\alpha a\\mu$, and adds at most $\\alpha^2 b^2 G^2 L/2$. Unrolling ' +
    'this recursion gives the same power in both terms of the bound.',

  mutants: {
    '(1 - 2*alpha*a*mu)^k*Delta': { counterexample: scalarQuadratic(), reason: 'omits the term of the gradients' },
  },
  falseClaims: {
    'gap <= (1 - 2*alpha*a*mu)^k*Delta + (1 - (1 - alpha*a*mu)^k)*alpha*b^2*G^2*L/(4*a*mu)': {
      source: 'berahas2016, Theorem 3.2',
      erratum: {
        kind: 'slip',
        versionRead: 'The preprint arXiv:1605.06049v2, not the version in the proceedings.',
        setting:
          'The function is μ-strongly convex and L-smooth. The method is `x+ = x - alpha*H*∇f(x)`, and the ' +
          'eigenvalues of H lie between a and b. The source assumes that G² bounds the second moment of the ' +
          'gradients at every point, which no strongly convex function allows. Taken literally, the theorem is ' +
          'therefore vacuous, and not false. The bound fails under the usual reading, in which G bounds the ' +
          'gradients along the run. We state the case of exact gradients, where G is their largest norm so far.',
        counterexample:
          'Take f = x²/2 from x = 1 with α = 1/4. L-BFGS has H = 1, so a = b = G = 1. After one step x = 3/4 and ' +
          'the gap is 18/64, but the bound is 1/4 + 1/64 = 17/64.',
        correction:
          'The line before (A.24) has a factor 2 that is missing from (A.24). Our correction restores it in the ' +
          'second power, and holds with equality in the counterexample:',
        consequence: 'The main result survives: the convergence is linear, to the same neighborhood of the minimum.',
      },
    },
  },
  examples: scalarQuadratic(),
  testRanges: { T: '1..12', a: '[0.2, 1]', b: '[a, 5*a]' },

  notes:
    'The correction is ours, and so is the reading of G as a maximum over the run. The gradients are exact ' +
    'here, and stochastic in the source. The tests use the matrices with the eigenvalue b along the last step ' +
    'and a on its complement.',
});

function scalarQuadratic() {
  return on(quadratic({ spectrum: [1], start: [1] }), { a: 1, b: 1, alpha: 0.25, T: 1 });
}
