/** Brings a condition into a canonical form, so that different ways to write it can be recognized. */

import type { CheckedCondition } from '../../../language/check/condition.js';
import { partsOfCondition } from '../../../language/check/condition.js';
import type { Expr, Variable } from '../../../language/ir/nodes.js';
import { isApply, isLiteral, isScalar, labelledKey } from '../../../language/ir/traverse.js';
import * as Q from '../../../numerics/exact/rational.js';
import { pointsIn } from './targets.js';

export interface CanonicalForm {
  /** Conditions with the same key are equivalent. Equivalent conditions may have different keys. */
  readonly key: string;
  /** The constants, in the order in which the key numbers them. */
  readonly constants: readonly string[];
}

/**
 * Expands products, moves all terms to one side, and numbers the constants and the points.
 *
 * @example
 * // `L*|x - y| >= |∇f(x) - ∇f(y)|` and `|∇f(y) - ∇f(x)|^2 <= M^2*|x - y|^2` have the same key.
 */
export function canonicalForm(condition: CheckedCondition): CanonicalForm {
  const forms = permutations(condition.constants).flatMap((constants) =>
    permutations(pointsIn(condition)).map((points): CanonicalForm => {
      // No name starts with #, so these labels differ from that of the initial point x0.
      const expander = new Expander((of) =>
        constants.includes(of)
          ? `#c${constants.indexOf(of)}`
          : points.includes(of)
            ? `#x${points.indexOf(of)}`
            : of.name,
      );
      const key = partsOfCondition(condition).map((expr) => expander.key(expr));
      return { key: key.join(' when '), constants: constants.map(({ name }) => name) };
    }),
  );
  return forms.reduce((least, form) => (form.key < least.key ? form : least));
}

function permutations<T>(items: readonly T[]): readonly (readonly T[])[] {
  if (items.length < 2) return [items];
  return items.flatMap((first) =>
    permutations(items.filter((member) => member !== first)).map((rest) => [first, ...rest]),
  );
}

/** A number times scalar factors, and times a vector if there is one. */
interface Monomial {
  readonly coefficient: Q.Rational;
  readonly factors: readonly string[];
  readonly vector?: string;
}

type Polynomial = readonly Monomial[];

const single = (factor: string): Polynomial => [{ coefficient: Q.ONE, factors: [factor] }];

const isEuclidean = (expr: Expr): boolean => expr.op === 'norm' && expr.norm === 'euclidean';

class Expander {
  /** The square of each norm, by its key. */
  private readonly squares = new Map<string, Polynomial>();

  constructor(private readonly label: (of: Variable) => string) {}

  key(expr: Expr): string {
    if (!isApply(expr, '<', '<=', '>', '>=', '=', '!='))
      return `${labelledKey({ ...expr, args: [] }, this.label)}(${expr.args.map((arg) => keyOfSum(this.expand(arg)))})`;
    const sides = (expr.primitive.startsWith('>') ? expr.args.toReversed() : expr.args).map((side) =>
      this.expand(side),
    );
    // Norms are compared by their squares.
    const areNorms =
      sides.every((side) => side.length === 1 && side[0].coefficient.numerator >= 0n) &&
      sides.flat().some(({ factors }) => factors.some((factor) => this.squares.has(factor)));
    const [lesser, greater] = areNorms ? sides.map(([side]) => this.squared(side)) : sides;
    return `${keyOfSum(normalized([...lesser, ...negated(greater)]))} ${expr.primitive.replace('>', '<')} 0`;
  }

  private expand(expr: Expr): Polynomial {
    const [a, b] = expr.args;
    if (expr.op === 'literal' && Number.isFinite(Number(expr.digits)))
      return [{ coefficient: Q.decimal(expr.digits), factors: [] }];
    if (isApply(expr, 'add')) return [...this.expand(a), ...this.expand(b)];
    if (isApply(expr, 'subtract')) return [...this.expand(a), ...negated(this.expand(b))];
    if (isApply(expr, 'negate')) return negated(this.expand(a));
    if (isApply(expr, 'inner') || (isApply(expr, 'multiply') && expr.args.some(isScalar)))
      return product(this.expand(a), this.expand(b));
    if (isApply(expr, 'divide', 'divideOrZero') && isScalar(b))
      return product(this.expand(a), reciprocal(this.expand(b)));
    if (isApply(expr, 'power') && isLiteral(b, 2) && isScalar(a)) {
      const base = this.expand(isEuclidean(a) || isApply(a, 'abs') ? a.args[0] : a);
      return product(base, base);
    }
    if (isEuclidean(expr)) {
      const square = product(this.expand(a), this.expand(a));
      this.squares.set(`|${keyOfSum(square)}|`, square);
      return single(`|${keyOfSum(square)}|`);
    }
    return isScalar(expr) ? single(this.key(expr)) : [{ coefficient: Q.ONE, factors: [], vector: this.key(expr) }];
  }

  private squared({ coefficient, factors }: Monomial): Polynomial {
    return factors.reduce<Polynomial>(
      (all, factor) => product(all, this.squares.get(factor) ?? product(single(factor), single(factor))),
      [{ coefficient: Q.times(coefficient, coefficient), factors: [] }],
    );
  }
}

const scaled = (terms: Polynomial, factor: Q.Rational): Polynomial =>
  terms.map((term) => ({ ...term, coefficient: Q.times(factor, term.coefficient) }));

const negated = (terms: Polynomial): Polynomial => scaled(terms, Q.negated(Q.ONE));

const reciprocal = (terms: Polynomial): Polynomial =>
  terms.length > 1 || Q.isZero(terms[0].coefficient)
    ? single(`1/(${keyOfSum(terms)})`)
    : [{ coefficient: Q.over(Q.ONE, terms[0].coefficient), factors: terms[0].factors.map((factor) => `1/${factor}`) }];

/** Clears the denominators, and divides by the smallest coefficient. */
function normalized(terms: Polynomial): Polynomial {
  const divisor = terms.flatMap(({ factors }) => factors).find((factor) => factor.startsWith('1/'));
  if (divisor === undefined) {
    const sizes = terms.flatMap(({ coefficient }) => (Q.isZero(coefficient) ? [] : Q.absolute(coefficient)));
    const [least] = sizes.sort(Q.compared);
    return least ? scaled(terms, Q.over(Q.ONE, least)) : terms;
  }
  return normalized(
    terms.map(({ factors, ...term }) => {
      const position = factors.indexOf(divisor);
      return { ...term, factors: position < 0 ? [...factors, divisor.slice(2)] : factors.toSpliced(position, 1) };
    }),
  );
}

/** The product of two vectors is their inner product. */
const product = (a: Polynomial, b: Polynomial): Polynomial =>
  a.flatMap((left) =>
    b.map((right) => {
      const isInner = left.vector !== undefined && right.vector !== undefined;
      return {
        coefficient: Q.times(left.coefficient, right.coefficient),
        factors: [...left.factors, ...right.factors, ...(isInner ? [`<${[left.vector, right.vector].sort()}>`] : [])],
        vector: isInner ? undefined : (left.vector ?? right.vector),
      };
    }),
  );

/** Collects equal terms and sorts them. */
function keyOfSum(terms: Polynomial): string {
  const sum = new Map<string, Q.Rational>();
  for (const { coefficient, factors, vector = '' } of terms) {
    const key = factors.toSorted().join('*') + vector;
    sum.set(key, Q.plus(sum.get(key) ?? Q.ZERO, coefficient));
  }
  const all = [...sum].filter(([, value]) => !Q.isZero(value)).sort(([a], [b]) => (a < b ? -1 : 1));
  return all.map(([key, value]) => `${Q.written(value)} ${key}`).join(' + ') || '0';
}
