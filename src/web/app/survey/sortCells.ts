/** Sorts the cells of the grid by what they show. Only cells that passed are counted. */

import { CLASS_COLUMNS, COLUMNS, type GridRow, type GridTheorem, shownTheorems } from '../../../output/plots/cell.ts';
import { numberText } from '../figure/scale.ts';
import { listOf, upper } from '../phrases.ts';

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

const SETTINGS = Object.values(COLUMNS).map(({ name }) => (name === 'PL' ? name : name.toLowerCase()));

const hasPassed = ({ evidence }: GridTheorem): boolean => evidence !== 'failed' && evidence !== 'inconclusive';

const firstOfEachMethod = (cells: readonly PlacedTheorem[]): PlacedTheorem[] =>
  cells.filter((cell) => cell === cells.find(({ method }) => method === cell.method));

/** Tests whether a cell is about convergence on a class of losses, and not about generalization or scaling. */
const isOnClass = ({ setting }: PlacedTheorem): boolean => SETTINGS.indexOf(setting) < CLASS_COLUMNS.length;

const placeTheorems = (row: GridRow): PlacedTheorem[] =>
  shownTheorems(row).flatMap((theorem, i) => (theorem ? { method: row.name, setting: SETTINGS[i], theorem } : []));

export function conclusionsOf(rows: readonly GridRow[]) {
  const cells = rows.flatMap(placeTheorems).filter(({ theorem }) => theorem.rate && hasPassed(theorem));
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
    failing: firstOfEachMethod(
      cells.filter(isOnClass).filter(({ theorem }) => theorem.rate!.boundLabel === 'lower bound'),
    ),
  };
}

/** Groups the classes that have the same text, as in { losses: 'convex and PL losses', text: 'is loose' }. */
function byClass(cells: readonly PlacedTheorem[], textOf: (cell: PlacedTheorem) => string) {
  return [...new Set(cells.map(textOf))].map((text) => {
    const classes = cells.filter((cell) => textOf(cell) === text).map(({ setting }) => setting);
    return { losses: `${listOf(classes).join('')} losses`, text };
  });
}

function describeGuarantee({ theorem }: PlacedTheorem): string {
  const { order, variant } = theorem;
  const claim = order === 'can fail' ? 'the method can fail' : `the guarantee is <span class="order">${order}</span>`;
  const remarks = [variant, hasPassed(theorem) ? undefined : `${theorem.evidence} in this run`].filter(Boolean);
  return remarks.length > 0 ? `${claim} (${remarks.join(', ')})` : claim;
}

function describeDistance(cell: PlacedTheorem): string {
  const { loose, vacuousInRun, iterationFactor } = cell.theorem.rate!;
  if (vacuousInRun) return 'is vacuous';
  if (loose) return 'is loose';
  if (iterationFactor !== undefined)
    return iterationFactor > 1 ? `needs ${iterationFactor} times the measured iterations` : 'has the measured rate';
  return slackOf(cell) <= NEARLY_ATTAINED
    ? `ends within a factor ${NEARLY_ATTAINED} of the curve`
    : `ends ${numberText(slackOf(cell), 2)} times above the curve`;
}

/**
 * Says in two sentences of HTML what is guaranteed for a method on the classes of losses, and how close its runs come.
 */
export function summarizeRow(row: GridRow): string[] {
  const placed = placeTheorems(row).filter(isOnClass);
  const measured = placed.filter(({ theorem }) => theorem.rate && !theorem.rate.boundLabel && hasPassed(theorem));
  const guarantees = byClass(placed, describeGuarantee).map(({ losses, text }) => `for ${losses}, ${text}`);
  const distances = byClass(measured, describeDistance).map(
    ({ losses, text }, i) => `${i === 0 ? 'the bound' : 'the one'} for ${losses} ${text}`,
  );
  return [
    `${upper(guarantees.join('; '))}.`,
    distances.length > 0 ? `In our runs, ${listOf(distances).join('')}.` : 'No run is drawn under an upper bound.',
  ];
}
