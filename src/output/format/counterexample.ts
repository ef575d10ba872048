/** Describes a counterexample as text: the problem instance, both sides of the claim, and the confirmation. */

import { Decimal } from 'decimal.js';
import { DIGITS, formatNumber, formatRows, formatValues, type LabeledRow } from '../../common/layout.ts';
import type { CaseDescription, Counterexample, Refuter } from '../../engines/testing/verdict/verdict.ts';
import { inUserSymbols, startText } from '../../language/print/notation.ts';
import { ownIteration, type Relation } from '../../model/definitions/claim.ts';
import { AXES } from '../../model/problems/assumption.ts';
import type { ComposedInstance } from '../../model/simulation/setup/testCase.ts';
import { formatData, formatFields, formatMatrix, isRecord } from './data.ts';

type Sides = Pick<Counterexample, 'measured' | 'bound'>;

/** Formats a counterexample under a heading such as 'Counterexample to claim 1'. */
export function counterexampleLines(heading: string, counterexample: Counterexample, refuter?: Refuter): string[] {
  const { instance, description, relation, at } = counterexample;
  return [
    `  ${heading}${atText(at, description)} (${confirmation(counterexample)})`,
    ...formatRows(
      [
        ...testCaseRows(instance, description),
        ...sideRows(counterexample, relation),
        recomputationRow(counterexample),
        ...searchRows(refuter),
        ['hint', ...(counterexample.hint ? [counterexample.hint] : [])],
      ],
      4,
    ),
  ];
}

const recomputationRow = ({ recomputed, notRecomputedBecause }: Counterexample): LabeledRow => [
  'mathjs',
  recomputed ? 'an independent evaluation gives the same values' : `not recomputed: ${notRecomputedBecause}`,
];

/** A counterexample that the random tests or a worst case give at once needs no such row. */
const searchRows = (refuter?: Refuter): LabeledRow[] =>
  refuter && refuter.stage !== 'random tests' && refuter.stage !== 'worst case (PEP)'
    ? [['found by', `the stage "${refuter.stage}", after ${refuter.work} s of counted work`]]
    : [];

/** Returns ' at k = 3', or '' for a claim that is not about an iteration. */
export function atText(
  at: Counterexample['at'],
  { notation, lead }: Pick<CaseDescription, 'notation' | 'lead'>,
): string {
  const own = at.k === undefined ? at : { ...at, k: ownIteration({ lead }, at.k) };
  return Object.keys(at).length > 0 ? ` at ${formatValues(inUserSymbols(own, notation))}` : '';
}

/** Splits a left side such as 'mean 0.51', 'frequency 0.2' or 'probability 0.25' into the statistic and its value. */
function splitStatistic(measured: string): { statistic?: string; value: string } {
  const [, statistic, value = measured] = /^(mean|frequency|probability) (?:beyond )?(.*)$/.exec(measured) ?? [];
  return { statistic, value };
}

function confirmation({ measured, digits, arithmetic }: Counterexample): string {
  const { statistic } = splitStatistic(measured);
  if (statistic && statistic !== 'probability')
    return `statistical test, confirmed with new seeds${arithmetic ? ` and ${digits} digits` : ', in float64 only'}`;
  return arithmetic ? `confirmed with ${digits} digits and ${arithmetic} arithmetic` : 'computed in float64 only';
}

/** One row for each component of the problem, then the constants and the parameters. */
export function testCaseRows(instance: unknown, description: CaseDescription): LabeledRow[] {
  const {
    titles,
    formula,
    formulaData,
    initialPoint,
    shape,
    trainingSets,
    points = {},
    sequences = {},
    constants,
    parameters,
    notation,
  } = description;
  const components = instance as ComposedInstance;
  const symbols: Record<string, unknown> = { ...constants, ...parameters };
  // The initial point and the theorem's symbols have rows of their own.
  const hasOwnRow = (name: string, value: unknown): boolean =>
    name === 'start' ? initialPoint !== undefined && !formula?.includes(name) : symbols[name] === value;
  const fieldsOf = (data: unknown): string[] => {
    if (!isRecord(data)) return data === undefined ? [] : [formatData(data)];
    return formatFields(Object.entries(data).filter(([name, value]) => !hasOwnRow(name, value)));
  };
  const values = (all: Record<string, number>): string[] => (Object.keys(all).length > 0 ? [formatValues(all)] : []);
  const formatPoints = (all: readonly (readonly [name: string, value: unknown])[]): string[] =>
    shape ? all.flatMap(([name, value]) => formatMatrix(name, value, shape)) : formatFields(all);
  const componentRows = AXES.flatMap((axis): LabeledRow[] => {
    const component = components[axis];
    if (!component) return [];
    const size = shape ? `${shape.join(' x ')} matrices` : initialPoint && `dimension ${initialPoint.length}`;
    const dimension = axis === 'objective' && size ? `, ${size}` : '';
    return [
      [
        axis === 'objective' && trainingSets ? 'population' : axis,
        `${titles[axis]}${dimension}`,
        ...(axis === 'objective' && formula ? [formula] : []),
        ...fieldsOf((axis === 'objective' && formulaData) || component.instance),
        ...(axis === 'objective' && components.offset ? [`with ${formatNumber(components.offset)} added to f`] : []),
      ],
    ];
  });
  // The initial point of a lemma is one of its points.
  const hasStart = initialPoint && !Object.hasOwn(points, notation?.iterate ?? 'x');
  return [
    ...componentRows,
    ['training', ...(trainingSets ?? [])],
    // The data of a system of indexed equations is only the source of its arbitrary values.
    ['data', ...(notation?.count ? [] : fieldsOf(components.own))],
    ['start', ...(hasStart ? formatPoints([[startText(notation), initialPoint]]) : [])],
    ['points', ...formatPoints(Object.entries(points))],
    ['constants', ...values(constants)],
    ['parameters', ...values(parameters), ...Object.entries(sequences).map(([term, text]) => `${term} = ${text}`)],
  ];
}

/** Both sides of a claim, and by how much it is violated, if it is. */
export function sideRows({ measured, bound }: Sides, relation: Relation, isViolated = true): LabeledRow[] {
  if (relation === '<=>')
    return [
      ['left side', String(Number(measured) !== 0)],
      ['right side', String(Number(bound) !== 0)],
    ];
  const { statistic, value } = splitStatistic(measured);
  const { measured: left, bound: right } = sidesText({ measured: value, bound });
  if (statistic === 'frequency' || statistic === 'probability')
    return [
      ['observed', `the event fails with ${statistic} ${left}`],
      ['claimed', `it fails with probability at most ${right}`],
    ];
  if (measured === 'NaN' && isViolated)
    return [
      ['left side', 'none: the iterates are NaN, overflow, or are outside the feasible set'],
      ['right side', right],
    ];
  const excess = isViolated ? excessText(new Decimal(value), new Decimal(bound), relation) : undefined;
  return [
    ['left side', statistic ? `${left} (sample mean)` : left],
    ['right side', excess ? `${right} (${excess})` : right],
  ];
}

function excessText(left: Decimal, right: Decimal, relation: Relation): string | undefined {
  if (!left.isFinite() || !right.isFinite()) return undefined;
  const difference = left.minus(right).abs();
  if (relation === '=') return `the sides differ by ${formatDecimal(difference, 3)}`;
  const verb = relation === '<=' ? 'exceeded' : 'the left side falls short';
  if (right.lte(0) || left.lte(0)) return `${verb} by ${formatDecimal(difference, 3)}`;
  const factor = Decimal.max(left, right).div(Decimal.min(left, right));
  if (factor.gte(10)) return `${verb} by a factor of ${formatDecimal(factor, 3)}`;
  return `${verb} by ${formatDecimal(difference.div(right).times(100), 3)}%`;
}

/** Like `formatNumber`, for values that may be beyond the range or the precision of float64. */
function formatDecimal(x: Decimal, digits: number): string {
  if (!x.isFinite()) return formatNumber(x.toNumber());
  const rounded = x.toSignificantDigits(digits);
  const isExtreme = !rounded.isZero() && (rounded.e < -4 || rounded.e >= DIGITS);
  return isExtreme ? rounded.toExponential().replace('e+', 'e') : rounded.toFixed();
}

/** Rounds both sides to 6 significant digits, or to as many as it takes to tell them apart. */
export function sidesText({ measured, bound }: Sides): Sides {
  const { statistic, value } = splitStatistic(measured);
  if (statistic === 'probability') {
    const sides = sidesText({ measured: value, bound });
    return { ...sides, measured: `${statistic} ${sides.measured}` };
  }
  if (statistic) return { measured, bound: formatNumber(Number(bound)) };
  const left = new Decimal(measured);
  const right = new Decimal(bound);
  const differ = left.isFinite() && right.isFinite() && !left.eq(right);
  let digits = DIGITS;
  while (differ && formatDecimal(left, digits) === formatDecimal(right, digits)) digits++;
  return { measured: formatDecimal(left, digits), bound: formatDecimal(right, digits) };
}
