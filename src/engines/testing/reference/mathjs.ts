/** Loads mathjs, which takes as long as starting the whole program, when it is first needed. */

import type { BigNumber, MathJsInstance } from 'mathjs';
import { UnsupportedError } from '../../../common/errors.ts';
import { pow } from '../../../numerics/pow.ts';

/** A number, a vector, or a matrix as a list of rows. */
export type Value = BigNumber | Value[];

/** The last digits of a result are rounding errors. Comparisons, floor and ceil ignore this many of them. */
const GUARD_DIGITS = 10;

/** This single file loads much faster than the hundreds of modules behind the main entry point. */
const MATHJS_BUNDLE = 'mathjs/lib/browser/math.js';

const instances = new Map<number, MathJsInstance>();

/**
 * Returns mathjs with decimal numbers of the given precision.
 *
 * @throws {@link UnsupportedError} where files cannot be loaded, as in a browser.
 */
export function loadMathjs(digits: number): MathJsInstance {
  return instances.getOrInsertComputed(digits, () => {
    const relTol = pow(10, GUARD_DIGITS - digits);
    return bundle().create({ number: 'BigNumber', precision: digits, relTol, absTol: 0, predictable: true });
  });
}

interface Bundle {
  create(config: object): MathJsInstance;
}

interface NodeProcess {
  getBuiltinModule(id: 'node:module'): { createRequire(from: string): (id: string) => Bundle };
}

function bundle(): Bundle {
  // The engine also runs in a browser, so it cannot import from Node.
  const { process } = globalThis as unknown as { process: NodeProcess };
  try {
    return process.getBuiltinModule('node:module').createRequire((import.meta as { url: string }).url)(MATHJS_BUNDLE);
  } catch {
    throw new UnsupportedError('mathjs cannot be loaded here');
  }
}
