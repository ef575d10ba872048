import { DefinitionError } from '../../common/errors.js';
import { floatField } from '../../numerics/spaces/float64.js';
import type { Field, Scalar, Vector } from '../../numerics/spaces/space.js';
import { atNow, isOverSteps, stepLetterOf } from '../../simulation/compile/aggregates.js';
import { DataCode } from '../../simulation/dense/code.js';
import type { DataLetters } from '../../simulation/dense/symbols.js';
import { type DataScope, type DataValue, dataScope } from '../../simulation/dense/term.js';
import { type Measure, measure, type Observer, type RunView } from '../../simulation/measure.js';
import { latexOfTree } from '../print/latex.js';
import { textOf } from '../print/printer.js';
import { letter } from '../syntax/astBuilders.js';
import { BIG, isPoint, parts, replaced, type Tree } from '../syntax/tree.js';
import { usesName } from './ambiguity.js';
import { EntryShapes, runningIn } from './entryShapes.js';

/** What is known of the runs of a method on a function of one's own. */
export interface OfCoordinates {
  /** Whether x is a number. */
  readonly isOfOne: boolean;
  /** Letters with an entry for each coordinate, as lambda of lambda_i. */
  readonly lists: ReadonlySet<string>;
  /** All letters of the function. */
  readonly letters: ReadonlySet<string>;
  /** Other names of the method's lines. */
  readonly names: ReadonlySet<string>;
  /** Makes something of the function's letters and x0 a constant of the problem: |x0|^2, max_i lambda_i. */
  readonly constant: (name: string, is: Tree) => void;
}

const RELATIONS = /^(<=>|[<>!]?=|[<>]|->|and|or|not|when)$/;

/** Whether a part is a number that is the same at all steps: made of x0 and letters of the function alone. */
export function isOfStart(tree: Tree, { letters, lists, isOfOne }: OfCoordinates): boolean {
  const vectors = isOfOne ? [] : ['x', ...lists];
  if (new EntryShapes(new Map(vectors.map((name) => [name, ['d']])), new Set('d')).isVector(tree)) return false;
  const names = parts(tree).filter(({ is }) => is === 'name');
  const running = parts(tree).flatMap((part) => (BIG.has(part.is) ? [runningIn(part).name!] : []));
  const isStart = ({ name = '', mark }: Tree): boolean => mark === '0' && /^x\d*$/.test(name);
  return (
    !parts(tree).some(({ is, name }) => RELATIONS.test(is) || is === 'gradient' || (is === 'call' && name === 'f')) &&
    names.some((part) => isStart(part) || lists.has(part.name!)) &&
    names.every((part) => isStart(part) || (!part.mark && [...letters, ...running, 'd', 'pi'].includes(part.name!)))
  );
}

/** Whether a part names something that changes along a run, or is a point of it. */
export const isOfRun = ({ is, name = '', index }: Tree, { names, letters }: OfCoordinates): boolean =>
  is === 'gradient' ||
  (is === 'call' && name === 'f') ||
  (is === 'name' &&
    !letters.has(name) &&
    (isPoint(name) || /^x\d*$/.test(name) || names.has(name) || (index?.length ?? 0) > 0));

/** A quantity that is read coordinate by coordinate: x_1*x_2, log(x), sum_i lambda_i*x_i^2, mean_{j<k} x_j^2. */
export function coordinateMeasure(tree: Tree, symbol: string, known: OfCoordinates): Measure {
  const text = textOf(tree);
  const code = new CoordinateCode(tree, text, known);
  return measure({
    title: text,
    symbol,
    dimension: '1',
    latex: latexOfTree(tree, known.lists),
    signed: true,
    start: (run) => code.started(run),
  });
}

type Program = (scope: DataScope) => Scalar;
/** A point, a gradient or a value that formulas name: x-, ∇f(x), f(y). */
type Source = (run: RunView, x: Vector) => Vector | Scalar;

/** A sum, product, mean, least or largest value over the steps so far. */
interface Past {
  readonly name: string;
  readonly is: Tree['is'];
  readonly isNow: boolean;
  readonly body: Tree;
}

/** What these are over no steps at all; the others are their value at the start. */
const OF_NONE: Readonly<Partial<Record<Tree['is'], number>>> = { sum: 0, prod: 1 };

class CoordinateCode {
  private readonly sources = new Map<string, Source>();
  private readonly past: Past[] = [];
  private readonly tree: Tree;
  private readonly letters: DataLetters;
  private readonly programs = new WeakMap<Field, readonly Program[]>();
  private readonly remembers: boolean;

  constructor(
    whole: Tree,
    private readonly text: string,
    private readonly known: OfCoordinates,
  ) {
    for (const part of parts(whole)) expectCoordinates(part, known);
    const now = replaced(whole, (part) => {
      if (!isOverSteps(part) || part.is.startsWith('arg') || part.index![0].args[1].name !== 'k') return undefined;
      const isNow = part.index![0].is === '<=';
      const name = `#${this.past.length}`;
      this.past.push({ name, is: part.is, isNow, body: atNow(part.args[0], stepLetterOf(part)) });
      return letter(name);
    });
    const names = [now, ...this.past.map(({ body }) => body)].flatMap((one) => parts(one));
    this.remembers = names.some(({ is, mark }) => is === 'name' && mark === '-');
    const ahead = names.find(({ is, mark }) => is === 'name' && mark === '+');
    if (ahead)
      throw new DefinitionError({
        where: 'claim',
        expected: 'what is known at step j, in a sum about one function',
        received: `the next ${ahead.name} in "${text}"`,
        advice: 'Count from the step after, as in sum_{j<=k} |x_j - x_{j-1}|.',
      });
    this.tree = this.named(now);
    for (const [i, one] of this.past.entries()) this.past[i] = { ...one, body: this.named(one.body) };
    const vectors = [...this.sources.keys()].filter((name) => !name.startsWith('f('));
    const shape = known.isOfOne ? [] : ['d'];
    const shapes = new Map([...[...vectors, ...known.lists].map((name) => [name, shape] as const)]);
    this.letters = { tables: shapes, lengths: new Set('d') };
    // A mistake is told at once.
    this.code(floatField);
  }

  started(run: RunView): Observer {
    const { coordinates, scalar } = run.space;
    const A = coordinates.field;
    const zero = scalar.of(0);
    const [value, ...bodies] = this.code(A);
    const d = coordinates.read(run.start).length;
    const places = Array.from({ length: d }, (_, i) => i + 1);
    const lists = [...this.known.lists].map((name) => [name, places.map((i) => run.scope[`${name}${i}`])]);
    const totals = bodies.map(() => zero);
    const latest = bodies.map(() => zero);
    let [before, last]: readonly (readonly Scalar[])[] = [coordinates.read(run.start), coordinates.read(run.start)];
    const numbers: Record<string, Scalar> = { ...run.scope };
    const data: Record<string, DataValue> = Object.fromEntries(lists);
    const scope = dataScope({ numbers, data, lengths: { d } });
    const sources = [...this.sources].map(([name, source]) => {
      const isNumber = name.startsWith('f(') || typeof run.views[name] === 'function';
      return { name, source, isNumber };
    });
    const look = (x: Vector, k: number): void => {
      scope.kept.length = 0;
      scope.entries.length = 0;
      numbers.k = scalar.of(k);
      for (const { name, source, isNumber } of sources) {
        const found = name === 'x-' ? before : source(run, x);
        if (isNumber) data[name] = numbers[name] = found as Scalar;
        else {
          const all = Array.isArray(found) ? found : coordinates.read(found as Vector);
          data[name] = this.known.isOfOne ? all[0] : all;
        }
      }
    };
    const join = ({ is }: Past, a: Scalar, b: Scalar): Scalar => {
      if (is === 'min' || is === 'max') return A.compare(a, b) * (is === 'min' ? 1 : -1) <= 0 ? a : b;
      return is === 'prod' ? A.mul(a, b) : A.add(a, b);
    };
    const read = (x: Vector, k: number): Scalar => {
      look(x, k);
      for (const [i, one] of this.past.entries()) {
        const isFirst = k === 0;
        const all = isFirst ? latest[i] : one.isNow ? join(one, totals[i], latest[i]) : totals[i];
        const count = one.isNow ? k + 1 : Math.max(1, k);
        const ofNone = isFirst && !one.isNow ? OF_NONE[one.is] : undefined;
        numbers[one.name] = ofNone !== undefined ? A.of(ofNone) : one.is === 'mean' ? A.div(all, A.of(count)) : all;
      }
      return value(scope);
    };
    if (this.past.length === 0 && !this.remembers) return { read };
    return {
      each: (x, k) => {
        if (this.remembers) [before, last] = [k === 0 ? coordinates.read(x) : last, coordinates.read(x)];
        if (this.past.length === 0) return;
        look(x, k);
        for (const [i, one] of this.past.entries()) {
          if (k > 0) totals[i] = k === 1 ? latest[i] : join(one, totals[i], latest[i]);
          latest[i] = bodies[i](scope);
        }
      },
      read,
    };
  }

  /** A tree in which points, and what the function is there, are names. */
  private named(tree: Tree): Tree {
    return replaced(tree, (part) => {
      const { is, name = '', mark = '', args } = part;
      if (is === 'name' && isOfRun({ ...part, index: undefined }, this.known) && !this.known.lists.has(name)) {
        const key = `${name.replace(/^x\d+$/, 'x')}${mark}`;
        this.sources.set(key, pointNamed(key));
        return undefined;
      }
      if (is === 'name' && name === 'f' && mark === '*') {
        this.sources.set('f(x*)', (run) => run.oracle.minimum);
        return letter('f(x*)');
      }
      if ((is !== 'gradient' && is !== 'call') || name !== 'f') return undefined;
      if (part.index || (is === 'call' && args.length > 1))
        refuseClaim('f of one point, without a subscript', part, 'Write f(x) or ∇f(x).');
      const key = `${is === 'call' ? '' : '∇'}f(${textOf(args[0])})`;
      const at = pointNamed(textOf(args[0]));
      this.sources.set(key, (run, x) => {
        const point = at(run, x) as Vector;
        if (is === 'call') return run.oracle.value(point);
        const out = run.space.zeros();
        run.oracle.gradient(point, out);
        return out;
      });
      return { ...letter(key), ...(args[1] && { index: [args[1]] }) };
    });
  }

  private code(A: Field): readonly Program[] {
    let all = this.programs.get(A);
    if (!all) {
      const code = new DataCode(A, this.letters);
      all = [this.tree, ...this.past.map(({ body }) => body)].map((tree) => code.number(tree, this.text, 'claim'));
      this.programs.set(A, all);
    }
    return all;
  }
}

function refuseClaim(expected: string, part: Tree, advice: string): never {
  throw new DefinitionError({ where: 'claim', expected, received: `"${textOf(part)}"`, advice });
}

/** Refuses a subscript that would be evaluated as a coordinate although it may well mean a step. */
function expectCoordinates(part: Tree, known: OfCoordinates): void {
  if (part.is === 'length' && !known.isOfOne) {
    const points = termsOf(part.args[0]);
    if (
      points.every(({ is, name }) => is === 'name' && /^x\d*$/.test(name!)) &&
      points.some(({ name }) => name !== 'x')
    )
      refuseClaim(
        'the norm of a vector',
        part,
        'Here x_1 is the first coordinate: write abs(x_1). For the first iterate write |x| and "when k = 1".',
      );
  }
  if (part.is === 'name' && part.index?.some((one) => usesName(one, 'k') || usesName(one, 'T')))
    refuseClaim('a coordinate as the subscript', part, 'Iterates are x, x- and x0, and x_j in a sum over j < k.');
  if (!isOverSteps(part)) return;
  const limit = part.index![0].args[1];
  if (limit.name === 'k' && !part.is.startsWith('arg')) return;
  const isOverRun =
    !usesName(limit, 'd') && parts(part.args[0]).some((one) => isOfRun(one, known) && !known.lists.has(one.name!));
  if (isOverRun || usesName(limit, 'k') || usesName(limit, 'T'))
    refuseClaim(
      'steps up to k, or coordinates up to d',
      part,
      'Write sum_{j<k} or sum_{j<=k} over steps, with "when k = T" for the last one; sum_i or sum_{i<=d} over coordinates.',
    );
}

const termsOf = (tree: Tree): readonly Tree[] =>
  tree.is === '+' || tree.is === '-' ? tree.args.flatMap(termsOf) : [tree];

/** A point of a run, or a number that its method goes by, by its name in the text. */
function pointNamed(name: string): Source {
  if (name === 'x') return (_, x) => x;
  if (name === 'x0') return (run) => run.start;
  if (name === 'x*') return (run) => run.minimizer();
  return (run) => {
    const view = run.views[name];
    if (!view)
      throw new DefinitionError({
        where: 'claim',
        expected: 'a name that the method keeps from step to step',
        received: `"${name}"`,
        advice:
          `${name}-` in run.views ? `${name} is found within a step: write ${name}- for that of the last one.` : '',
      });
    return typeof view === 'function' ? (view() as Scalar) : (view as Vector);
  };
}
