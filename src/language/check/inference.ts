/**
 * Infers the types of variables that are defined in terms of each other, such as `m+ = beta*m + g(x)`.
 *
 * The equations are checked in rounds until no type changes. A use of a variable whose type is still unknown abandons
 * the expression, except in a sum or a conditional, where the other operand tells the type. A variable that nothing
 * determines is a scalar.
 */

import { FormulaError } from '../../common/errors.ts';
import { SCALAR } from '../ir/build.ts';
import type { Axis, Type, Variable } from '../ir/nodes.ts';
import { isSame, isSameType } from '../ir/traverse.ts';
import { fail, type Span } from '../syntax/source.ts';

/** Thrown instead of an Error, because collecting a stack would take longer than the check. */
const UNDETERMINED = Symbol('undetermined');

export function abandon(): never {
  throw UNDETERMINED;
}

/** Runs a check, and returns undefined if it needs a type that is still unknown. */
export function ifDetermined<T>(check: () => T): T | undefined {
  try {
    return check();
  } catch (error) {
    if (error === UNDETERMINED) return undefined;
    throw error;
  }
}

export class TypeInference {
  private readonly inferred = new Set<Variable>();
  private readonly assumedScalar = new Map<Variable, Span>();
  /** The variables that this round has used, and those of them whose type was unknown. */
  private used = new Set<Variable>();
  private missing = new Map<Variable, Span>();
  private isStale = false;
  private firstError: unknown;

  /** Notes a use of a variable. Abandons the current expression if its type is unknown. */
  use = (of: Variable, span: Span): void => {
    this.used.add(of);
    if (this.inferred.has(of)) return;
    if (!this.missing.has(of)) this.missing.set(of, span);
    abandon();
  };

  isKnown(of: Variable): boolean {
    return this.inferred.has(of);
  }

  /** Records the type of a variable. If an earlier use saw another type, the round is repeated. */
  determine(of: Variable, type: Type, axes: readonly Axis[] = of.axes): void {
    const isUnchanged = this.inferred.has(of) && isSameType(of.type, type) && haveSameSizes(of.axes, axes);
    if (!isUnchanged && this.used.has(of)) this.isStale = true;
    const assumedAt = this.assumedScalar.get(of);
    if (assumedAt && type.kind === 'matrix')
      fail(assumedAt, `the size of ${of.name} cannot be inferred`, 'Write its initial value as 0_d or 0_{n,d}.');
    this.inferred.add(of);
    of.type = type;
    of.axes = axes;
  }

  /** Runs the check of one equation. An error counts only if it remains when all types are final. */
  attempt<T>(check: () => T): T | undefined {
    try {
      return ifDetermined(check);
    } catch (error) {
      if (!(error instanceof FormulaError)) throw error;
      this.firstError ??= error;
      return undefined;
    }
  }

  /**
   * Repeats a round until the types are final, and returns the result of the last one.
   *
   * @param mayBeVector - Selects the variables that are assumed to be scalars last.
   * @throws {@link FormulaError} for the first equation that does not check with the final types.
   */
  solve<T>(round: () => T, variableCount: number, span: Span, mayBeVector = (_: Variable) => false): T {
    for (let remaining = 3 * variableCount + 3; remaining > 0; remaining--) {
      [this.used, this.missing, this.isStale, this.firstError] = [new Set(), new Map(), false, undefined];
      const result = round();
      if (this.isStale) continue;
      if (this.firstError) throw this.firstError;
      const unknown = [...this.missing].find(([of]) => !mayBeVector(of)) ?? [...this.missing].at(0);
      if (!unknown) return result;
      this.determine(unknown[0], SCALAR);
      this.assumedScalar.set(...unknown);
    }
    throw this.firstError ?? fail(span, 'the shapes of these variables change from one index to the next');
  }
}

const haveSameSizes = (a: readonly Axis[], b: readonly Axis[]): boolean =>
  a.every(({ size }, i) => (size && b[i].size ? isSame(size, b[i].size) : size === b[i].size));
