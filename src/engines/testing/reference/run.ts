/**
 * Runs an update rule statement by statement with mathjs, as an independent check of a counterexample. It keeps every
 * value that it has computed.
 */

import type { BigNumber, MathJsInstance } from 'mathjs';
import { UnsupportedError } from '../../../common/errors.ts';
import { COUNTER } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Reference, Statement, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import { explicitStep } from '../../../language/ir/rewrites.ts';
import { parameterKey } from '../../../language/ir/symbols.ts';
import { allStatements, expressionsOf, isInitial } from '../../../language/ir/traverse.ts';
import type { CheckedFormulas } from '../../../model/definitions/theorem.ts';
import type { Problem } from '../../../model/problems/problem.ts';
import { countOf } from '../../../model/simulation/compile/method.ts';
import type { Interpretation } from '../../../model/simulation/setup/interpret.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { type Environment, outOfReach, ReferenceEvaluator, range } from './evaluator.ts';
import type { Value } from './mathjs.ts';

/**
 * What the reference shares with the engine: the problem, its oracles, and the values of the constants and parameters.
 */
export interface RunInputs {
  readonly problem: Problem;
  readonly interpretation: Interpretation;
  readonly constants: Readonly<Record<string, Scalar>>;
}

export class ReferenceRun implements Environment {
  private readonly evaluator: ReferenceEvaluator;
  /** For each variable, and each of its components if it has several: its values by iteration. */
  private readonly values = new Map<string, Value[]>();
  private readonly expressions: Expr[];
  private iterations = 0;
  private readonly math: MathJsInstance;
  private readonly rule: UpdateRule;
  private readonly formulas: CheckedFormulas;
  private readonly inputs: RunInputs;

  constructor(math: MathJsInstance, rule: UpdateRule, formulas: CheckedFormulas, inputs: RunInputs) {
    this.math = math;
    this.rule = rule;
    this.formulas = formulas;
    this.inputs = inputs;
    this.evaluator = new ReferenceEvaluator(math, this);
    this.expressions = allStatements(rule.statements).flatMap(expressionsOf);
    this.execute(rule.statements.filter(isInitial), 0);
  }

  /** Returns the value of a scalar after k iterations. */
  valueAfter(expr: Expr, k: number): BigNumber {
    this.expressions.push(expr);
    const steps = this.rule.statements.filter((statement) => !isInitial(statement));
    for (; this.iterations < k; this.iterations++) this.execute(steps, this.iterations);
    return this.valueAt(expr, k) as BigNumber;
  }

  variable(use: Reference, indices: readonly number[]): Value {
    const { math, formulas } = this;
    const { problem, interpretation, constants } = this.inputs;
    const { role, symbol, type, isInteger } = use.variable;
    switch (role) {
      case 'state':
      case 'local':
        return this.stored(use, indices);
      case 'schedule': {
        const value = this.valueAt(
          formulas.withFamilies(formulas.methodParameter(parameterKey(use.variable))),
          indices[0],
        ) as BigNumber;
        return isInteger ? value.round() : value;
      }
      case 'measure':
        return this.valueAt(formulas.meaningOf(use.variable) ?? outOfReach(use), indices[0]);
      case 'count':
        return math.bignumber(countOf(this.expressions)(interpretation.oracle));
      case 'dimension':
        return math.bignumber(problem.dim);
      default: {
        const constant = (key: string): Value => this.fromScalar(constants[key] ?? outOfReach(use));
        return type.kind === 'vector' ? range(1, problem.dim).map((i) => constant(`${symbol}${i}`)) : constant(symbol);
      }
    }
  }

  oracle(call: ExprOf<'oracle'>, args: readonly Value[]): Value {
    const { problem, interpretation } = this.inputs;
    const { oracle, space, A } = interpretation;
    const { query, of } = call;
    const toScalar = (value: Value): Scalar => A.literal(String(value));
    const [i, j] = args.slice(args.length - call.indexCount).map((index) => Number(index) - 1);
    const x = (Array.isArray(args[0]) ? args[0].map(toScalar) : []) as unknown as Vector;
    const vector = (write: (out: Vector) => void): Value => {
      const out = space.zeros();
      write(out);
      return (out as unknown as Scalar[]).map(this.fromScalar);
    };
    // The subscripts of online losses are counted from 0, and those of components from 1.
    switch (of ? `${query} of ${of.role === 'objective' && i !== undefined ? 'component' : of.role}` : query) {
      case 'minimizer':
        return problem.minimizer!.map((entry) => this.fromScalar(A.of(entry)));
      case 'minimum of objective':
        return this.fromScalar(A.of(problem.minimum!));
      case 'minimum of component':
        return this.fromScalar(oracle.componentMinimum(i));
      case 'value of objective':
        return this.fromScalar(oracle.value(x));
      case 'value of component':
        return this.fromScalar(oracle.componentValue(i, x));
      case 'value of loss':
        return this.fromScalar(oracle.lossValue(i + 1, x));
      case 'value of regularizer':
        return this.fromScalar(oracle.proximalValue(x));
      case 'value of other':
        return this.fromScalar(oracle.functionNamed(of!.symbol).value(x));
      case 'gradient of objective':
        return vector((out) => oracle.gradient(x, out));
      case 'gradient of component':
        return vector((out) => oracle.component(i, x, out));
      case 'gradient of loss':
        return vector((out) => oracle.loss(i + 1, x, out));
      case 'gradient of regularizer':
      case 'gradient of other':
        return vector((out) => oracle.functionNamed(of!.symbol).gradient(x, out));
      case 'partial of objective':
        return vector((out) => oracle.partialGradient(Number(args[1]) - 1, x, out));
      case 'prox of objective':
        return vector((out) => oracle.proximalPoint(x, toScalar(args[1]), out));
      case 'prox of component':
        return vector((out) => oracle.componentProx(i, x, toScalar(args[1]), out));
      case 'prox of regularizer':
        return vector((out) => oracle.prox(x, toScalar(args[1]), out));
      case 'prox of operator':
        return vector((out) => oracle.operator(of!.symbol as 'A').resolvent(x, toScalar(args[1]), out));
      case 'operator of operator':
        return vector((out) => oracle.operator(of!.symbol as 'A').apply(x, out));
      case 'project':
      case 'linearMinimizer':
      case 'steepest':
        return vector((out) => oracle[query as 'project'](x, out));
      case 'mixingWeight':
        return this.fromScalar(oracle.weights[i][j]);
      default:
        return outOfReach(call);
    }
  }

  private fromScalar = (value: Scalar): BigNumber => this.math.bignumber(String(value));

  private valueAt(expr: Expr, k: number): Value {
    return this.evaluator.evaluate(expr, new Map([[COUNTER, this.math.bignumber(k)]]));
  }

  /**
   * Reads a variable of the method. A state variable keeps its value until it is assigned, and has its initial value
   * before k = 0.
   */
  private stored(use: Reference, indices: readonly number[]): Value {
    const { role, type, isPosition } = use.variable;
    const history = this.history(use.variable, indices);
    if (role === 'local') return history[indices.at(-1)!] ?? outOfReach(use);
    for (let time = Math.max(indices.at(-1)!, 0); time >= 0; time--) if (history[time]) return history[time];
    const { problem, interpretation } = this.inputs;
    if (type.kind === 'scalar') return this.math.bignumber(0);
    return problem.start.map((entry) => this.fromScalar(interpretation.A.of(isPosition ? entry : 0)));
  }

  private history({ id }: Variable, indices: readonly number[]): Value[] {
    const key = `${id} ${indices.slice(0, -1)}`;
    return this.values.getOrInsert(key, []);
  }

  private execute(statements: readonly Statement[], k: number): void {
    const { evaluator, math } = this;
    const now = new Map<Variable, Value>([[COUNTER, math.bignumber(k)]]);
    for (const statement of statements)
      switch (statement.kind) {
        case 'assign': {
          const { target, value, each } = statement;
          const members = each ? range(1, evaluator.integer(target.variable.axes[0].size!, now)) : [undefined];
          for (const i of members) {
            const bound = each ? new Map(now).set(each, math.bignumber(i)) : now;
            const indices = target.args.map((index) => evaluator.integer(index, bound));
            this.history(target.variable, indices)[indices.at(-1)!] = evaluator.evaluate(
              explicitStep(target, value),
              bound,
            );
          }
          break;
        }
        case 'repeat':
          for (const _ of range(1, evaluator.integer(statement.count, now))) this.execute(statement.body, k);
          break;
        case 'range':
          break;
        case 'choose':
        case 'suppose':
          throw new UnsupportedError('the method leaves a choice to an adversary');
      }
  }
}
