import { called, made, number, power } from '../../language/untyped/astBuilders.js';
import { textOf } from '../../language/untyped/printer.js';
import { replaced, shape, type Tree } from '../../language/untyped/tree.js';
import { type PolynomialTerm, quotientOf } from './polynomial.js';

/** A sum of products of atoms with whole exponents, negative ones too, by the exponents as text. */
type Sum = ReadonlyMap<string, PolynomialTerm>;
interface Fraction {
  readonly above: Sum;
  readonly below: Sum;
}

/** More terms than this are no shorter way to say something. */
const MOST_TERMS = 24;

/** The shorter of a formula and what algebra makes of it, from the inside out: (1 - mu/L)/(1 + mu/L) is (L - mu)/(L + mu). */
export function tidied(tree: Tree): Tree {
  return replaced(tree, (part) => {
    const plain = merged(part);
    if (!/^([-+*/^]|negative)$/.test(plain.is)) return plain;
    const others = [true, false].flatMap((keeps) => new Algebra(keeps).simplified(plain) ?? []);
    return others.reduce((best, one) => (lengthOf(one) <= lengthOf(best) ? one : best), plain);
  });
}

/** max(|a|, |b|)^k for max(a^k, b^k): no less, and mostly the same. So papers write it, and proofs take it. */
export function asOneRate(tree: Tree): Tree | undefined {
  const { is, name, args } = tidied(tree);
  const isRate = (arg: Tree): boolean => arg.is === '^' && shape(arg.args[1]) === shape(args[0].args[1]);
  if (is !== 'call' || name !== 'max' || !args.every(isRate)) return undefined;
  const rates = args.map(({ args: [rate] }) => (rate.is === 'length' ? rate : made('length', rate)));
  return power(called('max', ...rates), args[0].args[1]);
}

/** Letters, numbers and signs: brackets cost nothing. */
export const lengthOf = (tree: Tree): number => textOf(tree).replace(/[() ]/g, '').length;

/** (a^2)^k is a^(2*k), |a|^2 a^2, sqrt(a^2) |a|, (a/sqrt(b))^2 a^2/b, and sqrt(1/a) 1/sqrt(a); a difference in a sum needs no brackets. */
function merged(part: Tree): Tree {
  const [a, b] = part.args;
  if (part.is === 'call' && part.name === 'sqrt' && a.is === '/' && a.args[0].name === '1')
    return made('/', a.args[0], { ...part, args: [a.args[1]] });
  if (part.is === 'call' && part.name === 'sqrt' && a.is === '^' && a.args[1].name === '2')
    return made('length', a.args[0]);
  if (part.is === '-' && b.is === '-') return made('-', made('+', a, b.args[1]), b.args[0]);
  if (part.is === '+' && b.is === '-') return made('-', made('+', a, b.args[0]), b.args[1]);
  if (part.is !== '^') return part;
  if (b.name === '2' && a.is === '/' && a.args[1].is === 'call' && a.args[1].name === 'sqrt')
    return made('/', merged(power(a.args[0], 2)), a.args[1].args[0]);
  const isEven = b.is === 'number' ? Number(b.name) % 2 === 0 : b.is === '*' && b.args[0].name === '2';
  if (a.is === 'length' && isEven) return merged({ ...part, args: [a.args[0], b] });
  // Exponents are whole numbers here.
  return a.is === '^' && a.args[1].is === 'number' ? power(a.args[0], made('*', a.args[1], b)) : part;
}

class Algebra {
  /** Letters, and what is no sum, product or quotient. */
  private readonly atoms: Tree[] = [];

  /** @param keeps  whether sums stay as they are where they are multiplied: (1 - r)*h, not h - r*h */
  constructor(private readonly keeps: boolean) {}

  simplified(tree: Tree): Tree | undefined {
    const found = this.fraction(tree);
    if (!found || found.above.size === 0) return found && number(0);
    const { above, below } = found;
    const all = [...above.values(), ...below.values()];
    // Common factors of all terms go, and with them negative exponents.
    const least = this.atoms.map((_, i) => Math.min(...all.map(({ powers }) => powers[i] ?? 0)));
    const shared = all.map(({ weight }) => weight).reduce(divisor);
    const cleared = (sum: Sum): PolynomialTerm[] =>
      [...sum.values()].map(({ powers, weight }) => ({
        powers: this.atoms.map((_, i) => (powers[i] ?? 0) - least[i]),
        weight: weight / shared,
      }));
    return quotientOf(this.atoms, cleared(above), cleared(below));
  }

  private fraction(tree: Tree): Fraction | undefined {
    const { is, args, name } = tree;
    if (is === 'number')
      return Number.isInteger(Number(name)) ? of([{ powers: [], weight: Number(name) }]) : this.atom(tree);
    if (is === 'negative') return this.product(this.fraction(args[0]), of([{ powers: [], weight: -1 }]));
    if (is === '^' && args[1].is === 'number' && Number.isInteger(Number(args[1].name)) && Number(args[1].name) <= 4) {
      const base = this.fraction(args[0]);
      return Array.from({ length: Number(args[1].name) }, () => base).reduce((a, b) => this.product(a, b));
    }
    if (!/^[-+*/]$/.test(is)) return this.atom(tree);
    // Letters are written in the order in which they are met: what stands below a line has most of them.
    const factor = (arg: Tree): Fraction | undefined =>
      this.keeps && /^[*/]$/.test(is) && /^[-+]$/.test(arg.is) ? this.atom(arg) : this.fraction(arg);
    const second = is === '/' ? factor(args[1]) : undefined;
    const a = factor(args[0]);
    const b = second ?? factor(args[1]);
    if (!a || !b) return undefined;
    if (is === '*') return this.product(a, b);
    if (is === '/') return this.product(a, { above: b.below, below: b.above });
    const sign = is === '-' ? -1 : 1;
    const isShared = key(a.below) === key(b.below);
    const above = isShared
      ? plus(a.above, b.above, sign)
      : plus(times(a.above, b.below), times(b.above, a.below), sign);
    return few({ above, below: isShared ? a.below : times(a.below, b.below) });
  }

  private product(a: Fraction | undefined, b: Fraction | undefined): Fraction | undefined {
    return a && b && few({ above: times(a.above, b.above), below: times(a.below, b.below) });
  }

  private atom(tree: Tree): Fraction {
    let at = this.atoms.findIndex((one) => shape(one) === shape(tree));
    if (at < 0) at = this.atoms.push(tree) - 1;
    return of([{ powers: [...new Array<number>(at).fill(0), 1], weight: 1 }]);
  }
}

const few = (one: Fraction): Fraction | undefined =>
  one.above.size <= MOST_TERMS && one.below.size <= MOST_TERMS && one.below.size > 0 ? one : undefined;
const divisor = (a: number, b: number): number => (b === 0 ? Math.abs(a) : divisor(b, a % b));

const nameOf = (powers: readonly number[]): string => powers.join().replace(/(,0)+$|^0$/, '');
const sum = (terms: readonly PolynomialTerm[]): Sum => {
  const all = new Map<string, PolynomialTerm>();
  for (const term of terms) {
    const name = nameOf(term.powers);
    const weight = (all.get(name)?.weight ?? 0) + term.weight;
    if (weight === 0) all.delete(name);
    else all.set(name, { powers: term.powers, weight });
  }
  return all;
};
const of = (terms: readonly PolynomialTerm[]): Fraction => ({
  above: sum(terms),
  below: sum([{ powers: [], weight: 1 }]),
});
const key = (all: Sum): string =>
  [...all]
    .map(([name, { weight }]) => `${name}:${weight}`)
    .sort()
    .join(' ');
const plus = (a: Sum, b: Sum, sign: number): Sum =>
  sum([...a.values(), ...[...b.values()].map(({ powers, weight }) => ({ powers, weight: sign * weight }))]);
const times = (a: Sum, b: Sum): Sum =>
  sum(
    [...a.values()].flatMap((x) =>
      [...b.values()].map((y) => {
        const length = Math.max(x.powers.length, y.powers.length);
        const powers = Array.from({ length }, (_, i) => (x.powers[i] ?? 0) + (y.powers[i] ?? 0));
        return { powers, weight: x.weight * y.weight };
      }),
    ),
  );
