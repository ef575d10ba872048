import { tabulate } from './vectors.js';

/** All sequences of n of these options: what n independent fair choices may come to, each as likely as the others. */
export function outcomes<T>(options: readonly T[], n: number): T[][] {
  return tabulate(options.length ** n, (code) =>
    tabulate(n, (i) => options[Math.floor(code / options.length ** i) % options.length]),
  );
}

/** E f of that many independent fair signs, exactly. */
export function rademacherExpectation(n: number, f: (signs: readonly number[]) => number): number {
  return outcomes([1, -1], n).reduce((total, signs) => total + f(signs), 0) / 2 ** n;
}

/** Three outcomes with all moments of the normal law up to the fifth. */
const NORMAL = [
  [0, 2 / 3],
  [Math.sqrt(3), 1 / 6],
  [-Math.sqrt(3), 1 / 6],
] as const;

/** E f of that many independent standard normal numbers, for polynomials f of degree at most five in each: exactly. */
export const gaussianExpectation = (n: number, f: (normals: readonly number[]) => number): number =>
  outcomes(NORMAL, n).reduce(
    (total, some) => total + some.reduce((chance, [, p]) => chance * p, 1) * f(some.map(([z]) => z)),
    0,
  );
