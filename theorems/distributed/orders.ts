/** Returns a formula for an arbitrary index in 1..count per iteration, encoded in the digits of the parameter o. */
export const anyOf = (count: string): string => `1 + mod(floor(o*${count}^(k + 1)), ${count})`;
