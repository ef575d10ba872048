import { on, theorem } from 'boundlab';
import { adaGradNorm } from 'boundlab/methods';
import { quadratic } from 'boundlab/scenarios';

// <g, x - x*> >= |g|^2/L: a step leads away from x* only while the root is below eta L/2, and these steps add up to a logarithm.
export default theorem({
  title: 'AdaGrad-Norm, smooth convex: O(1/k) rate',
  summary:
    'On a smooth convex function, AdaGrad-Norm has a mean gap of $O(1/k)$ for every step size, without knowing $L$',
  notes: 'The method knows neither L nor D, and needs no projection: its iterates stay within R of the minimizer.',
  source: 'levy2017',
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: adaGradNorm,
  parameters: { c: '(0, inf)', s: '(0, inf)', eta: 'c*D', b0: 's*L*D' },
  testRanges: { c: '[0.1, 10]', s: '[0.01, 100]' },
  symbols: {
    c: 'normalized step size',
    s: 'how much the first steps are shortened',
    eta: 'step size [X]',
    b0: 'length of a gradient before the first [F/X]',
    R: 'radius that no iterate leaves [X]',
    w: 'what the way costs [X]',
  },
  when: 'D > 0',
  where: { R: 'sqrt(D^2 + 2*eta^2*log(max(1, eta*L/(2*b0))))', w: 'R^2/(2*eta) + eta' },
  claims: {
    rate: {
      claim: 'meanGap <= (2*L*w^2 + w*b0)/k when k >= 1',
      standing: 'conjectured: the constants, and the radius in the place of a bounded set',
      tightness: { 0.2: on(quadratic({ spectrum: [1], start: [1] }), { c: 0.4, s: 16, T: 35 }) },
      mutants: { 'w*b0/k': 'no term for the curvature', '(2*L*w^2 + w*b0)/k^2': 'a rate 1/k^2' },
    },
    bounded: {
      claim: 'dist <= R',
      standing: 'conjectured',
      summary: 'the iterates stay near',
      mutants: {
        D: {
          counterexample: on(quadratic({ spectrum: [1], start: [1] }), { c: 5, s: 0.1, T: 1 }),
          reason: 'no step said to lead away',
        },
      },
    },
    order: {
      claim: 'meanGap = O(1/T)',
      standing: 'conjectured',
      summary: 'the order of the rate',
      mutants: { 'meanGap = O(1/T^2)': 'an accelerated rate' },
    },
  },
  proofIdea:
    'A step can lead away from the minimizer only while the denominator is below $\\eta L/2$, and such steps add up ' +
    'to a logarithm: the iterates stay within $R$. So the sum of the gaps is at most $w$ times the square root of ' +
    '$b_0^2$ and the summed squared gradients. Smoothness gives $\\|\\nabla f\\|^2 \\le 2L(f - f^\\star)$, so that ' +
    'sum is bounded by its own square root, and hence by a constant.',
});
