/** Exports every iteration of every run as a table, for CSV and Parquet files. */

import type { Row } from '../../engines/reproduce/record/recordCurve.ts';
import { rowIndices } from '../../model/simulation/compare/comparisonRecords.ts';
import { rowScope } from '../../model/simulation/run/rowScope.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { Recording } from './recordTestCase.ts';
import { sidesOf } from './summarizeRows.ts';

/** A column with one number for each row of each run. It is null in the rows to which a claim does not apply. */
export interface RecordColumn {
  readonly name: string;
  readonly isInteger: boolean;
  readonly values: readonly (number | null)[];
}

const SIDES = ['left', 'right', 'ratio'] as const;

/**
 * Returns the columns `run`, the indices of the row, the measured symbols, and left_i, right_i and ratio_i for each
 * claim i.
 */
export function recordsOf({ underTest, runsOf }: Recording): RecordColumn[] {
  const byClaim = underTest.theorem.claims.map(runsOf);
  const cellsOf = (row: Row, claim: number) =>
    SIDES.map((side) => [`${side}_${claim}`, row.applies ? sidesOf(row)[side] : undefined]);
  const rows = byClaim[0].flatMap((ofRun, run) =>
    ofRun.map(({ measurements }, position) => ({
      indices: { run, ...rowIndices(measurements, floatField) },
      measured: rowScope({}, measurements, floatField),
      sides: Object.fromEntries(byClaim.flatMap((ofClaim, i) => cellsOf(ofClaim[run][position], i))),
    })),
  );
  const namesIn = (part: keyof (typeof rows)[number]): string[] => rows.flatMap((row) => Object.keys(row[part]));
  const indices = new Set(namesIn('indices'));
  const cells = rows.map((row) => ({ ...row.measured, ...row.indices, ...row.sides }));
  const names = [...new Set([...indices, ...namesIn('measured'), ...namesIn('sides')])];
  return names.map((name) => ({ name, isInteger: indices.has(name), values: cells.map((row) => row[name] ?? null) }));
}
