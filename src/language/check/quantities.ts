import { DefinitionError } from '../../common/errors.js';
import { under } from '../../common/suggestions.js';
import { isOverSteps, stepLetterOf } from '../../simulation/compile/aggregates.js';
import { keyOf, namedIn, namesOfStep } from '../../simulation/compile/nameResolution.js';
import { type Measure, measure } from '../../simulation/measure.js';
import { type MethodText, methodOf } from '../../simulation/method.js';
import { textOf } from '../print/printer.js';
import { read } from '../syntax/parser.js';
import { isPoint, type Line, parts, replaced, type Tree } from '../syntax/tree.js';
import { atStep } from './atStep.js';
import { divergenceIn } from './convexFunctions.js';
import { coordinateMeasure, isOfStart, type OfCoordinates } from './coordinateMeasure.js';
import { type Dimension, dimension, showDimension, standardDimensions } from './dimension.js';
import type { Kind } from './kinds.js';
import { unitOf } from './vectorUnits.js';

/** What a theorem says of its letters: which functions are convex, and which numbers above 0. */
export interface KnownSigns {
  readonly convex: ReadonlySet<string>;
  readonly positive: ReadonlySet<string>;
}

/** What a theorem speaks of that has no short name: |z - x*|^2, where z is of the method's lines. */
export class Quantities {
  private readonly measures = new Map<string, Measure>();
  /** Those of the method. */
  readonly lines: readonly Line[];
  /** Its names that last for one step. */
  readonly ofStep: ReadonlySet<string>;
  private readonly kinds: ReadonlyMap<string, Kind>;
  /** Vectors that may be any: places or not, what they are measured in follows from what they are added to. */
  private readonly unknown: ReadonlySet<string>;

  /**
   * @param inFull  puts what short forms mean in their place
   * @param units   of the theorem's own letters
   */
  constructor(
    private readonly inFull: (text: string) => string,
    private readonly units: (letter: string) => string | undefined,
    method: MethodText | undefined,
    private readonly coordinates?: OfCoordinates,
    private readonly signs: KnownSigns = { convex: new Set(), positive: new Set() },
  ) {
    const made = method && methodOf(method);
    this.lines = (made && ('method' in made ? made.method : made).lines) || [];
    this.kinds = namedIn(this.lines).kinds;
    this.ofStep = namesOfStep(this.lines);
    this.unknown = new Set(
      this.lines.flatMap((line) => (line.is === 'any' ? line.names.map(({ name }) => name!) : [])),
    );
  }

  /** The name that formulas have for a quantity: its text in quotes. */
  name = (said: Tree): string => {
    const tree = replaced(said, this.marked);
    this.expectSteps(tree);
    const random = parts(tree).find(({ is }) => is === 'E' || is === 'P');
    if (random)
      throw new DefinitionError({
        where: 'claim',
        expected: `${random.is}[...] around the whole left side`,
        received: `"${textOf(tree)}"`,
        advice: 'Write E[|x - x*|^2] <= ... or E[sum_{j<k} gap_j] <= ...; a function of a mean is not supported.',
      });
    // A short form in k is of the step that it was written for.
    const plain = textOf(tree);
    const isCounted = counts(this.inFull(plain)) > counts(plain);
    const isBefore =
      !isCounted &&
      isOneStepBefore(tree, this.kinds) &&
      !parts(tree).some((part) => part.is === 'name' && this.ofStep.has(keyOf(part)));
    if (!this.coordinates && isAtStart(tree, this.kinds)) return `${this.name(replaced(tree, now))}0`;
    const is = this.inFull(textOf(isBefore ? atStep(tree, 'k', 1) : tree));
    const name = `‹${is}›`;
    if (tree.is === '->') return name;
    if (this.coordinates && isOfStart(tree, this.coordinates)) {
      this.coordinates.constant(name, tree);
      return name;
    }
    if (!this.measures.has(name)) {
      const whole = read(is);
      if (this.coordinates) {
        this.measures.set(name, coordinateMeasure(whole, name, this.coordinates));
        return isBefore ? `${name}Prev` : name;
      }
      const known = (letter: string): Dimension | undefined => this.unit(letter, new Set());
      const open = (letter: string): Dimension | string | undefined =>
        known(letter) ?? (isPoint(letter) && !this.unknown.has(letter) ? undefined : letter);
      const unit = unitOf(whole, known) ?? unitOf(whole, open);
      const told = unit && { dimension: showDimension(unit) };
      this.measures.set(
        name,
        measure({
          title: is,
          symbol: name,
          is,
          signed: !this.isNeverNegative(whole, new Set()),
          ...told,
        }),
      );
    }
    return isBefore ? `${name}Prev` : name;
  };

  /** Below a sum over the steps j what changes says which step is meant: y_j. The y of step k is not known there, nor is k. */
  private expectSteps(tree: Tree): void {
    const carried = this.lines.flatMap((line) => (line.is === 'set' && line.what.mark === '+' ? line.what.name! : []));
    for (const sum of parts(tree).filter((part) => isOverSteps(part) && part.index![0].args[1].name === 'k')) {
      const j = stepLetterOf(sum);
      const isLater = ({ is, name = '', mark = 'k', index = [] }: Tree): boolean =>
        is === 'name' &&
        (name === 'k' || carried.includes(name)) &&
        !/[0*]/.test(mark) &&
        !index.some((one) => parts(one).some((part) => part.name === j));
      const later = parts(sum.args[0]).find(isLater);
      if (later)
        throw new DefinitionError({
          where: 'claim',
          expected: `what is known at step ${j}`,
          received: `"${textOf(later)}" in "${textOf(tree)}"`,
          advice: `Take it out of the sum, or write ${later.name === 'k' ? j : `${later.name}_${j}`}.`,
        });
    }
  }

  /** Within a quantity tPrev is t- again. */
  private marked = (part: Tree): Tree | undefined => {
    const [, name, ending] = (part.is === 'name' && /^(.+)(Prev|0)$/.exec(part.name!)) || [];
    const isOfLines = !this.coordinates && this.kinds.has(name) && !this.kinds.has(part.name!);
    return isOfLines ? { ...part, name, mark: ending === '0' ? '0' : '-' } : undefined;
  };

  /** A number that the method's lines set: t of t+ = (1 + sqrt(1 + 4*t^2))/2. */
  numberSet = (name: string): Measure | undefined => {
    if (this.kinds.get(name) !== 'number') return undefined;
    if (!this.measures.has(name)) {
      const unit = this.unit(name, new Set());
      const known = { dimension: unit ? showDimension(unit) : '1' };
      const signed = !this.isNeverNegative({ is: 'name', args: [], name, from: 0, to: 0 }, new Set());
      this.measures.set(name, measure({ title: `${name} of the method`, symbol: name, is: name, signed, ...known }));
    }
    return this.measures.get(name);
  };

  isVector = (name: string): boolean => this.kinds.get(name) === 'vector';
  get = (name: string): Measure | undefined => this.measures.get(name);
  names = (): readonly string[] => [...this.measures.keys(), ...this.kinds.keys()];

  /** Lengths, squares, divergences, and what is made of them by sums and products; also numbers that the lines set to such. */
  private isNeverNegative(tree: Tree, supposed: ReadonlySet<string>): boolean {
    const { is, args, name = '', mark } = tree;
    if (
      is === 'length' ||
      (is === 'call' && name === 'abs') ||
      (is === 'number' && Number(name) >= 0) ||
      name === 'Infinity'
    )
      return true;
    if (this.signs.convex.has(divergenceIn(tree) ?? '') || (is === 'name' && this.signs.positive.has(name)))
      return true;
    const areAll = (all: readonly Tree[], known = supposed): boolean =>
      all.every((one) => this.isNeverNegative(one, known));
    if (is === 'name' && this.kinds.get(name) === 'number' && mark !== '*') {
      const set = this.lines.flatMap((line) => (line.is === 'set' && line.what.name === name ? line.value : []));
      return supposed.has(name) || areAll(set, new Set([...supposed, name]));
    }
    if (is === '^') return args[1].name === '2' || areAll(args.slice(0, 1));
    return /^([+*/]|sum|mean|min|max)$/.test(is) || /^(sqrt|min|max)$/.test(name) ? areAll(args) : false;
  }

  /** Of a name in the method's lines: what it is set to is measured in the same. */
  private unit(letter: string, asked: ReadonlySet<string>): Dimension | undefined {
    const told = this.units(letter) ?? under(standardDimensions, letter);
    if (told !== undefined) return dimension(told);
    if (isPoint(letter) || asked.has(letter)) return undefined;
    for (const line of this.lines) {
      if (line.is !== 'set' || line.what.name !== letter) continue;
      // Where it stands on both sides, what it is added to tells.
      const unit = unitOf(line.value, (other) =>
        other === letter ? letter : this.unit(other, new Set([...asked, letter])),
      );
      if (unit) return unit;
    }
    return undefined;
  }
}

/** How often a text speaks of k. */
const counts = (text: string): number => text.match(/\bk\b/g)?.length ?? 0;

/** Whether a quantity is about the start of more than x alone, |x0 - z0|: only x_0 is known all along. */
function isAtStart(tree: Tree, ofLines: ReadonlyMap<string, Kind>): boolean {
  const changing = parts(tree).filter(({ is, mark }) => is === 'name' && mark !== '*');
  const places = changing.filter(({ name = '', mark }) => mark || isPoint(name) || ofLines.has(name));
  return places.length > 0 && places.every(({ mark }) => mark === '0') && places.some(({ name }) => name !== 'x');
}

const now = ({ mark, ...part }: Tree): Tree | undefined => (part.is === 'name' && mark === '0' ? part : undefined);

/** Whether a quantity is about the step before alone. */
function isOneStepBefore(tree: Tree, ofLines: ReadonlyMap<string, Kind>): boolean {
  const changing = parts(tree).filter(
    ({ is, name = '', mark }) => is === 'name' && mark !== '*' && (mark || isPoint(name) || ofLines.has(name)),
  );
  return changing.length > 0 && changing.every(({ mark }) => mark === '-');
}
