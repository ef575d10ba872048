/** Tests an identity between formulas by evaluating them at one arbitrary point. */

import { pow } from '../../numerics/pow.ts';
import type { Expr, Variable } from './nodes.ts';
import { keyOf } from './traverse.ts';

/** Evaluates arithmetic with an arbitrary but fixed value in (0.1, 0.9) for every other subexpression. */
export class GenericValues {
  private readonly variables = new Map<Variable, number>();
  private readonly others = new Map<string, number>();

  set(variable: Variable, value: number): void {
    this.variables.set(variable, value);
  }

  of(expr: Expr): number {
    if (expr.op === 'literal') return Number(expr.digits);
    if (expr.op === 'variable' && this.variables.has(expr.variable)) return this.variables.get(expr.variable)!;
    const operation = expr.op === 'apply' ? ARITHMETIC[expr.primitive] : undefined;
    if (operation) return operation(this.of(expr.args[0]), expr.args[1] ? this.of(expr.args[1]) : 0);
    const key = keyOf(expr);
    return this.others.getOrInsertComputed(key, () => 0.1 + 0.8 * Math.abs(Math.sin(1 + this.others.size ** 2)));
  }
}

const ARITHMETIC: Readonly<Partial<Record<string, (a: number, b: number) => number>>> = {
  negate: (a) => -a,
  add: (a, b) => a + b,
  subtract: (a, b) => a - b,
  multiply: (a, b) => a * b,
  divide: (a, b) => a / b,
  divideOrZero: (a, b) => a / b,
  power: (a, b) => pow(Math.abs(a), b),
  min: Math.min,
  sqrt: (a) => Math.sqrt(Math.abs(a)),
  abs: Math.abs,
};
