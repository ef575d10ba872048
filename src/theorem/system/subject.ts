/**
 * A theorem about a system of indexed equations. It is tested as an experiment: every part of a claim that is not a formula of
 * numbers becomes a quantity, which the evaluator of vectors and matrices computes from the equations.
 */

import type { CheckedClaim } from '../../language/check/claim.js';
import type { Definitions } from '../../language/check/definitions.js';
import type { Scope } from '../../language/check/scope.js';
import {
  apply,
  COUNT,
  COUNTER,
  conjunction,
  HORIZON,
  literal,
  NOW,
  reference,
  sampledComponent,
} from '../../language/ir/build.js';
import { expand } from '../../language/ir/expand.js';
import { notScalar } from '../../language/ir/formula.js';
import type { Expr, Variable } from '../../language/ir/nodes.js';
import { isRandom, type Visited, valuesFor } from '../../language/ir/randomness.js';
import { isScalarOperation } from '../../language/ir/scalarOperations.js';
import { fromIteration } from '../../language/ir/schedule.js';
import { isNonNegative } from '../../language/ir/signs.js';
import {
  constantIndex,
  contains,
  isApply,
  isOptimal,
  isQuery,
  isScalar,
  mentions,
  offsetFrom,
  rewrite,
  subexpressions,
  substitute,
} from '../../language/ir/traverse.js';
import { fail, spanText } from '../../language/syntax/source.js';
import { shapeOf } from '../../library/experiments/shapes.js';
import { floatField } from '../../numerics/spaces/float64.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import type { ProblemSetup } from '../../problems/problemSetup.js';
import { ARBITRARY_FIELDS, type ArbitraryTable } from '../../simulation/dense/arbitrary.js';
import { cachingCompiler, Evaluation } from '../../simulation/dense/evaluator.js';
import { denseProblem } from '../../simulation/dense/oracles.js';
import { flatEntries } from '../../simulation/dense/values.js';
import type { Observation, ObserveContext, Theorem } from '../../simulation/theorem.js';
import { type ClaimFormulas, Quantities, scalarFormula, type TheoremSubject } from '../subject.js';
import { type CheckedSystem, checkSystem, type SystemNames, type SystemSpec } from './check.js';

export class IndexedSystem implements TheoremSubject {
  readonly scope: Scope;
  readonly definitions: Definitions;
  readonly start: Variable;
  /** What the claims observe in a run, and what depends only on the problem, by symbol. */
  private readonly quantities = new Map<string, { readonly expr: Expr; readonly from: number }>();
  private readonly constants = new Map<string, Expr>();
  private readonly unnamed = new Quantities('#');
  private usesCounter = false;
  private readonly code = cachingCompiler();

  constructor(
    readonly spec: SystemSpec,
    private readonly names: SystemNames,
  ) {
    const checked: CheckedSystem = checkSystem(spec, names);
    [this.scope, this.definitions, this.start] = [checked.scope, checked.definitions, checked.start];
    for (const part of this.parts) expectNoBroadcastDraw(part);
  }

  /** Expands the numbers that hypotheses may limit, and the definitions that hide an expectation. */
  prepare = (expr: Expr): Expr => expandSome(expr, (defined) => isNumber(defined) || hidesMean(defined));

  /** Expands only the latter. */
  withMeans = (expr: Expr): Expr => expandSome(expr, hidesMean);

  constantFormula = (expr: Expr): Expr =>
    scalarFormula(expr, (part) =>
      isScalarOperation(part) ? undefined : this.isOfProblem(part) ? this.observed(part) : notScalar(part),
    );

  formula = (expr: Expr): Expr =>
    scalarFormula(expr, (part) => (isScalarOperation(part) ? undefined : this.observed(part)));

  claimFormulas({ sense, left, right, when, asymptotic }: CheckedClaim): ClaimFormulas {
    if (asymptotic || sense.kind === 'limit' || sense.kind === 'worstCase')
      fail(
        left.span,
        'only an explicit bound can be checked for a method with several indices',
        'Write it with its constants.',
      );
    const isMean = sense.kind === 'expectation';
    const outside = isMean
      ? [when, sense.isOfBothSides ? undefined : right].find((part) => part && isRandom(part))
      : undefined;
    if (outside)
      fail(
        outside.span,
        `"${spanText(outside.span)}" may be random, but it is outside the expectation`,
        'Move it into E[...], or write E_k[...] for one step.',
      );
    // The engines take a minimum of expectations over the rows up to k.
    const isAtHorizon = isMean && sense.isLeast && !mentions(left, COUNTER);
    const moved = (expr: Expr): Expr =>
      rewrite(expr, (part) =>
        isAtHorizon && part.op === 'reduce' && part.by === 'min'
          ? { ...part, args: part.args.with(1, substitute(part.args[1], HORIZON, NOW)) }
          : undefined,
      );
    const whole = [moved(left), right, ...(when ? [when] : [])];
    const hasCounter = whole.some((part) => mentions(part, COUNTER));
    this.usesCounter ||= hasCounter;
    const first = firstIterationOf(whole, this.spec.start);
    const condition = conjunction([
      when,
      hasCounter && first > 0 ? fromIteration(first) : undefined,
      isAtHorizon ? apply('=', [NOW, reference(HORIZON)]) : undefined,
    ]);
    return {
      moved,
      formula: (expr) => (isMean && isRandom(expr) ? this.observed(moved(expr)) : this.formula(moved(expr))),
      condition: () => condition && this.formula(condition),
    };
  }

  /** Tests whether a quantity consists of norms and gaps, with symbols as their weights. */
  isNonNegative(symbol: string): boolean {
    const quantity = this.quantities.get(symbol);
    const isKept = (defined: Variable): boolean => defined.type.kind !== 'scalar' || isRecursive(defined);
    const withoutGaps = (expr: Expr): Expr =>
      rewrite(expr, (part) => (isApply(part, 'subtract') && isOptimal(part.args[1]) ? literal(1) : undefined));
    return quantity !== undefined && isNonNegative(withoutGaps(expand(quantity.expr, isKept)));
  }

  /** The fields of a theorem that say how it runs. */
  get experiment(): Required<Pick<Theorem, 'observe' | 'system' | 'precision'>> & Pick<Theorem, 'instance'> {
    const { parts, spec } = this;
    return {
      observe: (setup, context) => this.run(setup, context),
      precision: 'any',
      instance: parts.some((part) => part.op === 'draw' && part.arbitrary)
        ? (shapeOf(ARBITRARY_FIELDS) as Theorem['instance'])
        : undefined,
      system: {
        hasObjective: spec.hasObjective,
        hasHessians: parts.some((part) => isQuery(part, 'hessian')),
        samplesComponents: parts.some((part) => sampledComponent(part) !== undefined),
        recording: (choices) => (setup, context) => this.run(setup, context, recorder(choices)),
        constants: (setup, A, known) => this.constantsOf(setup, A, known),
      },
    };
  }

  /** All nodes of all equations. */
  private get parts(): Expr[] {
    const { variables, functions } = this.definitions;
    const values = [
      ...variables.flatMap(({ equations }) => equations!.map(({ value }) => value)),
      ...[...functions.values()].map(({ body }) => body),
    ];
    return values.flatMap((value) => subexpressions(value));
  }

  private isOfProblem(expr: Expr): boolean {
    const isKnown = ({ role, symbol }: Variable): boolean =>
      role !== 'counter' &&
      (role !== 'parameter' || symbol === this.start.symbol || this.names.constants.includes(symbol));
    const isFixed = (part: Expr): boolean => (part.op === 'variable' ? isKnown(part.variable) : part.op !== 'draw');
    return isScalar(expr) && !isRandom(expr) && reachedBy(expr).every(isFixed);
  }

  private observed(expr: Expr): Expr {
    const use = reference(this.unnamed.variableFor(expr, this.spec.notation));
    const { symbol } = use.variable;
    if (this.quantities.has(symbol) || this.constants.has(symbol)) return use;
    // Compiling reports what the evaluator does not support.
    this.code(expr, floatField);
    if (this.isOfProblem(expr)) this.constants.set(symbol, expr);
    else
      this.quantities.set(symbol, {
        expr,
        from: mentions(expr, COUNTER) ? firstIterationOf([expr], this.spec.start) : -Infinity,
      });
    return use;
  }

  private evaluation(
    setup: ProblemSetup,
    A: Field,
    numbers: Readonly<Record<string, Scalar>>,
    context?: ObserveContext,
  ): Evaluation {
    const start = setup.objective?.start.map(A.of);
    const input = (of: Variable) => (of === this.start ? start! : numbers[of.symbol]);
    return new Evaluation(input, context?.streams, denseProblem(setup, A), setup.own as ArbitraryTable);
  }

  private constantsOf(setup: ProblemSetup, A: Field, known: Readonly<Record<string, Scalar>>): Record<string, Scalar> {
    const counts = setup.network ? { [COUNT.symbol]: A.of(setup.network.nodes) } : {};
    const evaluation = this.evaluation(setup, A, { ...known, ...counts });
    const values = [...this.constants].map(([symbol, expr]) => [symbol, this.code(expr, A)(evaluation)]);
    return { ...counts, ...Object.fromEntries(values) };
  }

  /** Returns a row for each iteration, or one row if no claim has the counter. */
  private run(setup: ProblemSetup, context: ObserveContext, onChoice?: Evaluation['onChoice']): Observation {
    const { A, constants, number } = context;
    const evaluation = Object.assign(this.evaluation(setup, A, constants, context), { onChoice });
    const codes = [...this.quantities].map(([symbol, { expr, from }]) => ({ symbol, from, code: this.code(expr, A) }));
    const rows: Record<string, Scalar | number>[] = [];
    for (let k = this.usesCounter ? 0 : number('T'); k <= number('T'); k++) {
      const row: Record<string, Scalar | number> = { k };
      evaluation.counter = k;
      for (const { symbol, from, code } of codes) row[symbol] = k < from ? 0 : (code(evaluation) as Scalar);
      rows.push(row);
    }
    return { constants: {}, rows };
  }
}

/** A counterexample shows this many values of each arbitrary variable. */
const SHOWN_CHOICES = 12;

function recorder(choices: Record<string, number[]>): Evaluation['onChoice'] {
  const counts = new Map<string, number>();
  return (name, indices, value) => {
    counts.set(name, (counts.get(name) ?? 0) + 1);
    const label = indices.length === 0 ? name : indices.length === 1 ? `${name}_${indices}` : `${name}_{${indices}}`;
    const isMatrix = Array.isArray(value) && Array.isArray(value[0]);
    const rows = isMatrix ? value.map((row, i) => [`${label}[${i + 1}]`, row]) : [[label, value]];
    if (counts.get(name)! <= SHOWN_CHOICES)
      for (const [key, row] of rows) choices[key] = flatEntries(row).map(floatField.toNumber);
  };
}

const isStatistic = ({ op }: Expr): boolean => op === 'statistic';

/** Returns all nodes that the value of an expression may depend on. */
function reachedBy(expr: Expr): Expr[] {
  const roots = new Set([expr]);
  const visited: Visited = new Set();
  const parts: Expr[] = [];
  for (const root of roots)
    for (const part of subexpressions(root)) {
      parts.push(part);
      if (part.op === 'variable') for (const value of valuesFor(part, visited)) roots.add(value);
      if (part.op === 'call' || part.op === 'derivative') roots.add(part.callee.body);
    }
  return parts;
}

const isRecursive = (defined: Variable): boolean =>
  defined.equations!.some(({ value }) =>
    reachedBy(value).some((part) => part.op === 'variable' && part.variable === defined),
  );

const isNumber = ({ axes, type, equations }: Variable): boolean =>
  axes.length === 0 && type.kind === 'scalar' && equations![0].value.op !== 'draw';

const hidesMean = ({ equations }: Variable): boolean =>
  equations!.some(({ value }) => reachedBy(value).some(isStatistic));

function expandSome(expr: Expr, isSelected: (defined: Variable) => boolean): Expr {
  const isKept = (defined: Variable): boolean => !isSelected(defined) || isRecursive(defined);
  return rewrite(expr, (part) => {
    const isExpanded =
      part.op === 'call'
        ? contains(part.callee.body, isStatistic)
        : part.op === 'variable' && part.variable.equations && !isKept(part.variable);
    return isExpanded ? expand(part, isKept) : undefined;
  });
}

/** Returns the first iteration from `start` on in which all terms of some formulas exist. */
function firstIterationOf(formulas: readonly Expr[], start: number): number {
  const first = Math.max(start, ...formulas.map((formula) => firstValid(formula, COUNTER, start)));
  return first === start ? start : firstIterationOf(formulas, first);
}

/**
 * Returns the smallest value of an index at which all terms of an expression exist.
 *
 * @param from - The first value that is in question. A divisor that is 0 later on removes no earlier values.
 */
function firstValid(expr: Expr, index: Variable, from: number, active: ReadonlySet<Variable> = new Set()): number {
  const above = (least: number, at: Expr): number => least - (offsetFrom(at, index) ?? Infinity);
  const own = (): number[] => {
    if (isApply(expr, 'divide')) return above(0, expr.args[1]) === from ? [from + 1] : [];
    if (expr.op === 'reduce' && expr.by !== 'sum' && expr.by !== 'prod')
      return [above(constantIndex(expr.args[0]) ?? -Infinity, expr.args[1])];
    if (expr.op !== 'variable' || !expr.variable.equations || active.has(expr.variable)) return [];
    const { axes, equations } = expr.variable;
    const { pattern, value } = equations.at(-1)!;
    return pattern.map((bound, axis) => {
      const offset = typeof bound === 'number' ? undefined : offsetFrom(expr.args[axis], index);
      if (typeof bound === 'number' || offset === undefined) return -Infinity;
      const hasStart = equations.some((equation) => typeof equation.pattern[axis] === 'number');
      const ofRule = hasStart
        ? -Infinity
        : firstValid(value, bound.index, from + offset - bound.offset, new Set([...active, expr.variable])) +
          bound.offset;
      return above(Math.max(axes[axis].first ?? -Infinity, ofRule), expr.args[axis]);
    });
  };
  // A conditional may treat the first iterations separately.
  const args = expr.op === 'if' ? expr.args.slice(0, 1) : expr.args;
  return Math.max(-Infinity, ...own(), ...args.map((arg) => firstValid(arg, index, from, active)));
}

/** In `x + u` with `u ~ normal(0, 1)`, every coordinate would get the same number. */
function expectNoBroadcastDraw(expr: Expr): void {
  if (!isApply(expr, 'add', 'subtract') || isScalar(expr)) return;
  const isDrawn = (part: Expr): boolean =>
    part.op === 'variable' && part.variable.equations?.at(-1)?.value.op === 'draw';
  const terms = expr.args.map((term) => (term.op === 'fill' && !term.isWritten ? term.args[0] : term));
  const number = terms.find((term) => isScalar(term) && contains(term, isDrawn));
  if (number)
    fail(
      number.span,
      'this is a number, but it is added to a vector',
      'Give the distribution a size, as in normal(0, 1)^d, or u_k ∈ ℝ^d.',
    );
}
