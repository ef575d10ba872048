/** The update rule of the theorems that use only bounds on the eigenvalues of a quasi-Newton matrix. */

/**
 * Returns the rule x+ = x - stepSize*H*gradient. H has the eigenvalue b along the last step, and a on its complement.
 */
export const boundedMatrixStep = (stepSize: string, gradient: string): string[] => [
  `u = ${gradient}`,
  's = x - x-',
  'c = (b - a)*<s, u>/|s|^2 if |s| > 0 else 0',
  `x+ = x - ${stepSize}*(a*u + c*s)`,
];
