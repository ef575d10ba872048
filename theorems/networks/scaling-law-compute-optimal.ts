import { computation, on, theorem } from 'boundlab/define';
import { lossAfter, spectrum } from './shared/spectrum.ts';

/**
 * Computes the loss after t steps of size 1 on the first N eigenvalues i^-a. Direction i has the initial loss i^-b/2.
 */
const model = computation({
  run: (_, { number }) => ({ loss: lossAfter(spectrum(number('a'), number('b')), 1, number('t'), number('N')) }),
});
const powerLawModel = (N: number, t: number) => on(model({}), { a: 2, b: 1.5, N, t });

export default theorem({
  title: 'Compute-optimal scaling on a power-law quadratic',
  summary:
    'On a quadratic with eigenvalues $i^{-a}$, the best model size for the compute $C$ is of order $C^{1/(1 + a)}$',

  setting:
    'Let a quadratic have the curvatures $i^{-a}$, which hold the losses $i^{-b}/2$ initially, with $b > 1$. Let a ' +
    'model have only the first $N$ of these directions, and take $t$ gradient steps of size 1, at the cost $Nt$.',
  computation: model,
  parameters: { a: '[1, 3]', b: '[1.2, 3]', N: '1..300', t: '1..3000' },
  where: { n: '(4*N*t)^(1/(1 + a))', K: '(1/(b - 1) + (2*b/(exp(1)*a))^(b/a))/2' },
  symbols: {
    a: 'power of the curvatures',
    b: 'power of the errors',
    N: 'size of the model',
    t: 'steps',
    n: 'best size for the compute N t',
    K: 'a constant of the two powers',

    loss: '$\\ell$ loss of this model after these steps',
  },
  claims: {
    frontier: {
      summary: 'no split of the compute gets below a power law',
      claim: 'loss >= (n + 1)^(1 - b)/(4*(b - 1))',
      provenance: {
        derived:
          'Direction i <= N keeps the fraction (1 - i^(-a))^(2 t) >= 1 - 2 t i^(-a) of its loss, and the others keep all. So each i > m = min(N, (4 t)^(1/a)) keeps at least i^(-b)/4. As m^(1 + a) <= 4 N t, we have m <= n, and the sum is at least the integral of x^(-b)/4 from n + 1.',
      },
      tightness: { ratio: 0.45, on: on(powerLawModel(10, 250), { a: 3, b: 1.2 }) },
      mutants: {
        '(n + 1)^(1 - b)/(b - 1)': { counterexample: powerLawModel(100, 2500), reason: 'four times the lower bound' },
      },
    },
    optimal: {
      summary: 'and the size n reaches it, up to a constant',
      claim: 'loss <= K*N^(1 - b) when N <= n',
      provenance: {
        derived:
          'The directions i > N hold at most the integral of x^(-b)/2 from N. As N <= n means 4 t >= N^a, each of the other N keeps at most N^(-b) u^(b/a) exp(-u/2)/2, where u = (N/i)^a. This is largest at u = 2 b/a.',
      },
      tightness: { ratio: 0.7, on: powerLawModel(100, 3000) },
      mutants: {
        'when N >= 1': {
          counterexample: powerLawModel(300, 3),
          reason: 'omits the condition N <= n, as if the loss depended only on the model size',
        },
        'K*n^(1 - b)': {
          counterexample: powerLawModel(3, 3000),
          reason: 'claims the compute-optimal loss also for smaller models that are trained longer',
        },
      },
    },
  },

  source: ['bordelon2024', 'hoffmann2022'],

  proofIdea:
    'Direction $i \\le N$ keeps the fraction $(1 - i^{-a})^{2t}$ of its loss, the others keep all. Beyond ' +
    '$m = \\min(N, (4t)^{1/a})$ that fraction is at least $1/2$, by Bernoulli’s inequality, and $m \\le n$. The ' +
    'tail of $i^{-b}$ is within integrals of it. If $N \\le n$ then $m = N$, and each of the first $N$ keeps at ' +
    'most the maximum of $i^{-b}\\exp(-2ti^{-a})/2$, which is of the order $N^{-b}$ or less.',

  examples: [powerLawModel(2, 1), powerLawModel(10, 25), powerLawModel(100, 2500)],

  notes:
    'With the compute C = N t, the best loss is of the order C^((1 - b)/(1 + a)). For a > 1 most extra compute should buy steps. ' +
    'There is no noise here; for ' +
    'language models the second source measures exponents near 1/2 for size and data.',
});
