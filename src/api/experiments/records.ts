/** Exports every iteration of every run as a table, for CSV and Parquet files. */

import { rowScope } from '../../model/simulation/compare.js';
import { rowIndices } from '../../model/simulation/comparisonRecords.js';
import { floatField } from '../../model/simulation/prepareTestCase.js';
import type { Simulation } from '../../model/simulation/simulation.js';

/** A column with one number for each row of each run. It is null in the rows to which a claim does not apply. */
export interface RecordColumn {
  readonly name: string;
  readonly isInteger: boolean;
  readonly values: readonly (number | null)[];
}

/**
 * Returns the columns `run`, the indices of the row, the measured symbols, and left_i, right_i and ratio_i for each
 * claim i.
 */
export function recordsOf(simulation: Simulation): RecordColumn[] {
  const { claims } = simulation.underTest.theorem;
  const rows = Array.from({ length: simulation.runs }, (_, run) => {
    const sides = claims.map((claim) => simulation.inRun(claim, run));
    return simulation.observed(run).rows.map((measurements, position) => ({
      run,
      at: rowIndices(measurements, floatField),
      measured: rowScope({}, measurements, floatField),
      comparisons: sides.map((records) => records[position]?.comparison),
    }));
  }).flat();
  const indices = [...new Set(rows.flatMap(({ at }) => Object.keys(at)))];
  const symbols = [...new Set(rows.flatMap(({ measured }) => Object.keys(measured)))];
  return [
    { name: 'run', isInteger: true, values: rows.map(({ run }) => run) },
    ...indices.map((name) => ({ name, isInteger: true, values: rows.map(({ at }) => at[name] ?? null) })),
    ...symbols
      .filter((name) => !indices.includes(name))
      .map((name) => ({
        name,
        isInteger: false,
        values: rows.map(({ measured }) => (name in measured ? floatField.toNumber(measured[name]) : null)),
      })),
    ...claims.flatMap((_, i) =>
      (['left', 'right', 'ratio'] as const).map((side) => ({
        name: `${side}_${i}`,
        isInteger: false,
        values: rows.map(({ comparisons }) => comparisons[i]?.[side] ?? null),
      })),
    ),
  ];
}
