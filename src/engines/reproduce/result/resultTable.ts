/** The one table that `run` and `reproduce` return, and its construction from curves. */

import type { AxisScale } from '../../../model/reader/fields/experimentSpec.ts';
import type { LoadedTheorem } from '../../../model/simulation/setup/registry.ts';
import type { Counterexample } from '../../testing/verdict/verdict.ts';
import { COSTS, type Cost } from '../experiment/cost.ts';

/** The status of a measured rate. */
export type RateStatus =
  'separated' | 'same rate' | 'faster' | 'slower' | 'bound exceeded' | 'violated' | 'inconclusive' | 'measured';

/** A point of a curve. A number that is missing or not finite is null. */
export interface CurvePoint {
  readonly x: number;
  /** The mean over the runs. `reproduce` uses the quantile that a claim with a probability bounds. */
  readonly value: number | null;
  /** The pointwise 95% interval of the mean, if the runs are random. */
  readonly low: number | null;
  readonly high: number | null;
  /** It is null where no claim on the measure applies. */
  readonly bound: number | null;
}

/**
 * One row of the table. It has a further column for each parameter, which is null for a curve without it. If `run` has
 * a claim with an unspecified constant, the column `order` has the argument of its O(...).
 */
export interface ResultRow extends CurvePoint {
  readonly curve: string;
  /** The id of the theorem, or the title of a method without one. */
  readonly theorem: string;
  readonly role: 'method' | 'control';
  /** The meaning of `x`, such as 'k', 'passes', 'T' or 'eta'. */
  readonly variable: string;
  readonly measure: string;
  readonly problem: string;
  readonly noise: string;
  readonly runs: number;
  readonly seed: number;
  /**
   * On a given problem: the mean cost of the runs up to this point. A gradient is that of one example, and a pass is as
   * many gradients as there are examples. Rounds of communication are null unless they are counted.
   */
  readonly iterations: number | null;
  readonly gradients: number | null;
  readonly passes: number | null;
  readonly rounds: number | null;
  readonly [parameter: string]: string | number | null;
}

/** The summary of the rows of one curve. */
export type CurveSummary = {
  readonly name: string;
  readonly theorem: string;
  /** A control is the same experiment without a part of the method. */
  readonly role: 'method' | 'control';
  /** Only 'bound exceeded' (on this problem) and 'violated' (in the quick check of `reproduce`) refute the theorem. */
  readonly status: RateStatus | 'within bound' | 'no bound' | 'assumption contradicted' | 'diverged';
  /** The reason for the status, or a caveat. */
  readonly note: string | null;
  /** For `reproduce`: the assumptions of the theorem, as it states them. */
  readonly assumptions: string | null;
  /** The claim that gives the bound. */
  readonly claim: string | null;
  /** What each name in the claim stands for. */
  readonly definitions: string | null;
  readonly variable: string;
  /**
   * For `reproduce`: the slope on log-log axes, the half-width of its 95% interval, and the slope of the bound. For a
   * linear rate, a slope is the logarithm of the factor per iteration.
   */
  readonly fitted: number | null;
  readonly interval: number | null;
  readonly boundSlope: number | null;
  /** The two slopes as text, such as 'k^-1.98', or '0.990^k' for a linear rate. */
  readonly rate: string | null;
  readonly boundRate: string | null;
  /** For a linear rate: `fitted/boundSlope`, and the level at which the curve has stopped falling. */
  readonly speedup: number | null;
  readonly floor: number | null;
  /**
   * The value at the last point, and bound/value there. If a curve of `run` ends because it falls below the accuracy of
   * the optimum, `last` is that accuracy.
   */
  readonly last: number | null;
  readonly slack: number | null;
};

/** Measured curves with their bounds, as a tidy table. */
export interface ResultTable {
  readonly schema: 'boundlab/results@2';
  readonly title: string;
  readonly xLabel: string;
  readonly yLabel: string;
  /** What the column `bound` is, unless it is an upper bound. */
  readonly boundLabel?: 'prediction' | 'lower bound';
  /** Set if the experiment chooses the scales of its figure. */
  readonly xScale?: AxisScale;
  readonly yScale?: AxisScale;
  /** The problem, the noise and the parameters, in words. */
  readonly setting: readonly string[];
  /** The measure at the initial point, if a bound above it would guarantee no progress. */
  readonly initial?: number | null;
  /** Whether no curve of a method is refuted or undecided. The command `reproduce` then exits with 0. */
  readonly passed: boolean;
  readonly curves: readonly CurveSummary[];
  readonly rows: readonly ResultRow[];
}

export interface TableWithIterates extends ResultTable {
  /**
   * Set by `run` with `keepIterates`. `iterates[curve][run][i]` is the iterate in row i of the curve with that name. A
   * deterministic method has one run. With several workers it is the mean of their points.
   */
  readonly iterates?: Readonly<Record<string, readonly (readonly Float64Array[])[]>>;
}

/** The theorem of a curve, for its typeset statement. */
interface CurveSubject {
  readonly loaded?: LoadedTheorem;
  readonly claimIndex?: number;
  readonly counterexample?: Counterexample;
}

/** A table is plain JSON, so it cannot hold a theorem itself. */
const subjects = new WeakMap<CurveSummary, CurveSubject | undefined>();

export const subjectOf = (curve: CurveSummary): CurveSubject | undefined => subjects.get(curve);

export interface MeasuredCurve extends Partial<CurveSummary>, Pick<ResultRow, 'problem' | 'noise' | 'runs'> {
  readonly name: string;
  readonly theorem: string;
  readonly points: readonly (Partial<CurvePoint> & {
    readonly x: number;
    /** For a claim with an unspecified constant: the argument of its O(...). It becomes the column `order`. */
    readonly order?: number;
    readonly cost?: Cost;
    /** A sweep may change the noise of the curve. */
    readonly noise?: string;
    readonly parameters?: Readonly<Record<string, number>>;
  })[];
  readonly subject?: CurveSubject;
  /** Whether the points end because they have reached the accuracy of the optimum. */
  readonly isSolved?: boolean;
  /** For each run, the iterate at each point. */
  readonly iterates?: readonly (readonly Float64Array[])[];
}

/** A table before its points become rows. */
export interface TableDraft
  extends Omit<ResultTable, 'schema' | 'passed' | 'curves' | 'rows'>,
    Pick<ResultRow, 'variable' | 'measure' | 'seed'> {
  readonly curves: readonly MeasuredCurve[];
}

export const finite = (value: number | null | undefined): number | null => (Number.isFinite(value) ? value! : null);

/** Whether the status of a curve is evidence against the theorem or the method. */
export const isFailing = (status: string): boolean => ['bound exceeded', 'violated', 'slower'].includes(status);

const isPassing = (status: string): boolean =>
  !isFailing(status) && !['inconclusive', 'assumption contradicted'].includes(status);

export function tabulate(draft: TableDraft): TableWithIterates {
  const { variable, measure, seed, curves: given, ...heading } = draft;
  const all = given.map((curve) => ({ role: 'method' as const, variable, ...curve }));
  const names = new Set(all.flatMap(({ points }) => points.flatMap(({ parameters = {} }) => Object.keys(parameters))));
  const hasOrder = all.some(({ points }) => points.some(({ order }) => order !== undefined));
  const rows = all.flatMap(({ name, theorem, role, variable, problem, noise: ofCurve, runs, points }) =>
    points.map(({ x, value, low, high, bound, order, cost, parameters, noise = ofCurve }): ResultRow => {
      const position = { curve: name, theorem, role, variable, x, measure };
      const numbers = { value: finite(value), low: finite(low), high: finite(high), bound: finite(bound) };
      const costs = Object.fromEntries(COSTS.map((unit) => [unit, finite(cost?.[unit])]));
      const row = {
        ...position,
        ...numbers,
        ...(hasOrder && { order: finite(order) }),
        problem,
        noise,
        runs,
        seed,
        ...costs,
      };
      const columns = [...names].map((symbol) => [symbol in row ? `${symbol}_` : symbol, finite(parameters?.[symbol])]);
      return { ...row, ...Object.fromEntries(columns) };
    }),
  );
  const curves = all.map((curve): CurveSummary => {
    const { name, theorem, role, variable, status = 'measured', note = null, claim = null } = curve;
    const { value, bound } = curve.points.at(-1) ?? {};
    return {
      name,
      theorem,
      role,
      status,
      note,
      assumptions: curve.assumptions ?? null,
      claim,
      definitions: curve.definitions || null,
      variable,
      fitted: finite(curve.fitted),
      interval: finite(curve.interval),
      boundSlope: finite(curve.boundSlope),
      rate: curve.rate || null,
      boundRate: curve.boundRate || null,
      speedup: finite(curve.speedup),
      floor: finite(curve.floor),
      last: finite(curve.last ?? value),
      slack: value && bound && value > 0 ? finite(bound / value) : null,
    };
  });
  for (const [i, curve] of curves.entries()) subjects.set(curve, all[i].subject);
  const iterates = all[0]?.iterates && {
    iterates: Object.fromEntries(all.map((curve) => [curve.name, curve.iterates!])),
  };
  const passed = curves.every(({ role, status }) => role === 'control' || isPassing(status));
  return { schema: 'boundlab/results@2', ...heading, passed, curves, rows, ...iterates };
}
