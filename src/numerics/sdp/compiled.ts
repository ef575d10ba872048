/**
 * Calls the inner loops of the interior-point method, which are compiled to WebAssembly from `iterations/`.
 *
 * The method works on the self-dual embedding of a program in the form of program.ts. An iterate has the unknowns u,
 * the multipliers y, the homogenizing scalars tau and kappa, and the barrier parameter mu.
 */

import { instantiate } from '../webAssembly.ts';
import { iterations } from './iterations.wasm.ts';
import type { SparseProgram } from './program.ts';

/** The exports of iterations/index.as. Arrays and iterates are addresses, and true is 1. */
interface CompiledIterations {
  readonly memory: { readonly buffer: ArrayBuffer };
  reset(): void;
  floats(length: number): number;
  program(order: number, free: number, rows: number, ...arrays: number[]): number;
  equilibrate(program: number, columns: number, rows: number): void;
  begin(program: number): number;
  measure(iterate: number, floor: number, out: number): void;
  unknowns(iterate: number): number;
  multipliers(iterate: number): number;
  save(iterate: number): void;
  savedUnknowns(iterate: number): number;
  savedMultipliers(iterate: number): number;
  // The next three return 1 for success and 0 for failure, as the methods of the same names below describe.
  moreDigits(iterate: number): number;
  factor(iterate: number): number;
  advance(iterate: number): number;
  centre(iterate: number): void;
  smallestEigenvalue(a: number, n: number): number;
  isDefinite(a: number, n: number): number;
}

/** WebAssembly memory cannot shrink, so a larger instance is discarded. */
const MAX_REUSED_BYTES = 2 ** 26;

let instance: CompiledIterations | undefined;

/** Returns the module with empty memory. It holds one program at a time. */
function resetModule(): CompiledIterations {
  if (!instance || instance.memory.buffer.byteLength > MAX_REUSED_BYTES)
    instance = instantiate<CompiledIterations>(iterations);
  instance.reset();
  return instance;
}

function copyIn(compiled: CompiledIterations, data: Float64Array | Int32Array | Uint8Array): number {
  const address = compiled.floats(data.length) >>> 0;
  const View = data instanceof Float64Array ? Float64Array : Int32Array;
  new View(compiled.memory.buffer, address, data.length).set(data);
  return address;
}

const viewOf = ({ memory }: CompiledIterations, address: number, length: number): Float64Array =>
  new Float64Array(memory.buffer, address >>> 0, length);

/** Returns the address of the copy, and the addresses of its arrays `value`, `b` and `c`. */
function copyProgramIn(compiled: CompiledIterations, program: SparseProgram): { address: number; numbers: number[] } {
  const { order, free, rows, start, middle, index, inequality, value, b, c } = program;
  const pattern = [start, middle, index, inequality].map((data) => copyIn(compiled, data));
  const numbers = [value, b, c].map((data) => copyIn(compiled, data));
  return { address: compiled.program(order, free, rows, ...pattern, ...numbers), numbers };
}

/** Scales a program in place until its largest entries are near 1, and returns the column and row factors. */
export function equilibrate(program: SparseProgram): { columns: Float64Array; rows: Float64Array } {
  const compiled = resetModule();
  const { address, numbers } = copyProgramIn(compiled, program);
  const columns = compiled.floats(program.unknowns);
  const rows = compiled.floats(program.rows);
  compiled.equilibrate(address, columns, rows);
  [program.value, program.b, program.c].forEach((data, i) => data.set(viewOf(compiled, numbers[i], data.length)));
  return {
    columns: viewOf(compiled, columns, program.unknowns).slice(),
    rows: viewOf(compiled, rows, program.rows).slice(),
  };
}

/** Returns the smallest eigenvalue of a symmetric matrix, from below. The error is 1e-4 relative, plus n*EPS*norm. */
export function smallestEigenvalue(a: Float64Array, n: number): number {
  const compiled = resetModule();
  return compiled.smallestEigenvalue(copyIn(compiled, a), n);
}

/** Whether the Cholesky factorization of a symmetric matrix succeeds in float64. */
export function hasCholesky(a: Float64Array, n: number): boolean {
  const compiled = resetModule();
  return compiled.isDefinite(copyIn(compiled, a), n) === 1;
}

/** Objective values and errors of an iterate. */
export interface IterateMetrics {
  readonly tau: number;
  readonly kappa: number;
  /** c . u and b . y, times tau. */
  readonly primal: number;
  readonly dual: number;
  readonly mu: number;
  /** The relative uncertainty of the value: the duality gap plus the effect of the residuals. */
  readonly uncertainty: number;
  /**
   * The largest violation of a constraint, and the violation from which a constraint would change the value by more
   * than `uncertainty`.
   */
  readonly residual: number;
  readonly significantViolation: number;
}

/** A handle on an `Embedding` of iterations/embedding.as. Any other call into this file invalidates it. */
export class CompiledIterate {
  private readonly compiled = resetModule();
  private readonly metrics;
  private readonly address: number;
  private readonly program: SparseProgram;

  /** Starts at the initial point. */
  constructor(program: SparseProgram) {
    this.program = program;
    this.metrics = this.compiled.floats(8);
    this.address = this.compiled.begin(copyProgramIn(this.compiled, program).address);
  }

  measure(floor: number): IterateMetrics {
    this.compiled.measure(this.address, floor, this.metrics);
    const at = viewOf(this.compiled, this.metrics, 8);
    return {
      tau: at[0],
      kappa: at[1],
      primal: at[2],
      dual: at[3],
      mu: at[4],
      uncertainty: at[5],
      residual: at[6],
      significantViolation: at[7],
    };
  }

  /** Saves the current iterate, replacing the previously saved one. */
  save(): void {
    this.compiled.save(this.address);
  }

  /** Returns a copy of u. */
  unknowns(of: 'current' | 'saved'): Float64Array {
    const { compiled, address } = this;
    const from = of === 'saved' ? compiled.savedUnknowns(address) : compiled.unknowns(address);
    return viewOf(compiled, from, this.program.unknowns).slice();
  }

  /** Returns a copy of y. */
  multipliers(of: 'current' | 'saved'): Float64Array {
    const { compiled, address } = this;
    const from = of === 'saved' ? compiled.savedMultipliers(address) : compiled.multipliers(address);
    return viewOf(compiled, from, this.program.rows).slice();
  }

  /** Switches to double-double precision. Returns false if that is already in use. */
  moreDigits(): boolean {
    return this.compiled.moreDigits(this.address) === 1;
  }

  /** Factors X, S and the Newton system. Returns false if rounding has made one of them indefinite. */
  factor(): boolean {
    return this.compiled.factor(this.address) === 1;
  }

  /** Takes one step, after `measure` and `factor`. Returns false if the step is too short. */
  advance(): boolean {
    return this.compiled.advance(this.address) === 1;
  }

  centre(): void {
    this.compiled.centre(this.address);
  }
}
