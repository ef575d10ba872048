import { DefinitionError } from '../../common/errors.js';
import { type Method, method } from '../../simulation/method.js';
import { latexOfLines } from '../print/latex.js';
import { textOf } from '../print/printer.js';
import { made, number } from '../syntax/astBuilders.js';
import { readLines } from '../syntax/lines.js';
import { read } from '../syntax/parser.js';
import { isPoint, type Line, parts, type Tree } from '../syntax/tree.js';
import type { Rules, TheoremSpec } from './theoremSpec.js';

type Setting = Extract<Line, { is: 'set' }>;

const isRate = (line: Line): line is Setting => line.is === 'set' && /'$/.test(line.what.name!);

/**
 * A theorem about a flow, x' = -∇f(x), as one about every point of it: V' in its claims is how fast V changes there. Other
 * theorems stay as they are.
 *
 * @throws DefinitionError for what has no derivative in terms of gradients
 */
export function alongFlow(text: TheoremSpec<Rules>, where: string): TheoremSpec<Rules> {
  const lines = [text.method ?? []].flat();
  if (!lines.every((line) => typeof line === 'string') || !lines.some((line) => line.includes("'"))) return text;
  const all = readLines(lines as string[], { where: `${where}, method` });
  const rates = new Map(all.filter(isRate).map(({ what, value }) => [what.name!.slice(0, -1), value]));
  if (rates.size === 0) return text;
  const refuse = (received: string): never => {
    throw new DefinitionError({
      where,
      expected: "lines that say how fast things change, such as x' = -∇f(x)",
      received,
    });
  };
  if (!all.every(isRate) || !rates.has('x')) refuse(`"${lines.join(', ')}"`);
  const said = (formula: string): string =>
    formula.replace(/\b([A-Za-z]\w*)'/g, (_, name: string) => {
      const meaning = text.where?.[name];
      if (typeof meaning !== 'string' && !rates.has(name)) refuse(`"${name}'", and nothing that says what ${name} is`);
      const tree = rates.get(name) ?? rateOf(read(meaning as string, { where }), rates, where);
      return `(${textOf(tree)})`;
    });
  const keys = <T>(held: Readonly<Record<string, T>>): Readonly<Record<string, T>> =>
    Object.fromEntries(Object.entries(held).map(([name, one]) => [said(name), one]));
  const others = [...rates.keys()].filter((name) => name !== 'x');
  const still = method({
    title: lines.join(', '),
    steps: [
      ...(others.length > 0 ? [`any ${others.map((name) => `${name}0`).join(', ')}`] : []),
      ...[...rates.keys()].map((name) => `${name}+ = ${name}`),
    ],
  });
  const flow: Method = Object.create(still, { latex: { value: latexOfLines(all) }, lines: { value: still.lines } });
  const { claim, claims, mutants } = text;
  return {
    ...text,
    method: flow,
    ...(claim && { claim: said(claim) }),
    ...(mutants && { mutants: keys(mutants) }),
    ...(claims && {
      claims: Object.fromEntries(
        Object.entries(claims).map(([name, one]) => [
          name,
          { ...one, claim: said(one.claim), ...(one.mutants && { mutants: keys(one.mutants) }) },
        ]),
      ),
    }),
  };
}

const ZERO = number(0);
const isZero = ({ is, name }: Tree): boolean => is === 'number' && Number(name) === 0;
const plus = (a: Tree, b: Tree, sign: '+' | '-' = '+'): Tree =>
  isZero(b) ? a : !isZero(a) ? made(sign, a, b) : sign === '+' ? b : made('negative', b);
const isOne = ({ is, name }: Tree): boolean => is === 'number' && Number(name) === 1;
const times = (a: Tree, b: Tree): Tree =>
  isZero(a) || isZero(b) ? ZERO : isOne(a) ? b : isOne(b) ? a : made('*', a, b);
const inner = (a: Tree, b: Tree): Tree => (isZero(a) || isZero(b) ? ZERO : made('inner', a, b));

/** How fast a quantity changes where its names change at given rates, and the time t at rate 1. */
function rateOf(tree: Tree, rates: ReadonlyMap<string, Tree>, where: string): Tree {
  const { is, args, name = '', mark } = tree;
  const [a, b] = args;
  const of = (one: Tree): Tree => rateOf(one, rates, where);
  const isChanging = (one: Tree): boolean =>
    one.is === 'name' && !one.mark && (one.name === 't' || rates.has(one.name!));
  if (!parts(tree).some(isChanging)) return ZERO;
  switch (is) {
    case 'name':
      return mark ? ZERO : (rates.get(name) ?? number(1));
    case '+':
    case '-':
      return plus(of(a), of(b), is);
    case 'negative':
      return made('negative', of(a));
    case '*':
      return plus(times(of(a), b), times(a, of(b)));
    case '/':
      if (isZero(of(b))) return made('/', of(a), b);
      return plus(made('/', of(a), b), made('/', times(a, of(b)), made('^', b, number(2))), '-');
    case 'inner':
      return plus(inner(of(a), b), inner(a, of(b)));
    case '^':
      if (a.is === 'length' && b.name === '2') return times(number(2), inner(a.args[0], of(a.args[0])));
      if (b.is === 'number') return times(times(b, made('^', a, number(Number(b.name) - 1))), of(a));
      break;
    case 'call':
      if (args.length === 1 && parts(a).some(({ is, name = '' }) => is === 'name' && isPoint(name)))
        return inner({ ...tree, is: 'gradient' }, of(a));
      break;
  }
  throw new DefinitionError({
    where,
    expected: 'sums and products of values, squared lengths and inner products',
    received: `"${textOf(tree)}", whose rate is not known from gradients`,
  });
}
