/** The known optimizers on matrices: methods of the library, in the variants that libraries implement. */

import type { Method } from '../../definitions/method.js';
import { adafactor } from '../../library/methods/adafactor.js';
import { nesterovMuon } from '../../library/methods/muon.js';
import { shampoo } from '../../library/methods/shampoo.js';
import { soap } from '../../library/methods/soap.js';
import type { MatrixShape } from '../../numerics/spaces/blocks.js';

type Settings = Readonly<Record<string, number>>;

export interface MatrixVariant {
  /** The choices that distinguish this variant, such as 'Nesterov momentum'. */
  readonly features: readonly string[];
  /** The update rule for display. The method computes it. */
  readonly updateRule: readonly string[];
  /** Translates the optimizer's hyperparameters into the parameters of the method. */
  parameters(settings: Settings, shape: MatrixShape): Readonly<Record<string, number | ((k: number) => number)>>;
}

export interface MatrixOptimizer {
  readonly title: string;
  readonly source: string;
  readonly method: Method;
  /** The default hyperparameters. */
  readonly settings: Settings;
  /** The published variant comes first. */
  readonly variants: readonly MatrixVariant[];
}

const MUON_MOMENTA: readonly { name: string; formula: string; weights(beta: number, k: number): number[] }[] = [
  { name: 'Nesterov momentum', formula: 'beta*m+ + (1 - beta)*g(x)', weights: (beta) => [beta, 1 - beta] },
  { name: 'plain momentum', formula: 'm+', weights: () => [1, 0] },
  {
    name: 'Nesterov momentum with bias correction',
    formula: 'beta*m+/(1 - beta^(k + 2)) + (1 - beta)*g(x)/(1 - beta^(k + 1))',
    weights: (beta, k) => [beta / (1 - beta ** (k + 2)), (1 - beta) / (1 - beta ** (k + 1))],
  },
];

const tallScaling = ([rows, columns]: MatrixShape): number => Math.sqrt(Math.max(1, rows / columns));

const MUON_SCALINGS: readonly { formula?: string; factor(shape: MatrixShape): number }[] = [
  { formula: 'sqrt(max(1, rows/columns))', factor: tallScaling },
  { formula: 'sqrt(max(1, columns/rows))', factor: ([rows, columns]) => tallScaling([columns, rows]) },
  { formula: '0.2*sqrt(max(rows, columns))', factor: (shape) => 0.2 * Math.sqrt(Math.max(...shape)) },
  { formula: 'sqrt(rows/columns)', factor: ([rows, columns]) => Math.sqrt(rows / columns) },
  { factor: () => 1 },
];

const ORTHOGONALIZATIONS = [
  ...[5, 3, 4, 6, 10].map((iterations) => ({
    name: `${iterations} Newton-Schulz steps`,
    formula: `newtonSchulz(d/|d|), ${iterations} steps with the coefficients 3.4445, -4.775, 2.0315`,
    parameters: { iterations, first: 3.4445, third: -4.775, fifth: 2.0315 },
  })),
  {
    name: 'full orthogonalization',
    formula: "U*V', where d = U*S*V'",
    // The classical iteration converges to the polar factor, in 20 steps for singular values above 0.3% of the norm.
    parameters: { iterations: 20, first: 1.5, third: -0.5, fifth: 0 },
  },
];

const muonVariants = ORTHOGONALIZATIONS.flatMap((orthogonalization) =>
  MUON_SCALINGS.flatMap(({ formula, factor }) =>
    MUON_MOMENTA.map(
      (momentum): MatrixVariant => ({
        features: [momentum.name, orthogonalization.name, formula ? `scaling by ${formula}` : 'no scaling by shape'],
        updateRule: [
          'm+ = beta*m + (1 - beta)*g(x)',
          `d = ${momentum.formula}`,
          `u = ${orthogonalization.formula}`,
          `x+ = x - lr*${formula ? `${formula}*` : ''}u - lr*decay*x`,
        ],
        parameters({ lr, beta, decay }, shape) {
          // The method has the first scaling built in.
          const ratio = factor(shape) / tallScaling(shape);
          return {
            ...orthogonalization.parameters,
            eta: () => lr * ratio,
            lambda: decay / ratio,
            beta,
            past: (k) => momentum.weights(beta, k)[0],
            current: (k) => momentum.weights(beta, k)[1],
          };
        },
      }),
    ),
  ),
);

const ADAFACTOR_STEPS: readonly { formula: string; relative: number; rate(lr: number, k: number): number }[] = [
  { formula: 'min(lr, 1/sqrt(k + 1))', relative: 1, rate: (lr, k) => Math.min(lr, 1 / Math.sqrt(k + 1)) },
  { formula: 'lr', relative: 1, rate: (lr) => lr },
  { formula: 'lr', relative: 0, rate: (lr) => lr },
];

const adafactorVariants = [1, 0].flatMap((factored) =>
  ADAFACTOR_STEPS.map(
    ({ formula, relative, rate }): MatrixVariant => ({
      features: [
        factored ? 'factored second moments' : 'second moments that are not factored at this size',
        relative ? 'steps relative to the size of the weights' : 'absolute steps',
      ],
      updateRule: [
        'v+ = v + (g(x)^2 + 1e-30 - v)/(k + 1)^power',
        factored ? 'u = g(x)/sqrt(rowSums(v+)*columnSums(v+)/sum(v+))' : 'u = g(x)/sqrt(v+)',
        `x+ = x - ${formula}*(${relative ? 'max(floor, rms(x))*' : ''}u/max(1, rms(u)/clip) + decay*x)`,
      ],
      parameters: ({ lr, power, clip, floor, decay }) => ({
        eta: (k: number) => rate(lr, k),
        lambda: decay,
        power,
        clip,
        eps1: 1e-30,
        eps2: floor,
        factored,
        relative,
      }),
    }),
  ),
);

export const MATRIX_OPTIMIZERS: Readonly<Record<string, MatrixOptimizer>> = {
  muon: {
    title: 'Muon',
    source: 'Jordan et al., 2024',
    method: nesterovMuon,
    settings: { lr: 0.02, beta: 0.95, decay: 0 },
    variants: muonVariants,
  },
  adafactor: {
    title: 'Adafactor',
    source: 'Shazeer & Stern, 2018',
    method: adafactor,
    settings: { lr: 0.01, power: 0.8, clip: 1, floor: 0.001, decay: 0 },
    variants: adafactorVariants,
  },
  shampoo: {
    title: 'Shampoo',
    source: 'Gupta et al., 2018',
    method: shampoo,
    settings: { lr: 0.01, beta: 1, eps: 1e-4 },
    variants: [
      {
        features: ['preconditioners that are recomputed in every step'],
        updateRule: [
          'L0 = eps*I, R0 = eps*I',
          "L+ = beta*L + g(x)*g(x)', R+ = beta*R + g(x)'*g(x)",
          'x+ = x - lr*L+^(-1/4)*g(x)*R+^(-1/4)',
        ],
        parameters: ({ lr, beta, eps }) => ({ eta: () => lr, beta, eps }),
      },
    ],
  },
  soap: {
    title: 'SOAP',
    source: 'Vyas et al., 2024',
    method: soap,
    settings: { lr: 0.003, beta1: 0.95, beta2: 0.95, eps: 1e-8 },
    variants: [
      {
        features: ['eigenbases that are recomputed in every step'],
        updateRule: [
          "L+ = beta2*L + (1 - beta2)*g(x)*g(x)', R+ = beta2*R + (1 - beta2)*g(x)'*g(x)",
          'x+ = the step of Adam in the eigenbases of L+ and R+',
        ],
        parameters: ({ lr, beta1, beta2, eps }) => ({ alpha: () => lr, beta1, beta2, eps }),
      },
    ],
  },
};
