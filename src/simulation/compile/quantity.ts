import type { Unread } from '../../language/syntax/syntaxError.js';
import { parts, replaced, shape, type Tree } from '../../language/syntax/tree.js';
import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import type { RunView } from '../methodContext.js';
import { atNow, isOverSteps, laterIn, stepLetterOf } from './aggregates.js';
import { type Code, type RunFrame, startOf } from './frame.js';
import { isPlace, keyOf, type Named } from './nameResolution.js';
import { JOINED } from './numbers.js';
import { AT_HORIZON, subscriptHint, Vectors } from './vectors.js';

const seen = (run: RunFrame): RunView => run.seen!;

/** What a sum over steps adds. */
interface Summand {
  readonly tree: Tree;
  /** Whether that of step j is known only after it, as <g_j, x_{j+1}> is: then `tree` says it from there, <g-, x>. */
  readonly isLate: boolean;
}

/** A number that is read off a run: |x - x*|^2, or mean_{j<k} (f(x_j) - f*). */
export class QuantityCode extends Vectors {
  /** Means, sums and least values over the steps so far, by what they are. */
  private readonly past = new Map<string, Code<Scalar> | Code<Vector>>();
  private readonly iterate = this.vector();
  private star?: Code<Vector>;
  /** What names were one step before and at the start: y-, t0. */
  private readonly earlier = new Map<string, Code<Vector> | Code<Scalar>>();
  readonly begin: Code;
  /** To be run at every x_k. */
  readonly each: Code;
  readonly isFollowed: boolean;
  readonly read: Code<Scalar>;

  /** @param ofStep  names of the method that last for one step */
  constructor(
    tree: Tree,
    named: Named,
    private readonly ofStep: ReadonlySet<string>,
    refuse: Unread,
  ) {
    super(named, refuse);
    this.room.indices = 1;
    const sums = parts(tree)
      .filter(isOverSteps)
      .map((sum) => [sum, this.summandOf(sum)] as const);
    const all = [tree, ...sums.map(([, summand]) => summand.tree)].flatMap((one) => parts(one));
    const marked = (mark: string): readonly Tree[] => all.filter((part) => part.is === 'name' && part.mark === mark);
    const isKept = ({ name = '', index }: Tree): boolean => !index && named.kinds.has(name) && !ofStep.has(name);
    this.begin = this.block(() => {
      if (marked('*').some(({ name }) => name === 'x')) this.emit(this.copiesStar());
      for (const one of marked('0').filter(isKept)) if (one.name !== 'x') this.keepsFirst(one);
    });
    const before = marked('-').filter(isKept);
    this.isFollowed = sums.length > 0 || before.length > 0;
    this.each = this.block(() => {
      for (const one of before) this.remembers(one);
      for (const [sum, summand] of sums) this.follow(sum, summand);
    });
    let value: Code<Scalar> | undefined;
    const made = this.block(() => {
      value = this.number(tree);
    });
    this.read = (run) => {
      made(run);
      return value!(run);
    };
  }

  private copiesStar(): Code {
    const star = this.vector();
    this.star = star;
    return (run) => run.space.copy(star(run), seen(run).minimizer());
  }

  /** x_{k-1}, which is x_0 before the first step. */
  private remembers({ mark: _, ...name }: Tree): void {
    const key = `${name.name}-`;
    if (this.earlier.has(key)) return;
    if (!this.isVector(name)) {
      const [before, latest, now] = [this.room.numbers++, this.room.numbers++, this.number(name)];
      this.earlier.set(key, (run: RunFrame) => run.numbers[before]);
      this.emit((run) => {
        run.numbers[before] = run.k === 0 ? now(run) : run.numbers[latest];
        run.numbers[latest] = now(run);
      });
      return;
    }
    const [before, latest, now] = [this.vector(), this.vector(), this.vectorOf(name)];
    this.earlier.set(key, before);
    this.emit((run) => {
      run.space.copy(before(run), run.k === 0 ? now(run) : latest(run));
      run.space.copy(latest(run), now(run));
    });
  }

  /** z_0, where the method has moved z on. */
  private keepsFirst({ mark: _, ...name }: Tree): void {
    const key = `${name.name}0`;
    if (this.earlier.has(key)) return;
    if (this.isVector(name)) {
      const [first, now] = [this.vector(), this.vectorOf(name)];
      this.earlier.set(key, first);
      this.emit((run) => run.space.copy(first(run), now(run)));
      return;
    }
    const [first, now] = [this.room.numbers++, this.number(name)];
    this.earlier.set(key, (run: RunFrame) => run.numbers[first]);
    this.emit((run) => {
      run.numbers[first] = now(run);
    });
  }

  // --- What names are ------------------------------------------------------------------------------------------------------

  /** Under what the method shows a name, unless it is one of another step. */
  private viewOf(tree: Tree): string | undefined {
    const [key, { name, mark = 'k' }] = [keyOf(tree), tree];
    if (!this.ofStep.has(key)) return mark === 'k' ? key : undefined;
    if (mark === '-') return `${key}-`;
    return this.refuse(
      'what is known after k steps',
      tree,
      `${name} is found within a step: write ${name}- for that of the last one, or ${name}_j in a sum over j < k.`,
    );
  }

  protected held(tree: Tree): Code<Scalar> | undefined {
    const { name = '', mark, index } = tree;
    if (mark === '*' && !index) return Object.hasOwn(LEAST, name) ? LEAST[name] : undefined;
    if (this.named.kinds.get(keyOf(tree)) !== 'number') return undefined;
    const view = this.viewOf(tree);
    if (!view) return this.earlier.get(`${name}${mark}`) as Code<Scalar> | undefined;
    const now: Code<Scalar> = (run) => (seen(run).views[view] as () => Scalar)();
    // Before the first step there is no last one.
    return mark === '-' ? (run) => now(run) ?? run.scalar.of(0) : now;
  }

  refuseUnknown(letter: Tree, known: readonly string[]): never {
    return this.refuse(
      `a constant of the theorem or a parameter of its method, among ${known.join(', ')}`,
      letter,
      subscriptHint(letter),
    );
  }

  /** Constants of the run that it speaks of. */
  readonly letters: Tree[] = [];

  protected override letter(tree: Tree): Code<Scalar> {
    if (!this.held(tree) && !tree.index && /^[A-Za-z]/.test(tree.name!) && !/^(k|n|pi|Infinity)$/.test(tree.name!))
      this.letters.push(tree);
    return super.letter(tree);
  }

  protected heldVector(tree: Tree): Code<Vector> | undefined {
    const { name, mark, index } = tree;
    if (name === 'x' && !index && mark !== '-') {
      if (mark === '0') return (run) => run.start;
      return mark === '*' ? this.star : mark === '+' ? undefined : this.iterate;
    }
    if (mark === '*' || this.named.kinds.get(keyOf(tree)) !== 'vector') return undefined;
    const view = this.viewOf(tree);
    if (!view) return index ? undefined : (this.earlier.get(`${name}${mark}`) as Code<Vector> | undefined);
    if (!index) return (run) => seen(run).views[view] as Vector;
    const i = this.place(index[0]);
    return (run) => (seen(run).views[view] as readonly Vector[])[i(run)];
  }

  // --- Over the steps so far -----------------------------------------------------------------------------------------------

  private summandOf(sum: Tree): Summand {
    const [{ is: relation, args: ends }] = sum.index!;
    const j = stepLetterOf(sum);
    if (ends[1].name !== 'k') this.refuse('steps up to k, as in mean_{j<k}', sum, AT_HORIZON);
    // Each step is added once, when it comes.
    const later = laterIn(sum);
    if (later)
      this.refuse(`what is known at step ${j}`, later, later.name === 'x' ? `The iterate there is x_${j}.` : '');
    const tree = atNow(sum.args[0], j);
    const changes = (part: Tree): boolean => part.is === 'name' && this.named.kinds.has(keyOf(part));
    const late = parts(tree).find(
      (part) => changes(part) && (part.mark === '+' || (!part.mark && this.ofStep.has(keyOf(part)))),
    );
    if (!late) return { tree, isLate: false };
    if (relation === '<=') this.refuse('what is known after k steps', late, `Let the steps end before k: ${j} < k.`);
    const back = (part: Tree): Tree | undefined => {
      if (!changes(part) || part.mark === '0' || part.mark === '*') return undefined;
      if (part.mark === '-') this.refuse('quantities of a step and the one after it', part);
      return { ...part, mark: part.mark === '+' ? undefined : '-' };
    };
    return { tree: replaced(tree, back), isLate: true };
  }

  private follow(sum: Tree, summand: Summand): void {
    const isNow = sum.index![0].is === '<=';
    const found = this.isVector(summand.tree)
      ? this.meanVector(sum.is, summand, isNow)
      : this.gathered(sum, summand, isNow);
    this.past.set(shape(sum), found);
  }

  /** Finds the summand of each step when it is known, and adds it when the step has ended. */
  private adds({ isLate }: Summand, finds: () => void, add: Code): void {
    if (!isLate) {
      this.emit((run) => run.k > 0 && add(run));
      finds();
      return;
    }
    const find = this.block(finds, true);
    this.emit((run) => {
      if (run.k === 0) return;
      // Its letters are those of the step that has ended.
      run.k--;
      find(run);
      run.k++;
      add(run);
    });
  }

  private gathered(sum: Tree, summand: Summand, isNow: boolean): Code<Scalar> {
    const { is } = sum;
    const join = JOINED[is] ?? this.refuse('a sum, mean, least or largest value', sum);
    const [total, latest] = [this.room.numbers++, this.room.numbers++];
    const finds = (): void => {
      const value = this.number(summand.tree);
      this.emit((run) => {
        run.numbers[latest] = value(run);
      });
    };
    this.adds(summand, finds, (run) => {
      const { numbers } = run;
      numbers[total] = run.k === 1 ? numbers[latest] : join(run, numbers[total], numbers[latest]);
    });
    return (run) => {
      const { numbers, k, scalar } = run;
      // Over no steps a sum is 0, and a mean or least value that at the start.
      if (k === 0) return (is === 'sum' && !isNow) || summand.isLate ? scalar.of(0) : numbers[latest];
      const all = isNow ? join(run, numbers[total], numbers[latest]) : numbers[total];
      return is === 'mean' ? scalar.div(all, scalar.of(isNow ? k + 1 : k)) : all;
    };
  }

  private meanVector(is: Tree['is'], summand: Summand, isNow: boolean): Code<Vector> {
    if (is !== 'mean' && is !== 'sum') this.refuse('a mean or a sum of vectors', summand.tree);
    const [total, latest, out] = [this.vector(), this.vector(), this.vector()];
    this.adds(
      summand,
      () => this.fill(summand.tree, latest),
      (run) => run.space.addScaled(total(run), run.one, latest(run)),
    );
    const startsAt: Code<Vector> = parts(summand.tree).some(({ is, name = '' }) => is === 'name' && isPlace(name))
      ? startOf
      : total;
    return (run) => {
      const { space, scalar, k, one } = run;
      const isAlone = k === 0 && (is === 'mean' || isNow);
      // A mean of points over no steps is the start.
      if (isAlone && summand.isLate) return startsAt(run);
      space.copy(out(run), isAlone ? latest(run) : total(run));
      if (isNow && k > 0) space.addScaled(out(run), one, latest(run));
      if (is === 'mean' && k > 0) space.scale(out(run), scalar.div(one, scalar.of(isNow ? k + 1 : k)));
      return out(run);
    };
  }

  protected override total(tree: Tree): Code<Scalar> {
    return (this.past.get(shape(tree)) as Code<Scalar> | undefined) ?? super.total(tree);
  }

  protected override vectorOf(tree: Tree): Code<Vector> {
    return (this.past.get(shape(tree)) as Code<Vector> | undefined) ?? super.vectorOf(tree);
  }
}

/** Least values that only the problem knows: f*, and what the best fixed decision loses in all rounds so far and in each. */
const LEAST: Readonly<Record<string, Code<Scalar>>> = {
  f: (run) => seen(run).minimum(),
  l: ({ oracle, k }) => oracle.bestLoss(k),
  lbar: ({ oracle, scalar, k }) => scalar.div(oracle.bestLoss(k || 1), scalar.of(k || 1)),
};
