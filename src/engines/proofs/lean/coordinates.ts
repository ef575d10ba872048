/**
 * Proves in Lean the signs that the checker sees for functions of the parameters.
 *
 * The checker writes the parameters as functions of coordinates that range over a box, such as h = u and L = mu + v
 * with 0 < u <= 1 and v > 0 (`checker/region.ts`). A polynomial is then nonnegative if its coefficients in the powers
 * of u and 1 - u are. This file repeats each change of coordinates in Lean, and prints a value in a form whose sign the
 * tactic `positivity` sees. That tactic, the tactic `algebra` for identities, and the lemmas `Has.*` are in
 * `Boundlab/`.
 */

import { findQuotient } from '../../../numerics/exact/factoring.ts';
import * as P from '../../../numerics/exact/polynomial.ts';
import {
  COMPLEMENT,
  coordinatesOf,
  type Fraction,
  fraction,
  negate,
  ONE,
  polynomial,
  squareRoot,
} from '../checker/field.ts';
import { intervalOfSign, type Region } from '../checker/region.ts';
import type { NamedChange } from '../coordinateChooser.ts';
import { decline, type Script } from './script.ts';

/** The sign of a number: zero, nonnegative (`weak`) or positive (`strict`). */
export type Sign = 'zero' | 'weak' | 'strict';

/** A Lean term, and a proof that it has a sign. */
export interface Signed {
  readonly sign: Sign;
  readonly text: string;
  readonly proof: string;
}

/** A term whose sign the tactic `positivity` sees. */
interface Evident {
  readonly text: string;
  readonly isStrict: boolean;
}

/**
 * The Lean name of a coordinate, with proofs of its lower bound 0 (`low`) and its upper bound 1 (`high`) if it has
 * them.
 */
export interface Coordinate {
  readonly name: string;
  readonly low?: string;
  readonly high?: string;
}

export type RegionSymbol = Region['symbols'][number];

/** Prints the Lean proposition that a term has a sign. */
export const has = (sign: Sign, text: string): string => `Has .${sign} (${text})`;

const signOf = (isStrict: boolean): Sign => (isStrict ? 'strict' : 'weak');

const power = (base: string, exponent: number): string[] =>
  exponent === 0 ? [] : [exponent === 1 ? base : `${base} ^ ${exponent}`];

const product = (factors: readonly string[]): string => factors.filter((factor) => factor !== '1').join(' * ') || '1';

const sum = (terms: readonly string[]): string => (terms.length === 1 ? terms[0] : `(${terms.join(' + ') || '0'})`);

/** The coordinates of one inequality of a proof. Each is introduced in Lean when it is first used. */
export class Coordinates {
  /** The hypothesis that is being imposed. */
  private current?: Signed & { readonly value: Fraction };
  private readonly named = new Map<number, Coordinate>();
  /**
   * The hypotheses so far. Each value is stored as a symbol of the region, so that it follows later changes of
   * coordinates.
   */
  private readonly hypotheses: (Signed & { readonly key: string })[] = [];
  private readonly pending = new Set<string>();
  /** The equation that defines each power, maximum and minimum, by the index of its coordinate. */
  private readonly equations = new Map<number, string>();
  readonly region: Region;
  private readonly script: Script;
  private readonly describe: { symbol(symbol: RegionSymbol): Coordinate; count(value: Fraction): string };

  /** @param describe - Returns the coordinate of a parameter, and the term for a number of iterations. */
  constructor(
    region: Region,
    script: Script,
    describe: { symbol(symbol: RegionSymbol): Coordinate; count(value: Fraction): string },
  ) {
    this.region = region;
    this.script = script;
    this.describe = describe;
  }

  /** Gives a Lean name to the coordinate that the checker created for a value, unless it already has one. */
  adopt(value: Fraction, coordinate: Coordinate, mayBeZero = false): void {
    const { intervals } = this.region;
    const index = coordinatesOf(value).find(
      (coordinate) => this.creator(coordinate)?.value === value && !this.named.has(coordinate),
    );
    if (index === undefined) return;
    this.named.set(index, coordinate);
    if (mayBeZero) intervals[index] = { ...intervals[index], has0: true };
  }

  /** Like {@link adopt}, for a number whose sign the checker may know, but the Lean proof does not. */
  adoptUnsigned(value: Fraction, name: string): void {
    this.adopt(value, { name });
    for (const index of coordinatesOf(value)) this.region.intervals[index] = intervalOfSign(undefined);
  }

  private creator(index: number): RegionSymbol | undefined {
    return this.region.roots.has(index)
      ? undefined
      : this.region.symbols.find(({ value }) => coordinatesOf(value).includes(index));
  }

  private coordinate(index: number): Coordinate {
    return this.named.getOrInsertComputed(index, () => this.introduce(index));
  }

  /** Returns the equation that defines a power, a maximum or a minimum. */
  equationOf(symbol: RegionSymbol): string {
    const index = this.region.symbols.indexOf(symbol);
    for (const coordinate of coordinatesOf(symbol.value)) this.coordinate(coordinate);
    return this.equations.get(index) ?? decline(`the export lost track of a ${symbol.name}`);
  }

  private introduce(index: number): Coordinate {
    const { region, script } = this;
    const { kind, has0 } = region.intervals[index];
    const signed = (value: Fraction): string => this.prove(value, signOf(!has0));
    const symbol = this.creator(index);
    if (!symbol) {
      const [name, low] = script.obtain('uhh', `Has.root ${signed(polynomial(region.roots.get(index)!))}`);
      return { name, low };
    }
    const [a, b] = symbol.operands;
    const defined = (equation: string, coordinate: Coordinate): Coordinate => {
      this.equations.set(region.symbols.indexOf(symbol), equation);
      return coordinate;
    };
    if (symbol.name === 'power') {
      const exponent = `(${this.describe.count(b)})`;
      if (kind === 'real') {
        const [name, equation] = script.obtain('uh', `(⟨_, rfl⟩ : ∃ p, ${this.text(a)} ^ ${exponent} = p)`);
        return defined(equation, { name });
      }
      if (kind === 'ray') {
        const [name, low, equation] = script.obtain('uhh', `Has.power ${signed(a)} ${exponent}`);
        return defined(equation, { name, low });
      }
      const bounded = this.prove(region.subtract(ONE, a), 'weak', `1 - ${this.text(a)}`);
      const [name, low, high, equation] = script.obtain('uhhh', `Has.powerUnit ${signed(a)} ${bounded} ${exponent}`);
      return defined(equation, { name, low, high });
    }
    if (symbol.name !== 'max' && symbol.name !== 'min') return this.describe.symbol(symbol);
    const first = this.text(a);
    const second = this.text(b);
    const names =
      kind === 'unit'
        ? script.obtain('uhhhh', `Has.minimumUnit ${signed(a)} ${signed(b)}`)
        : script.obtain('uhhh', `Has.${symbol.name}imum ${first} ${second}`);
    const [name, low, high] = names;
    const own = `${first} ${kind === 'unit' ? '*' : symbol.name === 'max' ? '+' : '-'} ${name}`;
    const [text, slack] =
      symbol.name === 'max'
        ? [`${own} - ${second}`, region.subtract(symbol.value, b)]
        : [`${second} - (${own})`, region.subtract(b, symbol.value)];
    this.remember({ sign: 'weak', text, proof: script.have(has('weak', text), names.at(-1)!) }, slack);
    return defined(names.at(-2)!, { name, low, high: kind === 'unit' ? high : undefined });
  }

  private remember(fact: Signed, value: Fraction): void {
    const key = `hypothesis ${this.hypotheses.length}`;
    this.region.symbol(key, [], () => value);
    this.hypotheses.push({ ...fact, key });
  }

  /** Records the hypothesis that the checker imposes next. */
  assume(fact: Signed, value: Fraction): void {
    this.current = { ...fact, value };
    if (fact.sign !== 'zero' && value.numerator.size > 1) this.remember(fact, value);
  }

  /** Returns a proof of `False` from the last hypothesis, which the region has found to be impossible. */
  contradiction(): string {
    const { value, proof } = this.current!;
    const opposite = this.signed(negate(value));
    if (!opposite)
      return `Has.absurd (Has.weaken (c := .zero) (mul_zero (-1) ${proof})) ${this.prove(value, 'strict')} (by algebra)`;
    const [weak, strict] = opposite.sign === 'strict' ? [proof, opposite.proof] : [opposite.proof, proof];
    return `Has.absurd (Has.weaken ${weak}) ${strict} (by algebra)`;
  }

  /** Repeats in Lean a change of one coordinate that the checker is about to make. */
  change({ index, kind, operand, interval }: NamedChange): void {
    const { region, script } = this;
    const { name: u, low, high } = this.coordinate(index);
    const b = this.text(operand);
    const replace = (proof: string): void => {
      const [name, ...signs] = script.obtain(interval.kind === 'unit' ? 'uhhh' : 'uhh', `Has.${proof}`);
      this.named.set(index, { name, low: signs[0], high: signs.length > 2 ? signs[1] : undefined });
    };
    if (kind === 'flipped' || kind === 'squared' || kind === 'shiftedSquare') {
      if (kind === 'flipped') replace(`flipped ${low} ${high}`);
      else if (kind === 'squared' && interval.kind === 'unit') replace(`squaredUnit ${low} ${high}`);
      else replace(`${kind} ${low} ${this.prove(operand, 'strict')}`);
      return;
    }
    // The hypothesis is linear in the coordinate u, so the distance of u from its bound b is a multiple of the
    // hypothesis.
    const { value, sign, proof } = this.current!;
    const ratio = region.inverse({ ...value, numerator: P.coefficientsIn(value.numerator, index)[1] })!;
    if (kind === 'fixed') {
      script.have(
        `${u} = ${b}`,
        `Equal.of_sub (Equal.of_eq (mul_zero ${this.text(negate(ratio))} ${proof}) (by algebra))`,
      );
      if (low) this.current = { sign: signOf(!region.intervals[index].has0), text: u, proof: low, value: operand };
      return;
    }
    const isUpper = kind === 'below' || kind === 'scaled';
    const isSame = kind === 'above' && operand.numerator.size === 0;
    const factor = this.prove(isUpper ? negate(ratio) : ratio, 'strict');
    const gap = script.have(
      has(sign, isSame ? u : isUpper ? `${b} - ${u}` : `${u} - ${b}`),
      `Has.scale ${proof} _ ${factor} (by algebra)`,
    );
    if (isSame) this.named.set(index, { name: u, low: gap });
    else if (kind === 'multiple') replace(`multiple ${gap} ${this.prove(operand, 'strict')}`);
    else replace(`${kind} ${gap} ${kind === 'scaled' ? low : kind === 'between' ? high : ''}`);
  }

  private expanded(p: P.Polynomial): string {
    const [index] = P.variablesOf(p);
    const constant = p.get(0n) ?? 0n;
    if (index === undefined) return constant < 0n ? `(0 - ${-constant})` : `${constant}`;
    const { name } = this.coordinate(index);
    return sum(
      P.coefficientsIn(p, index).flatMap((c, j) => (c.size > 0 ? product([...power(name, j), this.expanded(c)]) : [])),
    );
  }

  /** Prints the denominator factor by factor, so that `algebra` clears each factor only once. */
  private denominator({ integer, factors }: Fraction, operator = '/'): string {
    const texts = [...factors].flatMap(([factor, exponent]) => {
      const text = `(${this.expanded(factor)})`;
      this.prove(polynomial(factor), 'strict');
      return Array<string>(exponent).fill(text);
    });
    return [...(integer > 1n ? [`${integer}`] : []), ...texts].map((text) => ` ${operator} ${text}`).join('');
  }

  text(value: Fraction): string {
    return `(${this.expanded(value.numerator)}${this.denominator(value)} : R)`;
  }

  /** Proves the strongest sign that the checker sees for a value. `text` must equal the value by `algebra`. */
  signed(value: Fraction, text = this.text(value)): Signed | undefined {
    const evident = this.evident(value.numerator);
    if (!evident) return undefined;
    const sign = signOf(evident.isStrict);
    const equal = `(${evident.text}${this.denominator(value)} : R)`;
    const proof = this.script.have(has(sign, text), equal === text ? 'by positivity' : `by equals ${equal}`);
    return { sign, text, proof };
  }

  prove(value: Fraction, sign: Sign, text?: string): string {
    const found = this.signed(value, text);
    if (!found || (sign === 'strict' && found.sign !== sign)) decline('a sign that the checker sees is not exported');
    return found.sign === sign ? found.proof : `(Has.weaken ${found.proof})`;
  }

  /** Writes a polynomial so that its sign is evident, in the same ways as the sign test of the checker. */
  private evident(p: P.Polynomial): Evident | undefined {
    let best = this.onBox(p);
    for (const { key, sign, text } of this.hypotheses) {
      if (best?.isStrict) break;
      const value = this.region.symbol(key);
      const content = value.numerator.size > 0 ? P.content(value.numerator) : 0n;
      const cofactor = content > 0n && findQuotient(p, P.primitive(value.numerator));
      const other = cofactor && !this.pending.has(key) ? this.onBox(cofactor) : undefined;
      if (!other || (best && !(other.isStrict && sign === 'strict'))) continue;
      this.pending.add(key);
      const multiple = `(${text} : R)${this.denominator(value, '*')} / ${content}`;
      this.pending.delete(key);
      best = { text: `${multiple} * (${other.text})`, isStrict: other.isStrict && sign === 'strict' };
    }
    return best;
  }

  private onBox(p: P.Polynomial): Evident | undefined {
    const { region, script } = this;
    if (p.size === 0) return { text: '0', isStrict: false };
    const form = region.bernstein(p);
    if (form) return this.bernstein(form);
    const content = P.content(p);
    const root = squareRoot(P.primitive(p));
    if (root) return { text: `${content} * (${this.expanded(root)}) ^ 2`, isStrict: false };
    const derived = (sign: Sign, proof: string): Evident => {
      script.have(has(sign, this.text(polynomial(p))), `Has.of_eq (${proof}) (by algebra)`);
      return { text: `(${this.expanded(p)})`, isStrict: sign === 'strict' };
    };
    const square = (a: Fraction): Fraction => region.multiply(a, a);
    const u = region.quadraticVariable(p);
    if (u !== undefined) {
      const [c, b, a] = P.coefficientsIn(p, u).map(polynomial);
      const discriminant = region.subtract(region.multiply(fraction(4), region.multiply(a, c)), square(b));
      const text = `4 * ${this.text(a)} * ${this.text(c)} - ${this.text(b)} * ${this.text(b)}`;
      const signs = [this.prove(a, 'weak'), this.prove(c, 'weak'), this.prove(discriminant, 'weak', text)];
      return derived('weak', `Has.quadratic ${signs.join(' ')} ${this.coordinate(u).name}`);
    }
    const r = P.variablesOf(p).findLast((i) => region.roots.has(i));
    if (r === undefined || P.degree(p, r) > 1) return undefined;
    const rational = polynomial(P.coefficientsIn(p, r)[0]);
    const parts = [rational, region.subtract(polynomial(p), rational)];
    for (const [a, b] of [parts, parts.toReversed()]) {
      const excess = region.subtract(square(a), square(b));
      const partSign = region.sign(a);
      const excessSign = region.sign(excess);
      if (!partSign || !excessSign) continue;
      const sign = signOf(partSign === 'positive' && excessSign === 'positive');
      const text = `${this.text(a)} * ${this.text(a)} - ${this.text(b)} * ${this.text(b)}`;
      return derived(sign, `Has.dominant ${this.prove(a, sign)} ${this.prove(excess, sign, text)}`);
    }
    return undefined;
  }

  /** Prints a sum of products of powers of u and 1 - u, nested by coordinate. */
  private bernstein(form: P.Polynomial): Evident {
    const { intervals } = this.region;
    const isClosed = (i: number): number => Number(intervals[i].has0 && intervals[i].has1 === true);
    const [index] = P.variablesOf(form)
      .map((i) => i % COMPLEMENT)
      .sort((i, j) => isClosed(j) - isClosed(i));
    if (index === undefined) return { text: `${form.get(0n)}`, isStrict: true };
    const { name } = this.coordinate(index);
    const { kind, has0, has1 } = intervals[index];
    const terms = P.coefficientsIn(form, index).flatMap((c, j) =>
      c.size === 0
        ? []
        : P.coefficientsIn(c, COMPLEMENT + index).flatMap((rest, l) =>
            rest.size > 0 ? { j, l, ...this.bernstein(rest) } : [],
          ),
    );
    const print = ({ j, l, text }: (typeof terms)[number]): string =>
      product([
        ...(kind === 'real' ? power(`(${name} ^ 2)`, j / 2) : power(name, j)),
        ...power(`(1 - ${name})`, l),
        text,
      ]);
    const isStrict = terms.some(({ j, l, isStrict }) => isStrict && (j === 0 || !has0) && (l === 0 || !has1));
    const left = terms.find(({ j }) => j === 0);
    const right = terms.find(({ l }) => l === 0);
    if (isStrict || !isClosed(index) || !left?.isStrict || !right?.isStrict)
      return { text: sum(terms.map(print)), isStrict };
    const inner = terms.filter((term) => term !== left && term !== right).map(print);
    return { text: sum([`(blend ${name} ${right.j} (${left.text}) (${right.text}))`, ...inner]), isStrict: true };
  }
}
