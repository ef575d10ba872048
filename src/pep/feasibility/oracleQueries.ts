/** Which arguments of a question to an oracle are what, and whether it is answered with a direction or with a point. */
export interface OracleQuestion {
  /** The point that is asked about. */
  readonly at?: number;
  /** A direction, or several. */
  readonly along?: number;
  readonly step?: number;
  readonly out: number;
  readonly gives: 'direction' | 'point';
}

/** The questions that are answered with a vector. */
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

/** Those to an operator; a map T gives a point for a point. */
export const questionsTo = (letter: string): Readonly<Record<string, OracleQuestion>> => ({
  apply: { at: 0, out: 1, gives: letter === 'T' ? 'point' : 'direction' },
  resolvent: { at: 0, step: 1, out: 2, gives: 'point' },
});

export type Ask = (...given: unknown[]) => void;

/** One answer for each question. */
export function answers(
  questions: Readonly<Record<string, OracleQuestion>>,
  answer: (name: string, question: OracleQuestion) => Ask,
): Readonly<Record<string, Ask>> {
  return Object.fromEntries(Object.entries(questions).map(([name, question]) => [name, answer(name, question)]));
}
