/** Joins the compilers of scalars and of vectors. */

import { Builder } from './builder.ts';
import type { Compiler, Environment } from './context.ts';
import { compileScalar } from './scalars.ts';
import { compileVector, writeVector } from './vectors.ts';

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
