/**
 * Describes the result for a claim with an unspecified constant C, such as `gap = O(L*D^2/k)`.
 *
 * A "profile" lists the smallest C that the runs allow, while one quantity such as k or the dimension grows. The claim
 * is supported if C levels off in every profile.
 */

import { maxOf } from '../../common/arrays.ts';
import { COLUMNS, formatCount, formatNumber, type LabeledRow } from '../../common/layout.ts';
import type { OrderProfile, OrderResult } from '../../engines/testing/verdict/verdict.ts';

/** The columns that the labels of the rows and their indentation may take. */
const LABEL_WIDTH = 22;

const formatConstant = (constant: number): string => (constant >= 1e300 ? 'infinity' : formatNumber(constant, 3));

/** States the constant in a few words. */
export function orderSummary({ status, constant, growth }: OrderResult): string {
  if (growth) return `the constant GROWS along ${growth.direction}`;
  return status === 'bounded' ? `bounded, C >= ${formatConstant(constant)}` : status.toUpperCase();
}

/** Formats the constant, what it may depend on, its growth, and its values along the most informative direction. */
export function orderRows(order: OrderResult): LabeledRow[] {
  const { status, constant, dependsOn, attained, growth, profiles } = order;
  const profile = mainProfile(order);
  if (status === 'violated' || !profile) return [];
  const scope =
    dependsOn.length > 0
      ? `it may depend on ${dependsOn.join(', ')}`
      : 'it is the same for all problems and parameters';
  const tightness = attained
    ? 'some problem attains the bound up to a constant'
    : 'no problem was found that attains the bound';
  const largest = new Map<string, number>();
  for (const { variable, points } of profiles)
    largest.set(variable, Math.max(largest.get(variable) ?? 0, points.at(-1)!.size));
  return [
    ['Constant', `C >= ${formatConstant(constant)}; ${scope}`, ...(attained === undefined ? [] : [tightness])],
    ['Growth', ...(growth ? growthLines(growth) : [])],
    ['Tested up to', [...largest].map(([variable, size]) => `${variable} = ${formatCount(size)}`).join('; ')],
    ['Profile', ...profileTable(profile).map((verbatim) => ({ verbatim }))],
  ];
}

function growthLines({ direction, missingFactors, problem }: NonNullable<OrderResult['growth']>): string[] {
  const factors = missingFactors.length > 0 ? `; the bound seems to miss a factor ${missingFactors.join(' or ')}` : '';
  return [`C grows with ${direction}${factors}`, `problem: ${problem}`];
}

/** The profile that decides the result, or the first one with the largest constant. */
function mainProfile({ profiles }: OrderResult): OrderProfile | undefined {
  const decisive = profiles.find(({ trend }) => trend === 'grows') ?? profiles.find(({ trend }) => trend === 'rising');
  const ofFirst = profiles.filter(({ variable }) => variable === profiles[0].variable);
  return decisive ?? ofFirst.sort((a, b) => b.points.at(-1)!.constant - a.points.at(-1)!.constant)[0];
}

function profileTable({ variable, points }: OrderProfile): string[] {
  const columns = points.map(({ size, constant }) => [
    formatNumber(size, size < 1e6 ? 6 : 3),
    formatConstant(constant),
  ]);
  const widthOf = (column: readonly string[]): number => maxOf(column.map(({ length }) => length)) + 2;
  const table = (): string[][] => [[variable, 'C'], ...columns];
  while (table().reduce((sum, column) => sum + widthOf(column), 0) > COLUMNS - LABEL_WIDTH) columns.shift();
  return [0, 1].map((row) =>
    table()
      .map((column) => column[row].padEnd(widthOf(column)))
      .join('')
      .trimEnd(),
  );
}
