/** The silver step sizes in units of 1/L: sqrt(2), 2, sqrt(2), 2 + sqrt(2), sqrt(2), 2, sqrt(2), ... */
export const silver = '(1 + (1 + sqrt(2))^(nu2(k + 1) - 1))';
/** The condition that a pattern of step sizes is complete: k + 1 is a power of 2. */
export const end = 'k >= 1 and k + 1 == 2^nu2(k + 1)';
