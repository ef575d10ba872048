import { on, theorem } from 'boundlab';
import { rows } from 'boundlab/math';

/** Two examples that contradict each other, at the minimum. */
const overlap = on({ z: [[1], [-1]], x: [0], u: [1] });

export default theorem({
  title: 'Logistic regression and (0, L1)-smoothness',
  summary:
    'The logistic loss has positive curvature along the data even where its gradient vanishes, but with a margin ' +
    '$\\gamma > 0$ its curvature is at most $\\|\\nabla f\\|/\\gamma$',
  setting: 'Take the logistic loss of examples of norm at most 1.',
  notes:
    'If classes overlap it has such a point. So clipping theorems for functions whose curvature vanishes with the ' +
    'gradient do not cover it. On separable data they do, with L1 = 1/margin.',
  source: 'gorbunov2024, for the class',

  parameters: { n: '1..inf', d: '1..inf', z: '[-1, 1]^(n x d)', x: '(-inf, inf)^d', u: '(-inf, inf)^d' },
  testRanges: { n: '1..5', d: '1..3', x: '[-4, 4]^d', u: '[-1, 1]^d' },
  when: ['max_i |z_i| <= 1', '|u| > 0.1'],
  where: { 'f(w)': 'mean_i log(1 + exp(-<z_i, w>))', gamma: 'min_i <z_i, u>/|u|' },
  symbols: {
    f: 'the logistic loss',
    z: 'examples times their labels, of length at most 1',
    x: 'weights',
    u: 'any direction',
    gamma: '$\\gamma$ margin along it',
  },
  claims: {
    curved: {
      claim: "u'*∇²f(x)*u >= mean_i <z_i, u>^2/(2*cosh(|x|/2))^2",
      standing: 'conjectured',
      attainedAt: overlap,
      mutants: {
        'lambdaMax(∇²f(x)) <= 1000*|∇f(x)|': {
          counterexample: overlap,
          reason: 'a curvature that vanishes with the gradient',
        },
      },
    },
    separable: {
      claim: 'lambdaMax(∇²f(x)) <= |∇f(x)|/gamma when gamma > 0',
      standing: 'conjectured',
      summary: 'only a margin bounds the curvature by the gradient',
      tightness: { 0.95: on({ z: [[1]], x: [4], u: [1] }) },
      mutants: {
        '|∇f(x)|': {
          counterexample: on({ z: rows('0.1 0.9; 0.1 -0.9'), x: [0, 0], u: [1, 0] }),
          reason: 'what is true of one example, said of a data set',
        },
      },
    },
  },
  proofIdea:
    'Along $u$ an example has the curvature $\\langle z, u\\rangle^2/(4\\cosh^2(\\langle z, x\\rangle/2))$. ' +
    'Gradients of several examples can cancel, but their curvatures cannot.',
});
