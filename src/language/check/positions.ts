/**
 * Infers which variables of a method are positions, for update rules and systems alike.
 *
 * Translating the problem by c moves a position by c, and leaves a gradient or a momentum unchanged. Call these factors
 * 1 and 0 the weights. The positions are the states with which the fewest lines and oracle calls have a wrong weight:
 *
 *     y = c*z + (1 - c)*x;   z+ = z - ∇f(y);   x+ = y + m;   m+ = m/2
 *
 *     positions    weight of y    mismatches
 *     x            1 - c          ∇f(y) and x+
 *     x, z         1              none
 *     x, z, m      1              x+ has the weight 2, and m+ has 1/2
 *
 * Each number such as c gets an arbitrary value, so no form of a weighted mean has to be recognized.
 */

import { minOf } from '../../common/arrays.ts';
import { pow } from '../../numerics/pow.ts';
import { isScalarFunction } from '../ir/functions.ts';
import {
  allNodes,
  bareName,
  childNodes,
  type Factor,
  type Node,
  type NodeOf,
  nameNode,
  type StatementNode,
  structureOf,
} from '../syntax/ast.ts';
import { vectorQueryOf } from './calls.ts';
import { isBuiltInFunction } from './oracleFunctions.ts';
import { SAMPLE_ORACLE } from './samples.ts';
import { operandNodes } from './targets.ts';

/** All subsets of the states are compared, so their number is limited. */
const MAX_STATES = 12;
const TOLERANCE = 1e-9;

export interface PositionSetting {
  readonly statements: readonly StatementNode[];
  /** The variables that are known to be positions, and the other states that may be. */
  readonly known: readonly string[];
  readonly open: readonly string[];
  /** Returns the name of the variable of which a node is a term. */
  readonly variableOf: (node: Node) => string | undefined;
  readonly isInitial: (target: Node) => boolean;
  /** The names of further functions of a point, and that of the operator whose values are points. */
  readonly functions?: readonly string[];
  readonly map?: string;
}

/** Returns the readings with the fewest mismatches. */
export function likeliestPositions(setting: PositionSetting): Weights[] {
  const { open } = setting;
  const subsets =
    open.length > MAX_STATES
      ? [[], open]
      : Array.from({ length: 1 << open.length }, (_, bits) => open.filter((_, i) => (bits >> i) & 1));
  const numbers = new Numbers(setting);
  const readings = subsets.map((subset) => new Weights(setting, numbers, subset));
  const least = minOf(readings.map(({ mismatches }) => mismatches));
  return readings.filter(({ mismatches }) => mismatches === least || open.length > MAX_STATES);
}

/** Returns the right sides of a variable, other than its initial values. */
const formulasOf = (name: string | undefined, { statements, variableOf, isInitial }: PositionSetting): Node[] =>
  statements.flatMap((line) =>
    name && line.kind === 'assign' && variableOf(line.target) === name && !isInitial(line.target) ? line.value : [],
  );

/** The weights of all variables after one iteration, given the states that are positions. */
export class Weights {
  mismatches = 0;
  private readonly weights: Map<string, number>;
  private readonly setting: PositionSetting;
  private readonly numbers: Numbers;

  constructor(setting: PositionSetting, numbers: Numbers, positions: readonly string[]) {
    this.setting = setting;
    this.numbers = numbers;
    const { known, open, statements, variableOf, isInitial } = setting;
    const states = [...known, ...open];
    this.weights = new Map(states.map((name) => [name, Number(known.includes(name) || positions.includes(name))]));
    for (const statement of statements) {
      const [weight] = operandNodes(statement).map((node) => this.weightOf(node));
      // Only the oracle calls of an initial value count, because a position may start at 0.
      const name =
        statement.kind === 'assign' && !isInitial(statement.target) ? variableOf(statement.target) : undefined;
      if (name && states.includes(name)) this.expect(weight, this.of(name));
      else if (name) this.weights.set(name, weight);
    }
  }

  isPosition = (name: string): boolean => Math.abs(this.of(name) - 1) < TOLERANCE;

  /** The lines of a system are in any order. An inner loop has the weight of the line that starts it. */
  private of(name: string): number {
    if (!this.weights.has(name)) {
      const { setting, mismatches } = this;
      const start = formulasOf(name, setting).find((value) => !allNodes(value).map(setting.variableOf).includes(name));
      this.weights.set(name, 0);
      if (start) this.weights.set(name, this.weightOf(start));
      this.mismatches = mismatches;
    }
    return this.weights.get(name)!;
  }

  private expect(actual: number, expected: number): void {
    if (!(Math.abs(actual - expected) < TOLERANCE)) this.mismatches++;
  }

  private weightOf(node: Node): number {
    if (node.kind === 'name' && node.mark === '*') return Number(this.setting.known.includes(node.name));
    const name = this.setting.variableOf(node.kind === 'bracket' ? node.callee : node);
    if (name) return this.of(name);
    const factors = this.numbers.factorsOf(node);
    if (factors) return this.weightOfProduct(factors);
    switch (node.kind) {
      case 'group':
        return this.weightOf(node.operand);
      case 'negate':
        return -this.weightOf(node.operand);
      case 'binary':
        if (node.operator !== '+' && node.operator !== '-') break;
        return this.weightOf(node.left) + Number(`${node.operator}1`) * this.weightOf(node.right);
      case 'reduce':
        if (node.operator === 'argmin') return Number(!node.binder.upper);
        return this.numbers.reduce(node, () => this.weightOf(node.body));
      case 'if': {
        const weight = this.weightOf(node.yes);
        this.expect(this.weightOf(node.no), weight);
        return weight;
      }
      case 'derivative':
      case 'call': {
        const oracle = this.numbers.oracleOf(node);
        if (!oracle) break;
        this.expect(this.weightOf(oracle.argument), oracle.takes);
        return oracle.gives;
      }
    }
    for (const child of childNodes(node)) this.expect(this.weightOf(child), 0);
    return 0;
  }

  private weightOfProduct(factors: readonly Factor[]): number {
    const terms = factors.map(({ operator, operand }, i) => {
      const weight = this.weightOf(operand);
      return weight === 0 || operator === '/' ? weight : weight * this.numbers.product(factors.toSpliced(i, 1));
    });
    return terms.reduce((a, b) => a + b);
  }
}

/** Evaluates arithmetic, with an arbitrary but fixed value in (0.1, 0.9) for every other part of a formula. */
class Numbers {
  private readonly values = new Map<Node | string, number>();
  /** The index and the length of the innermost sum. */
  private sum?: { readonly index: string; readonly length: number };
  private readonly setting: PositionSetting;

  constructor(setting: PositionSetting) {
    this.setting = setting;
  }

  /** Returns the vector in a call of an oracle, with the weights of that vector and of the result. */
  oracleOf(node: NodeOf<'call' | 'derivative'>): { argument: Node; takes: number; gives: number } | undefined {
    const [argument] = node.args;
    if (node.kind === 'derivative') return { argument, takes: 1, gives: 0 };
    const { name } = node.callee;
    const { functions = [], map } = this.setting;
    const query = vectorQueryOf(node);
    if (query === 'prox' || query === 'project') return { argument: node.args.at(-1)!, takes: 1, gives: 1 };
    if (query === 'linearMinimizer') return { argument, takes: 0, gives: 1 };
    if (query === 'compress' || query === 'steepest') return { argument, takes: 0, gives: 0 };
    const isFunction =
      ['f', SAMPLE_ORACLE, map, ...functions].includes(name) || (node.isTight && isBuiltInFunction(name));
    return query || isFunction ? { argument, takes: 1, gives: Number(name === map) } : undefined;
  }

  /** Returns the factors of a product, which may be written as a(b). */
  factorsOf(node: Node): readonly Factor[] | undefined {
    if (node.kind === 'product') return node.factors;
    if (node.kind !== 'call' || node.args.length > 1 || isScalarFunction(node.callee.name) || this.oracleOf(node))
      return undefined;
    return [node.callee, node.args[0]].map((operand) => ({ operator: '*', operand }));
  }

  product = (factors: readonly Factor[]): number =>
    factors.reduce(
      (result, { operator, operand }) => (operator === '/' ? result / this.of(operand) : result * this.of(operand)),
      1,
    );

  /** Returns the sum, or the mean, of equal terms. */
  reduce({ operator, binder: { variable, lower, upper }, span }: NodeOf<'reduce'>, term: () => number): number {
    if (operator !== 'sum') return term();
    const first = lower ? this.of(lower.value) + Number(lower.isStrict) : Number(!upper?.isStrict);
    const length = this.of(upper?.value ?? nameNode('n', span)) + Number(!upper?.isStrict) - first;
    const outer = this.sum;
    this.sum = { index: variable.name, length };
    const total = length * term();
    this.sum = outer;
    return total;
  }

  private of(node: Node): number {
    if (!this.values.has(node)) {
      const key = structureOf(node);
      if (!this.values.has(key)) this.values.set(key, 0.1 + 0.8 * Math.abs(Math.sin(1 + this.values.size ** 2)));
      // A recurrence finds the arbitrary value.
      this.values.set(node, this.values.get(key)!);
      this.values.set(node, this.evaluate(node) ?? this.values.get(key)!);
    }
    return this.values.get(node)!;
  }

  private evaluate(node: Node): number | undefined {
    const factors = this.factorsOf(node);
    if (factors) return this.product(factors);
    switch (node.kind) {
      case 'number':
        return Number(node.digits);
      case 'group':
        return this.of(node.operand);
      case 'negate':
        return -this.of(node.operand);
      case 'binary':
        return node.operator === '+' || node.operator === '-'
          ? this.of(node.left) + Number(`${node.operator}1`) * this.of(node.right)
          : undefined;
      case 'power':
        return pow(Math.abs(this.of(node.base)), this.of(node.exponent));
      case 'reduce':
        return this.reduce(node, () => this.of(node.body));
      case 'name': {
        // The weights of a sum add up to 1, as do the rows of a mixing matrix.
        if (this.sum && node.subscripts.map(bareName).includes(this.sum.index)) return 1 / this.sum.length;
        if (bareName(node) === 'W' || bareName(node) === 'I') return 1;
        const [line, another] = this.setting.statements.filter(
          (other) => other.kind === 'assign' && structureOf(other.target) === structureOf(node),
        );
        return line && !another ? this.of(operandNodes(line)[0]) : undefined;
      }
      default:
        return undefined;
    }
  }
}
