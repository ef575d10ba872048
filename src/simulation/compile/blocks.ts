import type { Unread } from '../../language/syntax/syntaxError.js';
import { parts, shape, type Tree } from '../../language/syntax/tree.js';
import type { Vector } from '../../numerics/spaces/space.js';
import { type Code, type Room, vectorAt } from './frame.js';
import { Loops } from './loops.js';
import { keyOf, type Named } from './nameResolution.js';

/** Lines that run together: a step, what is repeated in it, or one case of several. */
interface Block {
  readonly code: Code[];
  readonly isCase: boolean;
  /** What is known in it already, by what it is. */
  readonly known: Map<string, unknown>;
}

/**
 * Puts each piece of code where it runs as seldom as it may: what doesn't change while lines are repeated stands before them, and
 * what is written twice in a step is computed once. What only one case of several needs stays there.
 */
export class CodeBlocks {
  readonly room: Room = {
    isCounted: false,
    hasZero: false,
    vectors: 0,
    numbers: 0,
    indices: 0,
    kept: 0,
    samples: 0,
    tables: [],
    streams: [],
    formulas: [],
    schedules: 0,
    literals: [],
    letters: [],
  };
  readonly loops = new Loops(this.room);
  private readonly blocks: Block[] = [];
  /** In which block each name got its value, and how often it was set. */
  private readonly levels = new Map<string, number>();
  private readonly versions = new Map<string, number>();
  /** The innermost block that draws anew each time it runs. */
  protected drawing = 0;

  constructor(
    protected readonly named: Named,
    protected readonly refuse: Unread,
  ) {}

  /** The code that `inside` puts together, as one piece. */
  protected block(inside: () => void, isCase = false): Code {
    this.blocks.push({ code: [], isCase, known: new Map() });
    inside();
    return this.loops.joined(this.blocks.pop()!.code);
  }

  protected get level(): number {
    return this.blocks.length - 1;
  }

  protected emit(code: Code, level = this.level): void {
    this.blocks[level].code.push(code);
  }

  /** Not before the case that it belongs to. */
  private allowed(level: number): number {
    const last = this.blocks.findLastIndex(({ isCase }) => isCase);
    return Math.max(level, last, 0);
  }

  /** Tells that a name has another value from here on. */
  protected changed(key: string, level = this.level): void {
    this.levels.set(key, level);
    this.versions.set(key, (this.versions.get(key) ?? 0) + 1);
  }

  /** The outermost block in which all that a value speaks of is known. */
  protected levelOf(tree: Tree): number {
    const levels = parts(tree).map((part) => (isRandom(part) ? this.drawing : (this.levels.get(markedKey(part)) ?? 0)));
    return Math.max(...levels);
  }

  /** What a tree is, with how often its names have been set. */
  private identity(tree: Tree): string {
    const versions = parts(tree).flatMap((part) => this.versions.get(markedKey(part)) ?? []);
    return `${shape(tree)} ${versions}`;
  }

  /** What was made of the same text before, or else now. */
  protected once<T>(tree: Tree, what: string, make: (level: number) => T, level = this.allowed(this.levelOf(tree))): T {
    const key = `${what} ${this.identity(tree)}`;
    const known = this.madeAs<T>(key);
    if (known !== undefined) return known;
    const made = make(level);
    this.blocks[level].known.set(key, made);
    return made;
  }

  /** What was made of the same text before. */
  protected found<T>(tree: Tree, what: string): T | undefined {
    return this.madeAs<T>(`${what} ${this.identity(tree)}`);
  }

  private madeAs<T>(key: string): T | undefined {
    return this.blocks.findLast(({ known }) => known.has(key))?.known.get(key) as T | undefined;
  }

  /** Room for one more vector. */
  protected vector(): Code<Vector> {
    const made = vectorAt(this.room.vectors++);
    this.loops.lasting.add(made);
    return made;
  }
}

/** x and x+ are two names. */
export const markedKey = (part: Tree): string =>
  part.is === 'name' ? `${keyOf(part)}${part.mark === '+' ? '+' : ''}` : '';

/** Stochastic gradients, compressors, and gradients with errors. */
export const isRandom = ({ is, name = '' }: Tree): boolean => is === 'call' && /^[gCd]$/.test(name);
