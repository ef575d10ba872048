import { DefinitionError, shown } from '../../common/errors.js';
import { plainKernels } from '../../numerics/kernels.js';
import { type Stream, stream } from '../../numerics/random.js';
import { floatField } from '../../numerics/spaces/float64.js';
import { written } from '../../problems/functions/fromFormula.js';
import { choice, type InstanceGenerator, integer, list, record, tuple } from '../../problems/generators.js';
import type { Problem } from '../../problems/problem.js';
import { type Scenario, scenario } from '../../problems/scenario.js';
import type { ParameterRule } from '../../simulation/theorem.js';
import { latexOfTree } from '../print/latex.js';
import { textOf } from '../print/printer.js';
import { read } from '../syntax/parser.js';
import { unread } from '../syntax/syntaxError.js';
import { type Line, parts, replaced, type Tree } from '../syntax/tree.js';
import type { OfCoordinates } from './coordinateMeasure.js';
import { compile, freeSymbols } from './formula.js';
import { type FunctionText, functionText } from './functionText.js';
import { endValue, listed, ruleOf, tableOf, wholeRange } from './parameters.js';
import { symbolOf } from './scalarExpression.js';
import { between } from './shapes.js';
import type { Letter } from './symbolTable.js';
import type { Place } from './testCase.js';

/** What a theorem says of its one function, beside where runs begin. */
export const FUNCTION_FIELDS = ['f(x)', 'f*', 'x*'] as const;
type Said = Readonly<Partial<Record<(typeof FUNCTION_FIELDS)[number], string>>>;

/** Where runs begin, in each coordinate, if the text does not say. */
const START = '[-4, 4]';
/** Coordinates of x where the function has any number of them. */
const SIZES = '1..4';

/** The numbers that make an instance: of letters, and lists of those with an entry for each coordinate. */
type Data = Readonly<Record<string, number | readonly number[]>>;

/** A function that a theorem brings itself: where: { 'f(x)': 'log(1 + exp(-x))' }. */
export class OwnFunction {
  readonly scenario: Scenario;
  /** What an instance is made of: the function's letters, and x0. */
  readonly letters: readonly string[];
  private readonly text: FunctionText;
  /** What the theorem says of an instance beside: |x0|^2, max_i lambda_i. */
  private readonly known = new Map<string, Tree>();
  /** Where runs begin, if the function's letters say so: x0 = 0.9*sqrt(y). */
  private readonly start?: readonly Tree[];
  private readonly trees: Readonly<Partial<Record<keyof Said, Tree>>>;

  /**
   * @param rules  ranges of letters; what the function does not speak of is left to others
   * @param at     where a field stands, for errors
   * @param short  what other names of `where` stand for
   * @param hypotheses  the ranges for which the theorem is claimed; `rules` has the ranges that tests draw from
   */
  constructor(
    private readonly said: Said,
    private readonly rules: Readonly<Record<string, string | number>>,
    private readonly at: (field: string) => string,
    short: Readonly<Record<string, string>> = {},
    hypotheses = rules,
  ) {
    const where = at("where['f(x)']");
    const { 'f(x)': f = NONE } = said;
    const declared = new Set(Object.keys({ ...rules, ...short }).filter((name) => name !== 'x0'));
    this.trees = Object.fromEntries(
      Object.entries({ 'f(x)': f, ...said }).map(([name, text]) => [
        name,
        inFull(read(text, { where: at(`where['${name}']`), numbers: declared }), short, at, declared),
      ]),
    );
    const vectors = Object.keys(rules).filter((name) => tableOf(String(rules[name])).lengths.length > 0);
    this.text = functionText(this.trees['f(x)']!, unread(f, where), rules.d !== undefined, vectors);
    const { dim, lists, numbers } = this.text;
    if (dim === 1 && rules.d !== undefined && wholeRange(String(rules.d))?.[1] !== 1)
      throw new DefinitionError({
        where,
        expected: `a function of a vector, since d is ${rules.d}`,
        received: `"${f}", in which x is a number`,
        advice: 'Write x_i in a sum, |x| or <c, x>; or leave out d.',
      });
    const starts = listed(rules.x0).map((text) => ruleOf(this.entryOf('x0', text || START), at('parameters.x0')));
    const isComputed = starts.some((one) => one.kind === 'formula' && freeSymbols(one.formula).length > 0);
    this.start = isComputed ? listed(rules.x0).map((text) => read(text, { where: at('parameters.x0') })) : undefined;
    this.letters = [...numbers, ...lists, ...(isComputed ? [] : ['x0'])];
    const fields = this.letters.map((name) => {
      const each = name === 'x0' ? listed(rules.x0) : [];
      if (each.length > 1) return [name, tuple(each.map((text) => this.shapeOf(name, text)))] as const;
      const one = this.shapeOf(name);
      return [name, this.isList(name) ? list('d', one) : one] as const;
    });
    const size = this.rangeOf('d', dim === undefined ? SIZES : `${dim}..${dim}`);
    const [low, high] = size.kind === 'range' ? [Number(size.low), endValue(size.high, Number)] : [dim ?? 1, dim ?? 1];
    if (low < this.text.largestCoordinate)
      throw new DefinitionError({
        where: at('parameters.d'),
        expected: `at least ${this.text.largestCoordinate} coordinates, as f(x) has`,
        received: shown(rules.d ?? low),
        advice: 'Raise d, or leave it out.',
      });
    this.scenario = scenario<Data>({
      title: said['f(x)'] === undefined ? 'a start' : `f(x) = ${f}`,
      satisfies: said['x*'] === undefined ? '' : 'minimizer',
      instance: {
        ...record(Object.fromEntries(fields), dim === 1 ? {} : { d: [low, high] }),
        hypothesis: () => new OwnFunction(said, hypotheses, at, short).scenario.instance,
      } as unknown as InstanceGenerator<Data>,
      build: (data) => this.problem(data),
    }) as unknown as Scenario;
  }

  /** The function, its letters and where runs begin, as a reader wants them. */
  get lines(): readonly string[] {
    const known = Object.entries(this.said).map(([name, text]) => `${name} = ${text}`);
    const ranges = this.letters.map((name) => `${name} in ${this.rules[name] ?? START}`);
    return [...known, ...ranges, ...(this.start ? [`x0 = ${this.rules.x0}`] : [])];
  }

  /** How claims read the runs of a method on it. */
  coordinates(lines: readonly Line[]): OfCoordinates {
    const names = lines.flatMap((line) => (line.is === 'set' ? line.what.name! : []));
    const { dim, lists, numbers } = this.text;
    const constant = (name: string, is: Tree): unknown => this.known.set(name, is);
    return { isOfOne: dim === 1, lists, letters: new Set([...lists, ...numbers]), names: new Set(names), constant };
  }

  /** The function's letters, and what the theorem says of an instance, for readers. */
  get words(): Readonly<Record<string, Letter>> {
    const names = [...this.text.lists, ...this.text.numbers];
    const numbers = new Set(names);
    return Object.fromEntries([
      ...names.map((name) => [name, { words: `a letter of f, in ${this.rules[name]}` }]),
      ...[...this.known].map(([name, is]) => [name, { words: textOf(is), latex: latexOfTree(is, numbers) }]),
    ]);
  }

  /** What a claim may speak of beside what is measured. */
  get constants(): readonly string[] {
    const { 'x*': star, 'f*': least } = this.said;
    return [...(star === undefined ? [] : ['D']), ...((star ?? least) === undefined ? [] : ['Delta']), 'd'];
  }

  /** A place where values of the function's letters make an instance of it. */
  placed({ placed, values, lists = {} }: Place, where: string): Place {
    const { dim } = this.text;
    const length = dim ?? values.d ?? Math.max(1, ...Object.values(lists).map((list) => list.length));
    const data = this.letters.map((name) => {
      const value = lists[name] ?? values[name] ?? this.only(name);
      if (value === undefined)
        throw new DefinitionError({
          where,
          expected: `a value of ${name}`,
          received: 'none',
          advice: `Write { ${name}: 1 }.`,
        });
      return [name, typeof value === 'number' && this.isList(name) ? new Array<number>(length).fill(value) : value];
    });
    const others = Object.entries(values).filter(([name]) => name !== 'd' && !this.letters.includes(name));
    const own = { scenario: this.scenario, instance: Object.fromEntries(data) };
    return { placed: [...placed, own], values: Object.fromEntries(others) };
  }

  private only(name: string): number | readonly number[] | undefined {
    const all = name === 'x0' ? listed(this.rules.x0) : [];
    const found = (all.length > 1 ? all : [undefined]).map((text) => {
      const { form } = this.shapeOf(name, text);
      return form.kind === 'choice' && form.options.length === 1 ? (form.options[0] as number) : undefined;
    });
    if (found.includes(undefined)) return undefined;
    return found.length > 1 ? (found as number[]) : found[0];
  }

  private isList(name: string): boolean {
    return this.text.lists.has(name) || (name === 'x0' && this.text.dim !== 1);
  }

  // --- Instances -------------------------------------------------------------------------------------------------------------

  private problem(data: Data): Problem {
    const letters = Object.fromEntries(
      Object.entries(data).flatMap(([name, value]) => {
        if (name === 'x0') return [];
        return typeof value === 'number' ? [[name, value]] : value.map((one, i) => [`${name}${i + 1}`, one]);
      }),
    );
    const number = (tree: Tree): number => {
      const unknown = parts(tree).find((part) => symbolOf(part) && !Object.hasOwn(letters, symbolOf(part)!));
      if (unknown)
        throw new DefinitionError({
          where: this.at('where'),
          expected: 'x0, x* and f* in terms of the parameters of f(x)',
          received: `"${textOf(unknown)}"`,
          advice: 'Write a number, or a parameter that f(x) uses.',
        });
      return written(tree, 0, letters).float64(plainKernels).value(new Float64Array());
    };
    const start = this.start?.map(number) ?? ([data.x0].flat() as number[]);
    const dim = start.length;
    const objective = written(this.text.inNumbers(this.trees['f(x)']!, dim), dim, letters);
    const { 'x*': star, 'f*': least } = this.trees;
    const minimizer =
      star && Array.from({ length: dim }, (_, i) => number(this.text.entries.entry(star, i + 1, { d: dim })));
    const f = objective.float64(plainKernels);
    const minimum = least
      ? number(this.text.inNumbers(least, dim))
      : minimizer && f.value(plainKernels.place(minimizer));
    if (minimum !== undefined) this.expectLeast(minimum, (x) => f.value(plainKernels.place(x)), minimizer ?? start);
    const known = [...this.known].map(([name, is]) => {
      const atStart = replaced(is, ({ mark, ...part }) => (mark === '0' ? part : undefined));
      return [name, written(this.text.inNumbers(atStart, dim), dim, letters)];
    });
    return {
      dim,
      start,
      minimizer,
      minimum,
      objective,
      constants: letters,
      ofStart: Object.fromEntries(known),
      facts: minimizer ? { minimizer: [] } : {},
    };
  }

  /** @throws DefinitionError if f is less somewhere than the text says it is anywhere */
  private expectLeast(minimum: number, f: (x: readonly number[]) => number, around: readonly number[]): void {
    const random: Stream = stream('least value', String(this.said['f(x)']));
    for (let i = 0; i < LOOKS; i++) {
      const reach = 10 ** (1 - (4 * i) / LOOKS);
      const x = around.map((center) => center + reach * random.normal());
      const value = f(x);
      if (!(value < minimum - ROUNDING * Math.max(1, Math.abs(minimum)))) continue;
      const name = this.said['f*'] === undefined ? 'x*' : 'f*';
      throw new DefinitionError({
        where: this.at(`where['${name}']`),
        expected: `the least value of f(x) = ${this.said['f(x)']}`,
        received: `${minimum}, but f is ${value} at x = ${x.join(', ')}`,
      });
    }
  }

  // --- Ranges ----------------------------------------------------------------------------------------------------------------

  private rangeOf(name: string, otherwise?: string): ParameterRule {
    const { rules, at } = this;
    const text = rules[name] ?? otherwise;
    if (text !== undefined) return ruleOf(this.entryOf(name, text), at(`parameters.${name}`));
    throw new DefinitionError({
      where: at("where['f(x)']"),
      expected: `values of ${name}`,
      received: 'none',
      advice: name === 'e' ? 'Write exp(a) for e^a.' : `Write parameters: { ${name}: '[1, 10]' }.`,
    });
  }

  /** '[-1, 1]' of '[-1, 1]^d', where the letter has an entry for each coordinate. */
  private entryOf(name: string, text: string | number): string {
    const { item, lengths } = tableOf(String(text));
    if (lengths.length === 0 || (this.isList(name) && lengths.join() === 'd')) return item;
    throw new DefinitionError({
      where: this.at(`parameters.${name}`),
      expected: this.isList(name) ? 'an entry for each of d coordinates' : `a number, as f(x) has ${name}`,
      received: shown(text),
    });
  }

  private shapeOf(name: string, text?: string): InstanceGenerator<number> {
    const rule = text
      ? ruleOf(text, this.at(`parameters.${name}`))
      : this.rangeOf(name, name === 'x0' ? START : undefined);
    const number = (formula: string): number => {
      if (freeSymbols(formula).length > 0)
        throw new DefinitionError({
          where: this.at(`parameters.${name}`),
          expected: 'numbers: the function is chosen before anything else',
          received: shown(this.rules[name]),
          advice: "What it depends on may be a condition: when: '...'.",
        });
      return compile(formula, floatField)({}) as unknown as number;
    };
    if (rule.kind === 'formula') return choice(number(rule.formula));
    if (rule.kind === 'choice') return choice(...rule.values);
    const [low, high] = [endValue(rule.low, number), endValue(rule.high, number)];
    if (rule.whole) return integer(low, high);
    return between(low, high, rule.open);
  }
}

/** A tree with what names of `where` stand for in their place. One that speaks of itself stays a letter there. */
function inFull(
  tree: Tree,
  short: Readonly<Record<string, string>>,
  at: (field: string) => string,
  numbers: ReadonlySet<string>,
): Tree {
  return replaced(tree, ({ is, name = '', mark, index }) => {
    if (is !== 'name' || mark || index || !Object.hasOwn(short, name)) return undefined;
    const { [name]: meaning, ...others } = short;
    return inFull(read(meaning, { where: at(`where.${name}`), numbers }), others, at, numbers);
  });
}

/** The function of a method that asks for none: x+ = (3*x - x^3)/2. */
const NONE = '0*x';
/** Points at which a least value is put to the test. */
const LOOKS = 40;
/** What a value of a function may be off by. */
const ROUNDING = 1e-12;
