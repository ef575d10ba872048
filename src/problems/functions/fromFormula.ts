import { applyOf } from '../../language/check/formula.js';
import { called, made, number } from '../../language/syntax/astBuilders.js';
import type { Tree } from '../../language/syntax/tree.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import type { Objective } from '../problem.js';
import { generic } from './buildingBlock.js';

/**
 * A function as a formula of its coordinates x1, x2, ... says it, in every arithmetic. Its gradient is taken backwards through the formula:
 * one pass for all coordinates.
 *
 * At a kink it is a subgradient where the function is convex there: 0 of |t| at 0, that of the first of several largest ones.
 *
 * @param letters  values of the others
 */
export function written(formula: Tree, dim: number, letters: Readonly<Record<string, number>>): Objective {
  return generic(dim, (A) => {
    const code = new Slopes(A, letters);
    const whole = code.part(formula);
    return {
      value(x) {
        code.x = x;
        return whole.value();
      },
      gradient(x, out) {
        code.x = x;
        code.out = out;
        for (let i = 0; i < dim; i++) out[i] = code.zero;
        whole.value();
        whole.pass(code.one);
      },
    };
  });
}

/** A part of a formula. What it came to is remembered until its slope is passed on. */
interface Part {
  value(): Scalar;
  /** Adds its share to the gradient, given how the whole changes with it. */
  pass(slope: Scalar): void;
  readonly isConstant?: boolean;
}

type Rule = (A: Field, value: Scalar, a: Scalar, b: Scalar) => Scalar;
const flat: Rule = (A) => A.of(0);

/** How an operation changes with each of its operands. */
const RULES: Readonly<Record<string, readonly Rule[]>> = {
  '+': [(A) => A.of(1), (A) => A.of(1)],
  '-': [(A) => A.of(1), (A) => A.of(-1)],
  '*': [(_, __, ___, b) => b, (_, __, a) => a],
  '/': [(A, _, __, b) => A.div(A.of(1), b), (A, value, _, b) => A.neg(A.div(value, b))],
  '^': [
    (A, _, a, b) => A.mul(b, A.pow(a, A.sub(b, A.of(1)))),
    (A, value, a) => (isZero(A, value) ? value : A.mul(value, A.log(a))),
  ],
  negative: [(A) => A.of(-1)],
  length: [(A, _, a) => A.of(A.compare(a, A.of(0)))],
  sqrt: [(A, value) => A.div(A.of(0.5), value)],
  square: [(A, _, a) => A.mul(A.of(2), a)],
  exp: [(_, value) => value],
  log: [(A, _, a) => A.div(A.of(1), a)],
  sin: [(A, _, a) => A.cos(a)],
  cos: [(A, _, a) => A.neg(A.sin(a))],
  acos: [(A, _, a) => A.neg(A.div(A.of(1), A.sqrt(A.sub(A.of(1), A.mul(a, a)))))],
  floor: [flat],
  ceil: [flat],
  nu2: [flat],
  tanh: [(A, value) => A.sub(A.of(1), A.mul(value, value))],
};

/** Others are made of these. */
const MADE: Readonly<Record<string, (...args: readonly Tree[]) => Tree>> = {
  abs: (a) => made('length', a),
  log2: (a) => made('/', called('log', a), called('log', number(2))),
  cosh: (a) => made('/', made('+', called('exp', a), called('exp', made('negative', a))), number(2)),
  acosh: (a) => called('log', made('+', a, called('sqrt', made('-', called('square', a), number(1))))),
  mod: (a, b) => made('-', a, made('*', b, called('floor', made('/', a, b)))),
  kl(p, q) {
    const term = (a: Tree, b: Tree): Tree =>
      made('if', number(0), made('=', a, number(0)), made('*', a, called('log', made('/', a, b))));
    const other = (a: Tree): Tree => made('-', number(1), a);
    return made('+', term(p, q), term(other(p), other(q)));
  },
};

const isZero = (A: Field, a: Scalar): boolean => A.compare(a, A.of(0)) === 0;
/** The root of |x|^2 changes without end at 0, where |x|^2 does not change: 0 is a subgradient of |x| there. */
const times = (A: Field, slope: Scalar, change: Scalar): Scalar => (isZero(A, change) ? change : A.mul(slope, change));

class Slopes {
  x: readonly Scalar[] = [];
  out: Scalar[] = [];
  readonly zero: Scalar;
  readonly one: Scalar;

  constructor(
    private readonly A: Field,
    private readonly letters: Readonly<Record<string, number>>,
  ) {
    [this.zero, this.one] = [A.of(0), A.of(1)];
  }

  part(tree: Tree): Part {
    const { A } = this;
    const { is, name = '' } = tree;
    if (is === 'number') return this.constant(A.literal(String(Number(name))));
    if (is === 'name') return this.named(tree);
    if (is === 'call' && Object.hasOwn(MADE, name)) return this.part(MADE[name](...tree.args));
    const args = tree.args.map((arg) => this.part(arg));
    const made = this.joined(is === 'call' ? name : is, args);
    return args.every(({ isConstant }) => isConstant) ? this.constant(made.value()) : made;
  }

  private constant(value: Scalar): Part {
    return { value: () => value, pass: () => undefined, isConstant: true };
  }

  private named({ name = '' }: Tree): Part {
    const { A } = this;
    if (name === 'pi') return this.constant(A.pi);
    const [, digits] = /^x(\d+)$/.exec(name) ?? [];
    if (digits === undefined) return this.constant(A.of(this.letters[name] ?? Number(name)));
    const i = Number(digits) - 1;
    return {
      value: () => this.x[i],
      pass: (slope) => {
        this.out[i] = A.add(this.out[i], slope);
      },
    };
  }

  private joined(is: string, args: readonly Part[]): Part {
    const { A, zero } = this;
    if (is === 'if' || is === 'max' || is === 'min') return this.chosen(is, args);
    const apply = applyOf(is);
    // Comparisons and logic are piecewise constant.
    const rules = RULES[is] ?? [flat, flat];
    const [first, second] = args;
    let [a, b, value] = [zero, zero, zero];
    return {
      value() {
        a = first.value();
        if (second) b = second.value();
        value = second ? apply(A, a, b) : apply(A, a);
        return value;
      },
      pass(slope) {
        if (!first.isConstant) first.pass(times(A, slope, rules[0](A, value, a, b)));
        if (second && !second.isConstant) second.pass(times(A, slope, rules[1](A, value, a, b)));
      },
    };
  }

  /** One of several, which alone matters near x. */
  private chosen(is: 'if' | 'max' | 'min', args: readonly Part[]): Part {
    const { A } = this;
    let [now] = args;
    return {
      value() {
        if (is === 'if') {
          now = isZero(A, args[1].value()) ? args[2] : args[0];
          return now.value();
        }
        const values = args.map((arg) => arg.value());
        const sign = is === 'max' ? 1 : -1;
        const best = values.reduce((one, value, i) => (sign * A.compare(value, values[one]) > 0 ? i : one), 0);
        now = args[best];
        return values[best];
      },
      pass: (slope) => now.pass(slope),
    };
  }
}
