/**
 * The loop behind every front end of `ask`, which fills in the `?` of a theorem. For each `?` it solves performance
 * estimation problems (PEPs), fits a formula to their values, certifies it, and searches for a proof.
 */
import type { TheoremUnderTest } from '../../model/simulation/setup/theoremUnderTest.ts';
import type { Answer } from './answer.ts';
import { type AnsweringOptions, answering } from './answering.ts';
import { certified, proved } from './confirm.ts';
import { withCondition } from './firstIteration.ts';
import { openQuestions } from './open.ts';
import { comparePublished } from './published.ts';
import type { Question } from './query.ts';
import type { Observation } from './values.ts';

export interface AnswerOptions extends AnsweringOptions {
  /** Restricts the queries to the claim with this index. */
  readonly claim?: number;
  /** Whether to search for a proof, which takes longest. Default true. */
  readonly proof?: boolean;
  /** The name of the theorem in suggested commands. */
  readonly displayName?: string;
  readonly report?: (message: string) => void;
}

export interface AnsweredQuestion {
  readonly question: Question;
  readonly answer: Answer;
}

/** Answers each `?` of a theorem, parameters first. Without a `?`, it compares the stated bound with the worst case. */
export function answerQuestions(underTest: TheoremUnderTest, options: AnswerOptions = {}): AnsweredQuestion[] {
  const answered: AnsweredQuestion[] = [];
  const questions = openQuestions(underTest, options.claim);
  for (let next = questions.next(); !next.done; next = questions.next(answered.at(-1)!.answer))
    answered.push({ question: next.value, answer: answerQuestion(next.value, options) });
  return answered;
}

function answerQuestion(question: Question, options: AnswerOptions): Answer {
  const { proof = true, displayName, report = () => {} } = options;
  const work = answering(question, options);
  let step = work.next();
  for (; !step.done; step = work.next()) report(describeValue(question, step.value));
  const found = withCondition(question, step.value);
  if (found.result !== undefined) report(`Fitted formula: ${found.result}`);
  const checked = certified(question, comparePublished(question, found, displayName), displayName);
  return proof ? proved(question, checked, (message) => report(`Proof search: ${message}`)) : checked;
}

function describeValue({ parameter }: Question, { k, at, value }: Observation): string {
  const round = (x: number): number => Number(x.toPrecision(6));
  const point = Object.entries({ k, ...at }).map(([name, x]) => `${name} = ${round(x)}`);
  return `${parameter === undefined ? 'Solved the PEP' : `Optimized ${parameter}`} at ${point.join(', ')}: ${round(value)}`;
}
