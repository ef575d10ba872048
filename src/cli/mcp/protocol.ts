/** Defines the messages between the MCP server and its sandboxed processes. */

import type { ScheduleOptions } from '../../api/schedule.js';
import type { TheoremJson } from '../../api/theoremJson.js';

/** A theorem of the handbook by its id, or the source text of any theorem. */
export interface TheoremReference {
  readonly theorem: string | TheoremJson;
}

/** The arguments of each tool. */
export interface ToolArguments {
  readonly find: { readonly words?: string; readonly setting?: readonly string[]; readonly limit: number };
  readonly state: TheoremReference;
  readonly check: TheoremReference & { readonly seed: number };
  readonly worst_case: TheoremReference & {
    readonly steps: number;
    readonly set?: Readonly<Record<string, number>>;
    readonly claimIndex?: number;
  };
  readonly ask: TheoremReference & { readonly claimIndex?: number };
  readonly prove: TheoremReference & { readonly claimIndex?: number };
  readonly schedule: ScheduleOptions & {
    readonly name?: string;
    readonly rates?: readonly number[];
    readonly steps: number;
  };
}

export type ToolAnswer = Readonly<Record<string, unknown>>;

export type Tool = keyof ToolArguments;

export type ToolCall = { readonly [T in Tool]: { readonly tool: T; readonly args: ToolArguments[T] } }[Tool];

/** A line of the sandbox's output. Any number of progress messages is followed by one answer or one error. */
export type SandboxMessage =
  | { readonly progress: string }
  | { readonly answer: ToolAnswer }
  | { readonly error: string };
