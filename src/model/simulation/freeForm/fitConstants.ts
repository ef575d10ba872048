/**
 * Fits the constants of a theorem's assumptions to a problem of one variable, from their inequalities alone.
 *
 * For `smooth(L)` and a spline with the curvatures 1 and -3, L is raised until |∇f(x) - ∇f(y)| <= L*|x - y| holds at
 * all pairs of a grid that follows the knots, and then by a margin, to 3.006. It must also hold at probes that are far
 * nearer to the knots and far further out. That rejects a constant that does not exist, such as L for a kink.
 *
 * A search uses a coarse grid, and learns to exploit it. So every other use of a test case gets a fine grid. That is
 * still no proof, which is the job of `verifyConstants.ts`.
 */

import { InstanceError, withoutStackTrace } from '../../../common/errors.ts';
import { evaluate, freeSymbols } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { symbolFor } from '../../../language/ir/symbols.ts';
import { conjuncts, isApply } from '../../../language/ir/traverse.ts';
import { pow } from '../../../numerics/pow.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import { rangeOfConstant } from '../../problems/assumption.ts';
import type { LineProblem } from '../../problems/conditions/onLine.ts';
import type { Facts } from '../../problems/facts.ts';
import { piecewiseQuadratic } from '../../problems/functions/piecewiseQuadratic.ts';
import { curvatureAt, knotsOf, type Line, type TiltedSpline } from '../../problems/line.ts';
import type { ProblemSetup } from '../../problems/problemSetup.ts';
import { conditionsOnLine, isOnSet, type Need } from './conditions.ts';
import { clamp, type Grid, gridOf, type Landmarks, zerosOf } from './grid.ts';
import { EXPONENT, GridTest } from './gridTest.ts';

const MARGIN = 1.002;

export interface FitOptions {
  /** The facts without which the problem is outside the theorem. */
  readonly required: readonly string[];
  /** The numerical hypotheses of the theorem. */
  readonly conditions: readonly Expr[];
  readonly isFine: boolean;
}

/**
 * Returns the facts that the inequalities of the assumptions give on a problem of one variable.
 *
 * @param needs - All assumptions of the theorem and of its claims. Those without inequalities are left out.
 * @throws {@link InstanceError} if a required fact has no constants.
 */
export function fitConstants(setup: ProblemSetup, needs: readonly Need[], options: FitOptions): Facts {
  const fitter = new Fitter(setup, options);
  const reject = (fact: string): undefined => {
    if (!options.required.includes(fact)) return undefined;
    throw withoutStackTrace(() => new InstanceError({ where: 'instance', problem: `it does not satisfy ${fact}` }));
  };
  const fitted = needs
    .filter(conditionsOnLine)
    .sort((a, b) => (a.assumption.constants?.length ?? 0) - (b.assumption.constants?.length ?? 0))
    .map((need) => [need.requirement.fact, fitter.fit(need) ?? reject(need.requirement.fact)] as const);
  // A later assumption may have changed a shared symbol.
  return Object.fromEntries(
    fitted.flatMap(([fact, finalConstants]) => {
      const constants = finalConstants && (finalConstants() ?? reject(fact));
      return constants ? [[fact, constants]] : [];
    }),
  );
}

class Fitter {
  private readonly line: Line;
  private readonly problem: LineProblem;
  private readonly landmarks: Landmarks;
  private readonly grids = new Map<boolean, Grid>();
  /** The constants so far, by the theorem's symbols. */
  private readonly values = new Map<string, number>();
  private freeCount = 0;
  private readonly options: FitOptions;

  constructor({ problem, noise }: ProblemSetup, options: FitOptions) {
    this.options = options;
    this.line = problem!.line!;
    const { interval } = this.line;
    const [start] = problem!.start;
    const { objective, components } = floatFunctions(this.line);
    const knots = knotsOf(this.line);
    const zeros = [...new Set([objective, ...components])].flatMap(({ slope }) => zerosOf(slope, knots));
    this.landmarks = { knots: [...knots, ...zeros], interval, start };
    const project = (x: number): number => clamp(x, interval);
    this.problem = { A: floatField, objective, components, atoms: noise?.atoms, start, project } as never;
  }

  /** Returns a function for the constants after all fits, or undefined if the assumption has none. */
  fit(need: Need): (() => number[] | undefined) | undefined {
    const { requirement, assumption } = need;
    const { values, options } = this;
    const declared = assumption.constants ?? [];
    const symbols = declared.map((_, i) => requirement.symbols[i] ?? `${requirement.fact} ${i}`);
    const ranges = declared.map(({ symbol, is }, i) => {
      const ofClass =
        is === 'exact' && assumption.ranges?.[symbol] ? conjuncts(rangeOfConstant(assumption, symbol)) : [];
      return numericRange(options.conditions, symbols[i], numericRange(ofClass, symbolFor(symbol)));
    });
    // An exponent is drawn from its range, which the class or the theorem must bound.
    if (declared.some(({ is }, i) => is === 'exact' && !ranges[i].every(Number.isFinite))) return undefined;
    const constants = declared.map(({ is }, i) => values.get(symbols[i]) ?? this.freeValue(is === 'exact', ranges[i]));
    const grid = this.gridFor(isOnSet(need));
    const tests = conditionsOnLine(need)!.map(
      (condition) => new GridTest(condition, this.problem, constants, grid, options.isFine),
    );
    const loosenable = declared.flatMap(({ is }, i) =>
      is === 'exact' || constants[i] === 0
        ? []
        : { i, sign: is === 'upper' ? 1 : -1, isShared: values.has(symbols[i]) },
    );
    const first = this.line.firstFitted % loosenable.length;
    if (!tighten(tests, constants, [...loosenable.slice(first), ...loosenable.slice(0, first)])) return undefined;
    for (const [i, symbol] of symbols.entries()) values.set(symbol, constants[i]);
    const holds = (): boolean => isInRange(need, constants) && tests.every((test) => test.holdsEverywhere());
    if (!holds()) return undefined;
    return () => {
      const isChanged = symbols.some((symbol, i) => values.get(symbol) !== constants[i]);
      for (const [i, symbol] of symbols.entries()) constants[i] = values.get(symbol)!;
      return !isChanged || holds() ? constants : undefined;
    };
  }

  private freeValue(isExponent: boolean, [low, high]: Range): number {
    const { freeConstants } = this.line;
    const position = freeConstants[this.freeCount++ % freeConstants.length];
    return isExponent ? low + position * (high - low) : clamp(pow(10, 6 * position - 3), [low, high]);
  }

  private gridFor(onSet: boolean): Grid {
    return this.grids.getOrInsertComputed(onSet, () => gridOf(this.landmarks, this.options.isFine, onSet));
  }
}

/** A constant by its index. Its sign is 1 for an upper bound, and a shared one has a value from another assumption. */
interface Loosenable {
  readonly i: number;
  readonly sign: number;
  readonly isShared: boolean;
}

/** The first constant makes the conditions hold, if it can. The others are tightened as far as that allows. */
function tighten(tests: readonly GridTest[], constants: number[], order: readonly Loosenable[]): boolean {
  for (const [turn, { i, sign, isShared }] of order.entries()) {
    const before = constants[i];
    const set = (looseness: number): number => (constants[i] = pow(2, sign * looseness));
    const least = isShared ? sign * Math.log2(before) : -EXPONENT;
    const looseness = tests.reduce((most, test) => (most < Infinity ? test.loosest(set, most) : most), least);
    if (looseness === Infinity && turn === 0) return false;
    const fitted = looseness + Math.log2(MARGIN);
    if (turn === 0 || fitted < sign * Math.log2(before)) set(fitted);
    else constants[i] = before;
  }
  // Tightening the others has used up the margin of the first.
  if (order.length > 1) constants[order[0].i] *= pow(MARGIN, order[0].sign);
  return true;
}

function isInRange({ assumption }: Need, constants: readonly number[]): boolean {
  const declared = assumption.constants ?? [];
  const scope = Object.fromEntries(declared.map(({ symbol }, i) => [symbolFor(symbol), constants[i]]));
  return declared.every(({ symbol }) => {
    const range = rangeOfConstant(assumption, symbol);
    return freeSymbols(range).every((name) => name in scope) && evaluate(range, scope);
  });
}

type Range = readonly [low: number, high: number];

/** Returns the part of a range that hypotheses such as `a <= 0` and `p = 3/2` leave to a symbol. */
function numericRange(conditions: readonly Expr[], symbol: string, within: Range = [-Infinity, Infinity]): Range {
  let [low, high] = within;
  for (const condition of conditions.filter((expr) => isApply(expr, '<=', '>=', '<', '>', '='))) {
    const [named, number] = condition.args;
    if (named.op !== 'variable' || named.variable.symbol !== symbol || freeSymbols(number).length > 0) continue;
    const end = evaluate(number, {});
    if (isApply(condition, '<=', '<', '=')) high = Math.min(high, end);
    if (isApply(condition, '>=', '>', '=')) low = Math.max(low, end);
  }
  return [low, high];
}

type FloatFunction = Record<'value' | 'slope' | 'curvature', (x: number) => number>;

function floatFunction(spline: TiltedSpline): FloatFunction {
  const { value, slope } = piecewiseQuadratic(spline.right, spline.left);
  return {
    value: (x) => value(x) + spline.tilt * x,
    slope: (x) => slope(x) + spline.tilt,
    curvature: (x) => curvatureAt(spline, x),
  };
}

/** The tilts are added first, since those of a sum cancel, and would leave their rounding errors near 0. */
function floatFunctions(line: Line): { objective: FloatFunction; components: FloatFunction[] } {
  const distinct = new Map([...new Set(line.components)].map((spline) => [spline, floatFunction(spline)]));
  const components = line.components.map((spline) => distinct.get(spline)!);
  const n = components.length;
  if (n === 1) return { objective: components[0], components };
  const tilt = line.components.reduce((sum, spline) => sum + spline.tilt, 0) / n;
  const untilted = line.components.map((spline) => floatFunction({ ...spline, tilt }));
  const mean = (part: keyof FloatFunction) => (x: number) => untilted.reduce((sum, f) => sum + f[part](x), 0) / n;
  return { objective: { value: mean('value'), slope: mean('slope'), curvature: mean('curvature') }, components };
}
