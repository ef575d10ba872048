import type { Control } from '../../../api/control.js';
import type { Questions, Tool, ToolAnswer, ToolQuestion } from '../protocol.js';
import { ask } from './ask.js';
import { check } from './check.js';
import { find } from './find.js';
import { prove } from './prove.js';
import { schedule } from './schedule.js';
import { state } from './state.js';
import { worstCase } from './worstCase.js';

const ANSWERS: {
  readonly [T in Tool]: (asked: Questions[T], control: Control) => ToolAnswer | Promise<ToolAnswer>;
} = { find, state, check, worst_case: worstCase, ask, prove, schedule };

/** Runs one tool. */
export async function answerTo<T extends Tool>(
  { tool, asked }: ToolQuestion & { tool: T; asked: Questions[T] },
  control: Control,
): Promise<ToolAnswer> {
  return ANSWERS[tool as T](asked, control);
}
