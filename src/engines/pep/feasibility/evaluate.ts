/**
 * Evaluates the constraints and the objective of a worst case's semidefinite program (SDP) at a real run of the method.
 *
 * The run gives the Gram matrix and the function values. A form is an affine function of these, and its value is judged
 * relative to the size of its terms.
 */

import { EigenvalueDecomposition, Matrix } from 'ml-matrix';
import type { Constraint, LinearForm } from '../../../numerics/sdp/sdp.js';
import type { FormulatedPep } from '../formulate.js';
import type { Infeasibility, RecoveredUnknowns } from './unknowns.js';

/** The Gram matrix and the function values of a run, in the coordinates of an SDP. */
export class Evaluation {
  private readonly gram: number[][];
  private readonly reach: number[];
  private readonly values: Map<number, number>;
  /** The columns of auxiliary vectors, which express a matrix inequality and correspond to no vector of the run. */
  private readonly roots: readonly number[];

  constructor(
    private readonly pep: FormulatedPep,
    private readonly unknowns: RecoveredUnknowns,
  ) {
    const { basis, sizes, values, concrete } = unknowns;
    const columns = [...pep.position.keys()];
    this.values = new Map([...values].map(([m, value]) => [m, value / pep.heights[m]]));
    this.reach = columns.map((i) => (sizes.get(i) ?? 0) / Math.sqrt(concrete.paths.length));
    this.roots = columns.flatMap((i, column) => (basis.has(i) ? [] : [column]));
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
    const add = (term: number, rounding: number): void => {
      value += term * scale;
      size += Math.max(Math.abs(term), rounding) * scale;
    };
    for (const [i, j, a] of gram) add(a * this.gram[i][j], Math.abs(a) * this.reach[i] * this.reach[j]);
    for (const [m, a] of free)
      add(a * (this.values.get(m) ?? 0), (Math.abs(a) * (this.unknowns.heights.get(m) ?? 0)) / this.pep.heights[m]);
    return { value, size };
  }

  /**
   * Solves for the auxiliary variables, which the run does not give: the Gram matrix of the auxiliary vectors, and a
   * scalar that stands for a minimum. Returns a violation if that matrix is not positive semidefinite.
   */
  settle(): Infeasibility | undefined {
    const { sdp, scale, heights } = this.pep;
    if (scale !== undefined) this.values.set(scale, 1 / heights[scale]);
    const isRoot = ([i, j]: LinearForm['gram'][number]): boolean => this.roots.includes(i) && this.roots.includes(j);
    let size = 0;
    for (const { form } of sdp.constraints) {
      const own = form.gram.filter(isRoot);
      if (own.length !== 1) continue;
      const [[i, j, by]] = own;
      const rest = this.read(form);
      this.gram[i][j] = this.gram[j][i] = this.gram[i][j] - rest.value / by;
      size = Math.max(size, rest.size / Math.abs(by));
    }
    const [open, ...more] = new Set(
      [sdp.objective, ...sdp.constraints.map(({ form }) => form)].flatMap(({ free }) =>
        free.flatMap(([m]) => (this.values.has(m) ? [] : [m])),
      ),
    );
    if (more.length > 0) return { what: `${more.length + 1} function values of the run are unknown`, by: 1 };
    if (open !== undefined) {
      this.values.set(open, 0);
      const limits = sdp.constraints.flatMap(({ form }) =>
        form.free.filter(([m]) => m === open).map(([, coefficient]) => -this.read(form).value / coefficient),
      );
      this.values.set(open, Math.min(...limits));
    }
    if (this.roots.length === 0) return undefined;
    const matrix = new Matrix(this.roots.map((i) => this.roots.map((j) => this.gram[i][j])));
    const { realEigenvalues } = new EigenvalueDecomposition(matrix, { assumeSymmetric: true });
    const least = Math.min(...realEigenvalues);
    return least < 0 ? { what: 'no symmetric matrix has these curvatures', by: -least / (size || 1) } : undefined;
  }

  /** Returns the most violated constraint. */
  worstViolation(scale: number): Infeasibility {
    let worst: Infeasibility = { what: '', by: 0 };
    for (const { form, is, name } of this.pep.sdp.constraints as readonly Constraint[]) {
      const { value, size } = this.read(form, scale);
      const by = (is === '=' ? Math.abs(value) : value) / (size || 1);
      if (by > worst.by) worst = { what: `"${name}" does not hold`, by };
    }
    return worst;
  }
}
