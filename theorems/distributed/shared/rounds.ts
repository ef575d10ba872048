/** The parts that the proofs about local SGD share. */

/** Returns multipliers that vanish in the last iteration of a round, after which all workers agree. */
export function withinRound(multipliers: Readonly<Record<string, string>>): Record<string, string> {
  const entries = Object.entries(multipliers);
  return Object.fromEntries(entries.map(([name, weight]) => [name, `0 if mod(k + 1, H) = 0 else ${weight}`]));
}
