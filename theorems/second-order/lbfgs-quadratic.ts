import { on, theorem } from 'boundlab';
import { lbfgs } from 'boundlab/methods';
import { quadratic } from 'boundlab/scenarios';

const valley = on(quadratic({ spectrum: [5, 0.05], start: [0, 1] }), { m: 2, c: 0.5, T: 1 });

export default theorem({
  title: 'L-BFGS with backtracking on quadratics: a rate for any memory',
  summary: 'On a quadratic, each Armijo step of L-BFGS removes a fraction of order $1/\\kappa$ of the gap',

  assumes: ['quadratic', 'strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: lbfgs({ eps: '0' }),
  where: ['m ∈ ℕ', '0 < c < 1'],
  symbols: { m: 'memory', c: 'constant of the Armijo condition' },
  claim: 'gap <= (1 - 2*c*min(1/kappa, 4*(1 - c)*kappa/(1 + kappa)^2))^k*Delta',

  source: 'liu1989, for the method',
  provenance: { derived: 'docs/explanation/derivations.md#l-bfgs' },

  proofIdea:
    'In the norm of the Hessian, an update replaces the matrix by the identity along the step, and compresses the ' +
    'rest. So its condition number stays below $\\kappa$, however many pairs are stored.',

  tightness: { ratio: 0.98, on: valley },
  mutants: { '(1 - 5*c/kappa)^k*Delta': { counterexample: valley, reason: 'claims 2.5 times the decrease' } },
  testRanges: { T: '1..12', m: '1..5' },

  notes: 'This is the order of gradient descent. For the order sqrt(kappa), see second-order/lbfgs-equals-cg.',
  tier: 'core',
});
