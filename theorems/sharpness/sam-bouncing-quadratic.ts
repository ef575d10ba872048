import { on, theorem } from 'boundlab';
import { sharpnessAwareMinimization } from 'boundlab/methods';
import { quadratic } from 'boundlab/scenarios';

/** A parabola on which the run comes to its cycle from outside, and one where it starts inside. */
const outside = on(quadratic({ spectrum: [1], start: [1] }), { h: 1.5, s: 0.1, T: 10 });
const inside = on(outside, { h: 0.8, s: 3 });

export default theorem({
  title: 'SAM oscillates on quadratics',
  summary:
    'On a strongly convex quadratic, the midpoints of the steps of SAM converge to the minimizer, while the ' +
    'iterates oscillate at a distance of order $\\eta\\rho$',
  notes:
    'The middle of a step tends to the minimizer. By the last two claims the distance ends between those of the ' +
    'cycles along the flattest and the steepest direction. For short steps the source shows that almost every start ' +
    'ends on the steepest.',
  source: 'bartlett2022, for the potential',

  assumes: ['quadratic', 'strongly-convex(mu)', 'smooth(L)', 'minimizer'],
  method: sharpnessAwareMinimization,
  parameters: { h: '(0, 2)', eta: 'h/L', s: '(0, inf)', rho: 's*D' },
  testRanges: { T: '1..40', s: '[0.01, 3]' },
  where: { m: '|x + x- - 2*x*|' },
  symbols: {
    rho: '$\\rho$ radius of the perturbation [X]',
    s: 'the same, in units of D',
    m: 'how far the last step ends from the mirror image of its start [X]',
  },
  claims: {
    rate: {
      claim: 'mean_{j<k} |x_{j+1} + x_j - 2*x*|^2 <= (2*D^2/eta + eta*(rho*L)^2/(2 - eta*L))/(mu*k) when k >= 1',
      standing: 'conjectured: the bounds, for every start and step',
      mutants: {
        '2*D^2/(eta*mu*k)': { counterexample: on(inside, { h: 1.5 }), reason: 'a radius that costs nothing' },
      },
    },
    mirror: {
      claim:
        '4*sum_{j<k} (f((x_j + x_{j+1})/2) - f*) <= D^2/eta - Delta - rho*|∇f(x0)| + eta*(rho*L)^2/(2*(2 - eta*L))',
      standing: 'conjectured',
      summary: 'the same in values of the loss, which is sharp',
      attainedAt: outside,
      mutants: {
        'D^2/eta - Delta': { counterexample: on(inside, { h: 1.5 }), reason: 'the bound of gradient descent' },
      },
    },
    away: {
      claim: '|x- - x*| + m/(2 - eta*L) >= eta*rho*mu/(2 - eta*mu) when k >= 1 and |∇f(x-)| > 0',
      standing: 'conjectured',
      summary: 'yet the run stays away from the minimizer, unless it hits it',
      attainedAt: inside,
      mutants: { rho: 'by the whole radius' },
    },
    within: {
      claim: '|x- - x*| <= eta*rho*L/(2 - eta*L) + m/(2 - eta*L) when k >= 1',
      standing: 'conjectured',
      summary: 'and comes as near as the widest cycle',
      attainedAt: outside,
      mutants: { 'eta*rho*L/2 + m/(2 - eta*L)': 'the form of small steps' },
    },
  },
  proofIdea:
    'Put $x^\\star = 0$, and $J = \\|x\\|^2/\\eta - (f(x) - f^\\star) - \\rho\\|\\nabla f(x)\\|$. A step of SAM is ' +
    'a gradient step of size $\\eta$ on $J$, followed by a change of sign, which $J$ does not see. As $J$ is a ' +
    'quadratic less a convex function, it decreases by at least $f(x + x^+) - f^\\star \\ge \\mu\\|x + x^+\\|^2/2$. ' +
    'It is least on the cycle along the steepest direction, which gives the last term.',
});
