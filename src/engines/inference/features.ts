/**
 * The features that `ask` may use in a fitted formula.
 *
 * A feature is a quantity that is computed from k and the parameters, and that enters the symbolic regression as one
 * more variable. For example, the worst case of gradient descent with short steps is 1/(4*s + 2), where the feature s
 * is the distance that the method travels on a linear function. Most features come from a run of the method on a
 * function of one variable. All values are for the normalization L = D = 1.
 */

import { BoundlabError, UnsupportedError } from '../../common/errors.ts';
import { COUNTER } from '../../language/ir/build.ts';
import { type Dimension, dimension, pure, sameDimension } from '../../language/ir/dimension.ts';
import { freeSymbols, leavesOf, soleSymbol } from '../../language/ir/formula.ts';
import type { Expr } from '../../language/ir/nodes.ts';
import { isOfRun } from '../../language/ir/time.ts';
import { isScalar } from '../../language/ir/traverse.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import { diagonalQuadratic } from '../../model/problems/functions/diagonalQuadratic.ts';
import { linear } from '../../model/problems/functions/linear.ts';
import { huberLink } from '../../model/problems/functions/links.ts';
import { separable } from '../../model/problems/functions/ridges.ts';
import { symbolText } from '../../model/simulation/text/describe.ts';
import { readClaim } from '../pep/query/readClaim.ts';
import { completed, type Symbols, valueIn } from '../pep/query/symbols.ts';
import { symbolDimensions } from '../testing/dimensions/units.ts';
import { cached } from './cache.ts';
import { argmaxOn, type LineProblem, position, runOnLine } from './oneDimensionalRuns.ts';
import type { Question } from './query.ts';
import { valuesAt } from './regression/trees.ts';
import type { SampleSpace } from './samplePoints.ts';
import { unitOf } from './units.ts';
import type { Observation } from './values.ts';

/** A quantity that is computed from the sampled variables. `at` returns its value after k iterations. */
export interface Feature {
  readonly name: string;
  /** Its description. It is missing if the theorem defines the symbol. */
  readonly description?: string;
  readonly unit: Dimension;
  /** For a sum over j < k: the general term, with k in the role of j. */
  readonly term?: Expr;
  /** Whether its value is found by a numerical maximization. The fit then tries to replace it by a short formula. */
  readonly isSearched?: true;
  /** Whether it hides the dependence on k, so that a formula cannot be extrapolated to longer horizons. */
  readonly isOpaque?: true;
  at(symbols: Symbols, k: number): number;
}

const LINEAR: LineProblem = { objective: linear([1]) };
const quadratic = (curvature: number): LineProblem => ({ objective: diagonalQuadratic([curvature]) });

/** Returns a quadratic with the most distant initial point that D and Delta allow. */
export const quadraticFromStart = (
  curvature: number,
  { D = Number.POSITIVE_INFINITY, Delta }: Symbols,
): LineProblem => ({
  ...quadratic(curvature),
  start: Math.min(D, Delta === undefined ? D : Math.sqrt((2 * Delta) / curvature)),
});

/** Returns the first of some names that the theorem does not use. */
export function freeName({ underTest, claim }: Question, names: readonly string[]): string {
  const { theorem } = underTest;
  const symbols = completed(readClaim(underTest, theorem.claims[claim]), 1, {});
  return [...names, `${names[0]}1`].find((name) => !(name in symbols) && !(name in theorem.definitions))!;
}

/** Yields the sets of features to try, the most useful first. All these features are dimensionless. */
export function* featureSets(question: Question, space: SampleSpace): Generator<readonly Feature[]> {
  const { underTest, claim } = question;
  const parsed = readClaim(underTest, underTest.theorem.claims[claim]);
  const symbols = completed(parsed, 1, {});
  const measured = parsed.measures.find(({ symbol }) => symbol === soleSymbol(parsed.claim.left));
  const { names: units } = space.units;
  const ones = Object.fromEntries(units.map((name) => [name, 1]));
  const feature = (names: readonly string[], description: string, at: Feature['at']): Feature => {
    const values = new Map<string, { value: number }>();
    return {
      name: freeName(question, names),
      description: units.length > 0 ? `${description}, where ${units.join(' = ')} = 1` : description,
      unit: pure,
      at: (given, k) => cached(values, [given, k], () => ({ value: at(space.scaled(given, ones), k) })).value,
    };
  };
  const end = (line: LineProblem, at: Symbols, k: number, of = position): number =>
    runOnLine(question, line, of, at, k)[0];

  // For the gap of the average iterate, or the average gap, the decrease of that measure replaces the distance.
  const isMean = measured && measured.symbol !== 'gap' && sameDimension(dimension(measured.dimension), dimension('F'));
  const distance = isMean
    ? feature(
        ['s', 'S'],
        `the decrease of ${symbolText(underTest.theorem, measured.symbol)} on a linear function with slope 1`,
        (at, k) => 1 - end(LINEAR, at, k, measured),
      )
    : feature(
        ['s', 'S'],
        'the distance that the method travels on a linear function with slope 1',
        (at, k) => 1 - end(LINEAR, at, k),
      );
  yield [distance];
  if (!('L' in symbols)) {
    const description =
      'max(1, m), where m starts at 0 and becomes (max(m, e) + e)^2/max(m, e) for each step length e on that function, last step first';
    yield [
      distance,
      feature(['m', 'R'], description, (at, k) =>
        Math.max(1, nonsmoothRecursion(runOnLine(question, LINEAR, position, at, k, upTo(k)))),
      ),
    ];
    return;
  }
  const steep = feature(['p', 'P'], 'the iterate on the quadratic with curvature L, started at 1', (at, k) =>
    end(quadratic(at.L), at, k),
  );
  const flat = feature(['q', 'Q'], 'the iterate on the quadratic with curvature mu, started at 1', (at, k) =>
    end(quadratic(at.mu), at, k),
  );
  // The worst case is often the larger of the errors on a steep and on a flat function.
  yield [steep, 'mu' in symbols ? flat : distance];
  if (!measured) return;

  const symbol = symbolText(underTest.theorem, measured.symbol);
  if (parsed.needs.some(({ property }) => property === 'quadratic')) {
    const curvature = feature(['c', 'C'], `the curvature of the quadratic on which ${symbol} is largest`, (at, k) =>
      argmaxOn((c) => end(quadraticFromStart(c, at), at, k, measured), at.mu ?? FLAT * at.L, at.L),
    );
    yield [{ ...curvature, isSearched: true }];
  }
  if ('D' in symbols && 'Delta' in symbols && !('mu' in symbols)) {
    const threshold = feature(
      ['t', 'tau'],
      `the slope of the Huber function on which ${symbol} is largest`,
      (at, k) => {
        // On a steeper function the initial gap would exceed Delta.
        const steepest = 1 - Math.sqrt(Math.max(0, 1 - 2 * at.Delta));
        return argmaxOn((t) => end({ objective: separable(huberLink(t), [1]) }, at, k, measured), FLAT, steepest);
      },
    );
    yield [distance, { ...threshold, isOpaque: true }];
  }
  if (!space.sizes.includes(VARIANCE)) return;
  const quiet = feature(['u', 'U'], `${symbol} on the quadratic with curvature L without noise`, (at, k) =>
    end(quadraticFromStart(at.L, at), at, k, measured),
  );
  const noisy = feature(['v', 'V'], 'the expected increase of that value under noise of variance 1', (at, k) =>
    end({ ...quadratic(at.L), start: 0, variance: 1 }, at, k, measured),
  );
  yield [quiet, noisy].map((feature) => ({ ...feature, isOpaque: true }));
}

/** The smallest curvature or slope that is tried, relative to the largest. */
const FLAT = 1e-6;
const VARIANCE = 'sigma2';

const upTo = (k: number): number[] => Array.from({ length: k + 1 }, (_, j) => j);

/**
 * Evaluates the backward recursion that gives the worst last iterate of a subgradient method from its step lengths.
 *
 * @see Zamani and Glineur (2023) for constant steps, and theorems/derivations/derivations.md for arbitrary ones.
 */
function nonsmoothRecursion(iterates: readonly number[]): number {
  const steps = iterates.slice(1).map((x, j) => iterates[j] - x);
  return steps.reduceRight((m, step) => (step > 0 ? (Math.max(m, step) + step) ** 2 / Math.max(m, step) : m), 0);
}

/** Returns the feature that sums a term over j < k. In the term, k has the role of j. */
export const sumOf = (name: string, term: Expr, space: SampleSpace): Feature => ({
  name,
  term,
  unit: pure,
  at(given, k) {
    const symbols = space.symbolsAt(given, k);
    const points = upTo(k - 1).map((j) => [j, ...Object.values(symbols)]);
    return valuesAt(term, ['k', ...Object.keys(symbols)], points).reduce((sum, value) => sum + value, 0);
  },
});

/** Returns the feature for a parameter that the theorem defines by a formula. */
export const parameterFeature = (name: string, space: SampleSpace): Feature => ({
  name,
  unit: space.unitOf(name),
  at: (given, k) => space.symbolsAt(given, k)[name],
});

/** Returns the features that the theorem names: computed parameters, definitions, and the sequences in its bound. */
export function theoremFeatures(question: Question, space: SampleSpace): Feature[] {
  const { variables, units } = space;
  const { underTest, claim, published } = question;
  const { theorem } = underTest;
  const original = theorem.claims[claim];
  const dimensions = symbolDimensions(underTest);
  const computed = Object.entries(theorem.parameters).flatMap(([name, rule]) =>
    rule.kind === 'formula' && freeSymbols(rule.formula).some((symbol) => variables.includes(symbol)) ? [name] : [],
  );
  const parameters = computed.map((name) => parameterFeature(name, space));
  const definitions = Object.keys(theorem.definitions).flatMap((name): Feature[] => {
    const formula = constantDefinition(theorem, name);
    return !formula || units.names.includes(name)
      ? []
      : [
          {
            name,
            unit: unitOf(dimensions[name]),
            at: (given, k) => valueIn(formula, completed(readClaim(underTest, original), k, given)),
          },
        ];
  });
  const used = published === undefined ? [] : freeSymbols(published);
  const sequences = theorem.measures
    .filter(({ symbol, expression }) => used.includes(symbol) && !expression)
    .map(
      (measure): Feature => ({
        name: measure.symbol,
        unit: dimension(measure.dimension),
        at: (given, k) => runOnLine(question, LINEAR, measure, given, k)[0],
      }),
    );
  return [...parameters, ...definitions, ...sequences].slice(0, MAX_THEOREM_FEATURES);
}

/** Returns the formula of a definition that is the same number in every iteration. */
function constantDefinition({ definitions, parse }: Theorem, name: string): Expr | undefined {
  const [{ target }] = definitions[name];
  if (target.op !== 'variable' || target.args.length > 0 || !isScalar(target)) return undefined;
  try {
    const formula = parse(name);
    return leavesOf(formula).some((use) => use.variable === COUNTER || isOfRun(use)) ? undefined : formula;
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

/** With more features at once, a formula may match by coincidence. */
const MAX_THEOREM_FEATURES = 2;

/** Tests whether all features have finite values at all observations. */
export function areFinite(all: readonly Feature[], observations: readonly Observation[]): boolean {
  try {
    return all.every(({ at }) =>
      observations.every((observation) => Number.isFinite(at(observation.at, observation.k))),
    );
  } catch (error) {
    if (error instanceof UnsupportedError || error instanceof BoundlabError) return false;
    throw error;
  }
}
