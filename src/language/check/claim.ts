import { DefinitionError } from '../../common/errors.js';
import { everyRun, type Quantifier, type Relation } from '../../simulation/theorem.js';
import { textOf } from '../print/printer.js';
import { read } from '../syntax/parser.js';
import { parts, type Tree } from '../syntax/tree.js';
import { freeSymbols } from './formula.js';

/** What the text of a claim says: both sides, where it speaks, and how often it holds. */
export interface ClaimParts {
  readonly left: string;
  readonly is: Relation;
  readonly right: string;
  readonly when?: string;
  readonly quantifier: Quantifier;
}

const FORMS =
  "'gap <= ...', 'E[gap] <= ...', 'P[gap <= ...] >= 1 - delta', 'P[for all Q: ...] >= 1 - delta', 'gap -> ...'";

function refuse(where: string, expected: string, received: string): never {
  throw new DefinitionError({ where, expected, received: `"${received}"` });
}

/**
 * Reads a claim as a paper writes it. ' when ' starts the condition.
 *
 * @throws DefinitionError or FormulaError that names the place in the theorem
 */
export function claimOf(text: string, where: string): ClaimParts {
  const [statement, when] = split(text);
  const said = { ...statementOf(statement, where), when };
  // A formula that is none names the field it stands in.
  for (const formula of [said.left, said.right, when ?? '1']) freeSymbols(formula, where);
  return said;
}

function statementOf(text: string, where: string): ClaimParts {
  const tree = read(text, { where });
  const part = ({ from, to }: Tree): string => text.slice(from, to);
  const { is, args } = tree;
  const [left, right] = args;
  if (is === '->') return { left: part(left), is: '=', right: part(right), quantifier: { kind: 'limit' } };
  if (!isRelation(is)) refuse(where, `a claim such as ${FORMS}`, text);
  if (left.is === 'P') {
    const simultaneous = left.args[0].is === 'every';
    const [inside] = simultaneous ? left.args[0].args : left.args;
    // P[gap > c] <= delta says the same as P[gap <= c] >= 1 - delta.
    const holding = is === '<=' ? OTHERWISE[inside.is] : inside.is;
    if (!['<=', '>='].includes(is) || holding === undefined || !isRelation(holding))
      refuse(where, "'P[gap <= ...] >= 1 - delta', 'P[gap <= ...] >= 0.9' or 'P[gap > ...] <= delta'", text);
    const [a, b] = inside.args;
    const delta = is === '<=' ? part(right) : failure(right, part);
    if (!(Number(delta) > 0 && Number(delta) < 1) && !Number.isNaN(Number(delta)))
      refuse(where, 'a probability between 0 and 1', text);
    const over = simultaneous ? left.args[0].index?.[0].name : undefined;
    const quantifier = {
      kind: 'with-probability',
      delta,
      simultaneous,
      ...(over && over !== 'k' && { over }),
    } as const;
    return { left: part(a), is: holding as Relation, right: part(b), quantifier };
  }
  if (left.is !== 'E') return { left: part(left), is: is as Relation, right: part(right), quantifier: everyRun };
  const quantifier = { kind: 'in-expectation', ...(hasMean(right) && { isOfBothSides: true }) } as const;
  return { left: part(left.args[0]), is: is as Relation, right: withinMean(part(right), where), quantifier };
}

const hasMean = (tree: Tree): boolean => parts(tree).some(({ is }) => is === 'E');

/** What a right side is the mean of: c*V + s of c*E[V] + s. */
function withinMean(text: string, where: string): string {
  const inside = (tree: Tree): Tree => {
    const { is, args } = tree;
    if (!hasMean(tree)) return tree;
    if (is === 'E') return args[0];
    const isLinear =
      /^([-+]|negative)$/.test(is) || (is === '*' && !args.every(hasMean)) || (is === '/' && !hasMean(args[1]));
    if (!isLinear) refuse(where, 'a sum of multiples of means, such as c*E[V] + s', text);
    return { ...tree, args: args.map(inside) };
  };
  const tree = read(text, { where });
  return hasMean(tree) ? textOf(inside(tree)) : text;
}

const isRelation = (is: string): boolean => ['<=', '>=', '=', '<=>'].includes(is);

/** What holds where a strict comparison does not. */
const OTHERWISE: Readonly<Record<string, Relation | undefined>> = { '>': '<=', '<': '>=' };

/** 1 minus a probability: delta of 1 - delta, 0.1 of 0.9. */
function failure(likely: Tree, part: (tree: Tree) => string): string {
  const { is, args, name } = likely;
  if (is === 'number') return String(Number((1 - Number(name)).toPrecision(DIGITS)));
  return is === '-' && args[0].name === '1' ? part(args[1]) : `1 - (${part(likely)})`;
}

/** Fewer than a difference is off by. */
const DIGITS = 12;

function split(text: string): [statement: string, when?: string] {
  const at = ` ${text}`.indexOf(' when ');
  return at < 0 ? [text.trim()] : [text.slice(0, at).trim(), text.slice(at + 5).trim()];
}

/** A claim about the exact worst case over all functions, at the best value of a parameter: 'min[c] sup[gap] >= 1.03*G*D'. */
export function extremalOf(
  text: string,
  where: string,
): Pick<ClaimParts, 'left' | 'is' | 'right'> & { text: string; best?: string } {
  const form = /^(?:min\[(\w+)\] )?sup\[(.*?)\] (.*)$/;
  const [, best, left, rest] = form.exec(text) ?? refuse(where, "'min[c] sup[gap] <= ...'", text);
  const { quantifier: _, ...said } = statementOf(`${left} ${rest}`, where);
  return { text, best, ...said };
}

/** A wrong variant: a whole claim, or only what differs, a right side or a condition. */
export function variantOf(text: string, claim: ClaimParts, where: string): Partial<ClaimParts> {
  const [statement, when] = split(text);
  const { is } = statement ? read(statement, { where }) : { is: undefined };
  const isWhole = claim.is === '<=>' ? is === '<=>' : is !== undefined && (isRelation(is) || is === '->');
  if (isWhole) return { when: claim.when, ...defined(claimOf(text, where)) };
  const right = statement && claim.quantifier.kind === 'in-expectation' ? withinMean(statement, where) : statement;
  for (const formula of [right || '1', when ?? '1']) freeSymbols(formula, where);
  return defined({ right: right || undefined, when });
}

/**
 * Adds to an expectation what bounds its left side.
 *
 * @param said  a bound, by the names that the engine knows
 */
export function givenOf(
  text: string,
  quantifier: Quantifier,
  where: string,
  said: (bound: string) => string,
): Quantifier {
  const [, of, bound] = /^(E\[.*\^2\]|Var\[.*\]) <= (.*)$/.exec(text) ?? [];
  if (of) return { ...quantifier, [of.startsWith('E') ? 'secondMoment' : 'variance']: said(bound) } as Quantifier;
  const [, low, high] =
    /^(.*) <= .* <= (.*)$/.exec(text) ?? refuse(where, "'E[x^2] <= ...', 'Var[x] <= ...' or 'a <= x <= b'", text);
  return { ...quantifier, range: [said(low), said(high)] } as Quantifier;
}

/** Without the fields that are undefined, which would hide others when spread. */
export function defined<T extends object>(fields: T): T {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as T;
}
