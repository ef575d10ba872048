/**
 * Collects compiled code in nested blocks, hoists what does not change in a loop, and shares repeated subexpressions.
 *
 * `Code` is a closure that operates on the frame, which is the memory of one run (`frame.ts`). The level of a block is
 * its depth of nesting.
 */

import { maxOf } from '../../../common/arrays.ts';
import { COUNTER } from '../../../language/ir/build.ts';
import type { Expr, Reference, Variable } from '../../../language/ir/nodes.ts';
import { isQuery, keyOf, offsetFrom, subexpressions, timeOf } from '../../../language/ir/traverse.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import { type Code, emptyLayout, type RunFrame, vectorAt } from './frame.ts';
import { Loops } from './loops.ts';

/** Code that runs together: an iteration, the body of a loop, or one case of a conditional. */
export interface Block {
  readonly code: Code[];
  /** For a case: an object that it has in common with the other case of its conditional. */
  readonly caseOf?: object;
  /** For the body of a loop: its index. */
  readonly index?: Variable;
  /** The subexpressions that are already computed, by key. */
  readonly computed: Map<string, unknown>;
}

export const isRandomQuery = (expr: Expr): boolean => isQuery(expr, 'sample', 'compress', 'inexactGradient');

/** x and x+ change at different points of an iteration, so they are tracked separately. */
function versionKey(of: Variable | Reference): string {
  if (!('op' in of)) return String(of.id);
  const time = timeOf(of);
  return `${of.variable.id}${time && offsetFrom(time, COUNTER) === 1 && of.variable.role === 'state' ? '+' : ''}`;
}

export class Builder {
  readonly layout = emptyLayout();
  readonly loops = new Loops(this.layout);
  /** The innermost block that draws new random numbers each time it runs. */
  samplingLevel = 0;
  private readonly blocks: Block[] = [];
  /** For each variable, the block that gave it its value, and how often it has been assigned. */
  private readonly levels = new Map<string, number>();
  private readonly versions = new Map<string, number>();

  /** The depth of the current block. */
  get level(): number {
    return this.blocks.length - 1;
  }

  /** The block at `samplingLevel`. */
  get samplingScope(): Block {
    return this.blocks[this.samplingLevel];
  }

  /** Returns the loops and cases inside `samplingScope` that contain the code of a level. */
  blocksAround(level: number): readonly Block[] {
    return this.blocks.slice(this.samplingLevel + 1, level + 1);
  }

  /** Returns the code that `compile` emits. Nothing is hoisted out of a case. */
  block(compile: () => void, kind: Pick<Block, 'caseOf' | 'index'> = {}): Code {
    this.blocks.push({ code: [], ...kind, computed: new Map() });
    compile();
    return this.loops.joined(this.blocks.pop()!.code);
  }

  /** The same for a block that draws new random numbers each time it runs. */
  samplingBlock(compile: () => void): Code {
    const outer = this.samplingLevel;
    const code = this.block(() => {
      this.samplingLevel = this.level;
      compile();
    });
    this.samplingLevel = outer;
    return code;
  }

  emit(code: Code, level = this.level): void {
    this.blocks[level].code.push(code);
  }

  /** Notes that a variable has a new value from here on. */
  assigned(of: Variable | Reference, level = this.level): void {
    const key = versionKey(of);
    this.levels.set(key, level);
    this.versions.set(key, (this.versions.get(key) ?? 0) + 1);
  }

  /**
   * Compiles an expression once for the current values of its variables, in the outermost block where they are known.
   *
   * @param kind - Separates different compilations of the same expression.
   */
  once<T>(expr: Expr, kind: string, compile: (level: number) => T, level = this.levelOf(expr)): T {
    const key = this.keyOf(expr, kind);
    const cached = this.lookUp<T>(key);
    if (cached !== undefined) return cached;
    const result = compile(level);
    this.blocks[level].computed.set(key, result);
    return result;
  }

  /** Returns the result of an earlier `once`. */
  computed<T>(expr: Expr, kind: string): T | undefined {
    return this.lookUp(this.keyOf(expr, kind));
  }

  /** Computes a number once, and keeps it in the frame. */
  stored(expr: Expr, compile: () => Code<Scalar>, kind = 'number'): Code<Scalar> {
    return this.once(expr, kind, (level) => {
      const slot = this.layout.numbers++;
      const value = compile();
      this.emit((run) => {
        run.numbers[slot] = value(run);
      }, level);
      return (run: RunFrame) => run.numbers[slot];
    });
  }

  newVector(): Code<Vector> {
    const vector = vectorAt(this.layout.vectors++);
    this.loops.fixedVectors.add(vector);
    return vector;
  }

  private levelOf(expr: Expr): number {
    const levels = subexpressions(expr).map((part) =>
      isRandomQuery(part) ? this.samplingLevel : part.op === 'variable' ? (this.levels.get(versionKey(part)) ?? 0) : 0,
    );
    return Math.min(
      this.level,
      Math.max(
        0,
        this.blocks.findLastIndex(({ caseOf }) => caseOf),
        maxOf(levels),
      ),
    );
  }

  /** Returns how often each variable of an expression has been assigned. */
  versionsOf(expr: Expr): number[] {
    return subexpressions(expr).flatMap((part) =>
      part.op === 'variable' && part.variable.role !== 'index' ? (this.versions.get(versionKey(part)) ?? []) : [],
    );
  }

  private keyOf(expr: Expr, kind: string): string {
    return `${kind} ${keyOf(expr)} ${this.versionsOf(expr)}`;
  }

  private lookUp<T>(key: string): T | undefined {
    return this.blocks.findLast(({ computed }) => computed.has(key))?.computed.get(key) as T | undefined;
  }
}
