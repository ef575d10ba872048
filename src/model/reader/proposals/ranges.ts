/**
 * Proposes where to draw the free symbols of a statement, so that most test cases satisfy its hypotheses.
 *
 * Each hypothesis is solved for its last symbol. As in Fourier-Motzkin elimination, that range must not be empty, which
 * limits the earlier symbols. Nothing here is trusted: `hypothesisGate.ts` tests every counterexample.
 */

import { apply, COUNTER, conjunction, literal, reference } from '../../../language/ir/build.ts';
import { symbolic } from '../../../language/ir/formula.ts';
import { asInequality, type Inequality, type Limit, trendOf, usesSymbol } from '../../../language/ir/inequalities.ts';
import { constantValue, type Intervals, intervalOf, REALS, signOf } from '../../../language/ir/intervals.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { coversAll } from '../../../language/ir/ranges.ts';
import { fromIteration } from '../../../language/ir/schedule.ts';
import { narrowIntervals, solveInequality } from '../../../language/ir/solveInequality.ts';
import type { Hypotheses, Hypothesis, Sort } from '../../../language/ir/statement.ts';
import { userName } from '../../../language/ir/symbols.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { intervalText } from '../../../language/print/statement.ts';
import { fail } from '../../../language/syntax/source.ts';
import { type Ends, multiplesOf, type ProposedFamily, sequencesWithin } from './families.ts';

export interface ProposalSetting {
  /** The ranges of the symbols that the statement does not list. */
  readonly intervals: Intervals;
  /** The symbols that are drawn with the instance. Their ranges have only numbers as ends. */
  readonly ofInstance: readonly string[];
  readonly hasMethod: boolean;
  /** Tests whether a formula can be evaluated before the run. */
  readonly isConstant: (expr: Expr) => boolean;
  /** The smoothness constant for each step size on a smooth function. */
  readonly smoothness: ReadonlyMap<string, string>;
  readonly print: (expr: Expr) => string;
}

export interface Proposal {
  /** In the notation of a theorem's `parameters` and `testRanges`, in the order of drawing. */
  readonly ranges: Record<string, string>;
  readonly testRanges: Record<string, string>;
  readonly families: Map<string, ProposedFamily>;
  /** The hypotheses that a draw may violate. */
  readonly filters: Set<Hypothesis>;
}

/** A step size without an upper limit is tested up to 4/L, where most methods diverge. */
const LONGEST_STEP = 4;

/** The integers that tests try for the left side of a hypothesis such as `2*b ∈ ℕ`. */
const INTEGERS = [0, 1, 2, 3, 4, 5, 8, 13, 40, 100];

/** @throws {@link FormulaError} if no draw could satisfy an equation. */
export const proposeRanges = (statement: Hypotheses, setting: ProposalSetting): Proposal =>
  new Proposer(statement, setting).propose();

/** An inequality, and the hypothesis that it is equivalent to. */
interface Constraint extends Inequality {
  readonly hypothesis?: Hypothesis;
}

class Proposer {
  private readonly symbols: string[];
  private readonly constraints: Constraint[];
  private readonly intervals: Intervals;
  private readonly proposal: Proposal;
  private readonly statement: Hypotheses;
  private readonly setting: ProposalSetting;

  constructor(statement: Hypotheses, setting: ProposalSetting) {
    this.statement = statement;
    this.setting = setting;
    const { hypotheses, symbols } = statement;
    this.symbols = [...symbols.keys()];
    this.constraints = hypotheses.flatMap(
      (hypothesis) => this.constraintOf(hypothesis) ?? this.sidesOfEquation(hypothesis),
    );
    this.intervals = narrowIntervals(this.constraints, this.symbols, setting.intervals);
    this.proposal = { ranges: {}, testRanges: {}, families: new Map(), filters: new Set(hypotheses) };
  }

  propose(): Proposal {
    const ends = new Map(this.symbols.toReversed().map((symbol) => [symbol, this.eliminate(symbol)]));
    for (const [symbol, sort] of this.statement.symbols) this.add(symbol, sort, ends.get(symbol)!);
    return this.proposal;
  }

  private constraintOf(hypothesis: Hypothesis): Constraint | undefined {
    const { holds, forAllIterations, restricts } = hypothesis;
    if (forAllIterations?.when) return undefined;
    if (forAllIterations)
      return asInequality(this.isSequence(restricts) ? holds : IR.substitute(holds, COUNTER, literal(0)));
    const inequality = asInequality(ofAnyEntry(holds, this.symbols.includes('x0')));
    return inequality && { ...inequality, hypothesis };
  }

  /** An equation such as `n = 200` limits an integer from both sides. */
  private sidesOfEquation({ holds, restricts = '' }: Hypothesis): Constraint[] {
    if (!IR.isApply(holds, '=') || this.statement.symbols.get(restricts)?.kind !== 'integer') return [];
    return [holds.args, holds.args.toReversed()].map(([lesser, greater]) => ({ lesser, greater, isStrict: false }));
  }

  private isSequence(symbol = ''): boolean {
    return this.statement.symbols.get(symbol)?.kind === 'sequence';
  }

  private hypothesesOn(symbol: string): Hypothesis[] {
    return this.statement.hypotheses.filter(({ restricts }) => restricts === symbol);
  }

  /** Returns the ends of the range of a symbol, and adds the constraint that the range is not empty. */
  private eliminate(symbol: string): Ends {
    const isOwn = ({ lesser, greater }: Constraint): boolean =>
      this.symbols.findLast((other) => usesSymbol(lesser, other) || usesSymbol(greater, other)) === symbol;
    const solved = this.constraints.filter(isOwn).flatMap((constraint) => {
      const limits = solveInequality(constraint, symbol, this.intervals);
      return limits?.every((limit) => this.canBeEnd(symbol, limit)) ? { ...constraint, limits } : [];
    });
    const limits = solved.flatMap((constraint) => constraint.limits);
    const ends = this.tightest(symbol, limits);
    const isMultiple = this.isOfProblem(ends.lower);
    const isExpressed = (limit: Limit): boolean =>
      isMultiple ? limit === ends.lower : !limit.isStrict || ends[limit.side]!.isStrict;
    if (!this.hypothesesOn(symbol).some(({ holds }) => IR.isApply(holds, '=')))
      for (const { hypothesis, limits: own } of solved)
        if (hypothesis && own.every(isExpressed)) this.proposal.filters.delete(hypothesis);
    for (const lower of limits.filter(({ side }) => side === 'lower'))
      for (const upper of limits.filter(({ side }) => side === 'upper')) this.addNonEmpty(lower, upper);
    return ends;
  }

  private addNonEmpty(lower: Limit, upper: Limit): void {
    const lesser = IR.substitute(lower.value, COUNTER, literal(0));
    const greater = IR.substitute(upper.value, COUNTER, literal(0));
    this.constraints.push({ lesser, greater, isStrict: lower.isStrict || upper.isStrict });
  }

  private canBeEnd(symbol: string, limit: Limit): boolean {
    const isInteger = this.statement.symbols.get(symbol)!.kind === 'integer';
    if (isInteger || this.setting.ofInstance.includes(symbol)) return constantValue(limit.value) !== undefined;
    return this.setting.isConstant(limit.value) || (this.isOfProblem(limit) && !this.isSequence(symbol));
  }

  /** Tests for a lower limit such as |x_0 - x*|, which depends on points and is never negative. */
  private isOfProblem(limit: Limit | undefined): boolean {
    if (!this.setting.hasMethod || limit?.side !== 'lower') return false;
    return IR.contains(limit.value, (part) => !IR.isScalar(part)) && signOf(limit.value, this.intervals) > 0;
  }

  private tightest(symbol: string, limits: readonly Limit[]): Ends {
    const lower = this.tightestLimit(symbol, limits, 'lower');
    const upper = this.tightestLimit(symbol, limits, 'upper');
    return { lower, upper };
  }

  /** Joins the limits on one side. A side without any gets the end of the symbol's interval. */
  private tightestLimit(symbol: string, limits: readonly Limit[], side: Limit['side']): Limit | undefined {
    const isImplied = (limit: Limit, by: Limit): boolean => {
      const [lesser, greater] = side === 'lower' ? [limit, by] : [by, limit];
      return (
        IR.isSame(limit.value, by.value) ||
        intervalOf(lesser.value, this.intervals)[1] <= intervalOf(greater.value, this.intervals)[0]
      );
    };
    let needed: Limit[] = [];
    // Of two equal limits the strict one stays.
    for (const limit of limits.toSorted((a, b) => Number(b.isStrict) - Number(a.isStrict)))
      if (limit.side === side && !needed.some((other) => isImplied(limit, other)))
        needed = [...needed.filter((other) => !isImplied(other, limit)), limit];
    const [low, high] = this.intervals.get(symbol) ?? REALS;
    const value = side === 'lower' ? low : high;
    if (needed.length === 0)
      return Number.isFinite(value) ? { side, value: literal(value), isStrict: false } : undefined;
    if (needed.length === 1) return needed[0];
    const values = needed.map((limit) => limit.value);
    return {
      side,
      value: apply(side === 'lower' ? 'max' : 'min', values),
      isStrict: needed.every(({ isStrict }) => isStrict),
    };
  }

  private add(symbol: string, sort: Sort, ends: Ends): void {
    const { ranges, testRanges } = this.proposal;
    const name = userName(symbol);
    const equation = this.hypothesesOn(symbol).find(({ holds }) => IR.isApply(holds, '='));
    if (sort.kind === 'sequence') this.addSequence(symbol, sort.isInteger, ends);
    else if (sort.kind === 'integer') ranges[name] = integerRange(ends);
    else if (equation) this.addSolutions(symbol, equation);
    else if (this.isOfProblem(ends.lower)) this.addFamily(symbol, multiplesOf(symbol, ends.lower!));
    else {
      ranges[name] =
        intervalText(ends.lower, ends.upper, this.setting.print) +
        (sort.kind === 'array' ? `^(${sort.sizes.join(' x ')})` : '');
      const steps = this.stepRange(name, ends);
      if (steps) testRanges[name] = steps;
    }
  }

  private stepRange(name: string, { lower, upper }: Ends): string | undefined {
    const smoothness = this.setting.smoothness.get(name);
    return smoothness && !upper && lower && IR.isLiteral(lower.value, 0)
      ? `(0, ${LONGEST_STEP}/${smoothness}]`
      : undefined;
  }

  private addFamily(symbol: string, family: ProposedFamily): void {
    this.proposal.families.set(symbol, family);
    Object.assign(this.proposal.ranges, family.ranges);
    Object.assign(this.proposal.testRanges, family.testRanges);
  }

  private addSequence(symbol: string, isInteger: boolean, ends: Ends): void {
    const own = this.hypothesesOn(symbol);
    const equation = own.find(({ holds }) => IR.isApply(holds, '='));
    if (equation) rejectEquation(equation);
    const late = own.flatMap(({ holds, forAllIterations }) => {
      const inequality = asInequality(holds);
      const limits = inequality && solveInequality(inequality, symbol, this.intervals);
      return forAllIterations?.when && limits ? { when: forAllIterations.when, limits } : [];
    });
    const when = conjunction(late.map((hypothesis) => hypothesis.when));
    const limits = [ends.lower ?? [], ends.upper ?? [], ...late.map((hypothesis) => hypothesis.limits)].flat();
    const partial = when && { when, ends: this.tightest(symbol, limits) };
    const [trend] = own.flatMap(({ holds, forAllIterations: { when: from } = {} }) =>
      !from || IR.isSame(from, fromIteration(1)) ? (trendOf(holds, symbol) ?? []) : [],
    );
    const testRange = this.stepRange(userName(symbol), ends);
    this.addFamily(symbol, sequencesWithin(symbol, { ends, partial, trend, isInteger, testRange }));
  }

  /** A random number satisfies no equation, so the symbol is computed from it. */
  private addSolutions(symbol: string, equation: Hypothesis): void {
    const { ranges, testRanges, filters } = this.proposal;
    const name = userName(symbol);
    const solve = (lesser: Expr, greater: Expr): Expr => {
      const limits = solveInequality({ lesser, greater, isStrict: false }, symbol, this.intervals);
      const isUnique = limits?.length === 1 && this.canBeEnd(symbol, { ...limits[0], side: 'upper' });
      return isUnique ? limits[0].value : rejectEquation(equation);
    };
    const [left, right] = equation.holds.args;
    if (IR.isApply(left, 'floor') && IR.isSame(left.args[0], right)) {
      const values = INTEGERS.map(
        (integer) => constantValue(solve(right, literal(integer))) ?? rejectEquation(equation),
      );
      ranges[name] = '(-inf, inf)';
      testRanges[name] = `{${values.join(', ')}}`;
    } else {
      ranges[name] = this.setting.print(solve(left, right));
      filters.delete(equation);
    }
  }
}

export const rejectEquation = ({ holds }: Hypothesis): never =>
  fail(
    holds.span,
    'this equation defines no new symbol, and a random test would never meet it',
    'Write it as an inequality.',
  );

function integerRange({ lower, upper }: Ends): string {
  const low = (lower && constantValue(lower.value)) ?? 0;
  const high = (upper && constantValue(upper.value)) ?? Infinity;
  const first = lower?.isStrict ? Math.floor(low) + 1 : Math.ceil(low);
  const last = upper?.isStrict ? Math.ceil(high) - 1 : Math.floor(high);
  return `${Math.max(0, first)}..${Number.isFinite(last) ? last : 'inf'}`;
}

/**
 * Turns `all_i x_i >= 0` into `x >= 0`, if it is about every entry alike.
 *
 * @param isStartFree - Whether the initial point is the parameter x0.
 */
function ofAnyEntry(condition: Expr, isStartFree: boolean): Expr {
  const indices: Expr[] = [];
  let body = condition;
  for (; body.op === 'reduce' && body.by === 'all' && coversAll(body); body = body.args[2])
    indices.push(reference(body.index));
  const whole = (side: Expr): Expr => {
    let array = side;
    for (const index of indices.toReversed()) {
      if (array.op !== 'entry' || !IR.isSame(array.args[1], index)) return side;
      array = array.args[0];
    }
    const start = array.op === 'entry' && IR.isLiteral(IR.sizesOf(array.args[0].type)[0], 1) ? array.args[0] : array;
    const isStart =
      start.op === 'variable' && start.variable.symbol === 'x' && start.args.some((time) => IR.isLiteral(time, 0));
    return isStartFree && isStart ? symbolic('x0') : array;
  };
  return { ...body, args: body.args.map(whole) };
}
