/**
 * Removes constants such as L from the proof search by dimensional analysis, which makes its programs smaller.
 *
 * The inequalities of a proof are forms (`forms.ts`): linear combinations of inner products and function values, with
 * polynomial coefficients. If rescaling the vectors and the forms by powers of a constant removes it from all
 * coefficients, the constant is set to 1. The powers are recorded, so that the finished proof can restore it.
 */

import { maxOf } from '../../../common/arrays.ts';
import * as P from '../../../numerics/exact/polynomial.ts';
import { ONE, plus, type Rational, ratio, ZERO } from '../../../numerics/exact/rational.ts';
import { backSubstitute, type ExactRow, triangularize } from '../../../numerics/sdp/blocks/elimination.ts';
import { coordinatesOf } from '../checker/field.ts';
import type { Basis } from '../checker/space.ts';
import { type Factor, isShared, type PolynomialForm, type TemplateForms } from './forms.ts';

/** Sets to 1 each constant that may be any positive number, and in which all forms are homogeneous. */
export function removeUnits(forms: TemplateForms): void {
  const { parts } = forms;
  for (const index of new Set(parts.flatMap(({ variables }) => variables))) {
    if (!isShared(parts, index) || parts.some(({ obligation }) => coordinatesOf(obligation.k).includes(index)))
      continue;
    const { kind, has0 } = parts[0].obligation.region.intervals[index];
    if (kind === 'ray' && !has0) removeUnit(forms, index);
  }
}

/**
 * Removes one constant, if possible. It solves a linear system for a power of the constant for each form and each
 * vector, such that the power in each coefficient is that of its form minus those of its vectors.
 */
function removeUnit({ parts, terms }: TemplateForms, index: number): void {
  // Column 0 is the constant term. Later columns are pivots first, so that the powers of vectors stay 0 if possible.
  const columns = new Map<unknown, number>();
  const columnOf = (of: unknown): number => columns.get(of) ?? columns.set(of, columns.size + 1).size;
  const symbols = parts.map((part) => new Map(part.linear.map((i) => [i, {}])));
  const constants = parts.map(() => ({}));
  for (const { keys } of parts)
    for (const { atom } of keys) for (const basis of atom.pair ?? []) columnOf(basis.stored ?? basis);
  /** Returns the equation for one coefficient of part number p. `owner` is its inequality or its Lyapunov term. */
  const equationOf = (p: number, key: number, owner: object, exponent: number): ExactRow => {
    const part = parts[p];
    const { atom, monomial } = part.keys[key];
    const row: ExactRow = new Map();
    const put = (column: number, value: number): unknown =>
      value === 0 || row.set(column, plus(row.get(column) ?? ZERO, ratio(BigInt(value), 1n)));
    put(0, exponent);
    for (const vector of atom.pair?.map((basis) => basis.stored ?? basis) ?? [
      atom.operands.length + Number(atom.name !== '1') > 0 ? atom : constants[p],
    ])
      put(columnOf(vector), 1);
    for (const [i, symbol] of symbols[p]) put(columnOf(symbol), P.exponentOf(monomial, i));
    // All terms of the Lyapunov function have the common denominator of their obligation.
    if (!('name' in owner || 'isEquation' in owner)) put(0, -exponentIn(part.scale, index));
    if (row.get(0)?.numerator === 0n) row.delete(0);
    put(columnOf(owner), -1);
    return row;
  };
  const rows = new Map<string, ExactRow>();
  for (const [p, part] of parts.entries()) {
    const owned = [
      ...[part.now, part.next].flatMap((list) => list.map((form, i) => ({ form, owner: terms[i] }))),
      ...part.inequalities.map((inequality) => ({ form: inequality.form, owner: inequality })),
    ];
    for (const { form, owner } of owned)
      for (const [key, coefficient] of form) {
        const exponents = new Set([...coefficient.keys()].map((powers) => P.exponentOf(powers, index)));
        if (exponents.size > 1) return;
        const row = equationOf(p, key, owner, [...exponents][0]);
        rows.set([...row].map(([column, { numerator }]) => `${column} ${numerator}`).join(), row);
      }
  }
  const pivots = triangularize([...rows.values()], (row) => maxOf(row.keys()));
  const values: Rational[] = backSubstitute(pivots, [ONE, ...[...columns].map(() => ZERO)]);
  if (pivots.some(({ pivot }) => pivot === 0) || values.some(({ denominator }) => denominator !== 1n)) return;
  const exponentOf = (of: unknown): number => (columns.has(of) ? Number(values[columns.get(of)!].numerator) : 0);
  const unit = P.term(P.monomial(index));
  const divided = ({ number, powers }: Factor, exponent: number): Factor => ({
    number,
    powers: [...powers, [unit, -exponent]],
  });
  const atOne = (form: PolynomialForm): PolynomialForm =>
    new Map([...form].map(([key, p]) => [key, P.coefficientsIn(p, index).at(-1)!]));
  for (const term of terms) term.factor = divided(term.factor, exponentOf(term));
  for (const [p, part] of parts.entries()) {
    [part.now, part.next, part.scale] = [
      part.now.map(atOne),
      part.next.map(atOne),
      divided(part.scale, exponentIn(part.scale, index)),
    ];
    for (const inequality of part.inequalities)
      [inequality.form, inequality.factor] = [
        atOne(inequality.form),
        divided(inequality.factor, exponentOf(inequality)),
      ];
    const ofMonomial = (monomial: bigint): number =>
      [...symbols[p]].reduce((sum, [i, symbol]) => sum + P.exponentOf(monomial, i) * exponentOf(symbol), 0);
    part.units.push({
      index,
      exponentOf: (of: Basis | bigint) => (typeof of === 'bigint' ? ofMonomial(of) : exponentOf(of.stored ?? of)),
    });
  }
}

/** Returns the power of a coordinate in a factor. */
const exponentIn = ({ powers }: Factor, index: number): number =>
  powers.reduce((sum, [p, exponent]) => sum + P.degree(p, index) * exponent, 0);
