import { made, number } from '../../language/syntax/astBuilders.js';
import type { Unread } from '../../language/syntax/syntaxError.js';
import { BIG, conjunctsOf, parts, type Tree } from '../../language/syntax/tree.js';
import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import { isRandom } from './blocks.js';
import { COUNT } from './componentCount.js';
import { type Code, placeOf, type RunFrame } from './frame.js';
import { roundingOf } from './rounding.js';
import { Vectors } from './vectors.js';

/** One comparison of a condition: what the lesser side is to the greater one. Vectors that are equal are 0 apart. */
export interface ComparedSides {
  readonly is: 'at most' | 'less than' | 'equal to' | 'apart';
  readonly lesser: Code<Scalar>;
  readonly greater: Code<Scalar>;
  /** What rounding takes from or adds to the two together, in units in the last place. */
  readonly off?: Code<Scalar>;
  /** Places among the numbers of a frame: how far means over draws, of which the sides are made, may be off by chance. */
  readonly chances: readonly number[];
}

/** What stands for anything of its kind: any round, component, point, direction or number above 0, and any draw. */
const FREE = { round: /^k$/, index: /^i$/, point: /^[xyz]$/, direction: /^[uv]$/, number: /^[cst]$/ } as const;

export interface FreeLetter {
  readonly name: string;
  readonly is: keyof typeof FREE | 'draw';
  /** Where a frame holds its index or its vector. */
  readonly at: number;
}

const VECTORS = new Map([...'xyzuv'].map((name) => [name, 'vector'] as const));

/** Where a frame is told how many draws a mean is over. */
export const DRAWS = COUNT + 1;

/** How many standard errors chance may make. */
const LIKELY = 6;

/** A condition that is to hold for every x, y and whatever else it speaks of, ready to be tried. */
export class ConditionCode extends Vectors {
  /** What stands for anything; the last one changes most often. */
  readonly free: FreeLetter[] = [];
  /** What is to be run once, and then whenever the first of them, the second, ... has another value. */
  readonly stages: Code[] = [];
  /** Whether the condition says anything where the letters are. */
  applies: Code<boolean> = () => true;
  readonly relations: ComparedSides[] = [];
  /** Where x* is held, if anything is said of it. */
  readonly star: number | undefined;
  private readonly vectors = new Map<string, Code<Vector>>();
  private chances: number[] = [];

  /**
   * @param constants  letters that are numbers told beforehand
   * @param isRounded  whether it is to say what rounding does, of which only known numbers tell
   */
  constructor(
    readonly tree: Tree,
    constants: ReadonlySet<string>,
    private readonly isRounded: boolean,
    refuse: Unread,
  ) {
    super({ kinds: VECTORS, whole: new Set(), open: [] }, refuse);
    this.room.indices = DRAWS + 1;
    if (parts(tree).some(({ is, name, mark }) => is === 'name' && name === 'x' && mark === '*'))
      this.star = this.placed('x*');
    this.stage(undefined, freeIn(tree, constants));
  }

  /** Makes the code of what one letter changes, and within it that of the others. */
  private stage(letter: Letter | undefined, [next, ...others]: readonly Letter[]): void {
    this.stages[letter ? this.free.length + 1 : 0] = this.block(() => {
      if (letter) this.take(letter);
      if (next) this.stage(next, others);
      else this.compare();
    });
  }

  private take({ name, is }: Letter): void {
    const isVector = is === 'point' || is === 'direction';
    const at = is === 'index' ? this.index(name) : isVector ? this.placed(name) : -1;
    this.free.push({ name, is, at });
    if (is === 'draw') this.drawing = this.level;
    else this.changed(name);
  }

  private placed(name: string): number {
    const held = this.vector();
    this.vectors.set(name, held);
    return placeOf(held)!;
  }

  private compare(): void {
    const [claimed, premise] = this.tree.is === 'when' ? this.tree.args : [this.tree];
    if (premise) this.applies = this.condition(premise);
    for (const one of conjunctsOf(claimed)) this.relations.push(this.relation(one));
  }

  private relation(tree: Tree): ComparedSides {
    const { is, args } = tree;
    // Of vectors that are equal nothing is left.
    const isApart = args.some(this.isVector);
    if (isApart && is !== '=') this.refuse('numbers on both sides, or two vectors that are equal', tree);
    const [a, b] = isApart ? [made('length', made('-', ...args)), number(0)] : args;
    const off = this.isRounded ? made('+', roundingOf(a, this.isVector), roundingOf(b, this.isVector)) : undefined;
    const [lesser, greater] = /^>/.test(is) ? [b, a] : [a, b];
    this.chances = [];
    const sides = { lesser: this.number(lesser), greater: this.number(greater), chances: this.chances };
    this.chances = [];
    return {
      ...sides,
      is: isApart ? 'apart' : is === '=' ? 'equal to' : /=/.test(is) ? 'at most' : 'less than',
      off: off && this.inCase(off),
    };
  }

  protected held(): undefined {
    return undefined;
  }

  protected heldVector({ name, mark, index }: Tree): Code<Vector> | undefined {
    return index ? undefined : this.vectors.get(`${name}${mark ?? ''}`);
  }

  // --- Means over draws ----------------------------------------------------------------------------------------------------

  protected override number(tree: Tree): Code<Scalar> {
    if (tree.is !== 'E') return super.number(tree);
    return this.measured(tree, () => {
      const [sum, squares] = [this.room.numbers++, this.room.numbers++];
      const draws = this.draws(() => {
        const value = this.number(tree.args[0]);
        this.emit((run) => {
          const a = value(run);
          run.numbers[sum] = run.scalar.add(run.numbers[sum], a);
          run.numbers[squares] = run.scalar.add(run.numbers[squares], run.scalar.mul(a, a));
        });
      });
      this.chances.push(squares);
      return (run) => {
        const { scalar, numbers } = run;
        numbers[sum] = numbers[squares] = scalar.of(0);
        draws(run);
        const mean = scalar.div(numbers[sum], scalar.of(run.indices[DRAWS]));
        numbers[squares] = likelyError(run, numbers[squares], scalar.mul(mean, mean));
        return mean;
      };
    });
  }

  protected override fill(tree: Tree, out: Code<Vector>, level = this.level): void {
    if (tree.is !== 'E') {
      super.fill(tree, out, level);
      return;
    }
    const squares = this.room.numbers++;
    const draws = this.draws(() => {
      const value = this.vectorOf(tree.args[0]);
      this.emit((run) => {
        const { space, scalar, numbers, one } = run;
        space.addScaled(out(run), one, value(run));
        numbers[squares] = scalar.add(numbers[squares], space.dot(value(run), value(run)));
      });
    });
    this.chances.push(squares);
    this.room.hasZero = true;
    this.emit((run) => {
      const { space, scalar, numbers, one } = run;
      space.copy(out(run), run.zero!);
      numbers[squares] = scalar.of(0);
      draws(run);
      space.scale(out(run), scalar.div(one, scalar.of(run.indices[DRAWS])));
      numbers[squares] = likelyError(run, numbers[squares], space.dot(out(run), out(run)));
    }, level);
  }

  /** Code that runs for each draw. */
  private draws(inside: () => void): Code {
    const outside = this.drawing;
    const draw = this.block(() => {
      this.drawing = this.level;
      inside();
    });
    this.drawing = outside;
    return (run) => {
      for (let i = 0; i < run.indices[DRAWS]; i++) draw(run);
    };
  }
}

/** How far a mean over draws may well be off, by the sum of their squares and its own. */
function likelyError({ scalar, indices }: RunFrame, squares: Scalar, own: Scalar): Scalar {
  const count = scalar.of(indices[DRAWS]);
  const variance = scalar.sub(scalar.div(squares, count), own);
  const isPositive = scalar.compare(variance, scalar.of(0)) > 0;
  return isPositive ? scalar.mul(scalar.of(LIKELY), scalar.sqrt(scalar.div(variance, count))) : scalar.of(0);
}

type Letter = Omit<FreeLetter, 'at'>;

/** What stands for anything in a condition, in the order of its kinds. */
function freeIn(tree: Tree, constants: ReadonlySet<string>): Letter[] {
  const all = parts(tree);
  const bound = new Set(all.flatMap(({ is, index = [] }) => (BIG.has(is) ? index.map(({ name }) => name!) : [])));
  const names = new Set(all.flatMap(({ is, name, mark }) => (is === 'name' && !mark ? name! : [])));
  // The loss l is that of a round.
  if (all.some(({ is, name }) => (is === 'call' || is === 'gradient') && name === 'l')) names.add('k');
  const letters = [...names].filter((name) => !constants.has(name) && !bound.has(name)).sort();
  const free = Object.entries(FREE).flatMap(([is, known]): Letter[] =>
    letters.filter((name) => known.test(name)).map((name) => ({ name, is: is as FreeLetter['is'] })),
  );
  return [...free, ...(isDrawn(tree) ? [{ name: 'draw', is: 'draw' as const }] : [])];
}

/** Whether something random is spoken of outside of means. */
const isDrawn = (tree: Tree): boolean => tree.is !== 'E' && (isRandom(tree) || tree.args.some(isDrawn));
