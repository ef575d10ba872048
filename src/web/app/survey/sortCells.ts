/** Sorts the cells of the grid by what they show. Only cells that passed are counted. */

import { COLUMNS, type GridRow, type GridTheorem } from '../../../output/plots/cell.js';

/** A bound is nearly attained if it ends at most this many times above its curve. */
export const NEARLY_ATTAINED = 2;

export interface PlacedTheorem {
  readonly method: string;
  readonly setting: string;
  readonly theorem: GridTheorem;
}

/** The factor between the ends of the bound and of the curve. A sampled mean can end slightly above a tight bound. */
function slackOf({ theorem }: PlacedTheorem): number {
  const { measured, bound } = theorem.rate!.points.at(-1)!;
  const ratio = Math.abs(bound! / measured!);
  return Math.max(ratio, 1 / ratio);
}

const firstOfEachMethod = (cells: readonly PlacedTheorem[]): PlacedTheorem[] =>
  cells.filter((cell) => cell === cells.find(({ method }) => method === cell.method));

export function conclusionsOf(rows: readonly GridRow[]) {
  const settings = Object.values(COLUMNS).map(({ name }) => (name === 'PL' ? name : name.toLowerCase()));
  const cells = rows
    .flatMap(({ name, cells }) => cells.map(([theorem], i) => ({ method: name, setting: settings[i], theorem })))
    .filter(({ theorem }) => theorem?.rate && theorem.evidence !== 'failed' && theorem.evidence !== 'inconclusive');
  const bounds = cells.filter(({ theorem }) => !theorem.rate!.boundLabel).sort((a, b) => slackOf(a) - slackOf(b));
  const isLoose = ({ theorem }: PlacedTheorem): boolean => theorem.rate!.loose !== undefined;
  const gains = cells.filter(({ theorem }) => theorem.improvesOn && theorem.evidence === 'proved');
  return {
    count: bounds.length,
    /** The closest comes first. */
    attained: bounds.filter((cell) => slackOf(cell) <= NEARLY_ATTAINED && !isLoose(cell)),
    /** The farthest comes first. */
    loose: bounds.filter(isLoose).reverse(),
    provedGains: firstOfEachMethod(gains),
    failing: firstOfEachMethod(cells.filter(({ theorem }) => theorem.rate!.boundLabel === 'lower bound')),
  };
}
