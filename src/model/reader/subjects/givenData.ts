/**
 * A theorem about given numbers, vectors and matrices, such as `|x|_1 <= sqrt(d)*|x|` for every x.
 *
 * Such a theorem has no method, and is tested as a computation. Each test draws an "instance", which consists of the
 * arrays and the integers, and then the real parameters. Every non-scalar part of a claim, such as |x|_1, becomes a
 * quantity that the computation computes.
 */

import { DefinitionError } from '../../../common/errors.ts';
import type { CheckedClaim } from '../../../language/check/claim.ts';
import { Definitions } from '../../../language/check/definitions.ts';
import type { Scope } from '../../../language/check/scope.ts';
import { dataScope } from '../../../language/check/theoremScope.ts';
import { conjunction, literal, reference } from '../../../language/ir/build.ts';
import { isClosedForm } from '../../../language/ir/closedForm.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import { isScalarOperation, isTrue } from '../../../language/ir/scalarOperations.ts';
import type { SymbolInfo } from '../../../language/ir/symbolTable.ts';
import { subexpressions } from '../../../language/ir/traverse.ts';
import { type DenseValue, mapEntries } from '../../../numerics/denseValues.ts';
import type { Streams } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import type { CaseSpec } from '../../definitions/caseSpec.ts';
import { tableOf } from '../../definitions/parameterRules.ts';
import type { Measurements } from '../../definitions/subject.ts';
import { type Computation, computation } from '../../library/computations/computation.ts';
import { shapeOf } from '../../library/computations/shapes.ts';
import { cachingCompiler, Evaluation } from '../../simulation/dense/evaluator.ts';
import type { DefinitionNodes, Rules } from '../fields/theoremSpec.ts';
import {
  type ClaimFormulas,
  type FieldName,
  onlyScalars,
  parsedDefinitions,
  Quantities,
  scalarFormula,
  type TheoremSubject,
} from './subject.ts';

type Value = number | readonly Value[];
type Instance = Readonly<Record<string, Value>>;
type Texts = Readonly<Record<string, string>>;

export interface DataSpec {
  /** The ranges that tests draw from. */
  readonly parameters: Rules;
  readonly where: DefinitionNodes;
}

export class GivenData implements TheoremSubject {
  readonly scope: Scope;
  /** The real parameters, whose ranges may depend on each other. The arrays and the integers make up an instance. */
  rules: Rules = {};
  /** The sizes of arrays, and the other integers. */
  readonly sizes: readonly string[];
  /** The conditions on real parameters alone. */
  parameterConditions: readonly Expr[] = [];
  /** The conditions on both the instance and parameters or random variables, by their text. Every claim has them. */
  readonly claimConditions = new Map<string, Expr>();
  computation!: Computation<never, never>;
  private conditions: readonly string[] = [];
  private fields: Texts = {};
  private readonly shapes: ReadonlyMap<string, readonly string[]>;
  readonly definitions: Definitions;
  /** The quantities that the claims use, by their symbol. */
  private readonly quantities = new Map<string, Expr>();
  private readonly unnamed = new Quantities('#');
  private readonly code = cachingCompiler();
  private readonly spec: DataSpec;

  constructor(spec: DataSpec, at: FieldName) {
    this.spec = spec;
    const ranges = Object.entries(spec.parameters).map(([name, range]) => [name, String(range)] as const);
    if (ranges.length === 0)
      throw new DefinitionError({
        where: at(''),
        problem: 'the theorem has no method, no computation and no data',
        advice: "Write method: 'x+ = x - eta*∇f(x)', or parameters: { x: '[-1, 1]^d', d: '1..4' }.",
      });
    this.shapes = new Map(
      ranges.map(([name, range]) => [name, tableOf(range).lengths] as const).filter(([, sizes]) => sizes.length > 0),
    );
    const integers = ranges.filter(([, range]) => /^-?\d+\.\.-?\d+$/.test(range)).map(([name]) => name);
    this.sizes = [...new Set([...[...this.shapes.values()].flat(), ...integers])];
    this.scope = dataScope(
      ranges.map(([name]) => ({ name, sizes: this.shapes.get(name) ?? [], isInteger: this.sizes.includes(name) })),
    );
    // The generator rejects a size that is not declared.
    shapeOf(Object.fromEntries(ranges.filter(([name]) => this.isOfInstance(name))));
    this.definitions = new Definitions(
      parsedDefinitions(spec.where, at),
      this.scope,
      new Set(Object.keys(spec.parameters)),
    );
    this.definitions.checkAll();
  }

  /**
   * Builds the computation, once the hypotheses have been checked in this scope.
   *
   * @param parameters - The ranges that tests draw from.
   * @param hypotheses - The ranges for which the theorem is claimed.
   * @param conditions - What a draw must also satisfy, by its text.
   */
  restrict(parameters: Rules, hypotheses: Rules, conditions: ReadonlyMap<string, Expr>): void {
    const ranges = Object.entries(parameters).map(([name, range]) => [name, String(range)] as const);
    this.fields = Object.fromEntries(ranges.filter(([name]) => this.isOfInstance(name)));
    this.rules = Object.fromEntries(ranges.filter(([name]) => !this.isOfInstance(name)));
    this.conditions = [...conditions.keys()];
    const filters: Record<string, (instance: Instance) => boolean> = {};
    this.parameterConditions = [...conditions].flatMap(([text, condition]) => {
      const { inputs, isRandom } = dependenciesOf(condition);
      const isPlain = subexpressions(condition).every(isScalarOperation);
      if (isPlain && !inputs.some((name) => this.isOfInstance(name))) return this.constantFormula(condition);
      if (isRandom || inputs.some((name) => !this.isOfInstance(name))) this.claimConditions.set(text, condition);
      else filters[text] = (instance) => isTrue(floatField, this.valueOn(condition, instance, floatField, {}));
      return [];
    });
    const tested = computation({
      ...(Object.keys(this.fields).length > 0 && { instance: this.fields }),
      only: filters as never,
      precision: 'any',
      run: (instance, { A, constants, streams }) => this.row(instance as Instance, A, constants, streams),
    }) as unknown as Computation<never, never>;
    const claimed = Object.fromEntries(Object.keys(this.fields).map((name) => [name, String(hypotheses[name])]));
    this.computation = Object.assign(
      tested,
      tested.shape && { shape: { ...tested.shape, hypothesis: () => shapeOf(claimed, filters as never) } },
    );
  }

  /**
   * Leaves definitions unexpanded, because the evaluator of vectors and matrices (`DenseCompiler`) computes them
   * itself.
   */
  prepare = (expr: Expr): Expr => expr;

  constantFormula = (expr: Expr): Expr => scalarFormula(expr, onlyScalars);

  formula = (expr: Expr): Expr =>
    scalarFormula(expr, (part) => (isScalarOperation(part) ? undefined : this.observe(part)));

  /** @param without - A condition of the theorem to leave out, in order to show that the claim needs it. */
  claimFormulas({ when }: CheckedClaim, without?: string): ClaimFormulas {
    const { formula } = this;
    const condition = conjunction([
      when,
      ...[...this.claimConditions].flatMap(([text, conditions]) => (text === without ? [] : conditions)),
    ]);
    return { reindex: (expr) => expr, formula, condition: () => condition && formula(condition) };
  }

  /** Whether all quantities of the claims are closed formulas. */
  get isClosedForm(): boolean {
    return [...this.quantities.values()].every(isClosedForm);
  }

  get names(): readonly string[] {
    return [...this.shapes.keys(), ...this.sizes];
  }

  /** The parameters and the definitions, for the report. */
  get symbolInfo(): Readonly<Record<string, SymbolInfo>> {
    const names = [...Object.keys(this.spec.parameters), ...this.definitions.names];
    return Object.fromEntries(
      names.map((name) => [name, { description: name === 'k' && this.sizes.includes(name) ? 'steps' : name }]),
    );
  }

  /** The data, the definitions and the conditions as they were written. */
  get lines(): readonly string[] {
    return [
      ...Object.entries(this.fields).map(([name, range]) => `${name} in ${range}`),
      ...Object.entries(this.spec.where).map(
        ([name, { kind, text }]) => `${name} ${kind === 'draw' ? '' : '= '}${text}`,
      ),
      ...this.conditions.map((condition) => `where ${condition}`),
    ];
  }

  /** Moves the values of a test case that are data into its instance. */
  withInstance({ scenarios, values, lists = {} }: CaseSpec): CaseSpec {
    const isSize = (name: string): boolean => [...this.shapes.values()].some((sizes) => sizes.includes(name));
    const own = Object.entries({ ...values, ...lists }).filter(([name]) => this.isOfInstance(name) && !isSize(name));
    const others = Object.entries(values).filter(([name]) => !this.isOfInstance(name));
    return { scenarios, values: Object.fromEntries(others), data: Object.fromEntries(own) };
  }

  /** Returns the sizes and the other integers of an instance, which the ranges of real parameters may use. */
  counts = (own: unknown): Record<string, number> => {
    const instance = (own ?? {}) as Instance;
    const counts: Record<string, number> = {};
    for (const name of this.sizes) if (typeof instance[name] === 'number') counts[name] = instance[name];
    for (const [name, sizes] of this.shapes) {
      let array = instance[name] as readonly Value[];
      for (const size of sizes) [counts[size], array] = [array.length, (array[0] ?? []) as readonly Value[]];
    }
    return counts;
  };

  valueOn = (formula: Expr, instance: unknown, A: Field, parameters: Readonly<Record<string, Scalar>>): Scalar =>
    this.code(formula, A)(this.evaluation((instance ?? {}) as Instance, A, parameters)) as Scalar;

  /**
   * Returns a hypothesis for `valueOn`. One about random variables is a condition of every claim, and is tested with
   * it.
   */
  withoutRandomness = (condition: Expr): Expr => (dependenciesOf(condition).isRandom ? literal(1) : condition);

  private isOfInstance(name: string): boolean {
    return this.shapes.has(name) || this.sizes.includes(name);
  }

  private observe(expr: Expr): Expr {
    const isNamed = expr.op === 'variable' && expr.args.length === 0;
    const use = isNamed ? expr : reference(this.unnamed.variableFor(expr, undefined));
    if (!this.quantities.has(use.variable.symbol)) {
      // Compiling reports what the evaluator does not support.
      this.code(expr, floatField);
      this.quantities.set(use.variable.symbol, expr);
    }
    return use;
  }

  private evaluation(
    instance: Instance,
    A: Field,
    constants: Readonly<Record<string, Scalar>>,
    streams?: Streams,
    counts = this.counts(instance),
  ): Evaluation {
    const converted = new Map<string, DenseValue>();
    const input = ({ name }: Variable): DenseValue => {
      if (!converted.has(name))
        converted.set(
          name,
          this.isOfInstance(name)
            ? mapEntries((counts[name] ?? instance[name]) as never, A.of as never)
            : constants[name],
        );
      return converted.get(name)!;
    };
    return new Evaluation(input, streams);
  }

  private row(
    instance: Instance,
    A: Field,
    constants: Readonly<Record<string, Scalar>>,
    streams: Streams,
  ): Measurements {
    const counts = this.counts(instance);
    const evaluation = this.evaluation(instance, A, constants, streams, counts);
    const row: Record<string, number | Scalar> = { ...counts };
    for (const [name, expr] of this.quantities) row[name] = this.code(expr, A)(evaluation) as Scalar;
    return row;
  }
}

/** Returns the parameters that an expression depends on through definitions and functions, and whether it is random. */
function dependenciesOf(expr: Expr): { inputs: string[]; isRandom: boolean } {
  const reached = new Set([expr]);
  const parts: Expr[] = [];
  for (const root of reached)
    for (const part of subexpressions(root)) {
      parts.push(part);
      if (part.op === 'variable') for (const { value } of part.variable.equations ?? []) reached.add(value);
      if (part.op === 'call' || part.op === 'derivative') reached.add(part.callee.body);
    }
  const inputs = parts.flatMap((part) =>
    part.op === 'variable' && part.variable.role === 'parameter' ? part.variable.name : [],
  );
  return { inputs, isRandom: parts.some(({ op }) => op === 'draw') };
}
