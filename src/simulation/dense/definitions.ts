import { DefinitionError } from '../../common/errors.js';
import { textOf } from '../../language/print/printer.js';
import { number } from '../../language/syntax/astBuilders.js';
import { read } from '../../language/syntax/parser.js';
import { parts, replaced, type Tree } from '../../language/syntax/tree.js';
import { type DrawnLaw, lawOf } from './distributions.js';

/** One entry of `where`: x_{t+1} = x_t - eta*A*x_t, x_0 = z, L(w) = |X*w - y|^2/2, or xi_t ~ normal^d. */
export interface DataLine {
  readonly what: Tree;
  readonly is: Tree | DrawnLaw;
  /** How the right side was written, and where. */
  readonly text: string;
  readonly where: string;
}

/** One place below a letter, in the line that tells it for every value. */
export interface RunningIndex {
  readonly name: string;
  /** 1 of t + 1 */
  readonly shift: number;
  /** n of i <= n */
  readonly end?: string;
}

/** What a letter stands for. */
export interface DefinedLetter {
  readonly indices: readonly RunningIndex[];
  /** Of a function: w of L(w). */
  readonly parameters?: readonly string[];
  readonly rule: DataLine;
  /** Lines that have a number in some places, and go before the rule there. */
  readonly cases: readonly DataLine[];
}

export const isDrawn = (is: DataLine['is']): is is DrawnLaw => 'draw' in is;

/** A name with its star, or the 0 of a start. */
export const fullName = ({ name = '', mark }: Tree): string => `${name}${mark ?? ''}`;

/** Whether it is a letter alone: i, but neither i* nor i_t. */
export const isBare = ({ is, mark, index }: Tree): boolean => is === 'name' && !mark && !index;

/** The letter of a key: x of x_{t+1}, L of L(w). */
const letterIn = (key: string): string => key.split(/[_(]/)[0].trim();
/** Whether all that stands below it are numbers: x_0. */
const isCase = (key: string): boolean => /^[^_(]+_\{?\d+(, ?\d+)*\}?$/.test(key);

/** Names of the parameters, of those with entries, and of those that are whole numbers. */
type GivenNames = Readonly<Record<'names' | 'tables' | 'sizes', readonly string[]>>;

/** The letters that `where` makes of others, in a theorem about data. */
export class Definitions {
  readonly all = new Map<string, DefinedLetter>();
  /** Names of everything that is given or defined. */
  readonly letters: ReadonlySet<string>;
  /** Those that may have entries. */
  private readonly tables: ReadonlySet<string>;

  /** @param at  where a field stands, for errors */
  constructor(where: Readonly<Record<string, string>>, given: GivenNames, at: (field: string) => string) {
    const keys = Object.keys(where);
    const made = keys.filter((key) => !isCase(key)).map(letterIn);
    // Without a rule for every index, L_1 is a letter of its own.
    const isRuled = (key: string): boolean =>
      keys.some((one) => /_/.test(one) && !isCase(one) && letterIn(one) === letterIn(key));
    const apart = keys.filter((key) => isCase(key) && !isRuled(key)).map((key) => key.replace(/[_{}]/g, ''));
    this.letters = new Set([...given.names, ...made, ...apart]);
    this.tables = new Set([...given.tables, ...made, 'I']);
    const lines = keys.map((key): DataLine => {
      const [text, field] = [where[key], at(`where.${key}`)];
      const what = this.read(key, field);
      return {
        what,
        text,
        where: field,
        is: lawOf(text, given.sizes, field) ?? this.read(text, field, namesOf(what.args)),
      };
    });
    const isRule = ({ what }: DataLine): boolean => !what.index?.some(({ is }) => is === 'number');
    for (const line of lines.filter(isRule)) this.rule(line, given);
    for (const line of lines.filter((one) => !isRule(one))) this.case(line);
  }

  /**
   * A text about these letters. z1 is z_1, unless it is a letter of its own.
   *
   * @param own  parameters of the function that it tells
   */
  read(text: string, where: string, own: readonly string[] = []): Tree {
    const [numbers, tables] = [this.letters, this.tables].map((all) =>
      own.length > 0 ? new Set([...all, ...own]) : all,
    );
    return replaced(read(text, { where, numbers, tables }), (part) => {
      const [, name = '', digits] = (part.is === 'name' && /^(.*?)(\d+)$/.exec(part.name!)) || [];
      if (!tables.has(name) || numbers.has(part.name!) || part.mark) return undefined;
      const first = { ...part, ...number(Number(digits)), index: undefined };
      return { ...part, name, index: [first, ...(part.index ?? [])] };
    });
  }

  /** Names that a text speaks of, and all that these are made of. */
  behind(tree: Tree, found = new Set<string>()): ReadonlySet<string> {
    for (const name of parts(tree).map(fullName)) {
      if (found.has(name)) continue;
      found.add(name);
      const defined = this.all.get(name);
      for (const { is } of defined ? [defined.rule, ...defined.cases] : []) if (!isDrawn(is)) this.behind(is, found);
    }
    return found;
  }

  private rule(rule: DataLine, given: GivenNames): void {
    const { is, args, index = [] } = rule.what;
    const name = fullName(rule.what);
    const isFunction = is === 'call' && args.every((one) => one.is === 'name' && !one.index) && !isDrawn(rule.is);
    if (!isFunction && is !== 'name') refuse(rule, 'a letter, as p or p_i, or a function, as L(w)');
    if (this.all.has(name) || given.names.includes(name))
      refuse(rule, 'a new letter', `Tell cases in one formula: ${name}_i: '1 if i = 0 else ...'.`);
    const indices = index.map((one) => runningOf(one) ?? refuse(rule, 'indices such as i, t + 1 or i <= n'));
    if (indices.some(({ end = '1' }) => !given.sizes.includes(end) && !/^[1-9]\d*$/.test(end)))
      refuse(rule, "indices that run up to a number, or to a parameter such as n: '1..4'");
    const own = [...indices.map((one) => one.name), ...namesOf(args)];
    if (new Set(own).size < own.length)
      refuse(rule, 'indices and parameters that differ', "A diagonal is D_ij: 'y_i if i = j else 0', or diag(y).");
    this.all.set(name, { indices, ...(isFunction && { parameters: namesOf(args) }), rule, cases: [] });
  }

  private case(line: DataLine): void {
    const { name = '', index = [] } = line.what;
    const defined = this.all.get(name);
    const fits = (one: Tree, i: number): boolean => one.is === 'number' || one.name === defined?.indices[i].name;
    if (!defined || defined.parameters || index.length !== defined.indices.length || !index.every(fits))
      refuse(line, 'an entry of a letter that has a rule with the same indices, as p_0 beside p_i');
    if (defined.cases.some(({ what }) => textOf(what) === textOf(line.what)))
      refuse(line, 'an entry that is told once', 'To tell it in another way, spell it as it was spelled first.');
    this.all.set(name, { ...defined, cases: [...defined.cases, line] });
  }
}

const namesOf = (trees: readonly Tree[]): string[] => trees.map(({ name = '' }) => name);

function runningOf({ is, name, args: [a, b] }: Tree): RunningIndex | undefined {
  if (is === 'name') return { name: name!, shift: 0 };
  if (a?.is !== 'name') return undefined;
  if (is === '+' && b.is === 'number') return { name: a.name!, shift: Number(b.name) };
  return is === '<=' && /^(name|number)$/.test(b.is) ? { name: a.name!, shift: 0, end: b.name } : undefined;
}

function refuse({ where }: DataLine, expected: string, advice?: string): never {
  throw new DefinitionError({ where, expected, received: `"${where.split('where.').at(-1)}"`, advice });
}
