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

/**
 * The words that can follow an order, with their meanings. `test/survey/marks.slow.ts` derives them from the theorems.
 */
export const RESTRICTIONS = {
  variant: 'the bound is for a modified method',
  quadratics: 'it is only for quadratic losses',
  'one model': 'it is only for one model or family of losses',
  locally: 'it holds only near a minimizer',
  'no noise': 'it needs exact gradients, although the method is stochastic',
  'no noise, big ε': 'it also needs an ε of the order of the step size times L, far above Adam’s default',
  iid: 'it needs the same data on all workers',
  'γ ≥ 3L': 'it needs a larger scope than Entropy-SGD has in practice',
  'Polyak’s β': 'the counterexample has the step size and the momentum that are best on quadratics',
  'strongly convex': 'the bound on generalization needs strongly convex losses',
  'non-convex': 'it also covers non-convex losses, with decaying step sizes',
  'any method': 'it is true of any method',
  distance: 'it is on the distance of two runs, and not on the generalization gap',
} as const;

export type Restriction = keyof typeof RESTRICTIONS;

/** What a row says about a claim of the handbook. */
export interface RowClaim {
  /** The name of the claim. Default: the first published or attributed claim, or else the first claim. */
  readonly claim?: string;
  /** For a known result with our constants: the key of its source in the bibliography. */
  readonly after?: string;
  /** A restriction that the reader of the survey must know, such as 'near the minimizer'. */
  readonly note?: string;
  /** Set if few readers look for the claim. The first look omits it, and `--full` or the name of its row runs it. */
  readonly fullRunOnly?: true;
}

/** A claim in a cell of the grid. */
export interface CellClaim extends RowClaim {
  /**
   * The order of the bound in the theorem's symbols, such as '1/√(nT)' or '(1 − ημ)^k + floor'. A letter c that the
   * theorem lacks is a constant. Whatever the theorem calls them, the workers are n and the batch size is b. The
   * overview omits what follows a comma, as in '1/√k, average regret'.
   */
  readonly order: string;
  /**
   * Set if no exponent describes the curve. Under a 'logarithm', both sides are divided by that of the swept variable,
   * and only the bound is tested. With 'none', the curve must still keep up with the bound.
   */
  readonly law?: 'logarithm' | 'none';
  /** In a few words, why a cell has a theorem but no curve, such as 'as for SGD'. The note explains it. */
  readonly withoutCurve?: string;
  /** The form of the method or a further hypothesis, in at most 20 characters, such as 'bounded gradients'. */
  readonly variant?: string;
  /** For a bound of a better order than that of a simpler method: that method, such as 'GD' or 'one worker'. */
  readonly improvesOn?: string;
  /** The word after the order, without which row, column and order would mislead. */
  readonly restriction?: Restriction;
  /**
   * Set in a strongly convex cell that repeats the claim for the PL inequality, which strong convexity implies. The
   * tables point to the PL cell, and the first look omits the experiment.
   */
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
