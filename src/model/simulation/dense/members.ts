/**
 * Stores the members of one definition by their indices, so that all members of an iteration can be dropped at once.
 */

import type { DenseValue } from '../../../numerics/denseValues.ts';

/** Marks a member that is being computed. */
export const PENDING = Symbol('pending');

type Stored = DenseValue | typeof PENDING | undefined;

/** Nested lists, with one level for each index other than the leading one. */
type Level = (Level | Stored)[];

export class Members {
  private readonly slices = new Map<number, Level | Stored>();
  /** The slice that was used last, since an inner loop stays in one. */
  private latestIndex = 0;
  private latest: Level | Stored;
  /** The position of the index by which members are dropped. */
  private readonly leading: number;
  readonly isTimed: boolean;

  /** @param timeAxis - The position of the counter among the indices, if it is one of them. */
  constructor(timeAxis?: number) {
    this.leading = timeAxis ?? 0;
    this.isTimed = timeAxis !== undefined;
  }

  get(indices: readonly number[]): Stored {
    let level = this.slice(this.sliceOf(indices));
    for (let axis = 0; axis < indices.length && level !== undefined; axis++)
      if (axis !== this.leading) level = (level as Level)[indices[axis]];
    return level as Stored;
  }

  set(indices: readonly number[], value: Stored): void {
    const slice = this.sliceOf(indices);
    if (indices.length <= 1) {
      this.setSlice(slice, value);
      return;
    }
    let level = this.slice(slice) as Level | undefined;
    if (!level) this.setSlice(slice, (level = []));
    const last = indices.length - (this.leading === indices.length - 1 ? 2 : 1);
    for (let axis = 0; axis < last; axis++) if (axis !== this.leading) level = (level[indices[axis]] ??= []) as Level;
    level[indices[last]] = value;
  }

  /** Drops the members whose leading index passes a test. */
  drop(isDropped: (index: number) => boolean): void {
    for (const index of this.slices.keys()) if (isDropped(index)) this.slices.delete(index);
    this.latest = this.slices.get(this.latestIndex);
  }

  /** Returns the leading index. */
  sliceOf(indices: readonly number[]): number {
    return indices.length === 0 ? 0 : indices[this.leading];
  }

  private slice(index: number): Level | Stored {
    if (index === this.latestIndex) return this.latest;
    this.latestIndex = index;
    return (this.latest = this.slices.get(index));
  }

  private setSlice(index: number, slice: Level | Stored): void {
    this.slices.set(index, slice);
    this.latestIndex = index;
    this.latest = slice;
  }
}

/** Members that start as those of another evaluation, which they leave unchanged. */
export class InheritedMembers extends Members {
  private readonly parent: Members;

  constructor(parent: Members) {
    super();
    this.parent = parent;
  }

  override get(indices: readonly number[]): Stored {
    return super.get(indices) ?? this.parent.get(indices);
  }
}
