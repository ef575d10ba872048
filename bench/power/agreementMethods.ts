/** The classes and methods of both sets of `npm run bench -- agreement`. Each method is a rule and a solver. */

import type { Solver } from '../../src/index.ts';

type Symbols = Readonly<Record<string, number>>;
type Coefficient = (symbols: Symbols, k: number) => number;

export interface AgreementCase {
  readonly assumes: readonly string[];
  readonly parameters?: Readonly<Record<string, string>>;
  readonly rule: string;
  readonly solver: Solver;
  readonly claim: string;
}

export type AgreementSet = Readonly<Record<'false' | 'true', Readonly<Record<string, AgreementCase>>>>;

export const CONVEX = { assumes: ['convex', 'smooth(L)', 'minimizer'] };
export const STRONG = { assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'] };
export const PL = { assumes: ['pl(mu)', 'smooth(L)', 'minimizer'] };
export const SMOOTH = { assumes: ['smooth(L)', 'bounded-below'] };
export const LIPSCHITZ = { assumes: ['convex', 'lipschitz(G)', 'minimizer'] };
export const noisy = ({ assumes }: typeof CONVEX) => ({
  assumes: [...assumes, 'unbiased', 'bounded-variance(sigma2)'],
});

export const heavyBall = (step: Coefficient, momentum: Coefficient = () => 0, decay = 0): Solver =>
  function* (gradient, x, steps, symbols) {
    for (let k = 0, previous = x; k < steps; k++) {
      const eta = step(symbols as Symbols, k);
      const beta = momentum(symbols as Symbols, k);
      const next = gradient(x).map((g, j) => (1 - decay) * x[j] - eta * g + beta * (x[j] - previous[j]));
      previous = x;
      yield (x = next);
    }
  };

const nesterov = (momentum: Coefficient, step: number): Solver =>
  function* (gradient, x, steps, symbols) {
    for (let k = 0, y = x; k < steps; k++) {
      const beta = momentum(symbols as Symbols, k);
      const next = gradient(y).map((g, j) => y[j] - (step * g) / symbols.L);
      y = next.map((entry, j) => entry + beta * (entry - x[j]));
      yield (x = next);
    }
  };

export const descent = (formula: string, step: Coefficient, oracle = 'grad f') => ({
  rule: `x+ = x - (${formula})*${oracle}(x)`,
  solver: heavyBall(step),
});
export const accelerated = (formula: string, momentum: Coefficient, step = 1, oracle = 'grad f') => ({
  rule: `x+ = y - ${step === 1 ? '' : `${step}*`}${oracle}(y)/L; y+ = x+ + (${formula})*(x+ - x)`,
  solver: nesterov(momentum, step),
});
const contraction = ({ L, mu }: Symbols): number => (L ** 0.5 - mu ** 0.5) / (L ** 0.5 + mu ** 0.5);
export const CONTRACTION = '(sqrt(L) - sqrt(mu))/(sqrt(L) + sqrt(mu))';

export const GD = descent('1/L', ({ L }) => 1 / L);
export const BEST_GD = descent('2/(L + mu)', ({ L, mu }) => 2 / (L + mu));
export const SUBGRADIENT = descent('D/(G*sqrt(k + 1))', ({ D, G }, k) => D / (G * Math.sqrt(k + 1)));
export const SGD = { ...descent('eta', ({ eta }) => eta, 'g'), parameters: { eta: '(0, 1/L]' } };
export const FISTA = accelerated('k/(k + 3)', (_, k) => k / (k + 3));
export const NESTEROV = accelerated(CONTRACTION, contraction);
export const POLYAK = {
  rule: `x+ = x - 4/(sqrt(L) + sqrt(mu))^2*grad f(x) + (${CONTRACTION})^2*(x - x-)`,
  solver: heavyBall(
    ({ L, mu }) => 4 / (L ** 0.5 + mu ** 0.5) ** 2,
    (symbols) => contraction(symbols) ** 2,
  ),
};
