/**
 * Evaluates the constraints and the objective of a worst case's semidefinite program (SDP) at a real run of the method.
 *
 * The run gives the Gram matrix and the function values. A form is an affine function of these, and its value is judged
 * relative to the size of its terms.
 */

import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import { minOf } from '../../../common/arrays.ts';
import type { Constraint, LinearForm } from '../../../numerics/sdp/sdp.ts';
import type { FormulatedPep } from '../formulate.ts';
import type { Infeasibility, RecoveredUnknowns } from './unknowns.ts';

/** The Gram matrix and the function values of a run, in the coordinates of an SDP. */
export class Evaluation {
  private readonly gram: number[][];
  /** The magnitude of each basis vector, to which the rounding errors of its inner products are relative. */
  private readonly vectorScales: number[];
  /** The scalar variables by their index: the function values, each divided by its unit `pep.heights[index]`. */
  private readonly values: Map<number, number>;
  /** The columns of auxiliary vectors, which express a matrix inequality and correspond to no vector of the run. */
  private readonly auxiliaryColumns: readonly number[];
  private readonly pep: FormulatedPep;
  private readonly unknowns: RecoveredUnknowns;

  constructor(pep: FormulatedPep, unknowns: RecoveredUnknowns) {
    this.pep = pep;
    this.unknowns = unknowns;
    const { basis, sizes, values, concrete } = unknowns;
    const columns = [...pep.position.keys()];
    this.values = new Map([...values].map(([index, value]) => [index, value / pep.heights[index]]));
    this.vectorScales = columns.map((i) => (sizes.get(i) ?? 0) / Math.sqrt(concrete.paths.length));
    this.auxiliaryColumns = columns.flatMap((i, column) => (basis.has(i) ? [] : [column]));
    this.gram = columns.map((i) =>
      columns.map((j) => {
        const u = basis.get(i);
        const v = basis.get(j);
        return u && v ? concrete.dot(u, v) : 0;
      }),
    );
  }

  /** Returns the value of a form at the scaled run, and the sum of the magnitudes of its terms. */
  read({ constant, gram, free }: LinearForm, scale = 1): { value: number; size: number } {
    let value = constant;
    let size = Math.abs(constant);
    const add = (term: number, magnitude: number): void => {
      value += term * scale;
      size += Math.max(Math.abs(term), magnitude) * scale;
    };
    for (const [i, j, coefficient] of gram) {
      const magnitude = Math.abs(coefficient) * this.vectorScales[i] * this.vectorScales[j];
      add(coefficient * this.gram[i][j], magnitude);
    }
    for (const [index, coefficient] of free) {
      const valueScale = this.unknowns.heights.get(index) ?? 0;
      const magnitude = (Math.abs(coefficient) * valueScale) / this.pep.heights[index];
      add(coefficient * (this.values.get(index) ?? 0), magnitude);
    }
    return { value, size };
  }

  /**
   * Solves for the auxiliary variables, which the run does not give: the Gram matrix of the auxiliary vectors, and a
   * scalar that stands for a minimum. Returns a violation if that matrix is not positive semidefinite.
   */
  solveAuxiliaries(): Infeasibility | undefined {
    const { sdp, scale, heights } = this.pep;
    if (scale !== undefined) this.values.set(scale, 1 / heights[scale]);
    const size = this.solveAuxiliaryGram();
    const forms = [sdp.objective, ...sdp.constraints.map(({ form }) => form)];
    const scalars = new Set(forms.flatMap(({ free }) => free.map(([index]) => index)));
    const unknown = [...scalars].filter((index) => !this.values.has(index));
    if (unknown.length > 1)
      return { constraint: `${unknown.length} function values of the run are unknown`, violation: 1 };
    if (unknown.length === 1) this.solveMinimum(unknown[0]);
    return this.checkSemidefinite(size);
  }

  /** Solves each constraint that has a single auxiliary Gram entry for that entry. Returns the scale of the entries. */
  private solveAuxiliaryGram(): number {
    const isAuxiliary = (column: number): boolean => this.auxiliaryColumns.includes(column);
    let size = 0;
    for (const { form } of this.pep.sdp.constraints) {
      const terms = form.gram.filter(([i, j]) => isAuxiliary(i) && isAuxiliary(j));
      if (terms.length !== 1) continue;
      const [[i, j, coefficient]] = terms;
      const residual = this.read(form);
      this.gram[i][j] -= residual.value / coefficient;
      this.gram[j][i] = this.gram[i][j];
      size = Math.max(size, residual.size / Math.abs(coefficient));
    }
    return size;
  }

  /** Sets the scalar that stands for a minimum to the largest value that its constraints allow. */
  private solveMinimum(scalar: number): void {
    this.values.set(scalar, 0);
    let minimum = Infinity;
    for (const { form } of this.pep.sdp.constraints)
      for (const [index, coefficient] of form.free)
        if (index === scalar) minimum = Math.min(minimum, -this.read(form).value / coefficient);
    this.values.set(scalar, minimum);
  }

  private checkSemidefinite(size: number): Infeasibility | undefined {
    if (this.auxiliaryColumns.length === 0) return undefined;
    const matrix = new Matrix(this.auxiliaryColumns.map((i) => this.auxiliaryColumns.map((j) => this.gram[i][j])));
    const { realEigenvalues } = new EigenvalueDecomposition(matrix, { assumeSymmetric: true });
    const minEigenvalue = minOf(realEigenvalues);
    return minEigenvalue < 0
      ? { constraint: 'no symmetric matrix has these curvatures', violation: -minEigenvalue / (size || 1) }
      : undefined;
  }

  /** Returns the most violated constraint. */
  worstViolation(scale: number): Infeasibility {
    let worst: Infeasibility = { constraint: '', violation: 0 };
    for (const { form, is, name } of this.pep.sdp.constraints as readonly Constraint[]) {
      const { value, size } = this.read(form, scale);
      const violation = (is === '=' ? Math.abs(value) : value) / (size || 1);
      if (violation > worst.violation) worst = { constraint: `"${name}" does not hold`, violation };
    }
    return worst;
  }
}
