import type { Tree } from '../syntax/tree.js';

/** What the letters of the handbook mean, in words and with their unit over F (function value) and X (length). */
export const letters = {
  k: 'steps taken so far',
  T: 'steps planned',
  d: 'number of coordinates',
  n: 'number of components, workers or examples',
  D: 'distance from the start to the minimizer [X]',
  Delta: 'gap at the start [F]',
  L: 'smoothness: largest curvature [F/X^2]',
  L0: '$L_0$ largest curvature where the gradient vanishes [F/X^2]',
  L1: '$L_1$ growth of the largest curvature with the gradient [1/X]',
  mu: 'strong convexity: smallest curvature [F/X^2]',
  kappa: 'condition number L/mu',
  G: 'largest (sub)gradient [F/X]',
  B: 'largest noise [F/X]',
  sigma: 'standard deviation of the noise [F/X]',
  sigma2: '$\\sigma^2$ variance of the noise [F^2/X^2]',
  M: 'Lipschitz constant of the Hessian [F/X^3]',
  diam: '$D_X$ diameter of the set [X]',
  eta: 'step size [X^2/F]',
  h: 'step size in units of 1/L',
  c: 'factor of the tuned step size',
  beta: 'momentum',
  beta1: '$\\beta_1$ memory of the gradient',
  beta2: '$\\beta_2$ memory of its square',
  alpha: '$\\alpha$ step size of an adaptive method [X]',
  eps: '$\\epsilon$ what keeps a quotient finite [F/X]',
  delta: 'probability of failure',
  rho: 'second largest eigenvalue modulus of the network',
} as const satisfies Readonly<Record<string, string>>;

/** What a letter is: of a theorem's own, or of the handbook. */
export function knownLetter(name: string, own: Readonly<Record<string, Letter>>): Letter | undefined {
  if (Object.hasOwn(own, name)) return own[name];
  return Object.hasOwn(letters, name) ? letterOf(letters[name as keyof typeof letters]) : undefined;
}

export interface Letter {
  readonly words: string;
  /** Missing where none is written: a pure number, or what a formula comes to. */
  readonly unit?: string;
  readonly latex?: string;
  /** What the LaTeX was written from, where that is known. */
  readonly is?: Tree;
}

/** '$\\sigma_w^2$ variance of a weight times fan-in [F/X]': LaTeX where the name alone does not give it, words, unit. */
export function letterOf(text: string): Letter {
  const [, latex, words, unit] = /^(?:\$(.*?)\$ )?(.*?)(?: \[([^\]]*)\])?$/s.exec(text)!;
  return { words, unit, latex };
}
