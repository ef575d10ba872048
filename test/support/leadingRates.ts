/** Selects the claims of the survey whose curves must meet the rules for a cell. */

import { type GridCell, listCells, listRates } from '../../src/api/survey/rows.ts';

/** Lists the upper bounds with a curve that lead their cell, or that follow a counterexample there. */
export function listLeadingRates(rows: readonly string[]): GridCell[] {
  const failures = listCells(rows).filter(({ order }) => order === 'can fail');
  const followsFailure = ({ method, setting }: GridCell): boolean =>
    failures.some((failure) => failure.method === method && failure.setting === setting);
  return listRates(rows).filter((cell) => cell.order !== 'can fail' && (cell.principal || followsFailure(cell)));
}
