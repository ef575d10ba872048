/** Reads the measures of a run at an iterate, and stores their values as rows. */

import { countWork } from '../../../common/work.ts';
import { initialKey, previousKey } from '../../../language/ir/formula.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';
import type { Measure } from '../../definitions/measure.ts';
import type { Observer } from '../../definitions/methodContext.ts';
import type { Measurements } from '../../definitions/subject.ts';
import type { RoundingErrors } from '../compare/compare.ts';
import type { Started } from '../compile/method.ts';
import type { Interpretation } from '../setup/interpret.ts';
import { MEASURE_ROUNDING } from '../tolerances.ts';
import { ROW_STATE } from './rowStates.ts';
import type { RowPlan, Trajectory } from './trajectoryPlan.ts';

/** The work of reading a measure. Its arithmetic is counted apart. */
const MEASURE_WORK = 80;

export class RowRecorder {
  private readonly rows: Measurements[] = [];
  private readonly roundingErrors: RoundingErrors[] = [];
  private readonly keys: MeasureKeys;
  private initial: Record<string, Scalar> = {};
  private valuesBefore: Measured[] = [];
  private errorsBefore: number[] = [];
  private readonly plan: RowPlan;
  private readonly observers: readonly Observer[];
  private readonly interpretation: Pick<Interpretation, 'A' | 'reveal'>;
  private readonly method: Pick<Started, 'rowState'>;

  constructor(
    plan: RowPlan,
    observers: readonly Observer[],
    interpretation: Pick<Interpretation, 'A' | 'reveal'>,
    method: Pick<Started, 'rowState'>,
  ) {
    this.plan = plan;
    this.observers = observers;
    this.interpretation = interpretation;
    this.method = method;
    this.keys = measureKeys(plan.measures);
  }

  trajectory(): Trajectory {
    return { initial: this.initial, rows: this.rows, roundingErrors: this.roundingErrors };
  }

  /**
   * Reads the measures at x_k, and returns whether the plan's stopping condition holds.
   *
   * @param isEvaluated - Whether k is a row, or the iteration before one. Otherwise it is only the start.
   */
  observe(x: Vector, k: number, isEvaluated: boolean, isRow: boolean): boolean {
    const { plan, observers, keys } = this;
    const { reveal } = this.interpretation;
    countWork(MEASURE_WORK * observers.length);
    const values = observers.map(({ read }): Measured => {
      const value = read(x, k);
      return isList(value) ? value.map(reveal) : reveal(value);
    });
    if (k === 0) this.initial = copyScalars(keys.first, values);
    if (isEvaluated) {
      const isClear =
        !plan.previous && !values.some(isList) && plan.isClear?.(copyScalars(keys.names, values, { k }), this.initial);
      const errors = isClear ? [] : observers.map((observer) => this.roundingErrorOf(observer));
      if (isRow) this.appendRows(k, values, errors);
      this.errorsBefore = errors;
    }
    this.valuesBefore = values;
    return isRow && plan.until?.(this.rows.at(-1)!, this.initial) === true;
  }

  /** Returns the absolute rounding error of the value that was just read, from the size of its terms. */
  private roundingErrorOf({ rounding }: Observer): number {
    const size = rounding ? Math.abs(this.interpretation.A.toNumber(rounding())) : 0;
    // An overflow means that the run diverged, which is not a rounding error.
    return Number.isFinite(size) ? MEASURE_ROUNDING * size : 0;
  }

  /** Stores the values of one iteration: in one row, or in a row for each component if a measure is a list. */
  private appendRows(k: number, values: readonly Measured[], rowErrors: readonly number[]): void {
    const { names, before } = this.keys;
    const hasPrevious = this.plan.previous && k > 0;
    const shared: Record<string, number | Scalar> = { k };
    copyScalars(names, values, shared);
    const state = this.method.rowState?.();
    if (state !== undefined) shared[ROW_STATE] = state;
    if (hasPrevious) copyScalars(before, this.valuesBefore, shared);
    const errors: Record<string, number> = {};
    for (let i = 0; i < rowErrors.length; i++) {
      if (!this.observers[i].rounding) continue;
      errors[names[i]] = rowErrors[i];
      if (hasPrevious) errors[before[i]] = this.errorsBefore[i];
    }
    const length = values.find(isList)?.length;
    if (length === undefined) {
      this.rows.push(shared);
      this.roundingErrors.push(errors);
      return;
    }
    for (let i = 0; i < length; i++) {
      const row = { ...shared };
      row.i = i;
      for (const [at, value] of values.entries()) if (isList(value)) row[names[at]] = value[i];
      this.rows.push(row);
      this.roundingErrors.push(errors);
    }
  }
}

type MeasureKeys = Record<'names' | 'first' | 'before', readonly string[]>;

const symbols = new WeakMap<readonly Measure[], MeasureKeys>();

/**
 * Returns the keys of the measures now, at the start and one iteration earlier. They are cached, since new strings are
 * slow as keys.
 */
function measureKeys(measures: readonly Measure[]): MeasureKeys {
  let cached = symbols.get(measures);
  if (!cached) {
    const names = measures.map(({ symbol }) => symbol);
    symbols.set(measures, (cached = { names, first: names.map(initialKey), before: names.map(previousKey) }));
  }
  return cached;
}

/** The value of a measure: a number, or one for each component. */
type Measured = Scalar | readonly Scalar[];
const isList = (value: Measured): value is readonly Scalar[] => Array.isArray(value);

/** Copies the scalar values to `out` under their names, and skips lists. */
function copyScalars<T extends Record<string, number | Scalar>>(
  names: readonly string[],
  values: readonly Measured[],
  out: T = {} as T,
): T {
  for (let i = 0; i < values.length; i++) {
    const value = values[i];
    if (!isList(value)) (out as Record<string, Scalar>)[names[i]] = value;
  }
  return out;
}
