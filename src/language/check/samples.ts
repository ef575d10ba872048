/**
 * Reads the stochastic gradients of a method. Each is rewritten to a call of one oracle, so only the forms that lose
 * nothing by this are admitted:
 *
 *     form             indices of the sample                  line that draws it
 *     ∇f(x; ξ_k)       the counter, and those of a worker     none, ξ_k ~ D, or ξ_k ~ 1..n
 *     ∇f_i(x; ξ_k)     the same                               the same
 *     ∇f_{i_k}(x)      the counter                            none, or i_k ~ 1..n
 *     ∇f(x) + ε_k      the same as ξ, and only at one point   none
 *
 * With `x+`, the counter is implied. In a loop such as `2 times: ...` the oracle draws again in each round, so a named
 * sample must be drawn there, and be used only there. Every other random value, such as `u_k ~ normal`, is a variable.
 *
 * `expectAdmittedSamples` applies to update rules and systems. `Samples` rewrites an update rule.
 */

import { distributionNamed } from '../ir/distributions.ts';
import {
  allNodes,
  bareName,
  type NameNode,
  type Node,
  type NodeOf,
  nameNode,
  replaceNodes,
  type StatementNode,
  structureOf,
  UNNAMED_SAMPLE,
  ungrouped,
} from '../syntax/ast.ts';
import { fail, replacing, type Span, spanText } from '../syntax/source.ts';
import { flattened, nodesOfStatement, offsetOf, operandNodes, scriptsOf, targetNodes } from './targets.ts';

export interface ShorthandSetting {
  readonly counter: string;
  /** The name of the iterate, if it is declared. */
  readonly iterate?: string;
  readonly objective?: string;
  /** The names of the theorem's numbers. */
  readonly numbers: readonly string[];
  /** Whether something is assumed about stochastic gradients. */
  readonly hasNoise?: boolean;
  /** Whether f_t is the loss of round t. Otherwise it is a random function, if the theorem is about noise. */
  readonly isOnline?: boolean;
  /** The names of the functions other than the objective. */
  readonly otherFunctions?: readonly string[];
}

/** The built-in name of a gradient, with the accents that mark an estimate. */
export const GRADIENT_NAMES: readonly string[] = ['g', 'ghat', 'gtilde'];

export type Sampling = 'argument' | 'component' | 'noise';

/**
 * @throws {@link FormulaError} if a gradient with a sample, or the line that draws it, has an index without a meaning.
 */
export function expectAdmittedSamples(statements: readonly StatementNode[]): void {
  const all = flattened(statements);
  const assigned = all
    .flatMap((line) => (line.kind === 'draw' ? [] : targetNodes(line)))
    .map((node) => scriptsOf(node)?.head.name);
  const isSymbol = (script: Node): boolean => !offsetOf(script) || offsetOf(script)!.symbol !== undefined;
  for (const node of all.flatMap(nodesOfStatement)) {
    const sample = node.kind === 'derivative' && node.args.length === 2 ? scriptsOf(node.args[1]) : undefined;
    if (node.kind !== 'derivative' || !sample || assigned.includes(sample.head.name)) continue;
    const [, extra] = node.callee.subscripts;
    if (extra)
      fail(extra.span, 'a component has one index', 'The other indices belong to the sample, as in ∇f_i(x; ξ_{i,k}).');
    if (sample.head.mark) fail(sample.head.span, 'a sample cannot have a mark', 'Write its iteration, as in ξ_k.');
    const draws = all
      .flatMap((line) => (line.kind === 'draw' ? (scriptsOf(line.target) ?? []) : []))
      .filter(({ head }) => head.name === sample.head.name);
    const covers = ({ scripts }: typeof sample): boolean =>
      scripts.length <= sample.scripts.length &&
      scripts.every((script, axis) => isSymbol(script) || structureOf(script) === structureOf(sample.scripts[axis]));
    if (draws.length > 0 && !draws.some(covers))
      fail(
        draws[0].head.span,
        `this does not draw the sample ${spanText(node.args[1].span)}`,
        'Give both the same indices.',
        replacing(draws[0].head.span, spanText(node.args[1].span)),
      );
  }
}

/** Returns 'eps' for `ε_t`, and 'delta M' for `δM_{t+1}`. Returns undefined for anything but such a sequence. */
export function sequenceKey(node: Node, counter: string): string | undefined {
  const factors = node.kind === 'product' ? node.factors : [{ operator: '', operand: node }];
  const uses = factors.map(({ operator, operand }) => (operator === '' ? scriptsOf(operand) : undefined));
  const isSequence = uses.at(-1)?.scripts.some((script) => offsetOf(script)?.symbol === counter);
  return isSequence && uses.every(Boolean) ? uses.map((use) => use!.head.name).join(' ') : undefined;
}

/** The line `NOISE_SCALE(c)` multiplies the noise of every gradient by c. No text has it. */
export const NOISE_SCALE = 'noise times';

/** The name of a stochastic gradient that states which function it estimates. No text has it. */
export const SAMPLE_ORACLE = '∇f(;ξ)';

/**
 * Returns the stochastic gradient at a point, with the subscripts of its sample. It is that of f, or of a component.
 */
export const sampleNode = (point: Node, span: Span, subscripts: readonly Node[] = [], component?: Node): Node => ({
  kind: 'call',
  callee: nameNode(component || subscripts.length > 0 ? SAMPLE_ORACLE : 'g', span, subscripts),
  args: component ? [point, component] : [point],
  isTight: true,
  span,
});

/** Tests for a gradient with a second argument or a subscript. The gradient of a component may have both. */
function mayHaveSample(node: Node): node is NodeOf<'call' | 'derivative'> {
  if (node.kind !== 'derivative' && node.kind !== 'call') return false;
  const { callee, args } = node;
  const hasOneMore = args.length + callee.subscripts.length === 2;
  if (node.kind === 'call') return hasOneMore && GRADIENT_NAMES.includes(callee.name);
  if (node.order !== 1) return false;
  // The θ of ∇_θ f_t(θ_{t-1}) names the argument. Any other subscript is a coordinate.
  return node.subscript
    ? hasOneMore && (args.length === 2 || bareName(node.subscript) === scriptsOf(args[0])?.head.name)
    : hasOneMore || (args.length === 2 && callee.subscripts.length === 1);
}

/** Returns the text of a name with one more subscript. */
function withIndex({ span, subscripts }: NameNode, index: string): string {
  const [head] = spanText(span).split('_');
  return `${head}_{${[...subscripts.map((subscript) => spanText(subscript.span)), index].join(',')}}`;
}

/** @param indices - The indices that the sample lacks: the counter, and those of an inner loop. */
export const rejectFixedSample = (sample: NameNode, indices: string, span: Span): never =>
  fail(
    span,
    'a sample that stays the same in all iterations, or belongs to an earlier one, is not supported',
    'A sample that is drawn in every iteration has the counter among its indices.',
    replacing(sample.span, withIndex(sample, indices), 'if it is drawn again in every step'),
  );

/** Rewrites the stochastic gradients of a rule. */
export class Samples {
  readonly statements: readonly StatementNode[];
  sampling?: Sampling;
  isOfComponents = false;
  drawnUpTo?: Node;
  noiseTerm?: string;
  /** The first sample. All others must be the same, apart from the subscript of a worker. */
  private first?: { readonly key: string; readonly name: string };
  /** The name of the function whose gradient is sampled. */
  private sampled?: string;
  /** The points of the stochastic gradients that have an added term or no written sample. */
  private readonly points = new Map<string, string>();
  private readonly all: readonly StatementNode[];
  private readonly operands: readonly Node[];
  private readonly setting: ShorthandSetting;

  constructor(original: readonly StatementNode[], setting: ShorthandSetting) {
    this.setting = setting;
    this.all = flattened(original);
    this.operands = this.all.flatMap(operandNodes).flatMap((node) => allNodes(node));
    const needsRewrite = this.operands.some((node) => this.isStochastic(node));
    const rewritten = needsRewrite ? replaceNodes(original, this.rewrite) : original;
    const withoutDraws = (lines: readonly StatementNode[]): StatementNode[] =>
      lines
        .filter((line) => !this.declaresSample(line))
        .map((line) => (line.kind === 'repeat' ? { ...line, body: withoutDraws(line.body) } : line));
    this.statements = withoutDraws(rewritten);
    const [line, second] = this.all.filter(this.declaresSample);
    if (second) fail(second.span, 'the sample is drawn twice', 'Keep one of the lines.');
    if (line?.kind === 'range')
      fail(line.span, 'a sample is random, and has no range', `Write ${spanText(line.target.span)} ~ 1..n.`);
    this.expectDrawnInOwnLoop(original, false, !line || original.includes(line));
    const rest = flattened(this.statements).flatMap(nodesOfStatement).find(this.isSample);
    if (rest && bareName(rest) !== setting.counter)
      fail(
        rest.span,
        'a sample has no value outside its stochastic gradient',
        'Draw a value of your own, as in i ~ 1..n or u ~ normal, and use it in both places.',
      );
    const range = line?.distribution;
    if (range?.kind === 'named' && (range.name === 'values' || distributionNamed(range.name)))
      fail(
        range.span,
        'a sample cannot have this distribution',
        'Write 1..n, or remove the line: the assumptions describe the noise.',
      );
    if (!range || range.kind === 'named') return;
    if (offsetOf(range.first)?.offset !== 1 || offsetOf(range.first)?.symbol)
      fail(range.first.span, 'the components are numbered from 1', 'Write 1..n.');
    this.drawnUpTo = range.last;
  }

  /** @param isDrawn - Whether these lines get a new sample each time that they run. */
  private expectDrawnInOwnLoop(lines: readonly StatementNode[], isLoop: boolean, isDrawn: boolean): void {
    for (const line of lines) {
      if (line.kind === 'repeat') this.expectDrawnInOwnLoop(line.body, true, line.body.some(this.declaresSample));
      for (const node of nodesOfStatement(line)) {
        const sample = node.kind === 'binary' ? this.noisyGradient(node)?.sample : this.sampleOf(node);
        if (
          !sample ||
          bareName(sample) === UNNAMED_SAMPLE ||
          (isDrawn && !(isLoop && sequenceKey(sample, this.setting.counter)))
        )
          continue;
        fail(
          sample.span,
          'a loop with "times" must draw its own sample, and cannot share it with other lines',
          'For a new sample in each round, write "2 times: ξ ~ D, y = y - eta*∇f(y; ξ)". For two steps on one sample, write "y = x - eta*∇f(x; ξ); x+ = y - eta*∇f(y; ξ)", or give the loop an index: "y_{k,j+1} = y_{k,j} - eta*∇f(y_{k,j}; ξ_k)".',
        );
      }
    }
  }

  private declaresSample = (line: StatementNode): line is Extract<StatementNode, { kind: 'draw' | 'range' }> =>
    (line.kind === 'draw' || line.kind === 'range') && this.isSample(line.target);

  private isSample = (node: Node): boolean =>
    this.first !== undefined && scriptsOf(node)?.head.name === this.first.name;

  private isStochastic(node: Node): boolean {
    return this.sampleOf(node) !== undefined || (node.kind === 'binary' && this.noisyGradient(node) !== undefined);
  }

  private rewrite = (node: Node): Node | undefined => {
    const noisy = node.kind === 'binary' ? this.noisyGradient(node) : undefined;
    if (noisy) {
      this.expectOneForm('noise', node);
      this.noiseTerm = noisy.key;
      this.expectOnePoint(noisy.point, noisy.sample, node.span);
      this.isOfComponents ||= noisy.component !== undefined;
      return sampleNode(noisy.point, node.span, this.workerOf(noisy.sample), noisy.component);
    }
    const sample = this.sampleOf(node);
    if (!sample || (node.kind !== 'derivative' && node.kind !== 'call')) return undefined;
    if (node.kind === 'derivative') this.expectObjective(node.callee);
    if (bareName(sample) === UNNAMED_SAMPLE) this.expectOnePoint(node.args[0], sample, node.span);
    else if (node.args.length === 2 || scriptsOf(sample)!.scripts.length > 0) this.expectNewSample(sample);
    this.expectOneForm(node.args.length === 2 ? 'argument' : 'component', node);
    if (node.kind === 'derivative' && node.subscript) this.expectWholeGradient(node.subscript);
    const [component] = node.args.length === 2 ? node.callee.subscripts : [];
    this.isOfComponents ||= component !== undefined;
    return sampleNode(replaceNodes(node.args[0], this.rewrite), node.span, this.workerOf(sample), component);
  };

  /**
   * The written indices identify a sample. It is new in each iteration only if it has the counter, or if a line draws
   * it.
   */
  private expectNewSample(sample: Node): void {
    const { counter } = this.setting;
    const hasCounter = (node: Node): boolean =>
      scriptsOf(node)?.scripts.some((script) => offsetOf(script)?.symbol === counter) ?? false;
    const namesCounter = this.all.flatMap(targetNodes).some(hasCounter);
    const isDrawn = this.all.some(
      (line) => line.kind === 'draw' && scriptsOf(line.target)?.head.name === scriptsOf(sample)!.head.name,
    );
    if (namesCounter && !hasCounter(sample) && !isDrawn)
      rejectFixedSample(scriptsOf(sample)!.head, counter, sample.span);
  }

  /** The error of the oracle depends on the point, which an added term does not. */
  private expectOnePoint(point: Node, sample: Node, span: Span): void {
    const key = structureOf(sample);
    if (!this.points.has(key)) this.points.set(key, structureOf(point));
    if (structureOf(point) !== this.points.get(key))
      fail(
        span,
        'it is not clear whether the two stochastic gradients use the same sample',
        'Write ∇f(x, ξ_t) for one sample, or ξ_{1,t} and ξ_{2,t} for two.',
      );
  }

  private expectOneForm(sampling: Sampling, { span }: Node): void {
    if ((this.sampling ??= sampling) !== sampling)
      fail(span, 'the method has two notations for its stochastic gradients', 'Write each as ∇f(x; ξ_k).');
  }

  /** The x of ∇_x f(x; ξ) names the argument, but the i of ∇_i f(x; ξ) is a coordinate. */
  private expectWholeGradient(subscript: Node): void {
    const points = this.operands.flatMap((node) => (node.kind === 'derivative' ? allNodes(node.args[0]) : []));
    const hasName = (node: Node): boolean => scriptsOf(node)?.head.name === bareName(subscript);
    const isIndex = this.all.some(
      (line) =>
        'target' in line && allNodes(line.target).some(hasName) && (line.kind !== 'assign' || !points.some(hasName)),
    );
    if (!bareName(subscript) || isIndex)
      fail(
        subscript.span,
        'a partial derivative cannot have a sample',
        'Select the entry of a stochastic gradient: "v = ∇f(x; ξ)", and then v[i].',
      );
  }

  /** The sampled function may have a name of its own, as in `F(x) = E[f(x, ξ)]`, but there is only one. */
  private expectObjective({ name, span }: NameNode): void {
    this.sampled ??= name;
    if (name !== this.sampled || this.setting.otherFunctions?.includes(name))
      fail(span, `only the objective has stochastic gradients, and ${name} is another function`);
  }

  /**
   * Returns the ξ of `∇f(x, ξ)`, `∇f_i(x, ξ)` and `g(x, ξ)`, or the i_t of `∇f_{i_t}(x)` if it selects nothing else.
   */
  private sampleOf(node: Node): Node | undefined {
    if (!mayHaveSample(node)) return undefined;
    const { callee, args } = node;
    const sample = args[1] ?? callee.subscripts[0];
    const use = scriptsOf(sample);
    if (!use || this.setting.numbers.includes(use.head.name)) return undefined;
    const { name } = use.head;
    if (name === this.setting.counter)
      return node.kind === 'derivative' && this.setting.hasNoise && this.setting.isOnline === false
        ? sample
        : undefined;
    const isSet = (target: Node): boolean =>
      [name, name.replace(/0$/, '')].includes(scriptsOf(target)?.head.name ?? '');
    const setter = this.all.find((statement) => targetNodes(statement).some(isSet));
    if (args.length === 2) return !setter || setter.kind === 'draw' ? sample : undefined;
    const isTimed = use.scripts.some((script) => offsetOf(script)?.symbol === this.setting.counter);
    const selects = this.operands.flatMap((operand) =>
      operand.kind === 'derivative'
        ? []
        : operand.kind === 'name' || operand.kind === 'call'
          ? (scriptsOf(operand)?.scripts ?? [])
          : [],
    );
    const selectsOnlyGradients = !selects.some((script) => scriptsOf(script)?.head.name === name);
    const isDrawn = !setter || (setter.kind === 'draw' && this.setting.hasNoise === true);
    const isRandom = isTimed || (!setter && this.setting.hasNoise === true && !this.isRunningIndex(name));
    return node.kind === 'derivative' && isRandom && selectsOnlyGradients && isDrawn ? sample : undefined;
  }

  /** Tests whether a symbol runs over the components: in a sum, in a line `i = 1..n`, or on a left side. */
  private isRunningIndex(name: string): boolean {
    const onLeftSides = this.all.flatMap((statement) =>
      statement.kind === 'range' ? statement.target : targetNodes(statement),
    );
    return (
      this.operands.some((node) => node.kind === 'reduce' && node.binder.variable.name === name) ||
      onLeftSides.flatMap((node) => allNodes(node)).some((node) => bareName(node) === name)
    );
  }

  /** Reads `∇f(x) + ε_t` and `∇f_i(x) + ε_{i,t}`, where nothing defines ε. */
  private noisyGradient({ operator, left, right }: Extract<Node, { kind: 'binary' }>) {
    const key = this.setting.hasNoise && operator === '+' ? sequenceKey(right, this.setting.counter) : undefined;
    const gradient = ungrouped(left);
    if (!key || gradient.kind !== 'derivative' || gradient.args.length !== 1) return undefined;
    const [component, extra] = gradient.callee.subscripts;
    const isRound = component && offsetOf(component)?.symbol === this.setting.counter;
    if (extra || isRound || this.sampleOf(gradient)) return undefined;
    const assigned = this.all.flatMap(targetNodes).map((target) => scriptsOf(target)?.head.name);
    const isDefined = key.split(' ').some((name) => assigned.includes(name) || this.setting.numbers.includes(name));
    const sample = right.kind === 'product' ? right.factors.at(-1)!.operand : right;
    return isDefined || gradient.subscript || gradient.order > 1
      ? undefined
      : { key, point: gradient.args[0], sample, component };
  }

  /** Returns the m of `ξ_{m,t}`, and checks that the iteration has one sample. */
  private workerOf(sample: Node): readonly Node[] {
    const { head, scripts } = scriptsOf(sample)!;
    const time = scripts.find((script) => offsetOf(script)?.symbol === this.setting.counter);
    const key = `${head.name} ${time && offsetOf(time)!.offset}`;
    this.first ??= { key, name: head.name };
    if (key !== this.first.key)
      fail(
        sample.span,
        `"${spanText(sample.span)}" is a second sample, or the sample of another iteration`,
        'Number the samples of one iteration, as in ξ_{1,t} and ξ_{2,t}. Keep an earlier gradient in a variable. For two training sets, see the example stability.',
      );
    return scripts.filter((script) => script !== time).map(ungrouped);
  }
}
