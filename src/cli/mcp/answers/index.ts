import type { Questions, Tool, ToolQuestion } from '../protocol.js';
import { ask } from './ask.js';
import { check } from './check.js';
import { find } from './find.js';
import { prove } from './prove.js';
import { schedule } from './schedule.js';
import { state } from './state.js';
import { worstCase } from './worstCase.js';

type Answer = Readonly<Record<string, unknown>>;

const ANSWERS: {
  readonly [T in Tool]: (asked: Questions[T], report: (line: string) => void) => Answer | Promise<Answer>;
} = { find, state, check, worst_case: worstCase, ask, prove, schedule };

/** The answer to a question, as short as it can be without hiding what matters. */
export async function answerTo<T extends Tool>(
  { tool, asked }: ToolQuestion & { tool: T; asked: Questions[T] },
  report: (line: string) => void,
): Promise<Answer> {
  return ANSWERS[tool as T](asked, report);
}
