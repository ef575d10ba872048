import type { ScheduleOptions } from '../../api/schedule.js';

/** A theorem of the handbook by its id, or the source code of a theorem file. */
export interface NamedTheorem {
  readonly id?: string;
  readonly source?: string;
}

/** What is asked of a process of its own, by the name of the tool. */
export interface Questions {
  readonly find: { readonly words?: string; readonly setting?: readonly string[]; readonly limit: number };
  readonly state: { readonly id: string };
  readonly check: NamedTheorem & { readonly seed: number };
  readonly worst_case: NamedTheorem & {
    readonly steps: number;
    readonly set?: Readonly<Record<string, number>>;
    readonly claimIndex?: number;
  };
  readonly ask: NamedTheorem & { readonly claimIndex?: number };
  readonly prove: NamedTheorem & { readonly claimIndex?: number };
  readonly schedule: ScheduleOptions & {
    readonly name?: string;
    readonly rates?: readonly number[];
    readonly steps: number;
  };
}

export type ToolAnswer = Readonly<Record<string, unknown>>;

export type Tool = keyof Questions;

export type ToolQuestion = { readonly [T in Tool]: { readonly tool: T; readonly asked: Questions[T] } }[Tool];

/** Lines that the process writes: how far it is, and at last an answer or the sentence of an error. */
export type ProcessLine = { readonly progress: string } | { readonly answer: ToolAnswer } | { readonly error: string };

/** What a text is called in suggested commands and in errors. */
export const TEXT = './theorem.ts';
