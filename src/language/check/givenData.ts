import { DefinitionError } from '../../common/errors.js';
import { type Experiment, experiment } from '../../library/experiments/experiment.js';
import type { Streams } from '../../numerics/random.js';
import { floatField } from '../../numerics/spaces/float64.js';
import type { Field, Scalar } from '../../numerics/spaces/space.js';
import { DataCode } from '../../simulation/dense/code.js';
import { Definitions, fullName, isDrawn } from '../../simulation/dense/definitions.js';
import type { DataLetters } from '../../simulation/dense/symbols.js';
import { type DataScope, type DataValue, dataScope, isNumber } from '../../simulation/dense/term.js';
import type { DefiningLine, ObservedRow } from '../../simulation/theorem.js';
import { latexOfTree } from '../print/latex.js';
import { textOf } from '../print/printer.js';
import { letter, made, number } from '../syntax/astBuilders.js';
import { BIG, COMPARISONS, ENTRYWISE, LISTED, parts, TRANSPOSED, type Tree } from '../syntax/tree.js';
import { functions } from './functions.js';
import { tableOf } from './parameters.js';
import { shapeOf } from './shapes.js';
import type { Letter } from './symbolTable.js';
import type { Place } from './testCase.js';
import type { Rules } from './theoremSpec.js';

type Value = number | readonly Value[];
type Own = Readonly<Record<string, Value>>;
type Texts = Readonly<Record<string, string>>;

/** What formulas of numbers join; all else that data are in is read off them. */
const JOINS = /^([-+*/^]|negative|if|and|or|not|[<>!]?=|[<>])$/;
/** What only a claim says. */
const STATES = /^(when|<=>|->|E|P)$/;

/** What a theorem says of numbers, vectors and matrices that are given, without any method: |x|_1 <= sqrt(d)*|x| for every x. */
export class GivenData {
  private readonly fields: Texts;
  /** Single numbers, which may depend on each other. */
  readonly rules: Rules;
  /** Conditions that are about single numbers alone. */
  readonly where: readonly string[];
  /** Those about both, which claims add to their own. */
  readonly when: readonly string[];
  /** Lengths, and other whole numbers: sums may run up to them. */
  readonly sizes: readonly string[];
  private readonly shapes: ReadonlyMap<string, readonly string[]>;
  private readonly definitions: Definitions;
  private readonly letters: DataLetters;
  /** Reads each text once when it is written, so that a mistake is told at once. */
  private readonly reader: DataCode;
  /** What claims speak of, by the names that formulas have for it. */
  private quantities = new Map<string, Quantity>();
  readonly experiment: Experiment<never, never>;

  /**
   * @param told        letters that are made of others: { p_i: 'exp(z_i)/sum_j exp(z_j)' }
   * @param conditions  on the data
   * @param at          where a field stands, for errors
   * @param hypotheses  the ranges for which the theorem is claimed; `parameters` has the ranges that tests draw from
   */
  constructor(
    private readonly parameters: Rules,
    private readonly told: Texts,
    private readonly conditions: readonly string[],
    private readonly at: (field: string) => string,
    hypotheses: Rules = parameters,
  ) {
    const texts = Object.entries(parameters).map(([name, range]) => [name, String(range)] as const);
    this.shapes = new Map(
      texts.map(([name, range]) => [name, tableOf(range).lengths] as const).filter(([, lengths]) => lengths.length > 0),
    );
    const whole = texts.filter(([, range]) => /^-?\d+\.\.-?\d+$/.test(range)).map(([name]) => name);
    this.sizes = [...new Set([...[...this.shapes.values()].flat(), ...whole])];
    const isField = ([name]: readonly [string, string]): boolean => this.shapes.has(name) || this.sizes.includes(name);
    this.fields = Object.fromEntries(texts.filter(isField));
    this.rules = Object.fromEntries(texts.filter((entry) => !isField(entry)));

    const names = Object.keys(parameters);
    this.definitions = new Definitions(told, { names, tables: [...this.shapes.keys()], sizes: this.sizes }, at);
    const { all: defined, letters } = this.definitions;
    const known = { tables: this.shapes, lengths: new Set(this.sizes), defined, hasIdentity: !letters.has('I') };
    this.letters = { ...known, forms: DataCode.formsOf(known) };
    this.reader = new DataCode(floatField, this.letters);

    const read = conditions.map((text) => ({ text, tree: this.definitions.read(text, at('when')) }));
    const textsOf = (is: (tree: Tree) => boolean): string[] => read.flatMap(({ text, tree }) => (is(tree) ? text : []));
    this.where = textsOf((tree) => !this.isOfData(tree));
    this.when = textsOf((tree) => this.isOfData(tree) && !this.isOfInstance(tree));
    const only = textsOf((tree) => this.isOfData(tree) && this.isOfInstance(tree)).map((one) => [one, this.test(one)]);
    const tested = experiment({
      ...(Object.keys(this.fields).length > 0 && { instance: this.fields }),
      only: Object.fromEntries(only) as never,
      precision: 'any',
      run: (own, { A, constants, streams }) => this.row(own as Own, A, constants, streams),
    }) as unknown as Experiment<never, never>;
    const claimed = Object.fromEntries(Object.keys(this.fields).map((name) => [name, String(hypotheses[name])]));
    const hypothesis = () => shapeOf(claimed, Object.fromEntries(only));
    this.experiment = Object.assign(tested, tested.shape && { shape: { ...tested.shape, hypothesis } });
  }

  /** The same data and claims, where some letters are made in another way. */
  but(changes: Texts, at: (field: string) => string): GivenData {
    const other = new GivenData(this.parameters, { ...this.told, ...changes }, [], at);
    other.quantities = this.quantities;
    for (const { tree, text } of this.quantities.values()) other.reader.number(tree, text, at('where'));
    return other;
  }

  /** A text with the names of what it says of the data. */
  said(text: string, where: string): string {
    const [, when = '', formula] = /^(\s*when )?(.*)$/s.exec(text)!;
    return `${when}${textOf(this.quantified(this.definitions.read(formula, where), formula, where))}`;
  }

  /** What an equality of two vectors or matrices is measured against: their lengths. Nothing for other claims. */
  scaleOf(claim: string, where: string): string | undefined {
    const { is, args } = statementOf(this.definitions.read(claim, where));
    if (is !== '=' || args.every((side) => this.isNumber(side, claim, where))) return undefined;
    // 0 and I have the size of the other side.
    const sized = args.filter((side) => this.reader.term(side, claim, where).lengths.length > 0);
    return sized.map((side) => textOf(this.lengthOf(side, claim, where))).join(' + ');
  }

  /** A wrong variant as a whole claim, where it is only another right side for an equality of vectors or matrices. */
  completed(variant: string, claim: string, where: string): string {
    if (/^\s*when /.test(variant) || this.scaleOf(claim, where) === undefined) return variant;
    const [other, own] = [variant, claim].map((text) => statementOf(this.definitions.read(text, where)));
    return COMPARISONS.has(other.is) ? variant : `${claim.slice(own.args[0].from, own.args[0].to)} = ${variant}`;
  }

  /** The data and what is read off them, for readers. */
  get words(): Readonly<Record<string, Letter>> {
    const { letters } = this.definitions;
    const isSteps = (name: string): boolean => name === 'k' && this.sizes.includes(name);
    const entry = (name: string, words: string, tree: Tree): [string, Letter] => {
      const is = this.shown(tree);
      return [name, { words, is, latex: latexOfTree(is, letters) }];
    };
    return Object.fromEntries([
      ...[...letters].map((name) =>
        entry(name, isSteps(name) ? 'steps' : name, this.definitions.read(name, this.at('where'))),
      ),
      ...[...this.quantities].flatMap(([name, { tree }]) =>
        name.startsWith('‹') ? [entry(name, textOf(tree), tree)] : [],
      ),
    ]);
  }

  /** The lines that tell each letter, for readers. */
  get defining(): Readonly<Record<string, readonly DefiningLine[]>> {
    return Object.fromEntries(
      [...this.definitions.all].map(([name, { rule, cases }]) => [
        name,
        [...cases, rule].map(({ what, is }) => ({
          what: this.shown(what),
          ...(isDrawn(is) ? { is: letter(is.latex), isDrawn: true } : { is: this.shown(is) }),
        })),
      ]),
    );
  }

  /** The data, what is defined of them, and what they must meet, as it was written. */
  get lines(): readonly string[] {
    return [
      ...Object.entries(this.fields).map(([name, range]) => `${name} in ${range}`),
      ...Object.entries(this.told).map(([name, text]) => `${name} ${text.startsWith('~') ? '' : '= '}${text}`),
      ...this.conditions.map((one) => `where ${one}`),
    ];
  }

  /** A place where values of letters are the data. */
  placed(place: Place): Place {
    const { values, lists = {} } = place;
    const isLength = (name: string): boolean => [...this.shapes.values()].some((lengths) => lengths.includes(name));
    const isData = (name: string): boolean => this.shapes.has(name) || (this.sizes.includes(name) && !isLength(name));
    const own = Object.entries({ ...values, ...lists }).filter(([name]) => isData(name));
    const others = Object.entries(values).filter(([name]) => !isData(name) && !isLength(name));
    return { placed: place.placed, values: Object.fromEntries(others), own: Object.fromEntries(own) };
  }

  /** Lengths and whole numbers of an instance: single numbers may be made of them. */
  readonly counts = (own: unknown): DataScope['lengths'] => this.lengthsOf((own ?? {}) as Own);

  get names(): readonly string[] {
    return [...this.shapes.keys(), ...this.sizes];
  }

  // --- Texts -----------------------------------------------------------------------------------------------------------------

  private isOfData(tree: Tree): boolean {
    const isOne = (name: string): boolean =>
      this.shapes.has(name) || this.sizes.includes(name) || this.definitions.all.has(name);
    return parts(tree).some((part) => {
      const { is, name = '' } = part;
      if (is === 'name')
        return (
          isOne(name) || /^[01]$/.test(name) || isOne(fullName(part)) || (name === 'I' && this.letters.hasIdentity)
        );
      return is === 'call'
        ? !Object.hasOwn(functions, name) || part.index !== undefined
        : BIG.has(is) || /^(gradient|hessian)$/.test(is);
    });
  }

  /** Whether an instance alone decides a condition: it speaks of no single number, and of nothing that is drawn. */
  private isOfInstance(tree: Tree): boolean {
    return [...this.definitions.behind(tree)].every((name) => {
      const defined = this.definitions.all.get(name);
      const lines = defined ? [defined.rule, ...defined.cases] : [];
      return !Object.hasOwn(this.rules, name) && !lines.some(({ is }) => isDrawn(is));
    });
  }

  private isNumber(tree: Tree, text: string, where: string): boolean {
    return !this.isOfData(tree) || this.isJoin(tree, text, where) || isNumber(this.reader.term(tree, text, where));
  }

  private isJoin({ is, args, name = '', index }: Tree, text: string, where: string): boolean {
    const isSquare = is === '^' && args[0].is === 'length';
    const joins = is === 'call' ? Object.hasOwn(functions, name) && !index : JOINS.test(is) && !isSquare;
    return STATES.test(is) || (joins && args.every((arg) => this.isNumber(arg, text, where)));
  }

  /** |x| of a vector, |A|_F of a matrix. */
  private lengthOf(tree: Tree, text: string, where: string): Tree {
    const isMatrix = this.reader.term(tree, text, where).is === 'matrix';
    return { ...tree, is: 'length', args: [tree], name: isMatrix ? 'F' : undefined, index: undefined, mark: undefined };
  }

  private quantified(tree: Tree, text: string, where: string): Tree {
    const { is, args, name = '' } = tree;
    if (!this.isOfData(tree)) return tree;
    if (this.isJoin(tree, text, where)) return { ...tree, args: args.map((arg) => this.quantified(arg, text, where)) };
    if (is === 'name' && this.sizes.includes(name)) return tree;
    // Vectors are equal where their distance is 0.
    if (is === '=') {
      const apart = args[1].is === 'number' && args[1].name === '0' ? args[0] : { ...tree, is: '-' as const };
      return made('=', this.quantified(this.lengthOf(apart, text, where), text, where), number(0));
    }
    const isShort = is === 'name' && !tree.index && !tree.mark && this.definitions.all.has(name);
    const own = isShort ? name : `‹${textOf(tree)}›`;
    if (!this.quantities.has(own)) {
      this.reader.number(tree, text, where);
      this.quantities.set(own, { tree, text, where });
    }
    return { ...tree, is: 'name', args: [], name: own, index: undefined, mark: undefined };
  }

  /** A tree as it is printed: no letter has a step, and what is taken of vectors looks like it. */
  private shown(tree: Tree): Tree {
    const { is, args, index } = tree;
    const all = { ...tree, args: args.map((one) => this.shown(one)), index: index?.map((one) => this.shown(one)) };
    if (is === 'name') return { ...all, isFixed: true };
    // Beside an x_0 a reader would count from there.
    const [range] = all.index ?? [];
    const hasStart = (part: Tree): boolean =>
      part.index?.[0].name === range.args[0].name && (this.definitions.all.get(fullName(part))?.cases.length ?? 0) > 0;
    if (BIG.has(is) && /^<=?$/.test(range.is) && parts(tree).some(hasStart))
      return { ...all, index: [made('and', made('<=', number(1), range.args[0]), range)] };
    if (is === 'length') return { ...all, isNorm: this.reader.ofVectors.has(tree) };
    if (is === '/') return { ...all, isFixed: this.reader.ofVectors.has(tree) };
    // Entries are counted from 1: this is no mean of k steps.
    if (is === 'mean' && all.index![0].is === '<') {
      const [range] = all.index!;
      return { ...all, index: [made('and', made('<=', number(1), range.args[0]), range)] };
    }
    if (tree.name === LISTED && this.reader.ofVectors.has(tree))
      return {
        ...all,
        args: all.args.map((row) =>
          row.name === LISTED
            ? row
            : { ...row, is: 'call', name: TRANSPOSED, args: [row], index: undefined, mark: undefined },
        ),
      };
    return this.reader.ofVectors.has(tree) ? { ...all, is: 'call', name: ENTRYWISE } : all;
  }

  // --- Values ----------------------------------------------------------------------------------------------------------------

  private lengthsOf(own: Own): DataScope['lengths'] {
    const lengths: Record<string, number> = {};
    for (const name of this.sizes) if (typeof own[name] === 'number') lengths[name] = own[name];
    for (const [name, sizes] of this.shapes) {
      let list = own[name] as readonly Value[];
      for (const size of sizes) [lengths[size], list] = [list.length, (list[0] ?? []) as readonly Value[]];
    }
    return lengths;
  }

  private scopeOf(own: Own, A: Field, constants: Readonly<Record<string, Scalar>>, streams?: Streams): DataScope {
    const entryOf = (value: Value): DataValue => (typeof value === 'number' ? A.of(value) : value.map(entryOf));
    const data = Object.fromEntries(Object.entries(own).map(([name, value]) => [name, entryOf(value)]));
    return dataScope({ numbers: { ...constants }, data, lengths: this.lengthsOf(own), streams });
  }

  /** What claims speak of, as programs in an arithmetic. */
  private readonly programs = new WeakMap<Field, Programs>();

  private row(own: Own, A: Field, constants: Readonly<Record<string, Scalar>>, streams: Streams): ObservedRow {
    let known = this.programs.get(A);
    if (!known) this.programs.set(A, (known = { code: new DataCode(A, this.letters), of: new Map() }));
    const scope = this.scopeOf(own, A, constants, streams);
    const row: Record<string, number | Scalar> = { ...scope.lengths };
    for (const [name, { tree, text, where }] of this.quantities) {
      let program = known.of.get(name);
      if (!program) known.of.set(name, (program = known.code.number(tree, text, where)));
      row[name] = program(scope);
    }
    return row;
  }

  /** Whether data meet a condition. */
  private test(text: string): (own: Own) => boolean {
    const where = this.at('when');
    const program = this.reader.number(this.definitions.read(text, where), text, where);
    return (own) => (program(this.scopeOf(own, floatField, {})) as unknown as number) !== 0;
  }
}

/** A claim without its condition. */
const statementOf = (claim: Tree): Tree => (claim.is === 'when' ? claim.args[0] : claim);

/** A part of a text. */
interface Quantity {
  readonly tree: Tree;
  readonly text: string;
  readonly where: string;
}

interface Programs {
  readonly code: DataCode;
  /** By what they are of. */
  readonly of: Map<string, (scope: DataScope) => Scalar>;
}

/** @throws DefinitionError for a theorem about nothing */
export function expectData(parameters: Rules, where: string): void {
  if (Object.keys(parameters).length > 0) return;
  throw new DefinitionError({
    where,
    expected: 'a method, an experiment, or data that the claim is about',
    received: 'none of them',
    advice: "Write method: 'x+ = x - eta*∇f(x)', or parameters: { x: '[-1, 1]^d', d: '1..4' }.",
  });
}
