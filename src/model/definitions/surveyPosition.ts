/** The columns of the survey's grid, and the position that a theorem takes in the survey. */

/** The columns of the grid of methods. */
export const SETTINGS = {
  'strongly-convex': 'strongly convex',
  convex: 'convex',
  pl: 'PL',
  'non-convex': 'non-convex',
  generalization: 'generalization',
  scaling: 'scaling',
} as const;

export type SurveySetting = keyof typeof SETTINGS;

/** What a row says about a claim of the handbook. */
export interface RowClaim {
  /** The name of the claim. Default: the first published claim, or else the first claim. */
  readonly claim?: string;
  /** For a known result with our constants: the key of its source in the bibliography. */
  readonly after?: string;
  /** A restriction that the reader of the survey must know, such as 'near the minimizer'. */
  readonly note?: string;
}

/** A claim in a cell of the grid. */
export interface CellClaim extends RowClaim {
  /**
   * The order of the bound in the theorem's symbols, such as '1/√(nT)' or '(1 − ημ)^k + floor'. A letter c that the
   * theorem lacks is a constant. The overview omits what follows a comma, as in '1/√k, average regret'.
   */
  readonly order: string;
  /**
   * Set if no exponent describes the curve. Under a 'logarithm', both sides are divided by that of the swept variable,
   * and only the bound is tested. With 'none', the curve must still keep up with the bound.
   */
  readonly law?: 'logarithm' | 'none';
  /** In a few words, why a cell has a theorem but no curve, such as 'as for SGD'. The note explains it. */
  readonly withoutCurve?: string;
  /** The variant of the method or the main restriction, in at most 20 characters, such as 'quadratics'. */
  readonly variant?: string;
  /** For a bound that only inherits the order of a simpler method: the name of that row, such as 'SGD'. */
  readonly baseline?: string;
  /** For a bound of a better order than that of a simpler method: that method, such as 'GD' or 'one worker'. */
  readonly improvesOn?: string;
  /** Marks a variant of the method, or other assumptions than those of the row and the column. It prints as *. */
  readonly partial?: true;
  /** Set in a strongly convex cell that repeats the claim for the PL inequality, which strong convexity implies. */
  readonly implied?: true;
}

export interface RowTheorem extends RowClaim {
  /** The id of the theorem. */
  readonly theorem: string;
}

export interface CellTheorem extends CellClaim, RowTheorem {}

export interface MethodPosition extends CellClaim {
  readonly method: string;
  readonly setting: SurveySetting;
  readonly id: string;
  /** Marks the one claim that the cell shows. */
  readonly principal?: true;
}

export interface TopicPosition extends RowClaim {
  readonly topic: string;
  readonly id: string;
}

export type SurveyPosition = MethodPosition | TopicPosition;
