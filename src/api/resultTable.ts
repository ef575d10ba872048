/** The one table that `run` and `reproduce` return, and its construction from curves. */

import type { Reproduction } from './reproduce.js';

/** A point of a curve. A number that is missing or not finite is null. */
export interface CurvePoint {
  readonly x: number;
  /** The mean over the runs. Without `on`, `reproduce` uses the quantile that a claim with a probability bounds. */
  readonly value: number | null;
  /** The pointwise 95% interval of the mean, if the runs are random. */
  readonly low: number | null;
  readonly high: number | null;
  /** It is null where no claim on the measure applies. */
  readonly bound: number | null;
}

/** One row of the table. It has a further column for each parameter, which is null for a curve without it. */
export interface ResultRow extends CurvePoint {
  readonly curve: string;
  readonly theorem: string;
  readonly role: 'method' | 'control';
  /** The meaning of `x`, such as 'k', 'T' or 'eta'. */
  readonly variable: string;
  readonly measure: string;
  readonly problem: string;
  readonly noise: string;
  readonly runs: number;
  readonly seed: number;
  readonly [parameter: string]: string | number | null;
}

/** The summary of the rows of one curve. */
export type CurveSummary = {
  readonly name: string;
  readonly theorem: string;
  /** A control is the same experiment without a part of the method. */
  readonly role: 'method' | 'control';
  /** Only 'bound exceeded' (on this problem) and 'violated' (in the quick check of `reproduce`) refute the theorem. */
  readonly status: Reproduction['status'] | 'within bound' | 'no bound' | 'assumption contradicted';
  /** The reason for the status, or a caveat. */
  readonly note: string | null;
  /** The claim that gives the bound. */
  readonly claim: string | null;
  readonly variable: string;
  /** For `reproduce`: the slope on log-log axes, the half-width of its 95% interval, and the slope of the bound. */
  readonly fitted: number | null;
  readonly interval: number | null;
  readonly boundSlope: number | null;
  /** The value at the last point, and bound/value there. */
  readonly last: number | null;
  readonly slack: number | null;
};

/** Measured curves with their bounds, as a tidy table. */
export interface ResultTable {
  readonly schema: 'boundlab/results@1';
  readonly title: string;
  readonly xLabel: string;
  readonly yLabel: string;
  /** Set if the experiment chooses the scales of its figure. */
  readonly xScale?: Reproduction['xScale'];
  readonly yScale?: Reproduction['yScale'];
  /** The problem, the noise and the parameters, in words. */
  readonly setting: readonly string[];
  /** The measure at the initial point, if a bound above it would guarantee no progress. */
  readonly initial?: number | null;
  readonly curves: readonly CurveSummary[];
  readonly rows: readonly ResultRow[];
}

export interface MeasuredCurve extends Partial<CurveSummary>, Pick<ResultRow, 'problem' | 'noise' | 'runs'> {
  readonly name: string;
  readonly theorem: string;
  readonly points: readonly (Partial<CurvePoint> & {
    readonly x: number;
    readonly parameters?: Readonly<Record<string, number>>;
  })[];
}

type Heading = Omit<ResultTable, 'schema' | 'curves' | 'rows'> & Pick<ResultRow, 'variable' | 'measure' | 'seed'>;

const finite = (value: number | null | undefined): number | null => (Number.isFinite(value) ? value! : null);

export function tabulate({ variable, measure, seed, ...heading }: Heading, all: readonly MeasuredCurve[]): ResultTable {
  const names = new Set(all.flatMap(({ points }) => points.flatMap(({ parameters = {} }) => Object.keys(parameters))));
  const rows = all.flatMap(({ name, theorem, role = 'method', problem, noise, runs, points }) =>
    points.map(({ x, value, low, high, bound, parameters }): ResultRow => {
      const numbers = { value: finite(value), low: finite(low), high: finite(high), bound: finite(bound) };
      const row = { curve: name, theorem, role, variable, x, measure, ...numbers, problem, noise, runs, seed };
      const columns = [...names].map((symbol) => [symbol in row ? `${symbol}_` : symbol, finite(parameters?.[symbol])]);
      return { ...row, ...Object.fromEntries(columns) };
    }),
  );
  const curves = all.map((curve): CurveSummary => {
    const { name, theorem, role = 'method', status = 'measured', note = null, claim = null } = curve;
    const { value, bound } = curve.points.at(-1) ?? {};
    return {
      ...{ name, theorem, role, status, note, claim, variable },
      fitted: finite(curve.fitted),
      interval: finite(curve.interval),
      boundSlope: finite(curve.boundSlope),
      last: finite(value),
      slack: value && bound && value > 0 ? finite(bound / value) : null,
    };
  });
  return { schema: 'boundlab/results@1', ...heading, curves, rows };
}

/** The fields of a measured rate that its figure shows. */
export type ReproductionPlot = Pick<
  Reproduction,
  | 'title'
  | 'xLabel'
  | 'yLabel'
  | 'controls'
  | 'setting'
  | 'caveat'
  | 'fitted'
  | 'boundSlope'
  | 'points'
  | 'initial'
  | 'vacuous'
  | 'status'
  | 'data'
>;

/** Converts a measured rate with its controls. */
export function rateTable(rate: ReproductionPlot & Partial<Reproduction>, name = 'measured'): ResultTable {
  const { title, xLabel, yLabel, initial, data, variable = xLabel, seed = 1, runs = 1 } = rate;
  const { status, claim, fitted, interval, boundSlope } = rate;
  const common = {
    theorem: rate.id ?? title,
    problem: rate.problem?.[0]?.title ?? '',
    noise: rate.noise ?? 'none',
    runs,
  };
  const toPoints = (points: readonly { x: number; measured: number | null }[]) =>
    points.map(({ measured, ...point }) => ({ ...point, value: measured }));
  const notes = [rate.reason, rate.caveat, rate.vacuous && 'the bound is above the initial value'];
  const note = notes.filter(Boolean).join('; ') || null;
  const setting = [...rate.setting, ...(data ? [`Constants: ${data.constants}`] : [])];
  const hasOwnScales = status === 'separated' || rate.xScale !== undefined || rate.yScale !== undefined;
  const scales = hasOwnScales && { xScale: rate.xScale ?? 'log', yScale: rate.yScale ?? 'log' };
  const heading = {
    title,
    xLabel,
    yLabel,
    ...scales,
    setting,
    initial,
    variable,
    measure: rate.measure ?? yLabel,
    seed,
  };
  return tabulate(heading, [
    { ...common, name, status, note, claim, fitted, interval, boundSlope, points: toPoints(rate.points) },
    ...rate.controls.map((control) => ({
      ...common,
      ...control,
      role: 'control' as const,
      points: toPoints(control.points),
    })),
  ]);
}
