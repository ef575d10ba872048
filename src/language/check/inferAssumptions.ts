import { DefinitionError } from '../../common/errors.js';
import * as measures from '../../library/measures/index.generated.js';
import * as methods from '../../library/methods/index.generated.js';
import { requirement } from '../../problems/assumption.js';
import { everyLine, namedIn, partsIn, proximalStep } from '../../simulation/compile/nameResolution.js';
import type { Method } from '../../simulation/method.js';
import { readLines } from '../syntax/lines.js';
import { read } from '../syntax/parser.js';
import { type Line, parts } from '../syntax/tree.js';
import { freeSymbols } from './formula.js';
import { renameIterate } from './iterateName.js';
import { namedAsked } from './placeholders.js';
import { letters } from './symbolTable.js';
import type { AssumptionText, TheoremSpec } from './theoremSpec.js';

/** A theorem as one line says it, to a program or to a page: about one method, with one claim. */
export interface InlineSpec {
  readonly title?: string;
  readonly assumes?: readonly string[];
  /** Lines such as 'x+ = x - eta*∇f(x)', or the name of a method of the library. */
  readonly method: string;
  readonly parameters?: Readonly<Record<string, string>>;
  readonly claim: string;
}

/** The same with what was left out. */
export interface CompletedTheorem {
  /** What `theorem` takes. */
  readonly text: TheoremSpec<Readonly<Record<string, string>>>;
  /** The file that says it. */
  readonly file: string;
  /** What nobody said, as it stands in the file: 'minimizer', 'eta: (0, 1/L]'. */
  readonly supposed: readonly string[];
}

/** What a letter of the handbook is a constant of. */
const CONSTANTS = { L: 'smooth(L)', mu: 'strongly-convex(mu)', G: 'lipschitz(G)' } as const;
/** Where parameters are taken from that are only letters. */
const RANGES: Readonly<Record<string, string>> = {
  eta: '(0, 1/L]',
  ...Object.fromEntries(['beta', 'beta1', 'beta2', 'theta'].map((letter) => [letter, '[0, 1)'])),
};
/** Letters that every theorem about a method knows. */
const COMMON = ['k', 'T', 'd', 'D', 'Delta'];

/**
 * Completes a theorem that is said in one line: a minimizer where something is measured from it, the constants behind L, mu
 * and G, and the usual range of a step size or a momentum.
 *
 * @param values  of letters, for those that have no usual range
 * @throws FormulaError or DefinitionError for a text that is none, and for a letter of which nothing is known
 */
export function completed(
  { title, assumes = [], ...said }: InlineSpec,
  values: Readonly<Record<string, number | '?'>> = {},
): CompletedTheorem {
  const spec = { claim: said.claim, ...namedAsked(said.method, said.parameters) };
  const { method, parameters, claim } = renameIterate(spec) as Required<InlineSpec>;
  const leaf = namedMethod(method);
  const open = lettersOf(method);
  const given = new Set([...COMMON, ...Object.keys(parameters), ...constantsOf(assumes)]);
  const constantNames = [...COMMON, ...Object.keys(CONSTANTS), ...constantsOf(assumes)];
  const steps = stepSizes(method).filter((letter) => !constantNames.includes(letter));
  const ranges = Object.fromEntries(
    open.flatMap((letter) =>
      given.has(letter) || letter in CONSTANTS
        ? []
        : [[letter, rangeOf(steps.includes(letter) ? 'eta' : letter, values[letter])]],
    ),
  );
  const symbols = Object.fromEntries(steps.flatMap((letter) => (letter === 'eta' ? [] : [[letter, letters.eta]])));
  const chosen = { ...ranges, ...parameters };
  const spokenIn = parts(read(claim, { where: 'claim', numbers: new Set(Object.keys(chosen)) }));
  const ends = Object.values(chosen).flatMap((rule) => rule.match(/[A-Za-z]\w*/g) ?? []);
  const spoken = new Set([...spokenIn.flatMap(({ is, name }) => (is === 'name' ? name! : [])), ...open, ...ends]);
  const constants = Object.entries(CONSTANTS).flatMap(([letter, property]) =>
    spoken.has(letter) && !given.has(letter) ? [property] : [],
  );
  const setting = [...assumes, ...requiredSetting(leaf?.lines ?? (leaf ? [] : readLines(method)))];
  if (setting.includes('online-losses') && (constants.length > 0 || assumes.includes('convex')))
    throw new DefinitionError({
      where: 'assumptions',
      expected: 'assumptions on the losses of an online method',
      received: [...assumes, ...constants].join(', '),
      advice:
        'The losses are convex. Assume bounded-set(diam) and lipschitz-losses(G), and give the step size, such as eta=diam/G.',
    });
  const usesMinimizer = spokenIn.some(({ mark }) => mark === '*') || [...spoken].some(isFromMinimizer);
  const definesMinimizer = setting.some((one) => DEFINE_MINIMIZER.includes(one));
  const added = [
    ...new Set([...setting, ...constants, ...(usesMinimizer && !definesMinimizer ? ['minimizer'] : [])]),
  ].filter((one) => !assumes.includes(one) && !(one === 'composite' && setting.includes('constrained')));
  const all = [...assumes, ...added];
  return {
    text: {
      title,
      assumes: all as AssumptionText[],
      method: leaf ?? method,
      parameters: chosen,
      symbols,
      claim,
    },
    file: fileOf({ title, assumes: all, method, parameters: chosen, symbols, claim }),
    supposed: [...added, ...Object.entries(ranges).map(([letter, range]) => `${letter}: ${range}`)],
  };
}

/** Assumptions that say what x* is. */
const DEFINE_MINIMIZER = [
  'minimizer',
  'composite',
  'constrained',
  'splittable',
  'online-losses',
  'zero',
  'fixed-point',
];

/** Returns the assumptions that provide the projection, proximal step or linear minimization oracle that a method calls. */
function requiredSetting(lines: readonly Line[]): string[] {
  const nodes = everyLine(lines).flatMap(partsIn);
  if (nodes.some(({ is, name }) => is === 'gradient' && name === 'l')) return ['online-losses'];
  return nodes.flatMap(({ is, name, args }) => {
    if (is !== 'call') return [];
    if (name === 'proj') return ['constrained'];
    if (name === 'lmo') return ['constrained', 'linearly-minimizable'];
    const target = name === 'prox' ? proximalStep(args[0]).of : undefined;
    if (target?.name === 'h') return ['composite'];
    return target?.name === 'f' && !target.index ? ['proximable'] : [];
  });
}

/** Names of the library's methods. */
export const methodNames = (): string[] =>
  Object.entries(methods).flatMap(([name, one]) => (Object.hasOwn(one, 'init') ? [name] : []));

const namedMethod = (name: string): Method | undefined =>
  methodNames().includes(name) ? (methods as unknown as Readonly<Record<string, Method>>)[name] : undefined;

/** Letters that a method leaves to the theorem. */
function lettersOf(method: string): string[] {
  const parameters = namedMethod(method)?.parameters;
  if (!parameters) return [...namedIn(readLines(method, { where: `method ${method}` })).open];
  return Object.values(parameters).flatMap(([, formula]) => freeSymbols(formula));
}

/** Open letters that a gradient is multiplied by: papers write alpha, gamma or t for eta. */
export function stepSizes(method: string): string[] {
  if (namedMethod(method)) return ['eta'];
  const open = lettersOf(method);
  return readLines(method)
    .flatMap((line) => (line.is === 'set' ? parts(line.value) : []))
    .flatMap(({ is, args: [a, b] }) => {
      const isGradient = is === '*' && (b.is === 'gradient' || (b.is === 'call' && b.name === 'g'));
      return isGradient && open.includes(a.name!) ? [a.name!] : [];
    });
}

const constantsOf = (assumes: readonly string[]): string[] => assumes.flatMap((one) => requirement(one).symbols);

function rangeOf(letter: string, value?: number | '?'): string {
  if (Object.hasOwn(RANGES, letter)) return RANGES[letter];
  if (typeof value === 'number') return String(value);
  throw new DefinitionError({
    where: 'method',
    expected: `a value or a range of ${letter}`,
    received: 'only the letter',
    advice: `Give one, such as ${letter} = 1/2 or (0, 1].`,
  });
}

/** Whether a short name speaks of x* or f*. */
const isFromMinimizer = (symbol: string): boolean =>
  ['D', 'Delta'].includes(symbol) ||
  Object.values(measures).some((one) => symbol.replace(/(Prev|0)$/, '') === one.symbol && one.latex.includes('\\star'));

/** Lines of a text each by itself, as a theorem file has them. */
const linesOf = (method: string): string | string[] => {
  const lines = method.split('\n').flatMap((line) => line.trim() || []);
  return lines.length === 1 ? lines[0] : lines;
};

const quoted = (text: string): string => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
const listed = (texts: string | readonly string[]): string =>
  typeof texts === 'string' ? quoted(texts) : `[${texts.map(quoted).join(', ')}]`;

function fileOf({
  title,
  assumes = [],
  method,
  parameters,
  symbols,
  claim,
}: InlineSpec & Pick<TheoremSpec<object>, 'symbols'>): string {
  const name = namedMethod(method) && method;
  const record = (field: string, entries: object = {}): string[] => {
    const texts = Object.entries(entries).map(([key, text]) => `${key}: ${quoted(text)}`);
    return texts.length > 0 ? [`  ${field}: { ${texts.join(', ')} },`] : [];
  };
  return [
    "import { theorem } from 'boundlab';",
    ...(name ? [`import { ${name} } from 'boundlab/methods';`] : []),
    '',
    'export default theorem({',
    ...(title ? [`  title: ${quoted(title)},`] : []),
    `  assumes: ${listed(assumes)},`,
    `  method: ${name ?? listed(linesOf(method))},`,
    ...record('parameters', parameters),
    ...record('symbols', symbols),
    `  claim: ${quoted(claim)},`,
    '});',
    '',
  ].join('\n');
}
