import { iterations } from './iterations.generated.js';
import type { SparseProgram } from './program.js';

/** The part of WebAssembly used here; the program is compiled without the types of browsers or of Node. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { readonly exports: unknown };
};

/** What iterations/index.as exports. Arrays and iterates are addresses, truth is 1. */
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
  keep(iterate: number): void;
  keptUnknowns(iterate: number): number;
  keptMultipliers(iterate: number): number;
  moreDigits(iterate: number): number;
  factor(iterate: number): number;
  advance(iterate: number): number;
  centre(iterate: number): void;
  smallestEigenvalue(a: number, n: number): number;
  isDefinite(a: number, n: number): number;
}

/** Bytes of memory that are not kept for the next program: it can't shrink. */
const LARGE = 2 ** 26;

let module: object | undefined;
let instance: CompiledIterations | undefined;

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Where an assistant's text runs there is only what the language itself has, and so no `atob`. */
function bytesOf(base64: string): Uint8Array {
  const bytes = new Uint8Array((3 * base64.replace(/=+$/, '').length) >> 2);
  for (let i = 0, at = 0, held = 0, bits = 0; at < bytes.length; i++) {
    held = (held << 6) | DIGITS.indexOf(base64[i]);
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    bytes[at++] = held >> bits;
  }
  return bytes;
}

/** The module with nothing in its memory: it serves one program at a time. */
function emptied(): CompiledIterations {
  module ??= new WebAssembly.Module(bytesOf(iterations));
  if (!instance || instance.memory.buffer.byteLength > LARGE)
    instance = new WebAssembly.Instance(module, {}).exports as CompiledIterations;
  instance.reset();
  return instance;
}

function placed(compiled: CompiledIterations, data: Float64Array | Int32Array | Uint8Array): number {
  const address = compiled.floats(data.length) >>> 0;
  const View = data instanceof Float64Array ? Float64Array : Int32Array;
  new View(compiled.memory.buffer, address, data.length).set(data);
  return address;
}

const viewOf = ({ memory }: CompiledIterations, address: number, length: number): Float64Array =>
  new Float64Array(memory.buffer, address >>> 0, length);

/** @returns  also the addresses of its values, b and c */
function placedProgram(compiled: CompiledIterations, program: SparseProgram): { address: number; numbers: number[] } {
  const { order, free, rows, start, middle, index, inequality, value, b, c } = program;
  const pattern = [start, middle, index, inequality].map((data) => placed(compiled, data));
  const numbers = [value, b, c].map((data) => placed(compiled, data));
  return { address: compiled.program(order, free, rows, ...pattern, ...numbers), numbers };
}

/** Scales a program in place until its largest entries are near 1; returns what its columns and rows were multiplied by. */
export function equilibrate(program: SparseProgram): { columns: Float64Array; rows: Float64Array } {
  const compiled = emptied();
  const { address, numbers } = placedProgram(compiled, program);
  const [columns, rows] = [compiled.floats(program.unknowns), compiled.floats(program.rows)];
  compiled.equilibrate(address, columns, rows);
  [program.value, program.b, program.c].forEach((data, i) => data.set(viewOf(compiled, numbers[i], data.length)));
  return {
    columns: viewOf(compiled, columns, program.unknowns).slice(),
    rows: viewOf(compiled, rows, program.rows).slice(),
  };
}

/** Of a symmetric matrix; from below, to a part in 10,000 and about n EPS times its norm. */
export function smallestEigenvalue(a: Float64Array, n: number): number {
  const compiled = emptied();
  return compiled.smallestEigenvalue(placed(compiled, a), n);
}

/** Whether a symmetric matrix has a Cholesky factor in doubles. */
export function hasCholesky(a: Float64Array, n: number): boolean {
  const compiled = emptied();
  return compiled.isDefinite(placed(compiled, a), n) === 1;
}

/** What an iterate says of the optimum. */
export interface IterateStanding {
  readonly tau: number;
  readonly kappa: number;
  /** c . u and b . y, times tau. */
  readonly primal: number;
  readonly dual: number;
  readonly mu: number;
  /** Relative, with what the residuals may hide. */
  readonly doubt: number;
  /** Largest violation of a row, and the least one that would matter. */
  readonly residual: number;
  readonly matters: number;
}

/** `Embedding` of iterations/embedding.as, until anything else is asked of this file. */
export class CompiledIterate {
  private readonly compiled = emptied();
  private readonly standing = this.compiled.floats(8);
  private readonly address: number;

  /** The first iterate. */
  constructor(private readonly program: SparseProgram) {
    this.address = this.compiled.begin(placedProgram(this.compiled, program).address);
  }

  measure(floor: number): IterateStanding {
    this.compiled.measure(this.address, floor, this.standing);
    const at = viewOf(this.compiled, this.standing, 8);
    return {
      tau: at[0],
      kappa: at[1],
      primal: at[2],
      dual: at[3],
      mu: at[4],
      doubt: at[5],
      residual: at[6],
      matters: at[7],
    };
  }

  /** Puts the present iterate aside, in the place of the one that was. */
  keep(): void {
    this.compiled.keep(this.address);
  }

  /** A copy of u, of the present iterate or of the one that was put aside. */
  unknowns(of: 'present' | 'kept'): Float64Array {
    const { compiled, address } = this;
    const from = of === 'kept' ? compiled.keptUnknowns(address) : compiled.unknowns(address);
    return viewOf(compiled, from, this.program.unknowns).slice();
  }

  /** The same of y. */
  multipliers(of: 'present' | 'kept'): Float64Array {
    const { compiled, address } = this;
    const from = of === 'kept' ? compiled.keptMultipliers(address) : compiled.multipliers(address);
    return viewOf(compiled, from, this.program.rows).slice();
  }

  moreDigits(): boolean {
    return this.compiled.moreDigits(this.address) === 1;
  }

  factor(): boolean {
    return this.compiled.factor(this.address) === 1;
  }

  advance(): boolean {
    return this.compiled.advance(this.address) === 1;
  }

  centre(): void {
    this.compiled.centre(this.address);
  }
}
