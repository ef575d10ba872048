/** The content of a file in `scenarios/survey`: one row of the survey, with its theorems and experiments. */

import type { Method } from '../../definitions/method.ts';
import type { CellTheorem, RowTheorem, SurveySetting } from '../../definitions/surveyPosition.ts';
import type { ExperimentSpec } from './experimentSpec.ts';

/** A problem and a sweep, with words for both axes. @experimental */
export interface LabeledExperiment extends ExperimentSpec {
  readonly xLabel: string;
  readonly yLabel: string;
}

/** An experiment for a theorem of the handbook. */
export interface SurveyExperiment extends LabeledExperiment {
  /** The id of the theorem. */
  readonly theorem: string;
}

/** One curve of the figure of a finding. Its `note` describes the problem and the parameters. */
export interface FindingCurve extends SurveyExperiment {
  /** At most 16 characters. */
  readonly label: string;
}

/**
 * An experiment that shows what an idea is for: a bound, the method below it, and its ablation above it. @experimental
 */
export interface Finding extends FindingCurve {
  /** A sentence of at most 60 characters, without a period. */
  readonly headline: string;
  /** The label of the ablation's curve, in at most 16 characters. */
  readonly ablation?: string;
  /** What the figure does not show. */
  readonly caveat: string;
  /**
   * The values over which the ablation's nuisance parameters are tuned, such as its step size. The subject of the
   * finding is never tuned. The keys are parameters of the ablation's method, or are read by `observe` through
   * `context.retuned`.
   */
  readonly retune?: Readonly<Record<string, readonly number[]>>;
  /** Further methods on the same axes. Each is tested against its own bound. */
  readonly others?: readonly FindingCurve[];
}

/** The sizes of the networks in the experiments. @experimental */
export interface NetworkSize {
  /** The hidden units of the trained classifier, a multiple of 8. The other widths are multiples of it. Default 64. */
  readonly width: number;
  /** The layers of the deepest random network, at least 4. Default 32. */
  readonly depth: number;
}

/** A claim of a cell. @experimental */
export interface SurveyCell extends CellTheorem {
  /** The experiment that measures its rate, on a problem of the cell's class. */
  readonly rate?: LabeledExperiment;
  /** For a further rate: the end of its name, as in 'local-sgd:convex:iid'. Default: `claim`, or else 'other'. */
  readonly rateName?: string;
}

/** The reason why a cell has no theorem. @experimental */
export interface EmptyCell {
  /**
   * A few words about the field, such as 'no bound known to us'. They start with 'see' only if the bound of another
   * cell covers this one, and the overview then prints them.
   */
  readonly reason: string;
  /** The key in the bibliography of the work in which to look. */
  readonly source?: string;
  /** One or two sentences on what is known. */
  readonly note: string;
}

interface Row {
  readonly name: string;
  /** The heading above the row, such as 'Second order' or 'Networks'. */
  readonly group: string;
  /** The rows are sorted by this number. */
  readonly rank: number;
  /** Set if few readers look for the row. The first look omits it, and `--full` or its name runs it. */
  readonly fullRunOnly?: true;
  readonly findings?: readonly (Finding | ((size: NetworkSize) => Finding))[];
  /** Further experiments, such as a sweep over the delay. `reproduce` runs them, and the survey does not. */
  readonly sweeps?: readonly SurveyExperiment[];
}

/** An update rule as a textbook prints it. */
export interface UpdateRule {
  /** The equations, in LaTeX. */
  readonly equations: readonly string[];
  /** Defines every symbol except x, k and f, and states the variants. Formulas stand between dollar signs. */
  readonly explanation: string;
}

/** A row of the grid of methods by setting. @experimental */
export interface MethodRow extends Row {
  readonly rule: UpdateRule;
  /** The methods of the library that are forms of this one. A claim about any other method is about a 'variant'. */
  readonly methods: readonly Pick<Method, 'title'>[];
  /** Whether the gradients are noisy, or sampled from a finite 'sum'. A claim that has less says 'no noise'. */
  readonly noise: 'no' | 'yes' | 'sum';
  /** What its rates need beyond the class of their column. It follows the name of the row. */
  readonly assumes?: 'Lipschitz Hessian';
  /** A broken version of the method that passes the whole row, such as 'one with equal weights'. */
  readonly alsoTrueOf?: string;
  readonly cells: Readonly<Partial<Record<SurveySetting, SurveyCell>>>;
  /** Each setting is either here or in `cells`. */
  readonly emptyCells?: Readonly<Partial<Record<SurveySetting, EmptyCell>>>;
  /** Further claims of the cells. They are tested, and the page of the method shows the rates that they have. */
  readonly otherTheorems?: readonly (SurveyCell & { readonly setting: SurveySetting })[];
}

/** A row on neural networks or on training. @experimental */
export interface TopicRow extends Row {
  /** Further names under which the page's search finds it, apart from the synonyms that every search knows. */
  readonly alsoCalled?: readonly string[];
  readonly theorems: readonly RowTheorem[];
}

export type SurveyRow = MethodRow | TopicRow;
