/** The situation in which a proof has to show one inequality: the parameter region, the iteration, and the runs. */

import { append } from '../../../common/arrays.ts';
import {
  apply,
  COUNTER,
  HORIZON,
  literal,
  NOW,
  oracle,
  reference,
  SCALAR,
  variable,
} from '../../../language/ir/build.ts';
import type { Expr, Reference, Variable } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { symbolNamed } from './assumptions.ts';
import { atIteration, bind, type Context, type Environment } from './evaluator.ts';
import { type Fraction, fraction, integerOf, ONE, reject, ZERO } from './field.ts';
import { isDeterministic, MAX_ITERATIONS } from './history.ts';
import { SymbolicRun } from './oracles.ts';
import { ProofProblem } from './problem.ts';
import { Region } from './region.ts';
import { CoinNeeded } from './run.ts';
import { type Form, type Index, NOTHING, Space, STORED } from './space.ts';
import { canonicalKey, type ProofStatement } from './statement.ts';

/** A case of a proof, apart from its invariants and multipliers. */
export interface Setting {
  readonly statement: ProofStatement;
  /** Hypotheses that exclude degenerate constants, and the conditions that select the case. */
  readonly assuming: readonly Expr[];
  readonly conditions: readonly Expr[];
  readonly from: number;
  readonly history: number;
  readonly horizon: boolean;
  /** The invariants that need no multipliers. They hold from iteration `from - history` on. */
  readonly state: readonly Expr[];
  readonly feasible: readonly Variable[];
  /** Only for the untrusted code that imposes the hypotheses. */
  readonly coordinates?: readonly string[];
}

/** An obligation is about one value of k, or about every k from `first` on. */
export type Stage =
  | { readonly kind: 'start' | 'early'; readonly k: number }
  | { readonly kind: 'step' | 'conclusion'; readonly first: number; readonly history: number };

/** In a formula of a proof, i is any component. */
export const COMPONENT = variable('i', 'index', { isInteger: true, sort: 'component' });

/** In a multiplier: Polyak's step size in iteration k. */
export const STEP_SIZE = variable('stepSize', 'argument');

/** Lists the comparisons that hold wherever an obligation is needed. */
function hypothesesOf({ statement, assuming, conditions, horizon, state }: Setting, stage: Stage) {
  const T = reference(HORIZON);
  const { usesHorizon, hypotheses } = statement;
  const timed = hypotheses.filter((hypothesis) => IR.mentions(hypothesis, COUNTER));
  const implied: Expr[] = hasPositiveGap(statement) ? [isPositive('D')] : [];
  if (horizon && stage.kind !== 'early') {
    implied.push(apply('>=', [T, literal('k' in stage ? stage.k : stage.first + Number(stage.kind === 'step'))]));
    // The claim is needed only at one k at a time. If that k is T, its conditions hold for T in every iteration.
    if (!usesHorizon || timed.some((hypothesis) => IR.isSame(hypothesis, apply('=', [NOW, T]))))
      append(
        implied,
        timed.map((hypothesis) => IR.substitute(hypothesis, COUNTER, T)),
      );
  }
  const iteration: Expr[] = 'k' in stage ? [] : [apply('>=', [NOW, literal(stage.first)])];
  if (horizon && 'first' in stage)
    iteration.push(apply(stage.kind === 'step' ? '<' : usesHorizon ? '<=' : '=', [NOW, T]));
  if (stage.kind === 'conclusion' || stage.kind === 'early') append(iteration, timed);
  const ofNumbers = state.filter((condition) => !isVectorEquation(condition));
  return {
    constants: [...statement.assumptions.domain, ...assuming],
    parameters: hypotheses.filter((hypothesis) => !timed.includes(hypothesis)),
    ofCase: conditions,
    implied,
    iteration,
    state:
      'k' in stage ? [] : ofNumbers.map((condition) => IR.substitute(condition, COUNTER, IR.plus(NOW, -stage.history))),
  };
}

export class Obligation {
  readonly region = new Region();
  readonly space;
  /** One run for each outcome of the coin flips. */
  runs: SymbolicRun[];
  readonly hypotheses: ReturnType<typeof hypothesesOf>;
  private readonly context: Context;
  readonly setting: Setting;
  readonly stage: Stage;

  /**
   * @param parametrize - Imposes some of the hypotheses, and chooses the coordinates. It is not trusted: a hypothesis
   *   that it leaves out only makes the obligation stronger.
   * @throws {@link EmptyRegion} if no parameter values satisfy the hypotheses.
   */
  constructor(setting: Setting, stage: Stage, parametrize: (obligation: Obligation) => void) {
    this.setting = setting;
    this.stage = stage;
    this.space = new Space(this.region);
    this.hypotheses = hypothesesOf(setting, stage);
    parametrize(this);
    this.region.chooser = undefined;
    this.context = this.newContext(this.space);
    this.runs = [this.newRun(new Map())];
  }

  get k(): Fraction {
    return 'k' in this.stage ? fraction(this.stage.k) : this.region.symbol('the iteration');
  }

  /** The first iteration that is executed. If the hypotheses leave a single k, the run starts at the initial point. */
  private get origin(): Fraction {
    const fixed = integerOf(this.k);
    if (this.setting.statement.isConditional && (fixed ?? 0) > 1)
      reject('a claim about one step in expectation has a fixed k');
    if ('k' in this.stage || (fixed !== undefined && fixed < MAX_ITERATIONS)) return ZERO;
    return fixed === undefined
      ? this.region.subtract(this.k, fraction(this.stage.history))
      : reject('the claim is about one late iteration');
  }

  private newContext(space: Space): Context {
    const { statement } = this.setting;
    const { region } = this;
    const { assumptions, hasSecondOperator } = statement;
    const constantOf = (fact: string): Fraction =>
      new SymbolicRun(context, ZERO, new Map(), []).number(assumptions.constantsOf(fact)![0], {});
    const context: Context = {
      statement,
      region,
      space,
      problem: new ProofProblem(space, assumptions, constantOf, hasSecondOperator),
    };
    return context;
  }

  get problem(): ProofProblem {
    return this.context.problem;
  }

  private newRun(coins: ReadonlyMap<Index, boolean>): SymbolicRun {
    const run = new SymbolicRun(this.context, this.origin, coins, this.setting.feasible);
    const env = this.environment(run.origin);
    for (const { args } of run.isConcrete ? [] : this.setting.state.filter(isVectorEquation))
      run.identify(args[0] as Reference, run.vector(args[1], env));
    return run;
  }

  /** Binds k, and the free index i. */
  environment(k = this.k): Environment {
    return atIteration(k, { indices: bind(undefined, COMPONENT, STORED) });
  }

  /** Returns a run in which to evaluate a number while the coordinates may still change. Its vectors are not kept. */
  scratchRun(expr: Expr): [SymbolicRun, Environment] {
    const [origin, env] = IR.mentions(expr, COUNTER) ? [this.origin, atIteration(this.k)] : [ZERO, {}];
    return [new SymbolicRun(this.newContext(new Space(this.region)), origin, new Map(), []), env];
  }

  /** Restricts the region by one of the hypotheses, which must compare numbers. */
  impose(hypothesis: Expr): void {
    if (!Object.values(this.hypotheses).flat().includes(hypothesis)) reject('a comparison is not a hypothesis');
    const [run, env] = this.scratchRun(hypothesis);
    const { value, sign } = run.comparison(hypothesis, env);
    this.region.assume(value, sign);
  }

  /** Runs a computation, and starts it again with more runs whenever it needs the outcome of a coin flip. */
  withCoins<T>(compute: () => T): T {
    for (;;)
      try {
        return compute();
      } catch (error) {
        if (!(error instanceof CoinNeeded)) throw error;
        if (this.runs.length >= 16 || this.runs[0].coins.has(error.draw)) reject('the method flips too many coins');
        const outcomes = this.runs.flatMap(({ coins }) =>
          [true, false].map((isOne) => new Map(coins).set(error.draw, isOne)),
        );
        this.runs = outcomes.map((coins) => this.newRun(coins));
      }
  }

  /** Returns the mean of a form over the outcomes of the coin flips. */
  expected(formIn: (run: SymbolicRun) => Form): Form {
    const { region, space } = this;
    return this.runs.reduce<Form>((sum, run) => {
      const odds = [...run.coins].map(([{ count }, isOne]) =>
        isOne ? region.inverse(count)! : region.subtract(ONE, region.inverse(count)!),
      );
      return space.add(
        sum,
        formIn(run),
        odds.reduce((a, b) => region.multiply(a, b), ONE),
      );
    }, NOTHING);
  }

  /** Checks a formula of the proof. */
  parse(text: string, variables: readonly Variable[] = []): Expr {
    return parseIn(this.setting.statement, text, variables);
  }

  /** Evaluates a multiplier, and returns its sign. It cannot depend on the outcome of a coin flip. */
  multiplier(text: string) {
    const expr = this.parse(text, [STEP_SIZE]);
    const [run] = this.runs;
    if (!isDeterministic(this.setting.statement, expr)) reject(`the multiplier "${text}" depends on the run`);
    const stepSize = IR.mentions(expr, STEP_SIZE)
      ? run.iteration(run.offsetOf(NOW, this.environment())).stepSize
      : undefined;
    const env = atIteration(this.k, { numbers: stepSize && bind(undefined, STEP_SIZE, stepSize) });
    return { value: run.number(expr, env), sign: run.signOf(expr, env) };
  }
}

export const parseIn = (statement: ProofStatement, text: string, variables: readonly Variable[] = []): Expr =>
  statement.check(parseExpression({ text, where: 'proof' }), variables);

export const isVectorEquation = (expr: Expr): boolean => IR.isApply(expr, '=') && !IR.isScalar(expr.args[0]);

const isPositive = (symbol: string): Expr => apply('>', [symbolNamed(symbol), literal(0)]);

/**
 * Tests for the hypothesis Delta > 0. It implies D > 0, since a point with a positive gap is not x*, unless these are
 * parameters.
 */
export const hasPositiveGap = ({ assumptions, symbols, hypotheses }: ProofStatement): boolean =>
  assumptions.isAttained &&
  !symbols.has('D') &&
  !symbols.has('Delta') &&
  hypotheses.some((hypothesis) => canonicalKey(hypothesis) === canonicalKey(isPositive('Delta')));

/** Returns f(x) - f*, or f(x) + h(x) - f* in a composite problem other than one with a feasible set. */
export const gapAt = (statement: ProofStatement, point: Expr): Expr => {
  const of = { name: statement.rule.notation.objective, symbol: 'f', role: 'objective' } as const;
  const details = { type: SCALAR, span: point.span };
  const f = oracle('value', [point], { of, ...details });
  const name = statement.rule.notation.regularizer ?? 'h';
  const h = oracle('value', [point], { of: { name, symbol: 'h', role: 'regularizer' }, ...details });
  return apply('subtract', [
    statement.assumptions.has('composite') && !statement.assumptions.has('feasible-set') ? apply('add', [f, h]) : f,
    oracle('minimum', [], { of, ...details }),
  ]);
};
