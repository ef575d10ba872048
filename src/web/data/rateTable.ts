/**
 * Builds the report's table of the best known guarantee for each function class, horizon (number of iterations),
 * condition number kappa and noise level sigma.
 *
 * A candidate, of type `BoundOfClass`, is a claim that bounds the optimality gap or the gradient norm, together with
 * the assumptions that it needs. It is evaluated with normalized constants (`units`), and tuned: its free parameters
 * are chosen to minimize the bound. Each cell shows the smallest tuned value, and a lower bound that matches it, if
 * there is one.
 */

import { areasOf, DISTRIBUTED, familyOf } from '../../api/catalog/areas.js';
import { mathml } from '../../common/mathml.js';
import { freeSymbols, soleSymbol } from '../../language/ir/formula.js';
import type { Expr } from '../../language/ir/nodes.js';
import { conjuncts } from '../../language/ir/traverse.js';
import { requirement } from '../../problems/assumption.js';
import {
  type BoundOfClass,
  boundTuner,
  formulasIn,
  freeParameterCount,
  impliedFacts,
  isNoisy,
  type UnitValues,
} from './compared.js';
import type { Known, KnownBest, KnownBound, KnownCell, KnownClass, KnownLimit } from './data.js';
import type { ReportInput } from './input.js';
import { type LowerBound, lowerBounds } from './limits.js';
import { prose } from './prose.js';
import { tunedBound } from './tuned.js';
import { isOfRounding } from './typeset.js';

/**
 * The horizons of the table. The constants are L = G = 1, the initial gap Delta = 1, and the initial distance D =
 * sqrt(2), which is the smallest that allows this gap.
 */
const STEPS: readonly number[] = [10, 30, 100, 300, 1000, 3000, 10_000];
const CONDITIONS: readonly number[] = [10, 100, 1000, 10_000];
const NOISES: readonly number[] = [0.01, 0.1, 1];

const GAPS: readonly string[] = ['gap', 'bestGap', 'avgGap', 'meanGap', 'weightedGap'];
const GRADIENT_NORMS: readonly string[] = ['gradSquared', 'leastGradSquared', 'meanGradSquared'];

/**
 * A function class: the assumptions on f (`facts`), those on stochastic gradients (`noise`), and the symbols of the
 * quantities whose bounds are compared (`measures`).
 */
interface Row {
  readonly facts: readonly string[];
  readonly noise: readonly string[];
  readonly measures: readonly string[];
}

const NOISE = ['unbiased', 'bounded-variance'];
const SMOOTH = ['smooth', 'bounded-below', 'minimizer'];

const ROWS: Readonly<Record<KnownClass, Row>> = {
  kinks: {
    facts: ['convex', 'lipschitz', 'bounded-below', 'minimizer'],
    noise: ['unbiased', 'bounded-second-moment'],
    measures: GAPS,
  },
  convex: { facts: [...SMOOTH, 'convex'], noise: NOISE, measures: GAPS },
  strong: { facts: [...SMOOTH, 'strongly-convex'], noise: NOISE, measures: GAPS },
  pl: { facts: [...SMOOTH, 'pl'], noise: NOISE, measures: GAPS },
  smooth: { facts: SMOOTH, noise: NOISE, measures: GRADIENT_NORMS },
};

const unitsAt = (kappa: number, sigma: number): UnitValues => ({
  L: 1,
  G: 1,
  Delta: 1,
  D: Math.SQRT2,
  sigma2: sigma ** 2,
  mu: 1 / kappa,
  kappa,
});

/**
 * Returns the claims that can be evaluated with normalized constants. Methods with several workers or a batch size are
 * excluded, since their iterations cost more.
 */
function candidatesOf({ ids, library, verdicts }: ReportInput): BoundOfClass[] {
  const units = new Set([...Object.keys(unitsAt(1, 1)), 'k', 'T', 'tk']);
  const distributedFamilies = new Set(areasOf(ids).flatMap(({ key, part }) => (part === DISTRIBUTED ? [key] : [])));
  return ids.flatMap((id) => {
    const theorem = library.theorems[id];
    const { parameters, where, claims, method, assumptions } = theorem;
    const rules = Object.values(parameters);
    const isNumeric = (formula: Expr): boolean =>
      freeSymbols(formula).every((name) => units.has(name) || Object.hasOwn(parameters, name));
    if (
      !method ||
      distributedFamilies.has(familyOf(id)) ||
      rules.some((rule) => rule.kind === 'range' && rule.isInteger)
    )
      return [];
    if (![...rules.flatMap(formulasIn), ...where].every(isNumeric)) return [];
    return claims.flatMap((claim, i): BoundOfClass[] => {
      const { left, is, right, when, expected, quantifier, assumes } = claim;
      const isBound =
        is === '<=' &&
        expected === 'holds' &&
        (verdicts.get(id)?.claims[i]?.verdict ?? 'holds') === 'holds' &&
        (quantifier.kind === 'every-run' || quantifier.kind === 'in-expectation') &&
        [...GAPS, ...GRADIENT_NORMS].includes(soleSymbol(left) ?? '') &&
        [right, ...(when === undefined ? [] : [when])].every(isNumeric);
      const needs = [...assumptions, ...assumes].map((text) => requirement(text).fact);
      return isBound ? [{ id, theorem, claim, needs }] : [];
    });
  });
}

/** Computes the sequence t_k of accelerated methods. */
function weightAfter(k: number): number {
  let t = 0;
  for (let i = 0; i < k; i++) t = (1 + Math.sqrt(1 + 4 * t * t)) / 2;
  return t;
}
const WEIGHTS = new Map(STEPS.map((k) => [k, weightAfter(k)]));

/** The smallest value of a bound, and the values of all symbols there. */
interface TunedValue {
  readonly value: number;
  readonly scope?: UnitValues;
}

/** Minimizes a bound over its free parameters, for each horizon. */
function tunedValues({ theorem, claim: { right, when } }: BoundOfClass, units: UnitValues): TunedValue[] {
  const conditions = (when === undefined ? [] : conjuncts(when)).filter((one) => !isOfRounding(one));
  const tune = boundTuner(theorem, right, conditions);
  return STEPS.map((k) => {
    const constants = { ...units, tk: WEIGHTS.get(k)! };
    const best = tune(constants, k);
    if (!best) return { value: Number.POSITIVE_INFINITY };
    // Round parameters are preferred unless the difference shows in two digits.
    const round = tune(constants, k, { digits: 1 });
    return round?.value.toPrecision(2) === best.value.toPrecision(2) ? round : best;
  });
}

/** Returns {@link tunedValues} with a cache, keyed by the constants that the claim uses. */
function memoizedTuning(): typeof tunedValues {
  const cache = new Map<string, TunedValue[]>();
  return (one, units) => {
    const { theorem, claim } = one;
    const texts = [claim.right, claim.when, ...theorem.where, ...Object.values(theorem.parameters).flatMap(formulasIn)];
    const used = new Set(texts.flatMap((text) => (text === undefined ? [] : freeSymbols(text))));
    const constants = ['mu', 'kappa', 'sigma2'].map((name) => (used.has(name) ? units[name] : ''));
    const key = [one.id, theorem.claims.indexOf(claim), ...constants].join();
    if (!cache.has(key)) cache.set(key, tunedValues(one, units));
    return cache.get(key)!;
  };
}

/** A bound is optimal up to a constant if no method reaches it in this fraction of the iterations. */
const STEP_FRACTION = 0.1;
/** Values with a ratio below this are equal up to rounding. */
const ROUNDING = 1 + 1e-6;
/** Stochastic bounds with a ratio below this may differ only in how well their step sizes were tuned. */
const TUNING_ERROR = 1.002;

/**
 * Finds a lower bound that matches the best guarantee.
 *
 * @param least - Returns the best guarantee at each horizon for a condition number.
 * @param at - The index of the displayed horizon.
 */
function matchingLowerBound(
  lower: readonly LowerBound[],
  least: (kappa: number) => readonly number[],
  { kappa, at }: { readonly kappa: number; readonly at: number },
): KnownLimit | undefined {
  // A match at one point may be a coincidence. It must persist for longer horizons, and at the longest for every
  // condition number.
  const points = [
    ...STEPS.map((_, i) => [kappa, i]).slice(at),
    ...CONDITIONS.map((other) => [other, STEPS.length - 1]),
  ];
  const reaching = (fraction: number): LowerBound | undefined =>
    lower.find(({ after }) =>
      points.every(([c, i]) => after(Math.round(fraction * STEPS[i]), unitsAt(c, 0)) * ROUNDING >= least(c)[i]),
    );
  const exact = reaching(1);
  const found = exact ?? reaching(STEP_FRACTION);
  return found && [exact ? 'exact' : 'constant', found.id, found.claim];
}

export function guaranteeTable(input: ReportInput): Known {
  const { library } = input;
  const candidates = candidatesOf(input);
  const bounds: KnownBound[] = [];
  const tuned = memoizedTuning();
  const limits = lowerBounds(input, unitsAt(10, 1));
  const points = new Map<string, number>();
  const indexOfBound = (one: BoundOfClass, scope: UnitValues): number => {
    const { id, theorem } = one;
    const { latex, chosen } = tunedBound(one, scope);
    const claim = theorem.claims.indexOf(one.claim);
    const key = [id, claim, latex, ...chosen].join();
    if (!points.has(key)) {
      const values = chosen.length > 0 ? mathml(chosen.join(',\\; ')) : undefined;
      points.set(key, bounds.push({ id, claim, title: prose(theorem.title), math: mathml(latex), chosen: values }) - 1);
    }
    return points.get(key)!;
  };
  const cell = ({ facts, noise, measures }: Row, withNoise: boolean): KnownCell => {
    const given = impliedFacts(library, withNoise ? [...facts, ...noise] : facts, unitsAt(10, 1));
    const isAbout = (one: BoundOfClass): boolean =>
      measures.includes(soleSymbol(one.claim.left) ?? '') &&
      one.needs.every((need) => given.has(need)) &&
      isNoisy(library, one) === withNoise;
    const own = candidates.filter(isAbout);
    // A lower bound for exact gradients also holds for stochastic ones.
    const lower = limits.filter((one) => measures === GAPS && facts.every((fact) => one.facts.has(fact)));
    const leastFor = (kappa: number, sigma: number): number[] => {
      const all = own.map((one) => tuned(one, unitsAt(kappa, sigma)));
      return STEPS.map((_, at) => Math.min(...all.map((row) => row[at].value)));
    };
    return CONDITIONS.flatMap((kappa) =>
      (withNoise ? NOISES : NOISES.slice(0, 1)).flatMap((sigma) => {
        const all = own.map((one) => tuned(one, unitsAt(kappa, sigma)));
        const leasts = new Map(CONDITIONS.map((other) => [other, leastFor(other, sigma)]));
        return leasts.get(kappa)!.map((least, at): KnownBest | null => {
          // Among equal guarantees, prefer the fewest assumptions, and then the fewest free parameters.
          const [best] = own
            .filter((_, i) => all[i][at].value <= least * (withNoise ? TUNING_ERROR : ROUNDING))
            .sort(
              (a, b) =>
                a.needs.length - b.needs.length || freeParameterCount(a.theorem) - freeParameterCount(b.theorem),
            );
          if (!best || !Number.isFinite(least)) return null;
          const { value, scope } = all[own.indexOf(best)][at];
          const entry = [indexOfBound(best, scope!), Number(value.toPrecision(2))] as const;
          const limit = matchingLowerBound(lower, (other) => leasts.get(other)!, { kappa, at });
          return limit ? [...entry, limit] : entry;
        });
      }),
    );
  };
  const rows = (Object.entries(ROWS) as [KnownClass, Row][]).map(([about, row]) => ({
    about,
    exact: cell(row, false),
    noisy: cell(row, true),
  }));
  return { steps: STEPS, conditions: CONDITIONS, noises: NOISES, rows, bounds };
}
