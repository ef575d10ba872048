/** Executes the update rule on symbolic vectors, from the initial point or from an arbitrary state. */

import { integerOperands } from '../../../language/check/integers.js';
import { COUNT, DIMENSION, reference } from '../../../language/ir/build.js';
import type { Expr, ExprOf, Statement as Line, Reference, UpdateRule, Variable } from '../../../language/ir/nodes.js';
import { isDraw } from '../../../language/ir/randomness.js';
import * as IR from '../../../language/ir/traverse.js';
import { expectSatisfiable } from './choices.js';
import { atIteration, bind, type Context, type Environment, type Relation, type Scalar } from './evaluator.js';
import { type Fraction, fraction, integerOf, ONE, reject, ZERO } from './field.js';
import { History, isDeterministic, MAX_ITERATIONS } from './history.js';
import { CONSTANT, type Index, NOTHING, STORED, single, type Vector } from './space.js';

/** The run needs the outcome of `c = 1` for a random integer c. The caller repeats it for both outcomes. */
export class CoinNeeded extends Error {
  constructor(readonly draw: Index) {
    super();
  }
}

/** The mean and the variance of the standard distributions. */
const MOMENTS: Partial<Record<string, Fraction[]>> = {
  normal: [ZERO, ONE],
  uniform: [fraction(1, 2), fraction(1, 12)],
};

/** A vector or a table. After `t_i+ = ...` for a drawn i, the table differs from `vector` in that one entry. */
interface Stored {
  readonly vector: Vector;
  readonly count?: Fraction;
  readonly update?: { readonly index: Index; readonly value: Vector };
}

/** A random integer, or the step size of a line search along a direction. */
type Special = { readonly draw: Index } | { readonly line: readonly [start: Vector, direction: Vector] };

type Value = Stored | { readonly scalar: Scalar } | Special;

/** What an iteration has done, for the inequalities of a proof to refer to. */
export interface Iteration {
  readonly offset: number;
  /** The oracle calls. `point` is the argument of a gradient or a sample, and the result of a proximal step. */
  readonly calls: { readonly expr: ExprOf<'oracle'>; readonly point: Vector; readonly answer: Vector }[];
  /** Inequalities that hold by the definition of a step, such as the optimality condition of a line search. */
  readonly facts: { readonly name: string; readonly relation: Relation }[];
  /** The numbers of the rounds of the loops around the current statement. */
  round: string;
  index?: Index;
  stepSize?: Fraction;
}

/** Lists the nodes of an update rule. Their positions name its draws and choices. */
export const nodesOf = ({ statements }: UpdateRule): Expr[] =>
  IR.allStatements(statements)
    .flatMap((line) => [...IR.targetsOf(line), ...IR.expressionsOf(line)])
    .flatMap((expr) => IR.subexpressions(expr));

export abstract class Run extends History {
  private readonly values = new Map<string, Value>();
  private readonly iterations: Iteration[] = [];
  /** The iteration whose statements are being executed. */
  protected current?: Iteration;
  private isInitialized = false;
  /** The indices of sums that have met an updated table, each with the index of the update. */
  private readonly updates = new Map<Index, Index>();
  /** For a drawn index: the variable of a sum, at which tables are read as they were before their update. */
  private readonly beforeUpdate = new Map<Index, Variable>();

  /**
   * @param coins - The outcomes of the tests `c = 1` in this run.
   * @param feasible - The variables that are known to be feasible at the origin.
   */
  constructor(
    context: Context,
    origin: Fraction,
    readonly coins: ReadonlyMap<Index, boolean>,
    private readonly feasible: readonly Variable[],
  ) {
    super(context, origin);
  }

  protected get branch(): string {
    return [...this.coins].map(([{ level }, isOne]) => `${level}:${isOne}`).join();
  }

  protected get count(): Fraction {
    return this.number(reference(COUNT), {});
  }

  /** Executes the iterations up to a given one, and returns its record. */
  iteration(offset: number | 'start'): Iteration {
    if (offset === 'start' || offset < 0)
      return reject('the proof refers to an iteration that it does not execute; raise `history`');
    if (this.current)
      return offset < this.current.offset ? this.iterations[offset] : reject('a value is used before it is computed');
    while (this.iterations.length <= offset) {
      this.current = { offset: this.iterations.length, calls: [], facts: [], round: '' };
      try {
        const lines = this.statement.rule.statements.filter((line) => !IR.isInitial(line));
        this.execute(lines, atIteration(this.iterationAt(this.current.offset)));
        this.iterations.push(this.current);
      } finally {
        this.current = undefined;
      }
    }
    return this.iterations[offset];
  }

  private key({ id }: Variable, offset: number | 'start'): string {
    return `${id} ${offset === 0 && this.isConcrete ? 'start' : offset}`;
  }

  private valueAt(variable: Variable, offset: number | 'start'): Value {
    const key = this.key(variable, offset);
    if (variable.role === 'local') {
      if (offset !== this.current?.offset) this.iteration(offset);
      return (
        this.values.get(`local ${variable.id} ${offset}`) ?? reject(`${variable.name} is used before it is computed`)
      );
    }
    if (this.values.has(key)) return this.values.get(key)!;
    if (offset === 'start' || (offset === 0 && this.isConcrete)) return this.initialValue(variable);
    if (offset <= 0) return this.values.set(key, this.arbitraryValue(variable, offset)).get(key)!;
    this.iteration(offset - 1);
    return this.values.get(key) ?? this.valueAt(variable, offset - 1);
  }

  private sizeOf({ axes, name }: Variable): Fraction | undefined {
    if (axes.length === 1) return undefined;
    return axes.length === 2 && axes[0].size
      ? this.rangeOf(this.statement.expand(axes[0].size), {})
      : reject(`${name} has too many indices`);
  }

  private fixedNumber(expr: Expr, env: Environment): Fraction {
    return isDeterministic(this.statement, expr)
      ? this.number(expr, env)
      : reject(`the count ${this.text(expr)} is random`);
  }

  /** Tests for an integer by the hypotheses. The type checker also marks a parameter that is merely used as a count. */
  private isInteger(expr: Expr): boolean {
    const { definitions, integers } = this.statement;
    if (expr.op !== 'variable')
      return (
        IR.constantIndex(expr) !== undefined || !!integerOperands(expr)?.every((operand) => this.isInteger(operand))
      );
    const { role, symbol } = expr.variable;
    if (role !== 'parameter' && role !== 'count') return role === 'counter' || role === 'index';
    return definitions.has(symbol) ? this.isInteger(definitions.get(symbol)!) : integers.has(symbol);
  }

  protected rangeOf(last: Expr, env: Environment): Fraction {
    const count = this.fixedNumber(last, env);
    if (integerOf(count) === undefined && !this.isInteger(last))
      reject(`the count ${this.text(last)} is not known to be an integer`);
    return this.region.sign(this.region.subtract(count, ONE)) ? count : reject(`${this.text(last)} may be less than 1`);
  }

  /** Evaluates mod(k + j, H). Its value at the origin is a symbol, which each iteration increases or resets. */
  protected phase(expr: Expr, env: Environment): Fraction {
    const { region, origin } = this;
    const period = this.rangeOf(expr.args[1], env);
    const steps = integerOf(region.subtract(this.number(expr.args[0], env), origin)) ?? -1;
    if (steps < 0 || steps > MAX_ITERATIONS || this.statement.isAboutAllPoints) this.unsupported(expr);
    const create = () => region.newCoordinate({ kind: 'ray', has0: true });
    let phase = this.isConcrete ? ZERO : region.symbol('phase', [origin, period], create);
    for (let i = 0; i < steps; i++) {
      phase = region.add(phase, ONE);
      const isReset = region.decide(region.subtract(period, phase), 'zero');
      if (isReset ?? reject(`${this.text(expr)} may or may not be 0; list mod(k, ...) under \`each\``)) phase = ZERO;
    }
    return phase;
  }

  private initialValue(variable: Variable): Value {
    const { statement, problem } = this;
    if (!this.isInitialized && variable !== statement.rule.iterate) {
      this.isInitialized = true;
      const interrupted = this.current;
      this.current = undefined;
      this.execute(statement.rule.statements.filter(IR.isInitial), atIteration(ZERO));
      this.current = interrupted;
    }
    const start = this.space.add(problem.center, this.initialOffset);
    const vector = variable.isPosition || variable === statement.rule.iterate ? start : NOTHING;
    const inferred =
      variable.type.kind === 'scalar' ? { scalar: { number: ZERO } } : { vector, count: this.sizeOf(variable) };
    return this.values.get(this.key(variable, 'start')) ?? inferred;
  }

  /** A point is written as the iterate plus an unknown vector, and the iterate as x* plus an unknown vector. */
  private arbitraryValue(variable: Variable, offset: number): Value {
    const { statement, problem } = this;
    const name = `state ${variable.id} ${offset}`;
    if (variable.type.kind === 'scalar') {
      const isKnown = isDeterministic(this.statement, reference(variable));
      return { scalar: isKnown ? { number: this.region.symbol(name) } : { form: this.space.number(name) } };
    }
    const isFeasible = offset === 0 && this.feasible.includes(variable);
    if (offset === 0 && statement.secondMoments?.includes(variable))
      return { vector: this.space.vector(name, [], { isSecondMoment: true }) };
    const isAnchor = isFeasible || (variable === statement.rule.iterate && offset === 0);
    const base = isAnchor
      ? problem.center
      : variable.isPosition
        ? (this.valueAt(statement.rule.iterate, 0) as Stored).vector
        : NOTHING;
    const count = this.sizeOf(variable);
    return {
      vector: this.space.add(
        base,
        problem.unknown(name, [], count !== undefined, { isFeasible: isFeasible && !count }),
      ),
      count,
    };
  }

  /** Replaces the arbitrary value of a variable at the origin by a value that it is known to have. */
  identify({ variable }: Reference, vector: Vector): void {
    this.values.set(this.key(variable, 0), { vector, count: this.sizeOf(variable) });
  }

  private read(expr: Reference, env: Environment): Value {
    const { role } = expr.variable;
    if (role !== 'state' && role !== 'local') this.unsupported(expr);
    return this.valueAt(expr.variable, this.offsetOf(IR.timeOf(expr)!, env));
  }

  protected special(expr: Expr, env: Environment): Special | undefined {
    const value =
      expr.op === 'variable' && expr.variable.role === 'local' && IR.isScalar(expr) ? this.read(expr, env) : undefined;
    return value && ('draw' in value || 'line' in value) ? value : undefined;
  }

  /** Returns the index that a subscript denotes. It must run up to `count`, if that is given. */
  protected indexOf(expr: Expr, env: Environment, count?: Fraction): Index {
    const sample = this.special(expr, env);
    const index =
      (expr.op === 'variable' && env.indices?.get(expr.variable)) ||
      (sample && 'draw' in sample ? sample.draw : this.unsupported(expr));
    if (this.coins.has(index)) reject(`${this.text(expr)} is both tested and used as a subscript`);
    const size = index === STORED ? this.count : index.count;
    return !count || this.region.equals(size, count)
      ? index
      : reject(`${this.text(expr)} has another range than what it indexes`);
  }

  /** After a test `i = 1`, f_i is some component, of which no mean is known. Returns its name as a function. */
  drawnComponent(subscript: Expr, env: Environment): string | undefined {
    const sample = this.special(subscript, env);
    const isTested = sample && 'draw' in sample && this.coins.has(sample.draw);
    if (!isTested || !this.region.equals(sample.draw.count, this.count)) return undefined;
    return `component ${sample.draw.level} ${this.branch}`;
  }

  protected coin(expr: Expr, env: Environment): boolean | undefined {
    const sample = IR.isApply(expr, '=') && IR.isLiteral(expr.args[1], 1) ? this.special(expr.args[0], env) : undefined;
    if (!sample || !('draw' in sample)) return undefined;
    if (!this.coins.has(sample.draw)) throw new CoinNeeded(sample.draw);
    return this.coins.get(sample.draw);
  }

  protected storedScalar(expr: Reference, env: Environment): Scalar {
    if (expr.variable.role === 'measure') return { number: this.sequence(expr, env) };
    const value = this.read(expr, env);
    return 'scalar' in value && IR.indicesOf(expr).length === 0 ? value.scalar : this.unsupported(expr);
  }

  protected storedVector(expr: Reference, env: Environment): Vector {
    const value = this.read(expr, env);
    if (!('vector' in value)) return this.unsupported(expr);
    const { vector, count, update } = value;
    if (!count) return vector;
    const [subscript] = IR.indicesOf(expr);
    const index = this.indexOf(subscript, env, count);
    const isOld = subscript.op === 'variable' && subscript.variable === this.beforeUpdate.get(index);
    if (update && index === update.index && !isOld) return update.value;
    if (update && index !== update.index) {
      const isSummed = this.updates.has(index) && [index, update.index].includes(this.updates.get(index)!);
      if (!isSummed) reject(`${this.text(expr)} can only be averaged after one of its entries has changed`);
      this.updates.set(index, update.index);
    }
    return this.space.reindex(vector, STORED, index);
  }

  /**
   * Evaluates a sum or mean over components. If one entry of a table has changed, the mean is that for the old table
   * plus 1/n of the change of that term.
   *
   * @param term - Evaluates the summand, and takes the mean over the given index.
   */
  protected overComponents<K>(
    expr: ExprOf<'reduce'>,
    env: Environment,
    term: (env: Environment, index: Index) => ReadonlyMap<K, Fraction>,
  ) {
    const { space, region } = this;
    if ((expr.by !== 'sum' && expr.by !== 'mean') || !IR.isLiteral(expr.args[0], 1)) this.unsupported(expr);
    const index: Index = { count: this.rangeOf(expr.args[1], env) };
    const at = (value: Index) => term({ ...env, indices: bind(env.indices, expr.index, value) }, index);
    this.updates.set(index, index);
    let mean = at(index);
    const changed = this.updates.get(index)!;
    if (changed !== index) {
      if (this.beforeUpdate.has(changed) || [...IR.freeVariables(expr)].some(({ role }) => role === 'index'))
        reject(`${this.text(expr)} is nested in another sum, and one of its terms has changed`);
      const after = at(changed);
      this.beforeUpdate.set(changed, expr.index);
      mean = space.add(mean, space.subtract(after, at(changed)), region.inverse(index.count)!);
      this.beforeUpdate.delete(changed);
    }
    return expr.by === 'sum' ? space.scale(mean, index.count) : mean;
  }

  private execute(lines: readonly Line[], env: Environment): void {
    // The vectors that were chosen since the last computation, and that no condition has fixed.
    let free: readonly Reference[] = [];
    for (const line of lines) {
      if (line.kind === 'assign' || line.kind === 'repeat') free = [];
      if (line.kind === 'assign') this.store(line.target, this.assigned(line, env));
      else if (line.kind === 'repeat') this.repeat(line, env);
      else if (line.kind !== 'range') {
        for (const target of IR.targetsOf(line)) this.store(target, this.chosen(target));
        free = [...free, ...IR.targetsOf(line)];
        // A condition that is not modeled is rejected, and one on initial values is forgotten.
        for (const condition of line.condition && this.current ? IR.conjuncts(line.condition) : []) {
          this.current!.facts.push({ name: 'condition', relation: this.relation(condition, env) });
          if (this.hasChoices) free = expectSatisfiable(condition, free, this, env);
        }
      }
    }
  }

  /** If the method chooses nothing, its conditions are hypotheses about the run. */
  private get hasChoices(): boolean {
    return IR.allStatements(this.statement.rule.statements).some(({ kind }) => kind === 'choose');
  }

  private repeat({ count, body }: Extract<Line, { kind: 'repeat' }>, env: Environment): void {
    const rounds =
      integerOf(this.fixedNumber(count, env)) ??
      reject(`the number of rounds ${this.text(count)} must be fixed; use \`each\``);
    const current = this.current && rounds <= 32 ? this.current : reject('a loop has too many rounds');
    const outer = current.round;
    const loop = IR.allStatements(this.statement.rule.statements).findIndex(
      (line) => line.kind === 'repeat' && line.body === body,
    );
    for (let i = 0; i < rounds; i++) {
      current.round = `${outer} ${loop}.${i}`;
      this.execute(body, env);
    }
    current.round = outer;
  }

  private store({ variable }: Reference, value: Value): void {
    const offset = this.current?.offset;
    const key =
      offset === undefined
        ? this.key(variable, 'start')
        : variable.role === 'local'
          ? `local ${variable.id} ${offset}`
          : this.key(variable, offset + 1);
    this.values.set(key, value);
  }

  /** Returns a name for one execution of a node of the rule. */
  protected occasion(node: Expr): string {
    const position = nodesOf(this.statement.rule).indexOf(node);
    return `${this.current?.offset ?? 'start'}${this.current?.round ?? ''} node ${position}`;
  }

  /** An adversary's choice may depend on everything that has been drawn so far. */
  private chosen(target: Reference): Value {
    const { statement, problem } = this;
    const { variable } = target;
    if (variable.type.kind !== 'vector') this.unsupported(target);
    const name = `choice ${this.occasion(target)}`;
    const level = this.current && statement.inExpectation ? this.space.draw(`${name} ${this.branch}`).level : 0;
    const count = this.sizeOf(variable);
    const unknown = problem.unknown(this.current ? `${name} ${this.branch}` : name, [], count !== undefined, { level });
    return { vector: variable.isPosition ? this.space.add(problem.center, unknown) : unknown, count };
  }

  private assigned({ target, value, each }: Extract<Line, { kind: 'assign' }>, env: Environment): Value {
    const count = this.sizeOf(target.variable);
    if (IR.isScalar(target)) {
      if (count) this.unsupported(target);
      if (value.op === 'draw') return { draw: this.drawIndex(value, env) };
      if (value.op === 'minimize') return { line: this.searchLine(value, env) };
      const scalar = this.scalar(value, env);
      // Comparing squares says nothing about the expectations of the norms.
      if (scalar.square && !scalar.form && target.variable.role === 'state' && this.statement.inExpectation)
        reject('the expectation of a norm that is not squared is not modeled');
      return { scalar };
    }
    // What holds for every vector holds in every run with a random one.
    if (!count && value.op === 'draw' && !this.statement.inExpectation) return this.chosen(target);
    if (value.op === 'draw' && (each || !count)) return this.drawVector(value, count);
    if (!count) return { vector: this.vector(value, env) };
    if (each) {
      const index = { count };
      return {
        vector: this.space.reindex(
          this.vector(value, { ...env, indices: bind(undefined, each, index) }),
          index,
          STORED,
        ),
        count,
      };
    }
    const { variable } = target;
    const offset = variable.role === 'state' && this.current ? this.current.offset : this.unsupported(target);
    const old = (this.values.get(this.key(variable, offset + 1)) ?? this.valueAt(variable, offset)) as Stored;
    if (old.update) reject(`more than one entry of ${variable.name} changes`);
    return {
      ...old,
      update: { index: this.indexOf(IR.indicesOf(target)[0], env, count), value: this.vector(value, env) },
    };
  }

  /** A vector with independent standard entries is its mean plus noise of known variance. Each worker has its own. */
  private drawVector(expr: ExprOf<'draw'>, count?: Fraction): Stored {
    const { space, region } = this;
    const isOfPoint = expr.type.kind === 'vector' && IR.isVariable(expr.type.size, DIMENSION);
    const isModeled =
      isOfPoint && isDraw(expr) && expr.args.length === 0 && this.current && this.statement.inExpectation;
    const [mean, variance] = (isModeled && MOMENTS[expr.distribution]) || this.unsupported(expr);
    const { level } = space.draw(`vector ${this.occasion(expr)}`);
    const worker = count && { count };
    const square = single(CONSTANT, region.multiply(variance, this.dimension));
    const noise = this.problem.error(level, 'vector', NOTHING, worker, true, square);
    return {
      vector: space.add(worker ? space.reindex(noise, worker, STORED) : noise, space.vector('ones'), mean),
      count,
    };
  }

  private drawIndex(expr: ExprOf<'draw'>, env: Environment): Index {
    const isUniform = expr.distribution === 'integers' && IR.isLiteral(expr.args[0], 1);
    if (!isUniform || !this.current || !this.statement.inExpectation)
      return reject(
        `the draw ${this.text(expr)} is only modeled from 1, in an iteration, for a claim about expectations`,
      );
    return (this.current.index = this.space.draw(`integer ${this.occasion(expr)}`, this.rangeOf(expr.args[1], env)));
  }

  protected abstract searchLine(expr: ExprOf<'minimize'>, env: Environment): readonly [Vector, Vector];
}
