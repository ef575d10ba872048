import { isOwnFunction } from '../../language/check/derivedSymbol.js';
import { functions } from '../../language/check/functions.js';
import { called, made } from '../../language/syntax/astBuilders.js';
import { BIG, type Tree } from '../../language/syntax/tree.js';
import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import { Counting } from './componentCount.js';
import type { Code, RunFrame } from './frame.js';
import { kindIn, lineSearchIn, OVER } from './nameResolution.js';

export const oneOf: Code<Scalar> = (run) => run.one;
/** Names of the arguments of a function in its formula. */
const argumentName = (i: number): string => ['a', 'b'][i] ?? `a${i}`;

/** Where a text is in a list, to which it is added if it is new. */
function placeIn(list: string[], text: string): number {
  const known = list.indexOf(text);
  return known < 0 ? list.push(text) - 1 : known;
}

/** Numbers: factors, lengths, values of functions. */
export abstract class Numbers extends Counting {
  /** Where a number is held that lines set. */
  protected abstract held(tree: Tree): Code<Scalar> | undefined;
  /** Where a vector is found: it is made first, if it has no name. */
  protected abstract vectorOf(tree: Tree): Code<Vector>;

  protected isVector = (tree: Tree): boolean => kindIn(tree, this.named.kinds) === 'vector';

  protected number(tree: Tree): Code<Scalar> {
    const { is, args, name = '' } = tree;
    const [a, b, c] = args;
    if (this.isVector(tree)) this.refuse('a number', tree, 'The length of a vector is |x|, an inner product <u, v>.');
    switch (is) {
      case 'number':
        return Number(name) === 1 ? oneOf : this.literal(String(Number(name)));
      case 'name':
        return this.letter(tree);
      case 'negative': {
        const of = this.number(a);
        return (run) => run.scalar.neg(of(run));
      }
      case '+':
      case '-':
      case '*': {
        const [left, right] = [this.number(a), this.number(b)];
        if (is === '+') return (run) => run.scalar.add(left(run), right(run));
        if (is === '-') return (run) => run.scalar.sub(left(run), right(run));
        return (run) => run.scalar.mul(left(run), right(run));
      }
      case '/':
        return this.quotient(a, b);
      case '^':
        return b.name === '2' ? this.square(a) : this.formula('a^b', args);
      case 'length':
        return this.length(tree);
      case 'inner':
        return this.inner(a, b, tree);
      case 'if':
        return this.measured(tree, () => {
          const [holds, yes, no] = [this.condition(b), this.inCase(a), this.inCase(c)];
          return (run) => (holds(run) ? yes(run) : no(run));
        });
      case 'call':
        return this.call(tree);
      case 'argmin':
        return this.lineSearch(tree);
      default:
        return BIG.has(is) ? this.total(tree) : this.refuse('a number that a method can compute', tree);
    }
  }

  /** A number that entries are computed with: one for the same formula of parameters. */
  protected factor(tree: Tree): Code<Scalar> {
    if (!this.isSetting(tree)) return this.number(tree);
    const make = (): Code<Scalar> => {
      const value = this.number(tree);
      this.loops.settings.add(value);
      return value;
    };
    return this.once(tree, 'setting', make, 0);
  }

  /** Whether a number is made of parameters only, or of these and the number of the step. */
  private isSetting({ is, args, name = '' }: Tree, withStep = false): boolean {
    if (is === 'name') return name === 'k' ? withStep : this.named.open.includes(name);
    const isFormula = /^([-+*/^]|negative|number)$/.test(is) || (is === 'call' && Object.hasOwn(functions, name));
    return isFormula && args.every((arg) => this.isSetting(arg, withStep));
  }

  protected condition(tree: Tree): Code<boolean> {
    const { is, args } = tree;
    if (!/^(and|or|not)$/.test(is))
      return this.compared(tree, (a, b) => {
        const [left, right] = [this.number(a), this.number(b)];
        return (run) => run.scalar.compare(left(run), right(run));
      });
    const [left, right] = args.map((arg) => this.condition(arg));
    if (is === 'not') return (run) => !left(run);
    return is === 'and' ? (run) => left(run) && right(run) : (run) => left(run) || right(run);
  }

  /** t of t = argmin_s f(x - s*d) */
  private lineSearch(tree: Tree): Code<Scalar> {
    const [x, d] = lineSearchIn(tree)!;
    return this.measured(tree, () => {
      const [at, along] = [this.vectorOf(x), this.vectorOf(d)];
      return (run) => run.oracle.exactLineSearch(at(run), along(run));
    });
  }

  /** A number that is looked for in its case only. */
  protected inCase(tree: Tree): Code<Scalar> {
    let value = oneOf;
    const before = this.block(() => {
      value = this.number(tree);
    }, true);
    return (run) => {
      before(run);
      return value(run);
    };
  }

  /** A number that is written in the text, or pi: 0.1 is a tenth in many digits, too. */
  private literal(text: string): Code<Scalar> {
    const at = placeIn(this.room.literals, text);
    return (run) => run.literals[at];
  }

  protected letter(tree: Tree): Code<Scalar> {
    const { name = '', mark, index = [] } = tree;
    const held = this.held(tree);
    if (held) return held;
    if (name === 'W' && index.length === 2) {
      const [i, j] = index.map((one) => this.place(one));
      return (run) => run.oracle.weights[i(run)][j(run)];
    }
    if (name === 'f' && mark === '*') {
      if (index.length === 0) return (run) => run.oracle.minimum;
      const i = this.checkedIndex(index[0]);
      return (run) => run.oracle.componentMinimum(i(run));
    }
    if (mark || index.length > 0) this.refuse('a number that the method knows', tree);
    if (/^(pi|Infinity)$/.test(name)) return this.literal(name);
    if (name === 'k' || !this.isWhole(tree)) {
      const at = placeIn(this.room.letters, name);
      return (run) => run.letters[at](run.k);
    }
    const value = this.whole(tree);
    return (run) => run.scalar.of(value(run));
  }

  /** In a step 0/0 is 0: where the gradient vanishes nothing moves. What is 0 above the line may be a rounding below it. */
  private quotient(above: Tree, below: Tree): Code<Scalar> {
    const polyak = polyakStepIn(above, below);
    if (polyak) return this.polyak(polyak);
    const [a, b] = [this.number(above), this.number(below)];
    if (!this.isMeasured(below)) return (run) => run.scalar.div(a(run), b(run));
    return (run) => {
      const [top, bottom] = [a(run), b(run)];
      const isNothing = vanishes(run, bottom) && run.scalar.compare(top, run.scalar.of(0)) <= 0;
      return isNothing ? bottom : run.scalar.div(top, bottom);
    };
  }

  /** The factor a/b of a vector u: 0 where b and u are. */
  private over([above, below, vector]: readonly Tree[]): Code<Scalar> {
    const [a, b, u] = [this.number(above), this.number(below), this.vectorOf(vector)];
    return (run) => {
      const [top, bottom] = [a(run), b(run)];
      const isNothing = vanishes(run, bottom) && vanishes(run, run.space.dot(u(run), u(run)));
      return isNothing ? bottom : run.scalar.div(top, bottom);
    };
  }

  /** c*(f(x) - f*)/|g|^2, which worst cases know as a whole. */
  private polyak({ x, g, factor }: PolyakStep): Code<Scalar> {
    const tree: Tree = {
      is: 'call',
      name: 'polyak',
      args: [x, g, ...(factor ? [factor] : [])],
      from: x.from,
      to: x.to,
    };
    return this.measured(tree, () => {
      const [at, slope, by] = [this.vectorOf(x), this.vectorOf(g), factor ? this.number(factor) : oneOf];
      return (run) => run.oracle.polyakStep(at(run), slope(run), by(run));
    });
  }

  /** Whether a number depends on where the method is, and so may be 0. */
  protected isMeasured(tree: Tree): boolean {
    const { is, args, name } = tree;
    if (is === 'length' || is === 'inner') return true;
    if (is === 'name') return this.held(tree) !== undefined;
    return (is === 'call' && (name === 'f' || isOwnFunction(name!))) || args.some((arg) => this.isMeasured(arg));
  }

  private square(of: Tree): Code<Scalar> {
    // |u|^2 is an inner product, without a root.
    if (of.is === 'length' && !of.name && this.isVector(of.args[0])) return this.inner(of.args[0], of.args[0], of);
    const value = this.number(of);
    return (run) => {
      const a = value(run);
      return run.scalar.mul(a, a);
    };
  }

  private call(tree: Tree): Code<Scalar> {
    const { name = '', args } = tree;
    if (name === 'sqrt') {
      const of = this.number(args[0]);
      return (run) => run.scalar.sqrt(of(run));
    }
    if (name === 'min' && args.length === 2) {
      const [a, b] = args.map((arg) => this.number(arg));
      return (run) => run.scalar.min(a(run), b(run));
    }
    if (name === OVER) return this.measured(tree, () => this.over(args));
    if (!Object.hasOwn(functions, name)) return this.asked(tree);
    return this.formula(`${name}(${args.map((_, i) => argumentName(i)).join(', ')})`, args);
  }

  /** A function of numbers that a space has no operation for. */
  private formula(text: string, args: readonly Tree[]): Code<Scalar> {
    const at = placeIn(this.room.formulas, text);
    const values = args.map((arg) => this.number(arg));
    const [a, b] = values;
    const value: Code<Scalar> =
      values.length === 1
        ? (run) => run.formulas[at]({ a: a(run) })
        : values.length === 2
          ? (run) => run.formulas[at]({ a: a(run), b: b(run) })
          : (run) => run.formulas[at](Object.fromEntries(values.map((one, i) => [argumentName(i), one(run)])));
    if (!args.every((arg) => this.isSetting(arg, true))) return value;
    const slot = this.room.schedules++;
    return (run) => (run.schedules ? (run.schedules[slot][run.k] ??= value(run)) : value(run));
  }

  private length(tree: Tree): Code<Scalar> {
    const [of] = tree.args;
    if (!this.isVector(of)) return this.formula('abs(a)', [of]);
    if (tree.name === '1' || tree.name === 'inf') return this.ofEntries(of, tree);
    // The norm that is dual to the one in which steps are measured.
    if (tree.name === '*') return this.number(made('negative', made('inner', of, called('steepest', of))));
    if (tree.name) this.refuse('the length |x|, |x|_1, |x|_inf or |x|_*', tree);
    return this.measured(tree, () => {
      const squared = this.inner(of, of, tree);
      return (run) => run.scalar.sqrt(squared(run));
    });
  }

  /** |x|_1 and |x|_inf */
  private ofEntries(of: Tree, tree: Tree): Code<Scalar> {
    return this.measured(tree, () => {
      const at = this.vectorOf(of);
      const join = JOINED[tree.name === '1' ? 'sum' : 'max'];
      return (run) => {
        const { read, field } = run.space.coordinates;
        return read(at(run)).reduce((all, xi) => join(run, all, field.abs(xi)), run.scalar.of(0));
      };
    });
  }

  private inner(u: Tree, v: Tree, { from, to }: Tree): Code<Scalar> {
    return this.measured({ is: 'inner', args: [u, v], from, to }, () => {
      const [left, right] = [this.vectorOf(u), this.vectorOf(v)];
      return (run) => run.space.dot(left(run), right(run));
    });
  }

  /** What the problem is asked for: f(x), f_i(x), h(x). */
  protected asked(tree: Tree): Code<Scalar> {
    const { name, args, index } = tree;
    return this.measured(tree, () => {
      const at = this.vectorOf(args[0]);
      if (name === 'h') return (run) => run.oracle.proximalValue(at(run));
      if (name === 'l') return (run) => run.oracle.lossValue(run.k, at(run));
      if (isOwnFunction(name!)) return (run) => run.oracle.functionNamed(name!).value(at(run));
      if (name !== 'f') return this.refuse('a value that a method may ask for, such as f(x)', tree);
      if (!index) return (run) => run.oracle.value(at(run));
      const i = this.checkedIndex(index[0]);
      return (run) => run.oracle.componentValue(i(run), at(run));
    });
  }

  /** A sum, a mean, the largest or the least of numbers. */
  protected total(tree: Tree): Code<Scalar> {
    const { is, args } = tree;
    const letter = this.overOf(tree);
    const join = JOINED[is] ?? this.refuse('a sum, mean, least or largest value', tree);
    return this.measured(tree, () => {
      const slot = this.room.numbers++;
      const all = this.forEach(letter, (i) => {
        const value = this.number(args[0]);
        this.emit((run) => {
          const now = value(run);
          run.numbers[slot] = i(run) === 0 ? now : join(run, run.numbers[slot], now);
        });
      });
      const count = this.lengthOf(letter);
      return (run) => {
        all(run);
        return is === 'mean' ? run.scalar.div(run.numbers[slot], run.scalar.of(count(run))) : run.numbers[slot];
      };
    });
  }

  /** The letter that a sum runs over. */
  protected overOf(tree: Tree): string {
    const [index, ...more] = tree.index ?? [];
    if (index?.is !== 'name' || more.length > 0) this.refuse('a sum over components or workers, as in mean_i', tree);
    return index.name!;
  }

  /** A number that is found once a step. */
  protected measured(tree: Tree, make: () => Code<Scalar>): Code<Scalar> {
    return this.once(tree, 'number', (level) => {
      const slot = this.room.numbers++;
      const value = make();
      this.emit((run) => {
        run.numbers[slot] = value(run);
      }, level);
      return (run: RunFrame) => run.numbers[slot];
    });
  }
}

interface PolyakStep {
  readonly x: Tree;
  readonly g: Tree;
  readonly factor?: Tree;
}

/** x, g and c of c*(f(x) - f*)/|g|^2 */
function polyakStepIn(above: Tree, below: Tree): PolyakStep | undefined {
  const [gap, factor] = above.is === '*' ? [above.args[1], above.args[0]] : [above];
  const [value, least] = gap.is === '-' ? gap.args : [];
  const isGap = value?.is === 'call' && value.name === 'f' && !value.index && least.name === 'f' && least.mark === '*';
  const isSquare = below.is === '^' && below.args[1].name === '2' && below.args[0].is === 'length';
  return isGap && !least.index && isSquare && !below.args[0].name
    ? { x: value.args[0], g: below.args[0].args[0], factor }
    : undefined;
}

const vanishes = ({ scalar }: RunFrame, a: Scalar): boolean => scalar.compare(a, scalar.of(0)) === 0;

const add = ({ scalar }: RunFrame, a: Scalar, b: Scalar): Scalar => scalar.add(a, b);
export const JOINED: Readonly<Record<string, (run: RunFrame, a: Scalar, b: Scalar) => Scalar>> = {
  sum: add,
  mean: add,
  min: ({ scalar }, a, b) => scalar.min(a, b),
  max: ({ scalar }, a, b) => scalar.neg(scalar.min(scalar.neg(a), scalar.neg(b))),
};
