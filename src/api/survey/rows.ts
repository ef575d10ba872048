/** Lists what the files of the survey's rows contain. It parses no theorem, so that each thread reads only its own. */

import { surveyRows } from '../../../scenarios/survey/index.generated.ts';
import { InstanceError } from '../../common/errors.ts';
import { SETTINGS, type SurveyPosition, type SurveySetting } from '../../model/definitions/surveyPosition.ts';
import type { Finding, MethodRow, NetworkSize, SurveyCell } from '../../model/reader/fields/surveyRow.ts';

export { surveyRows };

const ROWS = Object.keys(surveyRows).sort((a, b) => surveyRows[a].rank - surveyRows[b].rank);

/** Returns the rows that a run shows. The quick run, or first look, omits some. */
export const shownRows = (rows: readonly string[], quick = false): string[] =>
  rows.filter((row) => !quick || !surveyRows[row].fullRunOnly);

/** Tests whether the first look includes a claim. */
export const isInFirstLook = (claim: SurveyPosition | GridCell): boolean =>
  !claim.fullRunOnly && !('implied' in claim) && !surveyRows[rowOf(claim)].fullRunOnly;

export const isMethodRow = (row: string): boolean => 'cells' in surveyRows[row];

export const rowOf = (position: { readonly method: string } | { readonly topic: string }): string =>
  'method' in position ? position.method : position.topic;

/** Identifies a claim in a cell or a topic. */
export function surveyKey(position: SurveyPosition): string {
  const place = 'topic' in position ? [position.topic] : [position.method, position.setting];
  return [...place, position.id, position.claim ?? []].flat().join(':');
}

const wordsOf = (name: string): string => String(name.toLowerCase().match(/[\p{L}\p{N}]+/gu));

/** Returns the key of the row with this key or printed name, such as 'SVRG, SAGA'. Case and punctuation are ignored. */
export const findRow = (name: string): string | undefined =>
  ROWS.find((row) => [row, surveyRows[row].name].map(wordsOf).includes(wordsOf(name)));

/**
 * Returns the keys of the named rows in the order of the survey. Without a name, it returns all.
 *
 * @throws {@link InstanceError} if a name is neither a method nor a topic.
 */
export function selectRows(names: readonly string[]): string[] {
  const keys = names.map((name) => findRow(name) ?? name);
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
  /** Marks the one claim that the cell shows. */
  readonly principal?: true;
}

/** Lists the claims of some methods, row by row. In each row, the principal claims come first. */
function listCellClaims(rows: readonly string[]): GridCell[] {
  const settings = Object.keys(SETTINGS) as SurveySetting[];
  return rows.filter(isMethodRow).flatMap((method) => {
    const { cells, otherTheorems = [] } = surveyRows[method] as MethodRow;
    const principal = settings.flatMap((setting) =>
      cells[setting] ? { setting, ...cells[setting], principal: true as const } : [],
    );
    return [...principal, ...otherTheorems].map((claim) => ({ method, ...claim }));
  });
}

/** Lists the principal claim of each cell that has a theorem. */
export const listCells = (rows: readonly string[] = ROWS): GridCell[] =>
  listCellClaims(rows).filter(({ principal }) => principal);

/** Lists the claims that have an experiment. */
export const listRates = (rows: readonly string[] = ROWS): GridCell[] =>
  listCellClaims(rows).filter(({ rate }) => rate);

export const cellPosition = ({ theorem, rate: _rate, rateName: _name, ...cell }: GridCell): SurveyPosition => ({
  ...cell,
  id: theorem,
});

/** Lists the claims of some methods and topics, or those of their first look. */
export function listPositions(rows: readonly string[] = ROWS, quick = false): SurveyPosition[] {
  const positions = rows.flatMap((key): SurveyPosition[] => {
    const row = surveyRows[key];
    if ('theorems' in row) return row.theorems.map(({ theorem, ...entry }) => ({ topic: key, ...entry, id: theorem }));
    return listCellClaims([key]).map(cellPosition);
  });
  return quick ? positions.filter(isInFirstLook) : positions;
}

export function listFindings(row: string, { width = 64, depth = 32 }: Partial<NetworkSize> = {}): Finding[] {
  const { findings = [] } = surveyRows[row];
  return findings.map((finding) => (typeof finding === 'function' ? finding({ width, depth }) : finding));
}
