/** The fields and the constants of noise with the variance a·(f(x) - f*) + b·|∇f(x)|² + sigma2. */

import { choice, positive, roundedUp } from 'boundlab/functions';

/** Each term is absent in half of the instances, so that bounds without it are tested too. */
export const GROWTH_TERMS = {
  gap: positive(0.03, 10),
  gradient: positive(0.03, 10),
  constant: positive(1e-3, 100),
  hasGap: choice(0, 1),
  hasGradient: choice(0, 1),
  hasConstant: choice(0, 1),
};

/** `bMoment` takes the place of b in the bound on the second moment. */
export function growthConstants(
  terms: Readonly<Record<keyof typeof GROWTH_TERMS, number>>,
): Record<'a' | 'b' | 'sigma2' | 'bMoment', number> {
  const b = terms.gradient * terms.hasGradient;
  return { a: terms.gap * terms.hasGap, b, sigma2: terms.constant * terms.hasConstant, bMoment: roundedUp(1 + b) };
}
