/** The messages between the page and its worker for a typed query. */

import type { AnswerStatus } from '../../inference/answer.js';
import type { AttainingCurve } from './attaining.js';

/** A query as the user typed it. */
export interface AskRequest {
  readonly kind: 'ask';
  readonly number: number;
  readonly text: string;
  /** Parsing is immediate, inference takes about a second, and the proof search takes longer. */
  readonly stage: AskStage;
}

export type AskStage = 'read' | 'answer' | 'proof';

export interface QueryStatement {
  /** HTML of the sentence before the formula. */
  readonly sentence: string;
  /** The formula as MathML, in pieces between which lines may break. */
  readonly terms: readonly string[];
  /** HTML that explains the symbols that the sentence does not introduce. */
  readonly here: string;
  /** The theorem as a file, and as LaTeX. */
  readonly file: string;
  readonly latex: string;
  /** The hypotheses that boundlab added, such as 'minimizer' and 'eta: (0, 1/L]'. */
  readonly inferred: readonly string[];
}

export interface AskAnswer {
  readonly kind: 'ask';
  readonly number: number;
  readonly stage: AskStage;
  /** The parsed query. It includes the answer once there is one. */
  readonly statement?: QueryStatement;
  /** An error message with advice. */
  readonly error?: string;
  readonly found?: AskFound;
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
  /** That claim as MathML. */
  readonly math?: string;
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
