/**
 * Gives each stochastic gradient and each compression the indices that identify its random numbers. Equal indices mean
 * the same sample. A sample with a name has exactly its written indices. A call such as g(x) or C(v) has those of its
 * argument.
 */

import { plural } from '../../../common/layout.ts';
import { ownValue } from '../../../common/records.ts';
import { GRADIENT_NAMES, rejectFixedSample, SAMPLE_ORACLE } from '../../../language/check/samples.ts';
import { withGradientDefined } from '../../../language/check/shorthands.ts';
import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import {
  allNodes,
  bareName,
  COORDINATE,
  type NameNode,
  type Node,
  type NodeOf,
  nameNode,
  structureOf,
  UNNAMED_SAMPLE,
} from '../../../language/syntax/ast.ts';
import { fail, replacing, spanText } from '../../../language/syntax/source.ts';
import { callNode, fixedIndex, indexNode, mapChildren, namesIn, nodesIn, rewriteNodes } from '../formulas/nodes.ts';
import { type Relation, statementOf } from '../formulas/relations.ts';
import { type Entry, indexSymbol, type SystemText, targetOf } from './text.ts';

/** The standard names of a compressor and of an inexact gradient. */
export const RANDOM_ORACLES: Readonly<Record<string, string>> = { C: 'C', Ccal: 'C', d: 'd' };

export interface SampleSetting {
  readonly counter: string;
  /** Whether the method writes the counter. With `x+ = ...`, each sample belongs to its iteration. */
  readonly namesCounter: boolean;
  /** Tests for a symbol that has a value. Any other second argument of a gradient is a sample. */
  readonly isDefined: (name: string) => boolean;
  /** Whether the objective is a finite sum. Then g_i(x) might estimate the gradient of a component. */
  readonly isSum: boolean;
}

/** The line of a call, and the indices of the sums around it. A claim has no line. */
interface Place {
  readonly entry?: Entry;
  readonly bound: readonly string[];
}

type Call = NodeOf<'call' | 'derivative'>;

/**
 * Adds `g_k = ∇f(x_k; ξ_k)` if the method leaves g_k undefined, as an update rule may. Without a conditional
 * expectation, nothing says that g_k is random. Returns whether it has added the line.
 */
export function defineGradient(text: SystemText, counter: string, assumed: readonly Relation[]): boolean {
  if (!text.nodes.some(({ kind }) => kind === 'conditionalMean')) return false;
  const statements = text.lines.filter(({ isOfMethod }) => isOfMethod).map(statementOf);
  const numbers = [...text.numbers, ...text.lines.map((line) => targetOf(line)!.name)];
  const [added] = withGradientDefined(statements, { counter, numbers });
  if (added === statements[0] || added.kind !== 'assign' || added.value.kind !== 'call') return false;
  const { target, value, span } = added;
  const [objective = 'f'] = [...text.nodes, ...nodesIn(assumed)].flatMap((node) =>
    node.kind === 'derivative' ? node.callee.name : [],
  );
  const sample = nameNode(UNNAMED_SAMPLE, span, scriptsOf(target)!.scripts);
  const right: Node = {
    kind: 'derivative',
    order: 1,
    callee: nameNode(objective, span),
    args: [value.args[0], sample],
    span,
  };
  text.entries = [{ kind: 'equation', left: target, right, isOfMethod: true, span }, ...text.entries];
  return true;
}

/** Returns whether the stochastic gradients are written as samples of ∇f. A bare g(x) may be any estimate. */
export function identifySamples(text: SystemText, setting: SampleSetting): boolean {
  const samples = new Samples(setting);
  text.apply((node, entry) => (entry && !text.isLine(entry) ? node : samples.visit(node, { entry, bound: [] })));
  return samples.isWritten;
}

class Samples {
  isWritten = false;
  /** The names of the samples, and the arguments of the compressors without indices. */
  private readonly names: string[] = [];
  private readonly compressed: string[] = [];
  /** The number of subscripts that the method gives each sample. */
  private readonly indexCounts = new Map<string, number>();
  private readonly setting: SampleSetting;

  constructor(setting: SampleSetting) {
    this.setting = setting;
  }

  visit(original: Node, place: Place): Node {
    const bound = original.kind === 'reduce' ? [...place.bound, original.binder.variable.name] : place.bound;
    const node = mapChildren(original, (child) => this.visit(child, { ...place, bound }));
    if (node.kind === 'derivative') return this.gradient(node, place);
    if (node.kind !== 'call' || this.setting.isDefined(node.callee.name)) return node;
    return GRADIENT_NAMES.includes(node.callee.name) ? this.estimate(node, place) : this.randomOracle(node, place);
  }

  /** Reads `∇f(x; ξ)`, `∇f_i(x; ξ)` and `∇_i f(x; ξ)`. */
  private gradient(node: NodeOf<'derivative'>, place: Place): Node {
    const { callee, args, subscript, order, span } = node;
    const sample = order === 1 && args.length === 2 ? this.sampleIn(node) : undefined;
    const whole = sample && this.sampled(node, sample, place, callee.subscripts[0]);
    // The x of ∇_x f(x) names the argument.
    if (!subscript || bareName(subscript) === namesIn(allNodes(args[0]))[0]?.name) return whole ?? node;
    // In the equation of coordinate i, ∇_i f is a number. Elsewhere it is a multiple of a unit vector.
    const target = place.entry && targetOf(place.entry);
    const own = target && !isSameFamily(args[0], target) ? target.subscripts : [];
    if (!own.some((script) => structureOf(script) === structureOf(subscript))) return node;
    return callNode(COORDINATE, [whole ?? { ...node, subscript: undefined }, subscript], span);
  }

  /** Reads `g(x)`, `g_i(x)` and `g(x; ξ)`. */
  private estimate(node: NodeOf<'call'>, place: Place): Node {
    const { callee, args } = node;
    const sample = this.sampleIn(node);
    if (args.length > 1 && !sample) return node;
    if (callee.subscripts.length > 0 && (this.setting.isSum || sample)) rejectUnclearEstimate(node);
    return this.sampled(node, sample ?? callee, place);
  }

  private randomOracle(node: NodeOf<'call'>, place: Place): Node {
    const { callee, args, isTight } = node;
    const name = ownValue(RANDOM_ORACLES, callee.name);
    // In `d (a + b)`, d is the dimension.
    if (!name || args.length > 1 || (name === RANDOM_ORACLES.d && !isTight)) return node;
    const indices = this.indicesOfCall(node, callee.subscripts, place);
    const all =
      indices.length > callee.subscripts.length ? separated(indices, this.compressed, shapeOf(args[0]), node) : indices;
    return { ...node, callee: nameNode(name, callee.span, all), isTight: true };
  }

  private sampleIn({ args: [, second] }: Call): NameNode | undefined {
    return second?.kind === 'name' && !this.setting.isDefined(second.name) ? second : undefined;
  }

  private sampled(node: Call, sample: NameNode, place: Place, component?: Node): Node {
    const { args, span } = node;
    const isNamed = sample !== node.callee && sample.name !== UNNAMED_SAMPLE;
    this.isWritten ||= sample !== node.callee;
    const own = isNamed ? this.indicesOfSample(sample, place) : this.indicesOfCall(node, sample.subscripts, place);
    const indices = separated(own, this.names, sample.name, node);
    return {
      kind: 'call',
      callee: nameNode(SAMPLE_ORACLE, span, indices),
      args: component ? [args[0], component] : [args[0]],
      isTight: true,
      span,
    };
  }

  /** Only a line for an initial value, such as `m_0 = ∇f(x_0; ξ_0)`, can have a sample without the counter. */
  private indicesOfSample(sample: NameNode, { entry, bound }: Place): readonly Node[] {
    const { counter, namesCounter } = this.setting;
    const { subscripts, span } = sample;
    const count = this.indexCounts.get(sample.name);
    if (entry?.isOfMethod) this.indexCounts.set(sample.name, count ?? subscripts.length);
    if (!entry && namesCounter && count !== undefined && count !== subscripts.length)
      fail(span, `the method gives this sample ${plural(count, 'subscript')}`, 'Write the sample as the method does.');
    if (subscripts.some((script) => offsetOf(script)?.symbol === counter)) return subscripts;
    // A claim can refer to the samples of any iteration.
    if (!entry && subscripts.some((script) => isNumeral(script) || bound.includes(indexSymbol(script) ?? '')))
      return subscripts;
    const target = entry?.left.kind === 'name' ? entry.left.subscripts : [];
    const isOfIteration = target.some((script) => indexSymbol(script) === counter);
    if (isOfIteration && !namesCounter) return [...subscripts, nameNode(counter, span)];
    const isInitial = !isOfIteration && [target, subscripts].every((scripts) => scripts.some(isNumeral));
    if (isInitial) return subscripts;
    const symbolsOf = (scripts: readonly Node[]) => scripts.flatMap((script) => offsetOf(script)?.symbol ?? []);
    const missing = [...symbolsOf(target), counter].filter((symbol) => !symbolsOf(subscripts).includes(symbol));
    return rejectFixedSample(sample, [...new Set(missing)].join(','), span);
  }

  /** Each call of an oracle without a named sample draws anew, unless its subscripts have the counter. */
  private indicesOfCall(node: Call, written: readonly Node[], { entry, bound }: Place): readonly Node[] {
    const { counter } = this.setting;
    if (written.some((script) => offsetOf(script)?.symbol === counter)) return written;
    const own = entry ? targetOf(entry)!.subscripts.flatMap((script) => indexSymbol(script) ?? []) : [];
    const inside = [node.args[0], ...node.callee.subscripts].flatMap((part) => allNodes(part)).map(bareName);
    const others = inside.filter((name) => name !== counter && [...own, ...bound].includes(name!));
    const added = [...new Set([...others, ...own.filter((name) => name === counter)])].filter(
      (name) => !written.map(bareName).includes(name),
    );
    const isOfCoordinate = node.kind === 'derivative' && node.subscript !== undefined;
    if (!entry || entry.left.kind === 'call' || (written.length + added.length < own.length && !isOfCoordinate))
      fail(
        node.span,
        'it is not clear which random numbers this uses',
        `Give it its indices, as in ∇f(x; ξ_{i,${counter}}) or C_{i,${counter}}(v).`,
      );
    return [...written, ...added.map((name) => nameNode(name!, node.span))];
  }
}

const isNumeral = (script: Node): boolean => fixedIndex(script) !== undefined;

/** Makes the samples of a second key independent of those of the first, by a further index that is negative. */
function separated(indices: readonly Node[], keys: string[], key: string, { span }: Node): readonly Node[] {
  if (!keys.includes(key)) keys.push(key);
  return keys[0] === key ? indices : [indexNode(undefined, -keys.indexOf(key), span), ...indices];
}

/** Returns a text that two expressions share if they differ only in the letters of their indices. */
function shapeOf(node: Node): string {
  const anonymous = (script: Node): Node => (bareName(script) ? nameNode('', script.span) : script);
  return structureOf(
    rewriteNodes(node, (part) =>
      part.kind === 'name' ? { ...part, subscripts: part.subscripts.map(anonymous) } : undefined,
    ),
  );
}

/** If y_{k,i-1} is the point of a gradient, y_{k,i} is a point too, and i is not one of its coordinates. */
const isSameFamily = (point: Node, { name, subscripts }: NameNode): boolean =>
  point.kind === 'name' && point.name === name && point.subscripts.length === subscripts.length;

/** Rejects `g_i(x)`, where the subscript may select a component or only a sample. */
function rejectUnclearEstimate({ callee, args: [point, sample], span }: NodeOf<'call'>): never {
  const listed = (scripts: readonly Node[]): string => scripts.map((script) => spanText(script.span)).join(',');
  const ownSample = sample ? spanText(sample.span) : `ξ_{${listed(scriptsOf(point)?.scripts ?? callee.subscripts)}}`;
  const args = `(${spanText(point.span)}; ${ownSample})`;
  return fail(
    span,
    `it is not clear which gradient ${spanText(span)} estimates`,
    'A stochastic gradient names its function and its sample.',
    replacing(span, `∇f_{${listed(callee.subscripts)}}${args}`, 'for the gradient of a component'),
    replacing(span, `∇f${args}`, 'for the gradient of the mean'),
  );
}
