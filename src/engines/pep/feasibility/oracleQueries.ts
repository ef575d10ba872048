/**
 * The signatures of the oracles that return a vector. With this table, one wrapper can intercept the calls of all
 * oracles.
 */

/** The positions of an oracle's arguments, and whether it returns a direction or a point. */
export interface OracleQuestion {
  /** The position of the query point. */
  readonly at?: number;
  /** The position of a direction, or of a list of directions. */
  readonly along?: number;
  readonly step?: number;
  readonly out: number;
  readonly gives: 'direction' | 'point';
}

/** The oracles of functions and sets. */
export const QUESTIONS: Readonly<Record<string, OracleQuestion>> = {
  gradient: { at: 0, out: 1, gives: 'direction' },
  sample: { at: 0, out: 1, gives: 'direction' },
  inexactGradient: { at: 0, out: 1, gives: 'direction' },
  component: { at: 1, out: 2, gives: 'direction' },
  partialGradient: { at: 1, out: 2, gives: 'direction' },
  loss: { at: 1, out: 2, gives: 'direction' },
  storedPoint: { out: 1, gives: 'point' },
  prox: { at: 0, step: 1, out: 2, gives: 'point' },
  componentProx: { at: 1, step: 2, out: 3, gives: 'point' },
  project: { at: 0, out: 1, gives: 'point' },
  proximalPoint: { at: 0, step: 1, out: 2, gives: 'point' },
  linearMinimizer: { along: 0, out: 1, gives: 'point' },
  subspaceSearch: { at: 0, along: 1, out: 2, gives: 'point' },
};

/** The oracles of an operator. A map T returns a point. */
export const questionsTo = (symbol: string): Readonly<Record<string, OracleQuestion>> => ({
  apply: { at: 0, out: 1, gives: symbol === 'T' ? 'point' : 'direction' },
  resolvent: { at: 0, step: 1, out: 2, gives: 'point' },
});

export type Ask = (...given: unknown[]) => void;

/** Builds one function for each oracle. */
export function answers(
  questions: Readonly<Record<string, OracleQuestion>>,
  answer: (name: string, question: OracleQuestion) => Ask,
): Readonly<Record<string, Ask>> {
  return Object.fromEntries(Object.entries(questions).map(([name, question]) => [name, answer(name, question)]));
}
