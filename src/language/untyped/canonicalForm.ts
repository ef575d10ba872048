import { kindOf } from './kinds.js';
import { COMPARISONS, type Tree } from './tree.js';

/** A number times letters and other things that are multiplied, of which one may be a vector. */
interface Term {
  readonly by: number;
  readonly factors: readonly string[];
  readonly vector?: string;
}

/**
 * What a condition says, however it is written: `L*|x - y| >= |∇f(x) - ∇f(y)|` is that the gradient is Lipschitz. Two that are
 * written alike in this form are the same; others may be as well.
 *
 * @param numbers  letters that are numbers in it
 */
export function senseOf(tree: Tree, numbers: ReadonlySet<string>): string {
  return new Senses(numbers).of(tree);
}

class Senses {
  /** Of lengths, by how they are written. */
  private readonly squares = new Map<string, readonly Term[]>();

  constructor(private readonly numbers: ReadonlySet<string>) {}

  of(tree: Tree): string {
    const { is, args, name = '', mark = '', index = [] } = tree;
    if (COMPARISONS.has(is)) {
      const [lesser, greater] = /^>/.test(is) ? [args[1], args[0]] : args;
      const sides = [lesser, greater].map((side) => this.terms(side));
      // Lengths are compared as their squares are.
      const areLengths = sides.every((side) => side.length === 1 && side[0].by >= 0) && sides.flat().some(isLength);
      const [left, right] = areLengths ? sides.map((side) => this.squared(side[0])) : sides;
      return `${written(whole([...left, ...times(right, -1)]))} ${is.replace('>', '<')} 0`;
    }
    return `${is} ${name}${mark}[${index.map((one) => this.of(one))}](${args.map((arg) => written(this.terms(arg)))})`;
  }

  private terms(tree: Tree): readonly Term[] {
    const { is, args, name = '' } = tree;
    const [a, b] = args;
    switch (is) {
      case 'number':
        return [{ by: Number(name), factors: [] }];
      case '+':
        return [...this.terms(a), ...this.terms(b)];
      case '-':
        return [...this.terms(a), ...times(this.terms(b), -1)];
      case 'negative':
        return times(this.terms(a), -1);
      case '*':
        return products(this.terms(a), this.terms(b));
      case '/': {
        const below = this.terms(b);
        const [one] = below;
        if (below.length > 1) return products(this.terms(a), [{ by: 1, factors: [`1/(${written(below)})`] }]);
        return products(this.terms(a), [{ by: 1 / one.by, factors: one.factors.map((factor) => `1/${factor}`) }]);
      }
      case 'inner':
        return products(this.terms(a), this.terms(b));
      case 'length':
        return name || kindOf(a, this.numbers) !== 'vector' ? this.alone(tree) : [{ by: 1, factors: [this.length(a)] }];
      case '^': {
        const isSquare = b.name === '2';
        if (isSquare && a.is === 'length' && !a.name) return products(this.terms(a.args[0]), this.terms(a.args[0]));
        return isSquare ? products(this.terms(a), this.terms(a)) : this.alone(tree);
      }
      default:
        return this.alone(tree);
    }
  }

  /** A length is that of the same way back, too. */
  private length(of: Tree): string {
    const square = products(this.terms(of), this.terms(of));
    const length = `|${written(square)}|`;
    this.squares.set(length, square);
    return length;
  }

  private squared({ by, factors }: Term): readonly Term[] {
    return factors.reduce<readonly Term[]>(
      (all, factor) => products(all, this.squares.get(factor) ?? [{ by: 1, factors: [factor, factor] }]),
      [{ by: by ** 2, factors: [] }],
    );
  }

  private alone(tree: Tree): readonly Term[] {
    const held = this.of(tree);
    return [
      kindOf(tree, this.numbers) === 'vector' ? { by: 1, factors: [], vector: held } : { by: 1, factors: [held] },
    ];
  }
}

const times = (terms: readonly Term[], factor: number): Term[] =>
  terms.map((term) => ({ ...term, by: factor * term.by }));

const isLength = ({ factors }: Term): boolean => factors.some((factor) => factor.startsWith('|'));

/** Without what all terms are divided by, and without a number that they have in common. */
function whole(terms: readonly Term[]): readonly Term[] {
  const below = terms.flatMap(({ factors }) => factors.find((factor) => factor.startsWith('1/')) ?? [])[0];
  if (below !== undefined) {
    const held = below.slice(2);
    return whole(
      terms.map(({ factors, ...term }) => {
        const at = factors.indexOf(below);
        return { ...term, factors: at < 0 ? [...factors, held] : factors.filter((_, i) => i !== at) };
      }),
    );
  }
  const least = Math.min(...terms.map(({ by }) => Math.abs(by)).filter((by) => by > 0));
  return Number.isFinite(least) ? times(terms, 1 / least) : terms;
}

/** Of two vectors their inner product. */
function products(a: readonly Term[], b: readonly Term[]): Term[] {
  return a.flatMap((left) =>
    b.map((right) => {
      const isInner = left.vector !== undefined && right.vector !== undefined;
      const inner = isInner ? [`<${[left.vector, right.vector].sort()}>`] : [];
      return {
        by: left.by * right.by,
        factors: [...left.factors, ...right.factors, ...inner],
        vector: isInner ? undefined : (left.vector ?? right.vector),
      };
    }),
  );
}

/** Terms in an order of their own, each once. */
function written(terms: readonly Term[]): string {
  const sum = new Map<string, number>();
  for (const { by, factors, vector = '' } of terms) {
    const key = [...factors].sort().join('*') + vector;
    sum.set(key, (sum.get(key) ?? 0) + by);
  }
  const all = [...sum].filter(([, by]) => Math.abs(by) > 1e-12).sort(([a], [b]) => (a < b ? -1 : 1));
  return all.map(([key, by]) => `${Number(by.toPrecision(12))} ${key}`).join(' + ') || '0';
}
