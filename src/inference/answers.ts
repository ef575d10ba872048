import type { Subject } from '../simulation/experiment.js';
import type { Answer } from './answer.js';
import { type AnsweringOptions, answering } from './answering.js';
import { certified, proved } from './confirm.js';
import { openQuestions } from './open.js';

export interface AnswerOptions extends Omit<AnsweringOptions, 'kept'> {
  /** Index of the only claim that is asked about. */
  readonly claim?: number;
  /** Whether a proof is looked for, which takes longest. */
  readonly proof?: boolean;
  readonly report?: (line: string) => void;
}

/** Answers all that a theorem leaves open, or whether its bound can be better where it leaves nothing open. */
export function answersTo(about: Subject, options: AnswerOptions = {}): Answer[] {
  const { claim, symbols, steps, proof = true, report = () => {} } = options;
  const answers: Answer[] = [];
  const questions = openQuestions(about, claim);
  for (let next = questions.next(); !next.done; next = questions.next(answers.at(-1)!)) {
    const work = answering(next.value, { symbols, steps });
    let step = work.next();
    for (let count = 1; !step.done; count++, step = work.next()) report(`${count} worst cases`);
    const checked = certified(next.value, step.value);
    answers.push(proof ? proved(next.value, checked, report) : checked);
  }
  return answers;
}
