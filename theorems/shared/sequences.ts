/** Parameter values for the named test cases of theorems with an arbitrary sequence, such as 0 < eta_k <= 2/L. */

const AT_UPPER_LIMIT = { fraction: 1, level: 1, decay: 0, drop: 1, milestone: 1, jitter: 0, phase: 0, peak: 1 };

/** Selects the largest admissible value in every iteration from the family of tested sequences. */
export function largestSequence(name: string): Record<string, number> {
  return Object.fromEntries(
    Object.entries(AT_UPPER_LIMIT).map(([parameter, value]) => [`${name}.${parameter}`, value]),
  );
}
