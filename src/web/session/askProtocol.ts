/** The messages between the page and its worker for a typed query. */

import type { Progress } from '../../common/control.ts';
import type { ErrorFacts } from '../../common/errors.ts';
import type { AnswerStatus } from '../../engines/inference/answer.ts';
import type { Verdict } from '../../engines/testing/verdict/verdict.ts';
import type { Headline } from '../../output/format/explain.ts';
import type { StatementEntry } from '../data/data.ts';
import type { AttainingCurve } from './attaining.ts';

export const FIELDS = ['assumes', 'method', 'where', 'claim'] as const;
export type Field = (typeof FIELDS)[number];

/** A theorem as the user typed it. A line of `assumes` or `where` is one value of `--assume` or `--where`. */
export interface TheoremForm extends Readonly<Record<Field, string>> {
  /** As `check --quick`. */
  readonly quick?: boolean;
}

export interface AskRequest {
  readonly kind: 'ask';
  readonly number: number;
  readonly form: TheoremForm;
  readonly stage: 'read' | RunStage;
}

/** The slow requests: `check`, `ask` without the proof search, and the proof search for the last answer. */
export type RunStage = 'check' | 'answer' | 'proof';

/** The worker sends these while it works on a request. */
export interface AskProgress extends Progress {
  readonly kind: 'progress';
  readonly number: number;
}

export interface QueryStatement {
  readonly reading: StatementEntry;
  /** The hypotheses that the user did not state. */
  readonly defaults: readonly string[];
  /** Whether the theorem contains a `?`. */
  readonly isQuestion: boolean;
  /** The theorem as a file. */
  readonly file: string;
}

export interface FormError extends Pick<ErrorFacts, 'source' | 'span' | 'advice' | 'suggestions' | 'reference'> {
  /** It is missing if the error is about the whole theorem. */
  readonly field?: Field;
  readonly problem: string;
  readonly otherErrors?: readonly FormError[];
}

/** The result of `check`. */
export interface Checked extends Headline, Pick<Verdict, 'verdict'> {
  /** The evidence or the counterexample, as the command line prints it. */
  readonly report: string;
  /** False for an O(...) claim, which cannot be compared with a worst case. */
  readonly hasBound: boolean;
}

export interface AskAnswer {
  readonly kind: 'ask';
  readonly number: number;
  readonly statement?: QueryStatement;
  readonly error?: FormError;
  readonly checked?: Checked;
  readonly found?: AskFound;
  /** The theorem of `found`, with its proof once there is one. It has no `file` if the form cannot state it. */
  readonly copies?: { readonly latex: string; readonly file?: string };
  /** The parameters for which the bound is proved for every k. */
  readonly region?: readonly string[];
  readonly unproved?: string;
}

/** The conclusion from the computed worst cases. */
export interface AskFound {
  /** For a query with a `?`: 'bound' or 'numbers'. For a given bound: whether it is true, and whether it is tight. */
  readonly summary: 'bound' | 'sharp' | 'loose' | 'false' | 'inconclusive' | 'numbers';
  /** The evidence for the formula before the proof search. */
  readonly status: AnswerStatus;
  /** The claim with the inferred formula, such as 'f(x) - f* <= L*D^2/(4*k + 2)'. */
  readonly claim?: string;
  /** HTML of the inferred parameters and of that claim. */
  readonly formulas: readonly string[];
  /** The definitions of the symbols that the formulas introduce. */
  readonly symbols: Readonly<Record<string, string>>;
  /** Why the computed values are only upper bounds on the worst case. */
  readonly relaxation?: string;
  /** The name of the left side. */
  readonly measure: string;
  /** A restriction of the formula, such as 'h = 1'. */
  readonly only?: string;
  /** The number of worst cases that the formula matches. `tests` of them were held out from the fit. */
  readonly points: number;
  readonly tests: number;
  /** The first iteration at which a false bound fails. */
  readonly failsAt?: number;
  /** The largest ratio of a loose bound to the worst case. */
  readonly slack?: number;
  /** Why there is no formula. */
  readonly why?: string;
  /** A function of one variable that attains the tight bound. */
  readonly attaining?: AttainingCurve;
  /** The optimal value of a parameter for each number of iterations, if no formula was found. */
  readonly best?: readonly { readonly k: number; readonly value: number }[];
  /** The values for which the worst cases were computed, such as 'D = 1, L = 1'. */
  readonly parameters: string;
  /** The worst case and the queried bound at each iteration. */
  readonly worst: readonly { readonly k: number; readonly value: number; readonly bound?: number }[];
}
