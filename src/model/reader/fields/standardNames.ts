/** The letters that have a usual meaning on a command line or in a form. */

/** The assumptions that the standard constants belong to. */
export const CONSTANTS: Readonly<Record<string, string>> = {
  L: 'smooth(L)',
  mu: 'strongly-convex(mu)',
  G: 'lipschitz(G)',
};

/** The usual names of momentum parameters. */
export const MOMENTUM = ['beta', 'beta1', 'beta2', 'theta'];

export const STANDARD_SYMBOLS = [...Object.keys(CONSTANTS), ...MOMENTUM];
