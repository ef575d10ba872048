import { expectEntrywise } from '../../language/check/ambiguity.js';
import { functions } from '../../language/check/functions.js';
import { textOf } from '../../language/print/printer.js';
import { made, number } from '../../language/syntax/astBuilders.js';
import { BIG, parts, type Tree } from '../../language/syntax/tree.js';
import type { Stream } from '../../numerics/random.js';
import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import type { Share } from '../../problems/oracleDefinition.js';
import { countOf } from './componentCount.js';
import { entryOf, written } from './entries.js';
import { type Code, placeOf, startOf } from './frame.js';
import { type TermOfSum, termsToMinimize } from './minimized.js';
import { OVER } from './nameResolution.js';
import { Numbers, oneOf } from './numbers.js';
import { type AskedOfOracle, questionIn } from './oracleCalls.js';
import { summed, type Weighted } from './sums.js';

/** The nodes that a linear combination is made of. */
const LINEAR = new Set(['+', '-', '*', '/', 'negative', 'name', 'number']);

/** A vector in a sum, with its factor. */
interface Term {
  readonly by?: Tree;
  readonly isMinus: boolean;
  readonly of: Code<Vector>;
}

/** The hint for a claim about the last iteration, which has no notation of its own. */
export const AT_HORIZON = 'For a bound at the horizon, write k in place of T and add "when k = T".';

/** Explains a subscript that is not supported on the iterate, as in x_T or x_1. Returns undefined for other expressions. */
export function subscriptHint({ name = '', index }: Tree): string | undefined {
  if (/^x\d+$/.test(name))
    return 'Iterations are counted from 0: call the initial point x_0, and shift the index by one.';
  return name === 'x' && index ? `A claim can refer to x_0, x_k and x_{k+1}. ${AT_HORIZON}` : undefined;
}

/** Vectors: sums with factors, answers of the problem, and what is done entry by entry. */
export abstract class Vectors extends Numbers {
  /** Where a vector is held that lines set, or a sum that is kept from step to step. */
  protected abstract heldVector(tree: Tree): Code<Vector> | undefined;

  /** Other trees may have a letter that is a vector's name as well: g(x) is not g. */
  private kept(tree: Tree): Code<Vector> | undefined {
    return tree.is === 'name' || BIG.has(tree.is) ? this.heldVector(tree) : undefined;
  }

  protected vectorOf(tree: Tree): Code<Vector> {
    const held = this.kept(tree);
    if (held) return held;
    if (tree.is !== 'name') {
      if (!this.isVector(tree)) this.refuse('a vector', tree, `"${textOf(tree)}" is a number.`);
      return this.once(tree, 'vector', (level) => {
        const out = this.vector();
        this.fill(tree, out, level);
        return out;
      });
    }
    if (tree.name === 'x' && tree.mark === '0' && !tree.index) return startOf;
    const advice = tree.mark === '*' ? 'An update rule cannot use the minimizer.' : subscriptHint(tree);
    return this.refuse('a vector that the method knows', tree, advice);
  }

  /** Makes the code that writes a value into a vector, which may be a part of it. */
  protected fill(tree: Tree, out: Code<Vector>, level = this.level): void {
    const { is } = tree;
    this.expectOneKind(tree);
    const question = questionIn(tree);
    const known = this.found<Code<Vector>>(tree, 'vector') ?? this.kept(tree);
    if (known) this.emit(this.sum(out, [{ of: known }]), level);
    else if (question) this.ask(question, out, level);
    else if (is === 'call' && tree.name === 'g') this.sample(tree, out, level);
    else if (is === 'call' && Object.hasOwn(DRAWN, tree.name!)) this.random(tree, out, level);
    else if (is === 'if') this.either(tree, out, level);
    else if (is === 'argmin') this.least(tree, out, level);
    else if (BIG.has(is)) this.added(tree, out, level);
    else if (this.isByEntry(tree)) this.entries(tree, out, level);
    else if (LINEAR.has(is)) this.emit(this.sum(out, this.joined(this.terms(tree)).map(this.weighted)), level);
    else {
      const hint =
        'Vectors can be added, scaled, and passed to oracles and to functions such as sqrt, sign, min and max.';
      this.refuse('an operation that is defined for vectors', tree, hint);
    }
  }

  /** Numbers may be added to the entries of a vector within a root or below a line, as in m/(sqrt(v) + eps), and nowhere else. */
  private expectOneKind(tree: Tree): void {
    const { is, args } = tree;
    if ((is !== '+' && is !== '-') || args.some(isZero) || this.isVector(args[0]) === this.isVector(args[1])) return;
    const [number, vector] = this.isVector(args[0]) ? [args[1], args[0]] : args;
    const instead = parts(number).some(({ is, name }) => is === 'call' && name === 'f') ? 'The gradient is ∇f(x).' : '';
    this.refuse(
      'two vectors',
      number,
      subscriptHint(number) ?? `"${textOf(number)}" is a number, "${textOf(vector)}" a vector. ${instead}`.trim(),
    );
  }

  // --- Sums ----------------------------------------------------------------------------------------------------------------

  private terms(tree: Tree, by?: Tree, isMinus = false): Term[] {
    this.expectOneKind(tree);
    const { is, args, from, to } = tree;
    const [a, b] = args;
    const times = (factor: Tree): Tree => (by ? { is: '*', args: [by, factor], from, to } : factor);
    if (is === 'number' && Number(tree.name) === 0) return [];
    if (is === '+' || is === '-')
      return [...this.terms(a, by, isMinus), ...this.terms(b, by, isMinus !== (is === '-'))];
    if (is === 'negative') return this.terms(a, by, !isMinus);
    const isProduct = is === '*' && !questionIn(tree) && this.isVector(a) !== this.isVector(b);
    if (isProduct) return this.isVector(b) ? this.terms(b, times(a), isMinus) : this.terms(a, times(b), isMinus);
    if (is === '/' && !this.isVector(b)) {
      const above = by ?? ONE;
      // Where the vector vanishes as well nothing moves.
      const below = this.isMeasured(b)
        ? { is: 'call' as const, name: OVER, args: [above, b, a] }
        : { is, args: [above, b] };
      return this.terms(a, { ...below, from, to }, isMinus);
    }
    return [{ by, isMinus, of: this.vectorOf(tree) }];
  }

  /** Each vector once: x + beta*(x - y) has x with 1 + beta. */
  private joined(terms: readonly Term[]): Term[] {
    const all: Term[] = [];
    for (const term of terms) {
      const at = all.findIndex(({ of }) => of === term.of);
      if (at < 0) all.push(term);
      else all[at] = { of: term.of, isMinus: false, by: sumOf(all[at], term) };
    }
    return all;
  }

  private weighted = ({ by, isMinus, of }: Term): Weighted => ({ by: by && this.factor(by), isMinus, of });

  /** out = a sum of vectors with factors. */
  protected sum(out: Code<Vector>, terms: readonly Weighted[]): Code {
    if (terms.length === 0) this.room.hasZero = true;
    const { value, code } = summed(out, terms);
    return this.loops.add(code, out, value);
  }

  /** A sum or a mean over components. */
  private added(tree: Tree, out: Code<Vector>, level: number): void {
    const { is, args } = tree;
    if (is !== 'sum' && is !== 'mean') this.refuse('a sum or a mean of vectors', tree);
    const letter = this.overOf(tree);
    const sum = this.vector();
    const each = this.forEach(letter, () => {
      for (const term of this.terms(args[0])) this.emit(this.sum(sum, [{ of: sum }, this.weighted(term)]));
    });
    this.emit(this.sum(sum, []), level);
    this.emit(each, level);
    this.emit(this.sum(out, [{ by: this.shareIn(tree), of: sum }]), level);
  }

  /** What each vector of a mean is multiplied by. */
  protected shareIn(tree: Tree): Code<Scalar> | undefined {
    if (tree.is !== 'mean') return undefined;
    const count = this.lengthOf(this.overOf(tree));
    const share: Code<Scalar> = (run) => run.scalar.div(run.one, run.scalar.of(count(run)));
    if (count === countOf) this.loops.constants.add(share);
    return share;
  }

  private either({ args: [yes, condition, no] }: Tree, out: Code<Vector>, level: number): void {
    const holds = this.condition(condition);
    const [first, second] = [yes, no].map((value) => this.block(() => this.fill(value, out), true));
    this.emit((run) => (holds(run) ? first : second)(run), level);
  }

  // --- Questions -----------------------------------------------------------------------------------------------------------

  private ask(question: AskedOfOracle, out: Code<Vector>, level: number): void {
    const { at, index, number, inPlace, isWritten, answer } = question;
    if (!isWritten) this.loops.lasting.delete(out);
    const [x, y] = at.map((one) => this.vectorOf(one));
    const i = index ? this.checkedIndex(index, question.indexInto) : () => 0;
    const step = number ? this.number(number) : oneOf;
    const also = y ?? x;
    const [from, to] = [placeOf(x), placeOf(out)];
    if (from !== undefined && to !== undefined && from !== to && !y && !index && !number) {
      this.emit(
        isWritten
          ? this.loops.gradient(from, to)
          : (run) => answer(run, run.vectors[to], run.vectors[from], run.vectors[from], 0, run.one),
        level,
      );
      return;
    }
    if (!inPlace && (x === out || y === out)) {
      const own = this.vector();
      this.emit((run) => {
        answer(run, own(run), x(run), also(run), i(run), step(run));
        run.space.copy(out(run), own(run));
      }, level);
    } else this.emit((run) => answer(run, out(run), x(run), also(run), i(run), step(run)), level);
  }

  /** argmin_u (f(u) + <g, u> + |u - x|^2) */
  private least(tree: Tree, out: Code<Vector>, level: number): void {
    const terms = termsToMinimize(tree) ?? this.refuse('a sum of c*f(u), <c*g, u> and c*|u - x|^2 to minimize', tree);
    const added = (is: TermOfSum['is']): readonly TermOfSum[] => terms.filter((term) => term.is === is);
    const weighted = (some: readonly TermOfSum[]): Tree | undefined =>
      some
        .map(({ by, of }) => made('*', by, of))
        .reduce<Tree | undefined>((all, one) => (all ? made('+', all, one) : one), undefined);
    const shares = added('function').map((term) => this.share(term));
    const slope = weighted(added('slope'));
    const squares = added('square');
    const total = squares
      .map(({ by }) => by)
      .reduce<Tree | undefined>((all, by) => (all ? made('+', all, by) : by), undefined);
    const [along, center, pull] = [
      slope && this.vectorOf(slope),
      squares.length > 1
        ? this.vectorOf(made('/', weighted(squares)!, total!))
        : squares[0] && this.vectorOf(squares[0].of),
      total && this.number(made('*', number(2), total)),
    ];
    this.loops.lasting.delete(out);
    this.emit(
      (run) =>
        run.oracle.argmin(
          { shares: shares.flatMap((of) => of(run)), slope: along?.(run), center: center?.(run), pull: pull?.(run) },
          out(run),
        ),
      level,
    );
  }

  /** c*f(u), c*f_i(u), and the losses of several rounds. */
  private share({ of: { name, index }, by, over }: TermOfSum): Code<readonly Share[]> {
    const [letter, factor] = [name!, this.number(by)];
    if (over) {
      const isNow = over.is === '<=';
      if (letter !== 'l' || over.args[1]?.name !== 'k')
        this.refuse('a sum of losses so far, as in sum_{j<=k} l_j(u)', over);
      return (run) =>
        Array.from({ length: run.k + (isNow ? 1 : 0) }, (_, index) => ({ letter, index, by: factor(run) }));
    }
    const at = index ? this.place(index[0]) : undefined;
    return (run) => [{ letter, index: at?.(run) ?? (letter === 'l' ? run.k : undefined), by: factor(run) }];
  }

  /** Random numbers of this name, one stream for each worker where there are several. */
  protected stream(name: string, index?: Tree): Code<Stream> {
    const { streams } = this.room;
    // Another stream of this name would give the same numbers again.
    const isOne = index === undefined;
    const known = streams.findIndex((one) => one.name === name && one.isOne === isOne);
    const slot = known < 0 ? streams.push({ name, isOne }) - 1 : known;
    if (!index) return (run) => run.streams[slot][0];
    const at = this.place(index);
    return (run) => {
      const i = at(run);
      run.streams[slot][i] ??= run.begun(name, i);
      return run.streams[slot][i];
    };
  }

  private random({ args, index, name }: Tree, out: Code<Vector>, level: number): void {
    const { stream: called, asked } = DRAWN[name!];
    const at = this.vectorOf(args[0]);
    const stream = this.stream(called, index?.[0]);
    this.loops.lasting.delete(out);
    this.emit((run) => run.oracle[asked](at(run), out(run), stream(run)), level);
  }

  /** A stochastic gradient. Asked for at two points, it is that of one sample at both. */
  private sample(tree: Tree, out: Code<Vector>, level: number): void {
    const { args, index } = tree;
    const at = this.vectorOf(args[0]);
    const drawn = this.drawn(index?.[0]);
    drawn.points++;
    this.loops.lasting.delete(out);
    this.emit((run) => {
      if (drawn.points === 1) run.oracle.sample(at(run), out(run), drawn.stream(run));
      else run.samples[drawn.slot].gradient(at(run), out(run));
    }, level);
  }

  /** The sample of this step, or of this worker in it. */
  private drawn(index?: Tree): Drawn {
    const of: Tree = { is: 'call', name: 'g', args: index ? [index] : [], from: 0, to: 0 };
    return this.once(of, 'sample', (level) => {
      const drawn = {
        points: 0,
        slot: this.room.samples++,
        stream: index ? this.stream('worker', index) : this.stream('sample'),
      };
      this.emit((run) => {
        if (drawn.points > 1) run.samples[drawn.slot] = run.oracle.draw(drawn.stream(run));
      }, level);
      return drawn;
    });
  }

  // --- Entry by entry ------------------------------------------------------------------------------------------------------

  /** Whether a vector is more than a sum of vectors: a quotient, a root, a sign, or numbers added to entries. */
  private isByEntry({ is, args, name = '' }: Tree): boolean {
    const [a, b] = args;
    if (is === 'call') return Object.hasOwn(functions, name) || name === 'sign';
    if (is === '^') return true;
    if (is === 'length') return true;
    if (is === '/') return this.isVector(b);
    const both = args.map(this.isVector);
    if (is === '*') return both[0] && both[1];
    if (is !== '+' && is !== '-') return false;
    return both[0] !== both[1] && !isZero(a) && !isZero(b);
  }

  private entries(tree: Tree, out: Code<Vector>, level: number): void {
    const value = entryOf(tree, (part) => {
      if (!this.isVector(part)) return { number: this.factor(part) };
      expectEntrywise(part, this.isVector, this.refuse);
      return this.isByEntry(part) ? undefined : { vector: this.vectorOf(part) };
    });
    this.emit(this.loops.add(written(out, value), out, value), level);
  }
}

/** What is random beside stochastic gradients: compressed vectors, and gradients with errors. */
const DRAWN = {
  C: { stream: 'compressor', asked: 'compress' },
  d: { stream: 'error', asked: 'inexactGradient' },
} as Readonly<Record<string, { readonly stream: string; readonly asked: 'compress' | 'inexactGradient' }>>;

interface Drawn {
  points: number;
  readonly slot: number;
  readonly stream: Code<Stream>;
}

const isZero = ({ is, name }: Tree): boolean => is === 'number' && Number(name) === 0;

/** The factor of a vector that stands in a sum twice. */
function sumOf(a: Term, b: Term): Tree {
  const [left, right] = [a, b].map(({ by }) => by ?? ONE);
  const { from, to } = right;
  if (!a.isMinus) return { is: b.isMinus ? '-' : '+', args: [left, right], from, to };
  const minus: Tree = { is: 'negative', args: [left], from, to };
  return { is: b.isMinus ? '-' : '+', args: [minus, right], from, to };
}

const ONE = number(1);
