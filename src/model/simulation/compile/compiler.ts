/** Joins the compilers of scalars and of vectors. */

import { Builder } from './builder.js';
import type { Compiler, Environment } from './context.js';
import { compileScalar } from './scalars.js';
import { compileVector, writeVector } from './vectors.js';

export function createCompiler(environment: Environment): Compiler {
  const compiler: Compiler = {
    builder: new Builder(),
    environment,
    indices: new Map(),
    guardedQuotients: new WeakMap(),
    scalar: (expr) => compileScalar(compiler, expr),
    vector: (expr) => compileVector(compiler, expr),
    write: (expr, out, level = compiler.builder.level) => writeVector(compiler, expr, out, level),
  };
  return compiler;
}
