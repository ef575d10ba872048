import type { Theorem } from '../../simulation/theorem.js';

/** A short form of a theorem with what its formulas hold instead of it. */
interface Short {
  readonly name: string;
  /** As it was written, which may speak of shorter ones. */
  readonly formula: string;
  readonly meaning: string;
}

/** Short forms in the order in which they stand. */
function shortForms({ short, defining }: Theorem): Short[] {
  // Formulas about data speak of its letters themselves.
  if (defining) return [];
  const found: Short[] = [];
  for (const [name, formula] of Object.entries(short)) {
    const meaning = [...found].reverse().reduce((text, other) => {
      const whole = new RegExp(`(?<![\\w.])${other.name}(?!\\w)`, 'g');
      return text.replace(whole, () => `(${other.meaning})`);
    }, formula);
    found.push({ name, formula, meaning });
  }
  return found;
}

/** Puts short forms back where a formula holds their meaning, as the theorem was written. Quantities in quotes are names. */
export function folder(theorem: Theorem): (formula: string) => string {
  const latestFirst = shortForms(theorem).reverse();
  const fold = (formula: string): string =>
    latestFirst.reduce((text, { name, meaning }) => text.replaceAll(`(${meaning})`, () => name), formula);
  return (formula) => formula.replace(/‹[^›]*›|[^‹]+/g, (part) => (part.startsWith('‹') ? part : fold(part)));
}
