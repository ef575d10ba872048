/** Converts a measured rate to the table that `run` and `reproduce` return. */

import type { Reproduction } from '../../engines/reproduce/reproduction.js';
import { type ResultTable, tabulate } from '../../engines/reproduce/resultTable.js';

/** The fields of a measured rate that its figure shows. */
export type ReproductionPlot = Pick<
  Reproduction,
  | 'title'
  | 'xLabel'
  | 'xScale'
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

/** Lists what a reader must know before relying on a measured rate. */
export const rateCaveats = ({ caveat, vacuous }: Pick<ReproductionPlot, 'caveat' | 'vacuous'>): string[] => [
  ...(caveat ? [caveat] : []),
  ...(vacuous ? ['the bound is above the initial value'] : []),
];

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
  const notes = [rate.reason, ...rateCaveats(rate)];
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
