/**
 * Makes the calls of a random oracle agree within an iteration, wherever they occur: in sums, in cases or in separate
 * lines.
 *
 * Equal calls have one answer, which is stored. Stochastic gradients with equal subscripts use one sample, which is
 * stored if it is needed at several points or for several components. A call that shares nothing goes straight to its
 * oracle.
 */

import { oracleIndices, sampledComponent } from '../../../language/ir/build.ts';
import type { Expr, ExprOf, Variable } from '../../../language/ir/nodes.ts';
import { constantIndex, freeVariables, isVariable, labelledKey } from '../../../language/ir/traverse.ts';
import type { Stream } from '../../../numerics/random.ts';
import type { Vector } from '../../../numerics/spaces/space.ts';
import type { Sample } from '../../problems/oracles/draw.ts';
import type { Block } from './builder.ts';
import type { Compiler } from './context.ts';
import type { Code, OracleCall, RunFrame, StoredDraw } from './frame.ts';
import { compilePosition } from './integers.ts';

/** A call of a random oracle in the compiled code. */
interface Site {
  readonly query: string;
  readonly subscript?: Expr;
  /** Identifies the arguments, up to the names of the loop indices in them. */
  readonly key: string;
  /** The loops and cases around the call. */
  readonly blocks: readonly Block[];
  /** Whether the same call may be made again, and whether its sample may be used by a different call. */
  isRepeated: boolean;
  sharesSample: boolean;
}

/** The random calls of an iteration, of one pass of an inner loop, or of one draw of an expectation. */
class Draws {
  private readonly sites: Site[] = [];
  readonly slot: number;
  /** Runs before the first call, and makes the stored draws obsolete. */
  readonly begin: Code;
  private isStored = false;
  private readonly c: Compiler;

  constructor(c: Compiler) {
    this.c = c;
    this.slot = c.builder.layout.draws++;
    this.begin = (run) => {
      if (this.isStored) (run.draws[this.slot] ??= { pass: 0, answers: new Map(), samples: new Map() }).pass++;
    };
    c.builder.emit(this.begin, c.builder.samplingLevel);
  }

  /**
   * Compiles a call that is emitted at a level.
   *
   * @param direct - Calls the oracle with new random numbers.
   * @param ofSample - Evaluates a stochastic gradient for a stored sample.
   */
  call(
    expr: ExprOf<'oracle'>,
    level: number,
    stream: Code<Stream>,
    direct: OracleCall,
    ofSample?: (run: RunFrame, sample: Sample, x: Vector, out: Vector) => void,
  ): OracleCall {
    const { c, slot } = this;
    const [site, indices] = this.addSite(expr, level);
    const position = site.subscript ? compilePosition(c, site.subscript) : () => -1;
    const positions = [position, ...indices.map((index) => c.indices.get(index)!)];
    const answer: OracleCall = (run, x, out) => {
      if (!site.sharesSample) return direct(run, x, out);
      const { samples, pass } = run.draws[slot];
      const sample = storedAt(samples, position(run), () => run.oracle.newSample());
      if (sample.pass !== pass) sample.value.draw(stream(run));
      sample.pass = pass;
      ofSample!(run, sample.value, x, out);
    };
    return (run, x, out) => {
      if (!site.isRepeated) return answer(run, x, out);
      const { answers, pass } = run.draws[slot];
      const stored = storedAt(answers, `${site.key} ${positions.map((position) => position(run))}`, () =>
        run.space.zeros(),
      );
      if (stored.pass !== pass) answer(run, x, stored.value);
      stored.pass = pass;
      run.space.copy(out, stored.value);
    };
  }

  /** Returns the site of a call, and the loop indices in its arguments. */
  private addSite(expr: ExprOf<'oracle'>, level: number): [Site, Variable[]] {
    const { builder } = this.c;
    const [subscript] = oracleIndices(expr);
    const blocks = builder.blocksAround(level);
    const loops = blocks.flatMap(({ index }) => index ?? []);
    const operands = [expr.args[0], sampledComponent(expr) ?? []].flat();
    const indices = [...new Set(operands.flatMap((operand) => [...freeVariables(operand)]))].filter((variable) =>
      loops.includes(variable),
    );
    const label = (of: Variable): string => (indices.includes(of) ? `@${indices.indexOf(of)}` : `#${of.id}`);
    const key = `${expr.query} ${operands.map((operand) => `${labelledKey(operand, label)} ${builder.versionsOf(operand)}`)}`;
    const otherLoops = loops.filter((index) => !subscript || !isVariable(subscript, index));
    const isSample = expr.query === 'sample';
    const site: Site = {
      query: expr.query,
      subscript,
      key,
      blocks,
      isRepeated: otherLoops.some((index) => !indices.includes(index)),
      sharesSample: isSample && otherLoops.some((index) => indices.includes(index)),
    };
    const others = this.sites.filter((other) => mayShareDraw(site, other));
    for (const other of others) {
      const isEqual = other.key === key;
      if (isEqual) other.isRepeated = site.isRepeated = true;
      // Equal keys may still use one sample at different points, as in g_i(x_i) and g_1(x_i).
      const isSamePoint = isEqual && [site, other].every((drawSite) => !drawSite.sharesSample);
      if (isSample && !isSamePoint) other.sharesSample = site.sharesSample = true;
    }
    this.sites.push(site);
    // A call that repeats another one must use the stored sample if that one does.
    for (const site of this.sites)
      site.sharesSample ||= this.sites.some((other) => other.sharesSample && mayShareDraw(site, other));
    this.isStored ||= site.isRepeated || site.sharesSample;
    return [site, indices];
  }
}

/** Returns the random calls of the block that is being compiled. */
export function drawsOf(c: Compiler): Draws {
  const block = c.builder.samplingScope;
  return drawsByBlock.getOrInsertComputed(block, () => new Draws(c));
}

const drawsByBlock = new WeakMap<Block, Draws>();

function storedAt<K, T>(all: Map<K, StoredDraw<T>>, key: K, create: () => T): StoredDraw<T> {
  return all.getOrInsertComputed(key, () => ({ value: create(), pass: 0 }));
}

/** Tests whether two calls of one oracle can both be made with equal subscripts. */
function mayShareDraw(a: Site, b: Site): boolean {
  if (a.query !== b.query || !a.subscript !== !b.subscript) return false;
  const first = a.subscript && constantIndex(a.subscript);
  const second = b.subscript && constantIndex(b.subscript);
  if (first !== undefined && second !== undefined && first !== second) return false;
  const fork = a.blocks.findIndex((block, i) => block !== b.blocks[i]);
  const conditional = a.blocks[fork]?.caseOf;
  if (!conditional || conditional !== b.blocks[fork]?.caseOf) return true;
  // Only one case of a conditional runs, unless a loop repeats it with the same subscript.
  const isSubscript = (index: Variable): boolean =>
    [a, b].every(({ subscript }) => subscript && isVariable(subscript, index));
  return a.blocks.slice(0, fork).some(({ index }) => index && !isSubscript(index));
}
