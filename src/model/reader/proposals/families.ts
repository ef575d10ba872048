/**
 * Families of formulas, from which tests draw the symbols that no range can give: sequences, and bounds on a quantity
 * of the problem. Their parameters have a dot in their names, which no symbol of a theorem has.
 */

import { parseFormula } from '../../../language/check/formula.ts';
import { apply, conditional, NOW } from '../../../language/ir/build.ts';
import { mapLeaves, operation, symbolic } from '../../../language/ir/formula.ts';
import type { Limit, Trend } from '../../../language/ir/inequalities.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { userName } from '../../../language/ir/symbols.ts';
import { isLiteral, plus } from '../../../language/ir/traverse.ts';

export interface ProposedFamily {
  /** The value of the symbol, in iteration k if it is a sequence. */
  readonly formula: Expr;
  /** The range of each parameter of the family. Tests draw from `testRanges` instead, if it has an entry. */
  readonly ranges: Readonly<Record<string, string>>;
  readonly testRanges: Readonly<Record<string, string>>;
}

export interface Ends {
  readonly lower?: Limit;
  readonly upper?: Limit;
}

/** Tests draw the R of `|x_0 - x*| <= R` as a multiple of that distance, so that R keeps its unit. */
export function multiplesOf(symbol: string, { value, isStrict }: Limit): ProposedFamily {
  const ratio = `${userName(symbol)}.ratio`;
  const from = isStrict ? '(1' : '[1';
  return {
    formula: apply('multiply', [symbolic(ratio), value]),
    ranges: { [ratio]: `${from}, inf)` },
    testRanges: { [ratio]: `${from}, 4]` },
  };
}

/**
 * Shapes with values in (0, 1], in the iteration n = k + 1: a power with a sudden drop, then also jitter and one peak.
 */
const FALLING = {
  text: 'n^(-decay)*(1 if n <= milestone else drop)',
  ranges: { decay: '[0, 1]', drop: '(0, 1]', milestone: '1..40' },
};
const IRREGULAR = {
  text: `1 if n = peak else level*${FALLING.text}*(1 - jitter*sin(phase*n^2)^2)`,
  ranges: { ...FALLING.ranges, level: '(0, 1]', jitter: '[0, 1)', phase: '[0, 3]', peak: '1..40' },
};

/** Returns the parameters with which the shape of a sequence is 1 in every iteration. */
export function constantShape(name: string): Record<string, number> {
  const values = { level: 1, decay: 0, drop: 1, milestone: 1, jitter: 0, phase: 0, peak: 1 };
  return Object.fromEntries(Object.entries(values).map(([parameter, value]) => [`${name}.${parameter}`, value]));
}

export interface SequenceLimits {
  readonly ends: Ends;
  /** Narrower limits that apply only in some iterations. */
  readonly partial?: { readonly when: Expr; readonly ends: Ends };
  readonly trend?: Trend;
  readonly isInteger: boolean;
  /** The test range of the scale, if the sequence has no upper limit. */
  readonly testRange?: string;
}

/**
 * Returns a family of sequences that respect the limits, and are monotone if there is a `trend`. The distance of a term
 * from one limit, its height, is a multiple of a shape or of its reciprocal.
 */
export function sequencesWithin(
  symbol: string,
  { ends, partial, trend, isInteger, testRange }: SequenceLimits,
): ProposedFamily {
  const ranges: Record<string, string> = {};
  /** Declares a parameter of the family, and returns its symbol. */
  const parameter = (name: string, range: string): Expr => {
    ranges[`${userName(symbol)}.${name}`] = range;
    return symbolic(`${userName(symbol)}.${name}`);
  };
  const { text, ranges: shapeRanges } = trend ? FALLING : IRREGULAR;
  const shape = (): Expr => {
    const values = new Map(Object.entries(shapeRanges).map(([name, range]) => [name, parameter(name, range)]));
    // The only symbol that is not a parameter is n, which becomes k + 1.
    return mapLeaves(parseFormula(text), ({ variable }) => values.get(variable.name) ?? plus(NOW, 1));
  };
  const rises = trend === 'increasing' || trend === 'nondecreasing';
  const above = (start: Expr, height: Expr): Expr => (isLiteral(start, 0) ? height : operation('add', start, height));
  const within = ({ lower, upper }: Ends): Expr => {
    if (lower && upper) {
      const width = isLiteral(lower.value, 0) ? upper.value : operation('subtract', upper.value, lower.value);
      const initialEnd = rises ? lower : upper;
      const fraction = parameter('fraction', initialEnd.isStrict ? '(0, 1)' : '(0, 1]');
      const height = operation('multiply', operation('multiply', width, fraction), shape());
      return rises ? operation('subtract', upper.value, height) : above(lower.value, height);
    }
    const movesAwayFromLimit = upper ? !rises : rises;
    const grows = trend !== undefined && movesAwayFromLimit;
    const height = operation(grows ? 'divide' : 'multiply', parameter('scale', '(0, inf)'), shape());
    if (upper) return operation('subtract', upper.value, height);
    return above(lower?.value ?? parameter('offset', '(-inf, inf)'), height);
  };
  const term = partial ? conditional(partial.when, within(partial.ends), within(ends)) : within(ends);
  const scale = `${userName(symbol)}.scale`;
  return {
    formula: isInteger ? operation('floor', term) : term,
    ranges,
    testRanges: testRange && scale in ranges ? { [scale]: testRange } : {},
  };
}
