/**
 * Stores earlier values of a method's variables, for a measured quantity that refers to them, such as `|x_k -
 * x_{k-1}|`.
 */

import type { Scalar, Space, Vector } from '../../../numerics/spaces/space.ts';
import type { Code, RunFrame } from './frame.ts';

/** The value of a variable after an iteration. A family x_i has one vector for each component. */
export type Snapshot = Scalar | Vector | readonly Vector[];

export type SnapshotKind = 'scalar' | 'vector' | 'family';

/** Which values are stored: those of the last few iterations, that of one iteration, or all. */
export type Retention = { readonly last: number } | { readonly at: number } | 'all';

export class History {
  private readonly slot: number;
  private readonly kind: SnapshotKind;
  private readonly retention: Retention;
  private readonly current: Code<Snapshot>;

  /**
   * @param slot - The position of the stored values in `run.histories`.
   * @param current - Reads the variable's newest value.
   */
  constructor(slot: number, kind: SnapshotKind, retention: Retention, current: Code<Snapshot>) {
    this.slot = slot;
    this.kind = kind;
    this.retention = retention;
    this.current = current;
  }

  /** Stores the newest value. It runs once after each iteration, and once before the first. */
  record: Code = (run) => {
    const { retention, kind } = this;
    if (typeof retention === 'object' && 'at' in retention && run.k !== retention.at) return;
    const values = (run.histories[this.slot] ??= []) as Snapshot[];
    const position = this.positionOf(run.k);
    const value = this.current(run);
    if (kind === 'scalar') values[position] = value;
    else if (kind === 'vector')
      values[position] = copyInto(run.space, values[position] as Vector | undefined, value as Vector);
    else
      values[position] = (value as Vector[]).map((vector, i) =>
        copyInto(run.space, (values[position] as Vector[] | undefined)?.[i], vector),
      );
  };

  /** Returns the value that was newest after some iterations. Before the start that is the initial value. */
  read(run: RunFrame, iterations: number): Snapshot {
    const values = run.histories[this.slot] as Snapshot[] | undefined;
    // A value that does not exist yet is read only in rows that the claim's condition excludes.
    return (iterations <= run.k ? values?.[this.positionOf(Math.max(iterations, 0))] : undefined) ?? this.current(run);
  }

  private positionOf(iterations: number): number {
    const { retention } = this;
    return retention === 'all' ? iterations : 'at' in retention ? 0 : iterations % retention.last;
  }
}

function copyInto(space: Space, target: Vector | undefined, value: Vector): Vector {
  const copy = target ?? space.zeros();
  space.copy(copy, value);
  return copy;
}
