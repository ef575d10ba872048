/**
 * Turns a function that a theorem defines itself, as in where: { 'f(x)': 'log(1 + exp(-x))' }, into a scenario.
 *
 * An instance of it consists of values for the function's parameters and for x0. A problem's `facts` are the
 * assumptions that it satisfies, with their constants, which are estimated numerically.
 */

import { maxOf } from '../../../common/arrays.ts';
import { DefinitionError, formatValue } from '../../../common/errors.ts';
import { ownValue } from '../../../common/records.ts';
import { type CheckedFunction, checkObjective, type FUNCTION_FIELDS } from '../../../language/check/objective.ts';
import { DIMENSION, reference } from '../../../language/ir/build.ts';
import type { Expr, Variable } from '../../../language/ir/nodes.ts';
import type { SymbolInfo } from '../../../language/ir/symbolTable.ts';
import { isScalar, rewrite } from '../../../language/ir/traverse.ts';
import { type DefinitionNode, formulaOfDefinition } from '../../../language/syntax/ast.ts';
import { parseExpression } from '../../../language/syntax/parser.ts';
import { type DenseValue, mapEntries } from '../../../numerics/denseValues.ts';
import { plainKernels } from '../../../numerics/kernels.ts';
import { pow } from '../../../numerics/pow.ts';
import { stream } from '../../../numerics/random.ts';
import { floatField } from '../../../numerics/spaces/float64.ts';
import type { Field, Scalar } from '../../../numerics/spaces/space.ts';
import type { CaseSpec } from '../../definitions/caseSpec.ts';
import { endValue, integerRange, numberOf, ruleOf, splitList, tableOf } from '../../definitions/parameterRules.ts';
import { assumptions } from '../../library/assumptions.ts';
import { between } from '../../library/computations/shapes.ts';
import type { Requirement } from '../../problems/assumption.ts';
import { generic, perField } from '../../problems/functions/buildingBlock.ts';
import { choice, type InstanceGenerator, integer, list, record, tuple } from '../../problems/generators.ts';
import type { Objective, Problem } from '../../problems/problem.ts';
import type { Scenario } from '../../problems/scenario.ts';
import { DenseCompiler, Evaluation } from '../../simulation/dense/evaluator.ts';
import type { DefinitionNodes, Rules } from '../fields/theoremSpec.ts';
import { type ExplicitFunction, estimate } from './estimatedConstants.ts';
import { type FieldName, parsedDefinitions } from './subject.ts';

/** The default range of each coordinate of the initial point. */
const START = '[-4, 4]';

/** The default range of the dimension. */
const DIMENSIONS = '1..4';

/** The declared minimum is compared with the values at this many random points. */
const PROBES = 40;

/** The relative rounding error of a function value. */
const ROUNDING = 1e-12;

/** The values of the function's parameters and of x0. */
type Instance = Readonly<Record<string, number | readonly number[]>>;

export interface FunctionSpec {
  /** The formulas of 'f(x)', and of the minimizer 'x*' and the minimum 'f*' if they are given. */
  readonly fields: Readonly<Partial<Record<(typeof FUNCTION_FIELDS)[number], DefinitionNode>>>;
  /** The other entries of `where`. */
  readonly where: DefinitionNodes;
  /** The ranges that tests draw from. */
  readonly parameters: Rules;
  /** The ranges for which the theorem is claimed. */
  readonly hypotheses: Rules;
  /** What is assumed about the function. It is tested, and its constants are estimated. */
  readonly assumes?: readonly Requirement[];
}

export class OwnFunction {
  readonly checked: CheckedFunction;
  private cachedScenario?: Scenario;
  /** The names of what an instance consists of: the function's parameters, and x0 unless it is computed from them. */
  readonly instanceNames: readonly string[];
  /** Quantities of the initial point that the theorem uses, such as |x0|^2. */
  private readonly startQuantities = new Map<string, Expr>();
  /** The facts that were estimated for each value of the function's parameters. */
  private readonly estimated = new Map<string, Problem['facts']>();
  private readonly compiler = perField((A) => ({
    compiler: new DenseCompiler(A),
    codes: new Map<Expr, (evaluation: Evaluation) => DenseValue>(),
  }));
  private spec: FunctionSpec;
  private readonly at: FieldName;

  constructor(spec: FunctionSpec, at: FieldName) {
    this.spec = spec;
    this.at = at;
    const { fields, parameters } = spec;
    const formulaOf = (field: keyof FunctionSpec['fields']) => fields[field] && formulaOfDefinition(fields[field]);
    const starts = splitList(parameters.x0).map((text) => ruleOf(tableOf(text || START).item, at('parameters.x0')));
    this.checked = checkObjective({
      value: formulaOf('f(x)'),
      minimizer: formulaOf('x*'),
      minimum: formulaOf('f*'),
      start: starts.every(({ kind }) => kind === 'formula')
        ? splitList(parameters.x0).map((text) => parseExpression({ text, where: at('parameters.x0') }))
        : undefined,
      definitions: parsedDefinitions(spec.where, at),
      parameters: Object.entries(parameters).flatMap(([name, range]) =>
        name === 'x0' || name === 'd' ? [] : { name, isVector: this.isDeclaredVector(name, range) },
      ),
      hasDimension: parameters.d !== undefined && integerRange(String(parameters.d))?.[1] !== 1,
    });
    this.instanceNames = [...this.checked.parameters.map(({ name }) => name), ...(this.checked.start ? [] : ['x0'])];
  }

  /** Replaces the ranges of the parameters by those that the hypotheses give. */
  restrict(parameters: Rules, hypotheses: Rules): void {
    this.spec = { ...this.spec, parameters, hypotheses };
  }

  get scenario(): Scenario {
    return (this.cachedScenario ??= this.buildScenario());
  }

  private buildScenario(): Scenario {
    const { fields, parameters, hypotheses } = this.spec;
    return {
      axis: 'objective',
      title: fields['f(x)'] === undefined ? 'a start' : `f(x) = ${fields['f(x)']?.text}`,
      properties: [...(fields['x*'] === undefined ? [] : ['minimizer']), ...this.tested.map(({ fact }) => fact)],
      needs: [],
      instance: {
        ...this.generator(parameters),
        hypothesis: () => this.generator(hypotheses),
      } as InstanceGenerator<Instance>,
      build: (instance) => this.problem(instance as Instance),
    };
  }

  /** The function and the ranges of its parameters, as they were written. */
  get lines(): readonly string[] {
    const { fields, parameters } = this.spec;
    return [
      ...Object.entries(fields).map(([name, { text }]) => `${name} = ${text}`),
      ...this.instanceNames.map((name) => `${name} in ${parameters[name] ?? START}`),
      ...(this.checked.start ? [`x0 = ${parameters.x0}`] : []),
    ];
  }

  /** The function's parameters, for the report. */
  get symbolInfo(): Readonly<Record<string, SymbolInfo>> {
    return Object.fromEntries(
      this.checked.parameters.map(({ name }) => [
        name,
        { description: `a parameter of f, in ${this.spec.parameters[name]}` },
      ]),
    );
  }

  /** The built-in constants that this function has. */
  get constants(): readonly string[] {
    const { minimizer, minimum } = this.checked;
    return [...(minimizer ? ['D'] : []), ...((minimizer ?? minimum) ? ['Delta'] : []), 'd'];
  }

  /** Makes an expression in the initial point and the function's parameters a constant of every instance. */
  addStartQuantity(name: string, expr: Expr): void {
    const ofPoint = rewrite(expr, (part) =>
      part.op === 'variable' && part.variable.role === 'state'
        ? { ...reference(this.checked.point), type: part.type }
        : undefined,
    );
    if (!this.startQuantities.has(name)) this.startQuantities.set(name, ofPoint);
  }

  /** Moves the values of a test case that belong to the function into an instance of its scenario. */
  withInstance({ scenarios, values, lists = {} }: CaseSpec, where: string): CaseSpec {
    const length =
      this.checked.dimension ?? values.d ?? Math.max(1, maxOf(Object.values(lists).map((list) => list.length)));
    const instance = this.instanceNames.map((name) => {
      const value = lists[name] ?? values[name] ?? this.onlyValue(name);
      if (value === undefined)
        throw new DefinitionError({
          where,
          problem: `the test case has no value for ${name}`,
          advice: `Write { ${name}: 1 }.`,
        });
      return [name, typeof value === 'number' && this.isVector(name) ? new Array<number>(length).fill(value) : value];
    });
    const others = Object.entries(values).filter(([name]) => name !== 'd' && !this.instanceNames.includes(name));
    return {
      scenarios: [...scenarios, { scenario: this.scenario, instance: Object.fromEntries(instance) }],
      values: Object.fromEntries(others),
    };
  }

  private onlyValue(name: string): number | readonly number[] | undefined {
    const values = this.entryRanges(name, this.spec.parameters).map((range) => {
      const { form } = this.entryGenerator(name, range);
      return form.kind === 'choice' && form.options.length === 1 ? (form.options[0] as number) : undefined;
    });
    return values.includes(undefined) ? undefined : values.length > 1 ? (values as number[]) : values[0];
  }

  private isDeclaredVector(name: string, range: string | number): boolean {
    const { lengths } = tableOf(String(range));
    if (lengths.length === 0 || lengths.join() === 'd') return lengths.length > 0;
    throw new DefinitionError({
      where: this.at(`parameters.${name}`),
      problem: 'a vector next to a function has d entries',
      source: String(range),
      advice: "Write '[-1, 1]^d'.",
    });
  }

  private isVector(name: string): boolean {
    return name === 'x0'
      ? this.checked.dimension !== 1
      : this.checked.parameters.some((parameter) => parameter.name === name && !isScalar(reference(parameter)));
  }

  /** Returns the range of a parameter's entries. x0 may have one for each coordinate. */
  private entryRanges(name: string, rules: Rules): string[] {
    return (name === 'x0' ? splitList(rules.x0 ?? START) : [String(rules[name])]).map((range) => tableOf(range).item);
  }

  private entryGenerator(name: string, range: string): InstanceGenerator<number> {
    const where = this.at(`parameters.${name}`);
    const rule = ruleOf(range, where);
    if (rule.kind === 'choice') return choice(...rule.values);
    if (rule.kind === 'formula') return choice(numberOf(rule.formula, where));
    const low = endValue(rule.low, (formula) => numberOf(formula, where));
    const high = endValue(rule.high, (formula) => numberOf(formula, where));
    return rule.isInteger ? integer(low, high) : between(low, high, rule.open);
  }

  private generator(rules: Rules): InstanceGenerator<Instance> {
    const { dimension, largestCoordinate } = this.checked;
    const fields = this.instanceNames.map((name) => {
      const entries = this.entryRanges(name, rules).map((range) => this.entryGenerator(name, range));
      return [
        name,
        entries.length > 1 ? tuple(entries) : this.isVector(name) ? list('d', entries[0]) : entries[0],
      ] as const;
    });
    const rule = ruleOf(rules.d ?? (dimension === undefined ? DIMENSIONS : dimension), this.at('parameters.d'));
    const ends =
      rule.kind === 'range' ? [rule.low, rule.high] : rule.kind === 'formula' ? [rule.formula, rule.formula] : [];
    const [low, high] = ends.map((end) => endValue(end, Number));
    if (!(low >= Math.max(1, largestCoordinate)))
      throw new DefinitionError({
        where: this.at('parameters.d'),
        problem: `the dimension must be a range of integers from at least ${Math.max(1, largestCoordinate)}`,
        source: formatValue(rules.d ?? low),
        advice: 'Change d, or leave it out.',
      });
    return record(
      Object.fromEntries(fields),
      dimension === 1 ? {} : { d: [low, high] },
    ) as unknown as InstanceGenerator<Instance>;
  }

  private evaluate(expr: Expr, A: Field, instance: Instance, dimension: number, x?: readonly Scalar[]): DenseValue {
    const { compiler, codes } = this.compiler(A);
    if (!codes.has(expr)) codes.set(expr, compiler.compile(expr));
    const input = (of: Variable): DenseValue =>
      of === this.checked.point
        ? x!
        : of === DIMENSION
          ? A.of(dimension)
          : mapEntries(instance[of.name] as never, A.of as never);
    return codes.get(expr)!(new Evaluation(input));
  }

  private problem(instance: Instance): Problem {
    const { value, gradient, ...checked } = this.checked;
    const numbers = (expr: Expr, dimension: number): number[] =>
      [this.evaluate(expr, floatField, instance, dimension)].flat() as unknown as number[];
    const start =
      checked.start?.flatMap((coordinate) => numbers(coordinate, checked.start!.length)) ??
      ([instance.x0].flat() as number[]);
    const dim = start.length;
    const objectiveOf = (expr: Expr): Objective =>
      generic(dim, (A) => ({
        value: (x) => this.evaluate(expr, A, instance, dim, Array.from(x)) as Scalar,
        gradient: (x, out) => {
          const entries = this.evaluate(gradient, A, instance, dim, Array.from(x)) as Scalar[];
          for (let i = 0; i < dim; i++) out[i] = entries[i];
        },
      }));
    const objective = objectiveOf(value);
    const f = (x: readonly number[]): number => objective.float64(plainKernels).value(plainKernels.copyIn(x));
    const minimizer = checked.minimizer && numbers(checked.minimizer, dim);
    const minimum = checked.minimum ? numbers(checked.minimum, dim)[0] : minimizer && f(minimizer);
    if (minimum !== undefined) this.expectMinimum(minimum, f, minimizer ?? start);
    const constants = Object.entries(instance).flatMap(([name, own]) =>
      name === 'x0' ? [] : typeof own === 'number' ? [[name, own]] : own.map((entry, i) => [`${name}${i + 1}`, entry]),
    );
    const ofStart = Object.fromEntries(
      [...this.startQuantities].map(([name, ofPoint]) => [name, objectiveOf(ofPoint)]),
    );
    return {
      dim,
      start,
      minimizer,
      minimum,
      objective,
      hessians: 'objective',
      extraConstants: Object.fromEntries(constants),
      ofStart,
      facts: {
        ...(minimizer && { minimizer: [] }),
        ...this.estimates(instance, {
          dimension: dim,
          minimum,
          minimizer,
          value: f,
          gradient: (x) => this.evaluate(gradient, floatField, instance, dim, x as never) as never,
        }),
      },
    };
  }

  /**
   * The assumptions about the objective, which are tested numerically. 'minimizer' is left out, since 'x*' gives it.
   */
  private get tested(): Requirement[] {
    return (this.spec.assumes ?? []).filter(
      ({ property }) => ownValue(assumptions, property)?.axis === 'objective' && property !== 'minimizer',
    );
  }

  /** @throws {@link DefinitionError} if an assumption is false, or cannot be tested. */
  private estimates({ x0: _, ...parameters }: Instance, f: ExplicitFunction): Problem['facts'] {
    const key = JSON.stringify([f.dimension, parameters]);
    if (this.tested.length === 0 || this.estimated.has(key)) return this.estimated.get(key) ?? {};
    const facts = this.tested.map(({ property, fact, target }) => {
      const found = target
        ? { problem: 'it is about another function' }
        : estimate(ownValue(assumptions, property)!, f);
      if ('constants' in found) return [fact, found.constants];
      const values = Object.entries(parameters).map(([name, value]) => `, ${name} = ${value}`);
      throw new DefinitionError({
        where: this.at('assumes'),
        problem: `${fact} is assumed of f(x) = ${this.spec.fields['f(x)']?.text}${values.join('')}, but ${found.problem}`,
        advice: 'Remove the assumption, and write its constants as numbers.',
      });
    });
    return this.estimated.set(key, Object.fromEntries(facts)).get(key)!;
  }

  /** The formulas of 'f(x)', 'x*' and 'f*', as they were written. */
  get fieldTexts(): [field: string, text: string][] {
    return Object.entries(this.spec.fields).map(([name, { text }]) => [name, text]);
  }

  /** Lists the constants of the assumptions, with their estimates if these are the same for all instances. */
  estimatedConstants(): [symbol: string, estimate: number | undefined][] {
    const { dimension, parameters } = this.checked;
    const isFixed = parameters.length === 0 && dimension !== undefined && this.tested.length > 0;
    const facts = isFixed ? this.problem({ x0: new Array<number>(dimension).fill(1) }).facts : undefined;
    return this.tested.flatMap(({ fact, symbols }) =>
      symbols.map((symbol, i): [string, number | undefined] => [symbol, facts?.[fact][i]]),
    );
  }

  /** @throws {@link DefinitionError} if f is below the declared minimum at one of some random points. */
  private expectMinimum(minimum: number, f: (x: readonly number[]) => number, center: readonly number[]): void {
    const { fields } = this.spec;
    const random = stream('least value', String(fields['f(x)']?.text));
    for (let i = 0; i < PROBES; i++) {
      const radius = pow(10, 1 - (4 * i) / PROBES);
      const x = center.map((coordinate) => coordinate + radius * random.normal());
      if (f(x) < minimum - ROUNDING * Math.max(1, Math.abs(minimum)))
        throw new DefinitionError({
          where: this.at(`where['${fields['f*'] === undefined ? 'x*' : 'f*'}']`),
          problem: `the minimum of f(x) = ${fields['f(x)']?.text} is not ${minimum}: f is ${f(x)} at x = ${x.join(', ')}`,
        });
    }
  }
}
