/** Lists what the files of the survey's rows contain. It parses no theorem, so that each thread reads only its own. */

import { surveyRows } from '../../../scenarios/survey/index.generated.js';
import { InstanceError } from '../../common/errors.js';
import { SETTINGS, type SurveyPosition, type SurveySetting } from '../../model/definitions/surveyPosition.js';
import type { Finding, NetworkSize, SurveyCell } from '../../model/reader/surveyRow.js';

export { surveyRows };

const ROWS = Object.keys(surveyRows).sort((a, b) => surveyRows[a].rank - surveyRows[b].rank);

export const isMethodRow = (row: string): boolean => 'cells' in surveyRows[row];

export const rowOf = (position: { readonly method: string } | { readonly topic: string }): string =>
  'method' in position ? position.method : position.topic;

/** Identifies a claim in a cell or a topic. */
export function surveyKey(position: SurveyPosition): string {
  const place = 'topic' in position ? [position.topic] : [position.method, position.setting];
  return [...place, position.id, position.claim ?? []].flat().join(':');
}

/**
 * Returns the keys of the named rows in the order of the survey. Without a name, it returns all.
 *
 * @throws {@link InstanceError} if a name is neither a method nor a topic.
 */
export function selectRows(names: readonly string[]): string[] {
  const keys = names.map((name) => name.toLowerCase());
  const unknown = keys.find((key) => !ROWS.includes(key));
  if (unknown !== undefined)
    throw new InstanceError({
      where: 'survey',
      problem: `unknown method or topic "${unknown}"`,
      advice: `Choose from ${ROWS.join(', ')}.`,
    });
  return ROWS.filter((row) => keys.length === 0 || keys.includes(row));
}

export interface GridCell extends SurveyCell {
  readonly method: string;
  readonly setting: SurveySetting;
}

/** Lists the cells that have a theorem, row by row. */
export function listCells(rows: readonly string[] = ROWS): GridCell[] {
  const settings = Object.keys(SETTINGS) as SurveySetting[];
  return rows.flatMap((method) => {
    const row = surveyRows[method];
    return settings.flatMap((setting) => {
      const cell = 'cells' in row && row.cells[setting];
      return cell ? { method, setting, ...cell } : [];
    });
  });
}

export function principalPosition({ theorem, rate: _, ...cell }: GridCell): SurveyPosition {
  return { ...cell, id: theorem, principal: true };
}

/** Lists the claims of some rows. In each row, the principal claims come first. */
export function listPositions(rows: readonly string[] = ROWS): SurveyPosition[] {
  return rows.flatMap((key): SurveyPosition[] => {
    const row = surveyRows[key];
    if ('theorems' in row) return row.theorems.map(({ theorem, ...entry }) => ({ topic: key, ...entry, id: theorem }));
    const others = (row.otherTheorems ?? []).map(({ theorem, ...entry }) => ({ method: key, ...entry, id: theorem }));
    return [...listCells([key]).map(principalPosition), ...others];
  });
}

export function listFindings(row: string, { width = 64, depth = 32 }: Partial<NetworkSize> = {}): Finding[] {
  const { findings = [] } = surveyRows[row];
  return findings.map((finding) => (typeof finding === 'function' ? finding({ width, depth }) : finding));
}
