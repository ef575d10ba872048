/** Dispatches an MCP tool call to its implementation. */

import type { Control } from '../../../api/control.js';
import type { Tool, ToolAnswer, ToolArguments, ToolCall } from '../protocol.js';
import { ask } from './ask.js';
import { check } from './check.js';
import { find } from './find.js';
import { prove } from './prove.js';
import { schedule } from './schedule.js';
import { state } from './state.js';
import { worstCase } from './worstCase.js';

const HANDLERS: {
  readonly [T in Tool]: (args: ToolArguments[T], control: Control) => ToolAnswer;
} = { find, state, check, worst_case: worstCase, ask, prove, schedule };

export function runTool<T extends Tool>(
  { tool, args }: ToolCall & { tool: T; args: ToolArguments[T] },
  control: Control,
): ToolAnswer {
  return HANDLERS[tool as T](args, control);
}
