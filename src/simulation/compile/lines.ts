import type { Unread } from '../../language/syntax/syntaxError.js';
import { BIG, type Line, parts, type Tree } from '../../language/syntax/tree.js';
import type { Scalar, Vector } from '../../numerics/spaces/space.js';
import { COUNT } from './componentCount.js';
import type { Code, RunFrame } from './frame.js';
import { solved } from './implicit.js';
import { type NearGradient, nearGradient } from './inexactGradient.js';
import { everyLine, isPlace, keyOf, type Named, namesOfStep, partsIn } from './nameResolution.js';
import { Vectors } from './vectors.js';

type Setting = Extract<Line, { is: 'set' }>;
/** What is before the first step: t0 = 1, any z_i0. */
type First = Setting | Extract<Line, { is: 'any' }>;

/** Where a name's vector is, or those of a table. */
interface Place {
  readonly at: Code<Vector>;
  readonly table?: number;
  /** Of one entry of a table that waits for the end of the step: which. */
  readonly only?: string;
}

/** A sum or a mean of a table, and what each entry is multiplied by in it. */
interface Total {
  readonly table: string;
  readonly at: Code<Vector>;
  readonly by?: Code<Scalar>;
}
/** Points and directions are told by their letters. */
const anyOf = (name: Tree, at: Code<Vector>): Code => {
  const is = isPlace(keyOf(name)) ? 'point' : 'direction';
  return (run) => run.oracle.anyVector(is, at(run));
};

const totalKey = ({ is, args: [of] }: Tree): string => `${is} ${keyOf(of)}`;

const markOf = ({ mark }: Tree): string => (mark === 'k' ? '' : (mark ?? ''));
const markedOf = (tree: Tree): string => `${keyOf(tree)}${markOf(tree)}`;

/** What the trees of a line speak of. */
const namesIn = (line: Line): readonly Tree[] => partsIn(line).filter(({ is }) => is === 'name');

/** How far a letter runs: i of i = 1..M and of i ~ 1..M, and of i = mod(k, M) + 1. */
function lastOf(line: Line): { readonly letter: string; readonly value: Tree } | undefined {
  if (line.is === 'runs' || (line.is === 'drawn' && line.last)) return { letter: line.what.name!, value: line.last! };
  if (line.is !== 'set' || line.what.index || line.value.is !== '+') return undefined;
  const [turns, one] = line.value.args;
  return turns.name === 'mod' && one.name === '1' ? { letter: line.what.name!, value: turns.args[1] } : undefined;
}

/** Makes code of a method's lines: what comes before the first step, and a step. */
export class Lines extends Vectors {
  private readonly vectors = new Map<string, Place>();
  private readonly numbers = new Map<string, Code<Scalar>>();
  /** Where numbers of the step are kept that lines set. */
  private readonly slots = new Map<string, number>();
  private readonly tables = new Map<number, Map<Code<number>, Code<Vector>>>();
  /** Sums and means of tables, of which a step changes single entries. */
  private readonly totals = new Map<string, Total>();
  /** What takes the place of the old when a step ends. */
  private readonly ends: Code[] = [];
  /** Names of which the value one step before is asked for. */
  private readonly remembered: ReadonlySet<string>;
  private readonly lines: readonly Line[];
  private isBegun = true;
  readonly begin: Code;
  readonly step: Code;

  constructor(lines: readonly Line[], named: Named, refuse: Unread) {
    super(named, refuse);
    this.lines = everyLine(lines);
    this.remembered = new Set(this.lines.flatMap(namesIn).flatMap((one) => (one.mark === '-' ? keyOf(one) : [])));
    this.room.indices = COUNT + 1;
    this.vectors.set('x', { at: this.vector() });
    const isFirst = (line: Line): line is First =>
      (line.is === 'set' && line.what.mark === '0') ||
      (line.is === 'any' && !line.value && line.names.every(({ mark }) => mark === '0'));
    for (const line of this.lines) {
      const last = lastOf(line);
      if (last) this.runsUpTo(last.letter, this.whole(last.value));
    }
    this.begin = this.block(() => this.beginning(lines.filter(isFirst)));
    this.step = this.block(() => {
      this.run(lines.filter((line) => !isFirst(line)));
      for (const end of this.ends) this.emit(end);
    });
  }

  /** What measures may look at, by the names of the text, in a run. What lasts for one step is that of the step before: y-. */
  views(): Readonly<Record<string, Code<Vector | readonly Vector[] | (() => Scalar)>>> {
    const vectors = [...this.vectors].map(
      ([name, { at, table }]) => [name, table === undefined ? at : (run: RunFrame) => run.tables[table]] as const,
    );
    const numbers = [...this.numbers].map(([name, value]) => [name, (run: RunFrame) => () => value(run)] as const);
    const ofStep = namesOfStep(this.lines);
    return Object.fromEntries(
      [...vectors, ...numbers].map(([name, view]) => [ofStep.has(name) ? `${name}-` : name, view]),
    );
  }

  // --- Names ---------------------------------------------------------------------------------------------------------------

  protected held(tree: Tree): Code<Scalar> | undefined {
    return this.numbers.get(markedOf(tree));
  }

  protected override letter(tree: Tree): Code<Scalar> {
    const { name = '', mark, index } = tree;
    const isConstant = ['k', 'n', 'pi', 'Infinity'].includes(name) || this.named.open.includes(name);
    if (!mark && !index && !isConstant && !this.held(tree) && !this.knowsIndex(name))
      this.refuse('a parameter or a variable that has a value here', tree, `Define ${name} in an earlier line.`);
    return super.letter(tree);
  }

  protected heldVector(tree: Tree): Code<Vector> | undefined {
    if (BIG.has(tree.is)) return this.totals.get(totalKey(tree))?.at;
    if (tree.is !== 'name') return undefined;
    // Before the first step z0 is what z is.
    const isFirst = !this.isBegun && tree.mark === '0';
    const place = this.vectors.get(isFirst ? keyOf(tree) : markedOf(tree));
    const [index] = tree.index ?? [];
    if (place?.only !== undefined && place.only !== index.name) return undefined;
    return place?.table === undefined ? place?.at : this.entryIn(place.table, this.place(index), tree);
  }

  /** The same code for the same entry: so a sum sees that it is written over one of its parts. */
  private entryIn(table: number, index: Code<number>, source: Tree): Code<Vector> {
    let known = this.tables.get(table);
    if (!known) this.tables.set(table, (known = new Map()));
    let at = known.get(index);
    const outOfRange = (): never =>
      this.refuse('a subscript within the range of the table', source, 'Give its indices the same range, from 1.');
    if (!at) known.set(index, (at = (run) => run.tables[table][index(run)] ?? outOfRange()));
    return at;
  }

  /** Room for a vector, or for a table of them. */
  private newPlace(what: Tree): Place {
    if (!what.index) return { at: this.vector() };
    const [index, ...more] = what.index;
    if (more.length > 0) this.refuse('one index at most', what);
    const table = this.room.tables.push(this.lengthOf(index.name ?? '')) - 1;
    return { table, at: () => this.refuse('an index', what) };
  }

  private copies(to: Place, from: Place): Code {
    if (to.table === undefined) return this.sum(to.at, [{ of: from.at }]);
    return ({ tables, space }) => {
      for (let i = 0; i < tables[to.table!].length; i++) space.copy(tables[to.table!][i], tables[from.table!][i]);
    };
  }

  // --- Before the first step -----------------------------------------------------------------------------------------------

  private beginning(first: readonly First[]): void {
    this.isBegun = false;
    const kept = this.lines.flatMap((line) =>
      line.is === 'any' ? line.names : line.is === 'set' && line.what.mark ? line.what : [],
    );
    const known = new Set(['x']);
    for (const what of kept) {
      const key = keyOf(what);
      if (known.has(key)) continue;
      known.add(key);
      if (this.named.kinds.get(key) === 'number') this.keepsNumber(what);
      else this.keepsVector(what);
    }
    for (const line of first)
      if (line.is === 'set') this.first(line);
      else for (const what of line.names) this.remember(what);
    this.isBegun = true;
    for (const key of this.remembered) {
      const now = this.vectors.get(key);
      if (!now) continue;
      const before = now.table === undefined ? { at: this.vector() } : { ...now, table: this.tableLike(now.table) };
      this.vectors.set(`${key}-`, before);
      this.emit(this.copies(before, now));
    }
    for (const tree of this.lines.flatMap(partsIn)) if (/^(sum|mean)$/.test(tree.is)) this.keepsTotal(tree);
  }

  /** Keeps a sum over a whole table, if steps change single entries of it. */
  private keepsTotal(tree: Tree): void {
    const {
      args: [of],
      index,
    } = tree;
    const letter = index![0].name!;
    const table = of.is === 'name' && markOf(of) === '' ? this.vectors.get(keyOf(of))?.table : undefined;
    const isSingle = (line: Line): boolean =>
      line.is !== 'set' || line.what.mark === '0' || keyOf(line.what) !== keyOf(of) || this.isOne(line.what.index![0]);
    const isWhole =
      table !== undefined && of.index![0].name === letter && this.room.tables[table] === this.lengthOf(letter);
    if (!isWhole || this.totals.has(totalKey(tree)) || !this.lines.every(isSingle)) return;
    const at = this.vector();
    this.fill(tree, at);
    this.totals.set(totalKey(tree), { at, by: this.shareIn(tree), table: keyOf(of) });
  }

  /** Whether an index is drawn or set, and so does not run over all. */
  private isOne = ({ is, name }: Tree): boolean =>
    is !== 'name' ||
    this.lines.some(
      (line) => (line.is === 'drawn' || (line.is === 'set' && !line.what.index)) && line.what.name === name,
    );

  private tableLike(table: number): number {
    return this.room.tables.push(this.room.tables[table]) - 1;
  }

  private keepsVector(what: Tree): void {
    const place = this.newPlace(what);
    const key = keyOf(what);
    this.vectors.set(key, place);
    if (!isPlace(key)) return;
    const { table, at } = place;
    if (table === undefined) this.emit((run) => run.space.copy(at(run), run.start));
    else this.emit((run) => run.tables[table].forEach((one) => run.space.copy(one, run.start)));
  }

  private keepsNumber(what: Tree): void {
    if (what.index) this.refuse('a vector for each index, or one number', what);
    const key = keyOf(what);
    const slot = this.room.kept++;
    this.numbers.set(key, (run) => run.kept[slot].read());
    this.slots.set(key, slot);
    if (!this.remembered.has(key)) return;
    const before = this.room.kept++;
    this.numbers.set(`${key}-`, (run) => run.kept[before].read());
    this.slots.set(`${key}-`, before);
  }

  /** any z0, and any z_i0: points that a run in its middle remembers. */
  private remember(what: Tree): void {
    const { table, at } = this.vectors.get(keyOf(what))!;
    if (table === undefined) this.emit(anyOf(what, at));
    else this.emit((run) => run.tables[table].forEach((point, i) => run.oracle.storedPoint(i, point)));
  }

  /** t0 = 1, t_i0 = ∇f_i(x0) */
  private first({ what, value }: Setting): void {
    const key = keyOf(what);
    const slot = this.slots.get(key);
    if (slot !== undefined) {
      const of = this.number(value);
      const before = this.slots.get(`${key}-`);
      this.emit((run) => run.kept[slot].write(of(run)));
      if (before !== undefined) this.emit((run) => run.kept[before].write(run.kept[slot].read()));
      return;
    }
    this.fills(what, value, this.vectors.get(key)!);
  }

  /** Writes a value into a vector, or into each of a table. */
  private fills(what: Tree, value: Tree, { at, table }: Place): void {
    if (table === undefined) this.fill(value, at);
    else this.emit(this.forEach(what.index![0].name!, (i) => this.fill(value, this.entryIn(table, i, what))));
  }

  // --- A step --------------------------------------------------------------------------------------------------------------

  private run(lines: readonly Line[]): void {
    for (const line of lines)
      switch (line.is) {
        case 'set':
          this.set(line);
          break;
        case 'drawn':
          this.draw(line);
          break;
        case 'times':
          this.repeat(line);
          break;
        case 'runs':
          break;
        case 'any':
          this.unknowns(line);
          break;
        default:
          this.suppose(line.value);
      }
  }

  /** any d: |d - ∇f(x)| <= eps*|∇f(x)| */
  private near({ name, gradient, most, assumes }: NearGradient): void {
    const place = this.newPlace(name);
    const stream = this.stream('error');
    if (assumes) {
      const at = this.vectorOf(gradient.args[0]);
      this.emit((run) => run.oracle.inexactGradient(at(run), place.at(run), stream(run)));
    } else {
      const [g, radius] = [this.vectorOf(gradient), this.number(most)];
      this.emit((run) => run.oracle.within(g(run), radius(run), place.at(run), stream(run), run.k));
    }
    this.vectors.set(markedOf(name), place);
    this.changed(markedOf(name));
  }

  /** any u, e: |e| <= eps*|∇f(u)| */
  private unknowns(line: Extract<Line, { is: 'any' }>): void {
    const near = nearGradient(line);
    if (near) {
      this.near(near);
      return;
    }
    const { names, value } = line;
    for (const name of names) {
      const place = this.newPlace(name);
      this.vectors.set(markedOf(name), place);
      this.emit(anyOf(name, place.at));
      this.changed(markedOf(name));
    }
    if (value) this.suppose(value);
  }

  /** What is known of vectors that may be any, and of functions there. */
  private suppose(tree: Tree): void {
    const { is, args } = tree;
    if (is === 'and') {
      for (const one of args) this.suppose(one);
      return;
    }
    // Nothing is free to satisfy it where all is known.
    const isFree = parts(tree).some((part) => part.is === 'gradient' || (part.is === 'call' && !this.isVector(part)));
    if (!(isFree || this.lines.some((line) => line.is === 'any')) || !/^([<>]?=)$/.test(is) || args.some(this.isVector))
      this.refuse(
        'lines that say what is done, such as x+ = x - eta*∇f(x), or of vectors that may be any what holds',
        tree,
      );
    const [lesser, greater] = (is === '>=' ? [args[1], args[0]] : args).map((side) => this.number(side));
    this.emit((run) => run.oracle.suppose(lesser(run), is === '=' ? '=' : '<=', greater(run)));
  }

  private set(line: Setting): void {
    const { what } = line;
    const value = solved(what, line.value);
    const { name = '', index, mark } = what;
    if (!mark && !index && this.named.whole.has(name)) {
      if (!this.isWhole(value))
        this.refuse(
          'a whole number',
          value,
          `${name} counts: make it of k, indices and whole parameters, by +, -, * and mod.`,
        );
      const of = this.whole(value);
      const slot = this.index(name);
      this.emit((run) => {
        run.indices[slot] = of(run) - 1;
      });
    } else if (this.named.kinds.get(keyOf(what)) === 'number') this.setNumber(what, value);
    else if (mark === '+') this.setNext(line, value);
    else this.setLocal(what, value);
    this.changed(markedOf(what));
  }

  private setNumber(what: Tree, value: Tree): void {
    if (what.index) this.refuse('a vector for each index, or one number', what);
    const of = this.number(value);
    const marked = markedOf(what);
    const isReassigned = this.slots.has(marked);
    const slot = this.slots.get(marked) ?? this.room.numbers++;
    this.slots.set(marked, slot);
    this.numbers.set(marked, (run) => run.numbers[slot]);
    this.emit((run) => {
      run.numbers[slot] = of(run);
    });
    if (what.mark !== '+' || isReassigned) return;
    const key = keyOf(what);
    const [now, before] = [this.slots.get(key)!, this.slots.get(`${key}-`)];
    if (before !== undefined) this.ends.push((run) => run.kept[before].write(run.kept[now].read()));
    this.ends.push((run) => run.kept[now].write(run.numbers[slot]));
  }

  /** y = ..., which lasts until the step ends. */
  private setLocal(what: Tree, value: Tree): void {
    const marked = markedOf(what);
    const isOne = what.index && this.isKnown(what.index[0]);
    let place = this.vectors.get(marked);
    if (!place) {
      place = this.newPlace(what);
      this.vectors.set(marked, place);
    }
    if (isOne) this.fill(value, this.entryIn(place.table!, this.place(what.index![0]), what));
    else this.fills(what, value, place);
  }

  private isKnown = ({ is, name = '' }: Tree): boolean => is !== 'name' || this.knowsIndex(name);

  /** x+ = ..., which takes the place of x when the step ends, or at once where nothing asks for the old one any more. */
  private setNext(line: Setting, value: Tree): void {
    const { what } = line;
    const key = keyOf(what);
    const now = this.vectors.get(key)!;
    const before = this.vectors.get(`${key}-`);
    const isLast = !before && !this.isAskedAfter(line);
    const [index] = what.index ?? [];
    if (index && this.isKnown(index)) {
      const at = this.entryIn(now.table!, this.place(index), what);
      const totals = [...this.totals.values()].filter(({ table }) => table === key);
      // A name may have another value when the step ends, an expression hasn't.
      const isMade = !isLast || totals.length > 0;
      const own = !isMade ? at : value.is === 'name' ? this.vector() : this.vectorOf(value);
      if (!isMade || value.is === 'name') this.fill(value, own);
      this.vectors.set(`${key}+`, { at: own, only: index.name });
      for (const { at: total, by } of totals)
        this.ends.push(this.sum(total, [{ of: total }, { by, of: own }, { by, isMinus: true, of: at }]));
      if (own !== at) this.ends.push(this.sum(at, [{ of: own }]));
      return;
    }
    const earlier = this.vectors.get(`${key}+`);
    if (earlier && earlier.only === undefined) {
      this.fills(what, value, earlier);
      return;
    }
    const next = isLast ? now : this.newPlace(what);
    this.fills(what, value, next);
    this.vectors.set(`${key}+`, next);
    if (before) this.ends.push(this.copies(before, now));
    if (!isLast) this.ends.push(this.copies(now, next));
  }

  /** Whether the old value is asked for after a line, or at another index in it. */
  private isAskedAfter(line: Setting): boolean {
    const key = keyOf(line.what);
    const old = (one: Tree): boolean => keyOf(one) === key && markOf(one) === '';
    const [index] = line.what.index ?? [];
    const isElsewhere = parts(line.value).some(
      (one) => one.is === 'name' && old(one) && one.index?.[0].name !== index?.name,
    );
    return isElsewhere || this.lines.slice(this.lines.indexOf(line) + 1).some((later) => namesIn(later).some(old));
  }

  private draw({ what, value, last }: Extract<Line, { is: 'drawn' }>): void {
    const { name = '' } = what;
    if (!last) {
      this.drawVector(what, value);
      return;
    }
    const stream = this.stream(name === 'i' ? 'index' : name);
    const count = this.whole(last);
    const isFromOne = value.name === '1';
    const first = isFromOne ? () => 1 : this.whole(value);
    const slot = this.index(name);
    this.emit((run) => {
      run.indices[slot] = isFromOne
        ? stream(run).index(count(run))
        : first(run) - 1 + stream(run).index(count(run) - first(run) + 1);
    });
  }

  /** A method may be told f_i(x*), but never x*. */
  protected override asked(tree: Tree): Code<Scalar> {
    const { name, args, index } = tree;
    const [{ is, name: point, mark }] = args;
    if (name !== 'f' || !index || is !== 'name' || point !== 'x' || mark !== '*') return super.asked(tree);
    const i = this.checkedIndex(index[0]);
    return (run) => run.oracle.componentAtMinimizer(i(run));
  }

  /** A vector of independent entries. */
  private drawVector(what: Tree, { name = '' }: Tree): void {
    const law = LAWS[name] ?? this.refuse(`what is drawn from: 1..n, or ${Object.keys(LAWS).join(', ')}`, what);
    const place = this.newPlace(what);
    const stream = this.stream('direction');
    this.vectors.set(markedOf(what), place);
    this.emit((run) => {
      const { read, write, field } = run.space.coordinates;
      write(
        place.at(run),
        read(run.start).map(() => field.of(stream(run)[law]())),
      );
    });
    this.changed(markedOf(what));
  }

  private repeat({ value, lines }: Extract<Line, { is: 'times' }>): void {
    const count = this.whole(value);
    const names = everyLine(lines).flatMap((line) =>
      line.is === 'set' || line.is === 'drawn' ? markedOf(line.what) : [],
    );
    const outside = this.drawing;
    const body = this.block(() => {
      // Samples are drawn anew each time, and nothing that is set here lasts.
      this.drawing = this.level;
      for (const name of names) this.changed(name);
      this.run(lines);
    });
    this.drawing = outside;
    for (const name of names) this.changed(name);
    this.emit((run) => {
      const times = count(run);
      for (let i = 0; i < times; i++) body(run);
    });
  }
}

const LAWS: Readonly<Record<string, 'normal' | 'sign' | 'uniform'>> = {
  normal: 'normal',
  signs: 'sign',
  uniform: 'uniform',
};
