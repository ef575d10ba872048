/**
 * Brings every conditional expectation of a system to the form `E_k[...]` or `E_{k,j}[...]`, and refuses a condition
 * that may mean something else. `E_k` is conditional on the run up to x_k, and `E_{k,j}` on that up to the inner step
 * j.
 */

import { maxOf } from '../../../common/arrays.ts';
import { FILTRATIONS } from '../../../language/check/claim.ts';
import { steppedSymbols } from '../../../language/check/counter.ts';
import { SAMPLE_ORACLE } from '../../../language/check/samples.ts';
import { offsetOf } from '../../../language/check/targets.ts';
import { distributionNamed, signatureOf } from '../../../language/ir/distributions.ts';
import {
  allNodes,
  bareName,
  childNodes,
  type NameNode,
  type Node,
  type NodeOf,
  structureOf,
} from '../../../language/syntax/ast.ts';
import { fail, replacing, spanText } from '../../../language/syntax/source.ts';
import { claimNodes } from '../formulas/fieldTexts.ts';
import { fixedIndex, indexNode, mapChildren, namesIn, nodesIn } from '../formulas/nodes.ts';
import { sidesOf } from '../formulas/relations.ts';
import { RANDOM_ORACLES } from './samples.ts';
import { neededBy, sequencesOf } from './starts.ts';
import { indexSymbol, type Line, type SystemText, targetOf } from './text.ts';

type Mean = NodeOf<'conditionalMean'>;

const isMean = (node: Node): node is Mean => node.kind === 'conditionalMean';

const meansIn = (roots: readonly Node[]): Mean[] => roots.flatMap((root) => allNodes(root)).filter(isMean);

const isFiltration = ({ given }: Mean): boolean => given !== undefined && FILTRATIONS.includes(given.name);

/** The time of a draw that precedes the step in question by an unknown amount. */
const LONG_AGO = Number.NEGATIVE_INFINITY;

/** The time of some index symbols, relative to the step in question. */
type Times = ReadonlyMap<string, number>;

/** How far the draws of a claim reach beyond the condition of one of its expectations, in steps. */
interface Reach {
  readonly mean: Mean;
  readonly inside: number;
  readonly outside: number;
}

/** @throws {@link FormulaError} if a condition is not the whole past at some step, or if that step is not clear. */
export function standardizeConditions(text: SystemText, counter: string): void {
  if (!text.nodes.some(isMean)) return;
  const conditions = new Conditions(text, counter);
  text.apply((node) => conditions.standardize(node, []));
}

class Conditions {
  /** The index of the inner loop. */
  private readonly inner: readonly string[];
  /** 1 if F_k includes the sample of step k, and otherwise 0. */
  private readonly filtrationOffset: number;
  private readonly text: SystemText;
  private readonly counter: string;

  constructor(text: SystemText, counter: string) {
    this.text = text;
    this.counter = counter;
    this.inner = steppedSymbols(this.methodLines).filter((symbol) => symbol !== counter);
    const ofLines = text.lines.flatMap(sidesOf);
    // Each claim is read as it would be without the others.
    const claims = text.claims.map(({ tree }) => [...claimNodes(tree), ...ofLines]);
    const conventions = claims.flatMap((roots) => this.conventionOf(roots) ?? []);
    this.filtrationOffset = conventions[0]?.offset ?? 0;
    const other = conventions.find(({ offset }) => offset !== this.filtrationOffset);
    if (other)
      fail(
        other.mean.span,
        `${spanText(other.mean.given!.span)} would include the sample with its index in one claim, but not in another`,
        ...givenRun(other.mean, counter),
      );
    this.expectAllConditional(claims);
  }

  /** Returns the meaning of F_k in some formulas, if they have it. */
  private conventionOf(roots: readonly Node[]): { mean: Mean; offset: number } | undefined {
    const reaches = roots.flatMap((root) =>
      allNodes(root).flatMap((node) => (isMean(node) ? this.reach(node, root) : [])),
    );
    expectOneAverages(reaches, this.counter);
    const offset = offsetOfFiltration(
      reaches.filter(({ mean }) => isFiltration(mean)),
      this.counter,
    );
    expectOwnConvention(reaches.filter(({ mean }) => !mean.given));
    const mean = meansIn(roots).find(isFiltration);
    return mean && { mean, offset };
  }

  /** A conditional expectation limits the tests of all claims to short runs, and to noise with few outcomes. */
  private expectAllConditional(claims: readonly (readonly Node[])[]): void {
    const plain = claims.filter((roots) => !meansIn(roots).some((mean) => this.timesOf(mean)));
    if (plain.length > 0 && plain.length < claims.length)
      fail(
        plain[0][0].span,
        'this claim would be tested only on short runs, because another claim has a conditional expectation',
        'State it as a theorem of its own.',
      );
  }

  private get methodLines(): Line[] {
    return this.text.lines.filter(({ isOfMethod }) => isOfMethod);
  }

  /** @param bound - The indices of the sums around the node. */
  standardize(original: Node, bound: readonly string[]): Node {
    const inside = original.kind === 'reduce' ? [...bound, original.binder.variable.name] : bound;
    const node = mapChildren(original, (child) => this.standardize(child, inside));
    if (!isMean(node)) return node;
    const { operand, over, span } = node;
    const times = this.timesOf(node);
    // The checker reads `E_i[...]` as a mean over i.
    if (
      !times &&
      over &&
      !node.given &&
      !bound.includes(over.name) &&
      allNodes(operand).map(bareName).includes(over.name)
    )
      return { ...node, times: [] };
    if (!times) fail(span, 'this condition is not the run up to some step', ...givenRun(node, this.counter));
    if (node.given && !isFiltration(node)) this.expectMarkov(node, node.given);
    this.expectDrawsOfSteps(node, times.length > 1);
    const last = offsetOf(times.at(-1)!)!;
    const offset = last.offset + (isFiltration(node) ? this.filtrationOffset : 0);
    return { kind: 'conditionalMean', operand, times: times.with(-1, indexNode(last.symbol, offset, span)), span };
  }

  /** Returns the iteration of a condition, followed by its inner step if it has one. */
  private timesOf({ operand, times, given }: Mean): Node[] | undefined {
    const scripts = given ? given.subscripts : times;
    if (scripts.length === 0 || !scripts.every(offsetOf)) return undefined;
    const sequences = sequencesOf(this.text, this.counter);
    const iterations = namesIn(allNodes(operand)).flatMap((use) =>
      sequences.flatMap(({ name, axis }) => (name === use.name ? (use.subscripts[axis] ?? []) : [])),
    );
    const symbols = [this.counter, ...iterations.flatMap((script) => indexSymbol(script) ?? [])];
    const isIteration = (script: Node): boolean => symbols.includes(indexSymbol(script) ?? '');
    if (scripts.length === 1)
      return isIteration(scripts[0]) || fixedIndex(scripts[0]) !== undefined ? [...scripts] : undefined;
    const isInnerStep = (script: Node): boolean =>
      !isIteration(script) && (fixedIndex(script) !== undefined || this.isInnerIndex(indexSymbol(script)!, operand));
    const ordered = [scripts.find(isIteration), scripts.find(isInnerStep)].filter((script) => script !== undefined);
    return scripts.length === 2 && ordered.length === 2 && this.inner.length === 1 ? ordered : undefined;
  }

  /** Tests for the index of the inner loop, and for a symbol that an expression has in its place. */
  private isInnerIndex(symbol: string, node: Node): boolean {
    const targets = this.methodLines.map((line) => targetOf(line)!);
    const isAtInnerAxis = (use: NameNode): boolean =>
      targets.some(
        ({ name, subscripts }) =>
          name === use.name &&
          subscripts.some(
            (script, axis) =>
              this.inner.includes(indexSymbol(script) ?? '') &&
              use.subscripts[axis] !== undefined &&
              indexSymbol(use.subscripts[axis]) === symbol,
          ),
      );
    return this.inner.includes(symbol) || namesIn(allNodes(node)).some(isAtInnerAxis);
  }

  /** Returns nothing if the time of the condition is a numeral, or if nothing is random. */
  private reach(mean: Mean, root: Node): Reach[] {
    const times = this.timesOf(mean);
    const { symbol, offset = 0 } = (times && offsetOf(times.at(-1)!)) ?? {};
    if (!symbol) return [];
    const lastGiven = offset + this.lastGivenDraw(times!.length > 1 ? this.inner[0] : this.counter);
    const now = new Map([[symbol, 0]]);
    const inside = this.drawsIn(mean.operand, now);
    if (lastGiven === LONG_AGO || inside.length === 0) return [];
    const outside = this.drawsIn(root, now, isMean);
    return [{ mean, inside: maxOf(inside) - lastGiven, outside: maxOf(outside) - lastGiven }];
  }

  /** Returns the time of the last draw before step 0 of a loop. It is -1 if x_{k+1} uses ξ_k. */
  private lastGivenDraw(index: string): number {
    const scriptOf = (line: Line): Node | undefined =>
      targetOf(line)!.subscripts.find((script) => indexSymbol(script) === index);
    const lines = this.methodLines.filter(scriptOf);
    const step = maxOf(lines.map((line) => offsetOf(scriptOf(line)!)?.offset ?? 0));
    return maxOf(lines.flatMap(({ left }) => this.drawsIn(left, new Map([[index, -step]]))));
  }

  /**
   * Returns the times of the draws that an expression depends on.
   *
   * @param isSkipped - Selects the parts that are left out.
   * @param active - The variables whose equations are being followed.
   */
  private drawsIn(
    node: Node,
    times: Times,
    isSkipped: (part: Node, times: Times) => boolean = () => false,
    active: readonly string[] = [],
  ): number[] {
    if (isSkipped(node, times)) return [];
    const upper = node.kind === 'reduce' && node.binder.upper;
    const inner = upper
      ? new Map(times).set(node.binder.variable.name, timeOf(upper.value, times) - Number(upper.isStrict))
      : times;
    const ofChildren = childNodes(node).flatMap((child) => this.drawsIn(child, inner, isSkipped, active));
    const [use] = namesIn([node]);
    if (!use) return ofChildren;
    const own = maxOf(use.subscripts.map((script) => timeOf(script, times)));
    const lines = this.text.lines.filter((line) => targetOf(line)!.name === use.name);
    if (lines.length === 0) return isRandomCall(node) ? [own, ...ofChildren] : ofChildren;
    if (active.includes(use.name)) return this.isRandom(use.name) ? [LONG_AGO, ...ofChildren] : ofChildren;
    const ofLines = lines.flatMap((line) => {
      if (line.kind === 'draw') return line.distribution.arbitrary ? [] : own;
      return this.drawsIn(line.right, timesIn(line, use, times), isSkipped, [...active, use.name]);
    });
    return [...ofLines, ...ofChildren];
  }

  private linesBehind(names: readonly string[]): Line[] {
    const { lines } = this.text;
    const needed = neededBy(names, lines);
    return lines.filter((line) => names.includes(targetOf(line)!.name) || needed.has(targetOf(line)!.name));
  }

  private isRandom(name: string): boolean {
    const lines = this.linesBehind([name]);
    return lines.some(isRandomDraw) || nodesIn(lines).some(isRandomCall);
  }

  /** `E[X | x_k]` is `E_k[X]` only if X depends on the past through x_k alone. */
  private expectMarkov(node: Mean, given: NameNode): void {
    const { operand, span } = node;
    const [script] = given.subscripts;
    const { symbol, offset } = offsetOf(script)!;
    const now = new Map(symbol ? [[symbol, -offset]] : []);
    const isGiven = (part: Node, times: Times): boolean =>
      part.kind === 'name' &&
      part.name === given.name &&
      part.subscripts.length === 1 &&
      (symbol ? timeOf(part.subscripts[0], times) === 0 : structureOf(part) === structureOf(given));
    const lastGiven = this.lastGivenDraw(this.counter);
    const isState = sequencesOf(this.text, this.counter).some(({ name }) => name === given.name);
    const isComplete = lastGiven === LONG_AGO || maxOf(this.drawsIn(given, now)) === lastGiven;
    const draws = this.drawsIn(operand, now, isGiven);
    if (!isState || given.subscripts.length > 1 || !isComplete || draws.some((time) => time <= lastGiven))
      fail(
        span,
        `this expectation is conditional on ${spanText(given.span)} alone, which is not all that the past determines`,
        ...givenRun(node, this.counter),
      );
  }

  /** A draw that serves several steps, such as a permutation, is neither in the past nor in the future. */
  private expectDrawsOfSteps({ operand, span }: Mean, isInner: boolean): void {
    const names = [...namesIn(allNodes(operand)), ...this.methodLines.map((line) => targetOf(line)!)];
    const hasIndex = (line: Line, index: string): boolean =>
      targetOf(line)!.subscripts.map(indexSymbol).includes(index);
    const isInitial = (line: Line): boolean =>
      targetOf(line)!.subscripts.some((script) => fixedIndex(script) !== undefined);
    const shared = this.linesBehind(names.map(({ name }) => name))
      .filter((line) => isRandomDraw(line) && !isInitial(line))
      .find((line) => !hasIndex(line, this.counter) || (isInner && !hasIndex(line, this.inner[0]) && isOrdering(line)));
    if (shared)
      fail(
        span,
        `it is not clear how much of ${spanText(shared.left.span)} is known at the time of this condition`,
        'Only a draw that belongs to one step can be used with a conditional expectation.',
      );
  }
}

const isRandomDraw = (line: Line): boolean => line.kind === 'draw' && !line.distribution.arbitrary;

const isRandomCall = (node: Node): boolean =>
  node.kind === 'call' &&
  (node.callee.name === SAMPLE_ORACLE ||
    (Object.hasOwn(RANDOM_ORACLES, node.callee.name) && node.callee.subscripts.length > 0));

/** Tests for a list of indices, which an inner loop may read one by one. */
function isOrdering(line: Line): boolean {
  if (line.kind !== 'draw') return false;
  const { distribution } = line;
  const name = distribution.kind === 'named' && distributionNamed(distribution.name);
  return distribution.sizes.length > 0 || Boolean(name && signatureOf(name).lengthAt !== undefined);
}

function timeOf(script: Node, times: Times): number {
  const { symbol = '', offset = 0 } = offsetOf(script) ?? {};
  return (times.get(symbol) ?? LONG_AGO) + offset;
}

/** Returns the times that the indices of a line have for one use of its variable. */
function timesIn(line: Line, use: NameNode, times: Times): Times {
  const entries = targetOf(line)!.subscripts.flatMap((script, axis) => {
    const symbol = indexSymbol(script);
    const index = use.subscripts[axis];
    return symbol && index ? [[symbol, timeOf(index, times) - (offsetOf(script)?.offset ?? 0)] as const] : [];
  });
  return new Map(entries);
}

/** Authors who write x_k = x_{k-1} - ... may use E_k for the mean over step k. */
function expectOneAverages(reaches: readonly Reach[], counter: string): void {
  if (reaches.length > 0 && reaches.every(({ inside }) => inside <= 0 && inside !== LONG_AGO))
    fail(
      reaches[0].mean.span,
      'everything in this expectation is already known at the time of its condition',
      `E_${counter}[...] is conditional on the run up to x_${counter}, as in E_${counter}[f(x_{${counter}+1})].`,
    );
}

/**
 * Tests for an expectation over two steps beside a term that depends on the first of them, as in `E[f(x_{k+2}) | F_k]
 * <= f(x_{k+1})`. Its author must mean that x_{k+1} is known given F_k.
 */
const knowsNextStep = ({ inside, outside }: Reach): boolean => inside >= 2 && outside === 1;

/** Some authors include the sample of step k in F_k, and others do not. The terms around the expectations must tell. */
function offsetOfFiltration(reaches: readonly Reach[], counter: string): number {
  if (reaches.some(knowsNextStep)) return 1;
  if (reaches.length === 0 || reaches.some(({ inside, outside }) => inside === 1 || outside === 0)) return 0;
  return fail(
    reaches[0].mean.span,
    `it is not clear whether ${spanText(reaches[0].mean.given!.span)} includes the sample with its index`,
    ...givenRun(reaches[0].mean, counter),
  );
}

/** Other authors write E_{k-1} for the mean over step k. An expectation over one step shows that these do not. */
function expectOwnConvention(reaches: readonly Reach[]): void {
  const other = reaches.find(knowsNextStep);
  if (other && !reaches.some(({ inside }) => inside === 1))
    fail(
      other.mean.span,
      'this expectation averages over a step on which the terms outside it depend',
      'Its subscript is the index of the last iterate that is known. Raise it by 1, or move these terms inside.',
    );
}

/** Returns the hint and the suggestion for a condition that is not supported. */
const givenRun = ({ operand, span }: NodeOf<'conditionalMean'>, counter: string) => [
  `The supported condition is the whole run up to iteration ${counter}.`,
  replacing(span, `E_${counter}[${spanText(operand.span)}]`, 'if that is meant'),
];
