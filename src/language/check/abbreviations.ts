import { DefinitionError } from '../../common/errors.js';
import * as library from '../../library/measures/index.generated.js';
import { atNow, isOverSteps, stepLetterOf } from '../../simulation/compile/aggregates.js';
import { withoutPenalty } from '../../simulation/measure.js';
import { meaningOf } from '../print/meanings.js';
import { textOf } from '../print/printer.js';
import { read } from '../syntax/parser.js';
import { type Unread, unread } from '../syntax/syntaxError.js';
import { BIG, COMPARISONS, FUNCTIONS, isPoint, parts, replaced, shape, type Tree } from '../syntax/tree.js';
import { expectLowerLimit, indexName, usesName } from './ambiguity.js';
import { atStep } from './atStep.js';
import { divergenceIn } from './convexFunctions.js';
import { isOfRun, isOfStart, type OfCoordinates } from './coordinateMeasure.js';
import { isOwnFunction } from './derivedSymbol.js';
import { functions } from './functions.js';
import { kindsIn } from './kinds.js';

/** What has a letter of its own at the start, and other ways in which papers write words of the library. */
const OTHERS = {
  'f(x0) - f*': 'Delta',
  '|x0 - x*|': 'D',
  '|x0 - x*|^2': 'D^2',
  'f(xbar) - f*': 'avgGap',
  'mean_{j<k} f(x_j) - f*': 'meanGap',
  '1/k*sum_{j<k} f(x_j) - f*': 'meanGap',
  'min_{j<k} f(x_j) - f*': 'bestGap',
};

let known: ReadonlyMap<string, Tree> | undefined;

/** Short names by what they stand for: those of the library's measures now, a step before and at the start. */
function names(): ReadonlyMap<string, Tree> {
  if (known) return known;
  const measures = Object.values(library).flatMap((one) => {
    const whole = one.is ? read(one.is) : meaningOf(one.latex);
    // A letter alone says nothing of what it stands for, nor does its length.
    if ((whole.is === 'length' ? whole.args[0] : whole).is === 'name') return [];
    return [...new Set([withoutPenalty(whole), whole])].flatMap((said) => [
      [shape(said), one.symbol],
      [shape(atStep(said, 'k', -1)), `${one.symbol}Prev`],
      [shape(atStep(said, '0')), `${one.symbol}0`],
    ]);
  });
  const others = Object.entries(OTHERS).map(([text, name]) => [shape(read(text)), name]);
  return (known = new Map([...measures, ...others].map(([said, name]) => [said, read(name)])));
}

/** f(x*) is f*, E[f(x)] - f* is E[f(x) - f*], and |x* - x| is |x - x*|. */
function usual(part: Tree): Tree | undefined {
  const { is, args, name, index } = part;
  const [of] = args;
  if (is === 'call' && name === 'f' && !index && of.name === 'x' && of.mark === '*')
    return { ...part, is: 'name', args: [], mark: '*' };
  if (is === '-' && of.is === 'E' && args[1].name === 'f' && args[1].mark === '*')
    return { ...of, args: [{ ...part, args: [of.args[0], args[1]] }] };
  const isTurned = is === 'length' && of.is === '-' && of.args[0].mark === '*' && of.args[1].mark !== '*';
  return isTurned ? { ...part, args: [{ ...of, args: [of.args[1], of.args[0]] }] } : undefined;
}

const COMPOSITE_GAP = 'Here f* is the minimum of f + h: write gap, f(x) + h(x) - f* or f(x) + h(x) - f(x*) - h(x*).';

const calls = (tree: Tree, name: string): boolean =>
  parts(tree).some((part) => part.is === 'call' && part.name === name && !part.index);

/** In a composite problem f* is f(x*) + h(x*), and f(x*) alone has no name. */
function withOptimalValue(tree: Tree, refuse: Unread): Tree {
  const [f, h] = ['f(x*)', 'h(x*)'].map((text) => shape(read(text)));
  const isPair = (a: Tree, b: Tree): boolean => [f, h].every((one) => shape(a) === one || shape(b) === one);
  const joined = replaced(tree, (part) => {
    const [a, b] = part.args;
    const optimum: Tree = { is: 'name', name: 'f', mark: '*', args: [], from: part.from, to: part.to };
    if (part.is === '+' && isPair(a, b)) return optimum;
    const isChain = (part.is === '+' || part.is === '-') && a.is === part.is && isPair(a.args[1], b);
    return isChain ? { ...part, args: [a.args[0], optimum] } : undefined;
  });
  const alone = parts(joined).find((part) => shape(part) === f);
  return alone ? refuse('f(x*) next to h(x*)', alone, COMPOSITE_GAP) : joined;
}

/** What formulas of numbers are written in; f(x) is about a vector. */
const isPlain = (text: string): boolean =>
  /^[A-Za-z\d\s.+*/^()<>=!,:[\]?-]*$/.test(text) &&
  !/\bx\^T|[a-zA-Z]\*(\s*([)<>=]|$)|\s[-+])|\w[+-](\s*([)\]<>=*/^,]|$)|\s[-+]\s)|(^|[-+*/(=])\s*<(?!=)/.test(text) &&
  [...text.matchAll(/\b([a-zA-Z]\w*)\(/g)].every(([, name]) => Object.hasOwn(functions, name));

/** What a theorem knows beside the library. */
export interface Speaker {
  /** Letters that are numbers. */
  readonly numbers: ReadonlySet<string>;
  /** Those of them that the text gives a value. */
  readonly valued: ReadonlySet<string>;
  /** The name of a quantity that has no short one: |z - x*|^2. */
  readonly nameOf: (quantity: Tree) => string;
  /** Whether a name is one of what changes from step to step. */
  readonly isMeasured: (name: string) => boolean;
  /** Whether it is a vector of the method's lines. */
  readonly isVector: (name: string) => boolean;
  /** Whether it is that, or a number that they find within a step. */
  readonly isOfLines: (name: string) => boolean;
  /** What a name of a quantity says: |x - x*| of dist. */
  readonly meaningOf: (name: string) => Tree | undefined;
  /** Short forms that speak of the next step, as they were written: what they stand in is about that step, too. */
  readonly ahead: ReadonlyMap<string, Tree>;
  /** Whether the theorem gives a name another meaning than the library does. */
  readonly isRedefined: (name: string) => boolean;
  /** Whether the objective is f + h. */
  readonly isComposite: boolean;
  /** Where quantities are read coordinate by coordinate: x may be a number then. */
  readonly coordinates?: OfCoordinates;
}

/**
 * A claim, a condition or a formula as the engine knows it: 'f(x) - f* <= L‖x_0 - x*‖²/(2k)' is 'gap <= L*D^2/(2*k)'.
 *
 * @param beside  a claim that the text stands for a part of, and so counts steps as that does
 * @throws FormulaError where a text is none, or joins vectors with numbers
 */
export function abbreviated(written: string, where: string, speaker: Speaker, beside?: string): string {
  const text = withVariances(written);
  const { numbers, nameOf, isMeasured, coordinates } = speaker;
  const isPart = beside !== undefined && aheadIn(beside, where, speaker) !== undefined;
  if (!coordinates && !isPart && !mayBeAhead(text, speaker)) return text;
  const [, when = '', formula] = /^(\s*when )?(.*)$/s.exec(text)!;
  const said = withWordsAtSteps(inFull(formula, where, speaker), speaker);
  const isAhead = beside !== undefined && (when !== '' || !isWholeClaim(said)) ? isPart : speaksOfNext(said);
  if (speaksOfNext(said) && !isAhead)
    throw new DefinitionError({
      where,
      expected: `a part of "${beside}", which does not speak of the next step`,
      received: `"${written}"`,
      advice: 'Write the whole claim.',
    });
  const refuse = unread(formula, where);
  const tree = plainly(isAhead ? oneStepBack(said, speaker, refuse) : said, isMeasured);
  if (coordinates) for (const part of parts(tree)) expectLowerLimit(part, refuse);
  else kindsIn(tree, numbers, refuse);
  const fixed = (part: Tree): Tree =>
    isOfStart(part, coordinates!) ? named(part, nameOf) : isOfF(part) ? part : { ...part, args: part.args.map(fixed) };
  expectNoCapture(tree, speaker, refuse);
  const whole = speaker.isComposite ? withOptimalValue(tree, refuse) : tree;
  const known = shortened(replaced(coordinates ? fixed(whole) : whole, usual), speaker, refuse);
  const short = coordinates ? byCoordinates(known, nameOf, coordinates) : quantified(known, speaker);
  return `${when}${textOf(replaced(short, ({ isDot, ...part }) => (isDot ? part : undefined)))}`;
}

/** Refuses a declared symbol where it would lose its value: as the index of a sum, and n inside a quantity of the run. */
function expectNoCapture(tree: Tree, { valued, coordinates }: Speaker, refuse: Unread): void {
  for (const part of parts(tree)) {
    if (BIG.has(part.is) && valued.has(indexName(part)!))
      refuse(`another index than the declared symbol ${indexName(part)}`, part, 'Rename one of them.');
    const isQuantity =
      BIG.has(part.is) || (!JOINS.test(part.is) && part.args.some((arg) => parts(arg).some(isVectorial)));
    if (
      !coordinates &&
      valued.has('n') &&
      isQuantity &&
      !Object.hasOwn(functions, part.name ?? '') &&
      usesName(part, 'n')
    )
      refuse('no declared n inside a quantity, where n is the number of components', part, 'Rename the parameter.');
  }
}

/** A text as a tree, if it speaks of the next step. */
export function aheadIn(written: string, where: string, speaker: Speaker): Tree | undefined {
  const text = withVariances(written);
  const tree = mayBeAhead(text, speaker) ? inFull(text, where, speaker) : undefined;
  return tree && speaksOfNext(tree) ? tree : undefined;
}

const mayBeAhead = (text: string, { ahead }: Speaker): boolean =>
  !isPlain(text) || (ahead.size > 0 && text.split(/\W/).some((word) => ahead.has(word)));

/** A text with its steps as marks, and with what its short forms say of the next step. */
function inFull(text: string, where: string, speaker: Speaker): Tree {
  const { numbers, ahead, coordinates } = speaker;
  const tree = read(text, { where, numbers });
  return replaced(isCountedByT(tree, speaker) ? atNow(tree, 't') : tree, (part) => {
    const { is, name = '', mark = 'k', index, args } = part;
    if (is === 'name') return mark === 'k' && !index ? ahead.get(name) : undefined;
    // Nobody means a power of a point by x^k or x^0.
    const [base, above] = args;
    const isOfPoint = is === '^' && isPoint(base.name ?? '') && !numbers.has(base.name!);
    if (!isOfPoint || base.is !== 'name' || base.mark) return undefined;
    // Of a function of one variable, and of a coordinate, it is a power.
    if (coordinates && (coordinates.isOfOne || base.index || /\d$/.test(base.name!))) return undefined;
    if (/^(0|k|k [-+] 1)$/.test(textOf(above))) return { ...base, mark: read(`x_{${textOf(above)}}`).mark };
    if (textOf(above) === '1' || usesName(above, 'k'))
      unread(text, where)(
        'one of the iterates x^0, x^k, x^{k-1} and x^{k+1}',
        part,
        'For the first iterate write x and "when k = 1".',
      );
    return undefined;
  });
}

/** Whether a claim speaks of x_t, and t is nothing else. */
function isCountedByT(tree: Tree, { numbers, isMeasured, isOfLines }: Speaker): boolean {
  const all = parts(tree);
  const isOther = (part: Tree): boolean => part.name === 'k' || (BIG.has(part.is) && parts(part.index![0]).some(isT));
  const isTaken = numbers.has('t') || isMeasured('t') || isOfLines('t');
  return (
    all.some(({ name, index }) => name === 'x' && index?.length === 1 && isT(index[0])) &&
    !all.some(isOther) &&
    !isTaken
  );
}

const isT = ({ name }: Tree): boolean => name === 't';

/** f(x0) and ∇f(x0) are asked of the function as a whole. */
const isOfF = ({ is, name }: Tree): boolean => (is === 'call' || is === 'gradient') && name === 'f';

/** Var[y] is a name: what it means is read off the method. */
const withVariances = (text: string): string => text.replace(/\bVar\[[^\]]+\]/g, '‹$&›');

const speaksOfNext = (tree: Tree): boolean => parts(tree).some(({ is, mark }) => is === 'name' && mark === '+');
const isWholeClaim = ({ is, args }: Tree): boolean =>
  is === 'when' ? isWholeClaim(args[0]) : COMPARISONS.has(is) || is === '<=>';

/** dist_j below a sum over the steps j is |x_j - x*|. */
function withWordsAtSteps(tree: Tree, { meaningOf }: Speaker): Tree {
  return replaced(tree, (sum) => {
    if (!isOverSteps(sum)) return undefined;
    const j = stepLetterOf(sum);
    const atJ = ({ is, name = '', index = [] }: Tree): Tree | undefined => {
      const meaning = is === 'name' && index.length === 1 && index[0].name === j ? meaningOf(name) : undefined;
      return meaning && atStep(meaning, j);
    };
    return { ...sum, args: [replaced(sum.args[0], atJ)] };
  });
}

/** |x+ - x*| <= |x - x*| as it is told of the step before; V+ <= V becomes V <= VPrev. */
function oneStepBack(tree: Tree, { isMeasured, isOfLines, valued }: Speaker, refuse: Unread): Tree {
  for (const part of parts(tree)) {
    if (part.is !== 'name' || (part.mark !== '-' && !part.name!.endsWith('Prev'))) continue;
    const name = part.name!.replace(/Prev$/, '');
    if (isMeasured(name) || isOfLines(name))
      refuse(
        'quantities of two consecutive steps',
        part,
        `Write ${name}+ with ${name}, or ${name} with ${textOf(part)}.`,
      );
  }
  const changing = replaced(tree, (part) =>
    part.is === 'name' && !part.mark && !part.index && (isMeasured(part.name!) || isOfLines(part.name!))
      ? { ...part, mark: 'k' }
      : undefined,
  );
  // A letter y of the theorem is no point.
  const isLetter = (name = ''): boolean => isPoint(name) && valued.has(name) && !isMeasured(name);
  return replaced(atStep(changing, 'k', -1), ({ mark, ...part }) =>
    mark === '-' && isLetter(part.name) ? part : undefined,
  );
}

/** V_k is V, V_{k-1} VPrev. */
const plainly = (tree: Tree, isMeasured: (name: string) => boolean): Tree =>
  replaced(tree, ({ mark, ...part }) => {
    if (part.is !== 'name' || !mark || !/^[k0-]$/.test(mark) || !isMeasured(part.name!)) return undefined;
    return { ...part, name: `${part.name}${{ '-': 'Prev', '0': '0' }[mark as string] ?? ''}` };
  });

/** What formulas of numbers join; all else is about vectors, or about several steps or workers. */
const JOINS = /^([-+*/^]|negative|if|and|or|not|when|<=>|[<>!]?=|[<>]|->|E|P|every)$/;
const isNumberOf = ({ is, name = '', mark, index }: Tree): boolean =>
  is === 'number' || (is === 'name' && !index && (!mark || (/^[‹A-Za-z]/.test(name) && mark === '0' && name !== 'x')));

/** A tree in which quantities without a short name have one all the same. */
function quantified(tree: Tree, speaker: Speaker): Tree {
  const { is, args, name = '' } = tree;
  const { nameOf: own, isVector } = speaker;
  const isOfVectors = (of: Tree): boolean =>
    parts(of).some((part) => isVectorial(part) || (part.is === 'name' && isVector(part.name!)));
  // |u|^2 is known without a root.
  const isSquare = is === '^' && args[0].is === 'length' && args[1].name === '2' && isOfVectors(args[0]);
  // What a run tends to is a truth of its own beside others.
  if (/^(<=>|and|or|not)$/.test(is))
    return { ...tree, args: args.map((arg) => (arg.is === '->' ? named(arg, own) : quantified(arg, speaker))) };
  const isWhole = isSquare || isOwnFunction(divergenceIn(tree) ?? '');
  const isJoin = (!isWhole && JOINS.test(is)) || (is === 'call' && Object.hasOwn(functions, name));
  const isPlainLength = is === 'length' && !isOfVectors(args[0]);
  if (isJoin || isPlainLength) return { ...tree, args: args.map((arg) => quantified(arg, speaker)) };
  return isNumberOf(tree) ? tree : named(unshortened(tree), own);
}

/** The same where what is said of a run is said of its coordinates. */
function byCoordinates(tree: Tree, own: (quantity: Tree) => string, known: OfCoordinates): Tree {
  const { is, args, name = '' } = tree;
  const isRead = (part: Tree): boolean => BIG.has(part.is) || isOfRun(part, known) || known.lists.has(part.name ?? '');
  if (!parts(tree).some(isRead)) return tree;
  const isSquare = is === '^' && args[0].is === 'length';
  const isJoin = (!isSquare && JOINS.test(is)) || (is === 'call' && Object.hasOwn(functions, name));
  if (isJoin || (is === 'length' && known.isOfOne && !name))
    return { ...tree, args: args.map((arg) => byCoordinates(arg, own, known)) };
  return named(replaced(unshortened(tree), unquoted), own);
}

/** Within a quantity what is said of the start is a part like any other: |x_1/x0_1|. */
const unquoted = ({ is, name = '' }: Tree): Tree | undefined =>
  is === 'name' && /^‹.*›$/.test(name) ? read(name.slice(1, -1)) : undefined;

const named = (tree: Tree, own: (quantity: Tree) => string): Tree => ({
  ...tree,
  is: 'name',
  args: [],
  name: own(tree),
  mark: undefined,
  index: undefined,
});

/** Points, gradients and values of functions. */
const isVectorial = ({ is, name = '', mark }: Tree): boolean =>
  /^(gradient|hessian|inner)$/.test(is) ||
  (is === 'call' && FUNCTIONS.has(name)) ||
  (is === 'name' && (isPoint(name) || mark !== undefined));

/** A tree with short names for its largest parts that have one. */
function shortened(tree: Tree, speaker: Speaker, refuse: Unread): Tree {
  const known = names().get(shape(tree));
  const { name = '' } = known?.args[0] ?? known ?? {};
  if (!known || speaker.isRedefined(name) || speaker.isRedefined(name.replace(/(Prev|0)$/, '')))
    return { ...tree, args: tree.args.map((arg) => shortened(arg, speaker, refuse)) };
  if (speaker.isComposite && calls(tree, 'f') && !calls(tree, 'h')) refuse('f together with h', tree, COMPOSITE_GAP);
  const short = { ...known };
  if (!/^(D|Delta)\b/.test(textOf(short))) longForms.set(short, tree);
  return short;
}

/** What short names of measures were put in the place of. */
const longForms = new WeakMap<Tree, Tree>();

/** Within a quantity constants are known, but no other measures: the |x|^2 of |a - x/|x|^2| stays as it was written. */
const unshortened = (tree: Tree): Tree => replaced(tree, (part) => longForms.get(part));
