/**
 * Compiles scalar expressions: step sizes, norms, inner products and function values.
 *
 * `Code` is a closure that operates on the memory of one run (`frame.ts`). A `level` is the nesting depth of the block
 * to which code is added (`builder.ts`). A proof runs the same code, with symbols in place of numbers.
 * `builder.stored` computes a value once and keeps it in that memory. Dense code works on explicit coordinates.
 */

import { apply, COUNTER, oracle, oracleIndices, SCALAR } from '../../../language/ir/build.js';
import { isScalarFunction } from '../../../language/ir/functions.js';
import type { Expr, ExprOf, Primitive, Reference } from '../../../language/ir/nodes.js';
import { bestLossOf, lineSearchOf, polyakStepOf } from '../../../language/ir/rewrites.js';
import { scalarOperation } from '../../../language/ir/scalarOperations.js';
import { parameterKey } from '../../../language/ir/symbols.js';
import {
  isApply,
  isLiteral,
  isQuery,
  isSame,
  isScalar,
  isVariable,
  keyOf,
  offsetFrom,
  squaredNormOf,
  timeOf,
} from '../../../language/ir/traverse.js';
import { fail } from '../../../language/syntax/source.js';
import type { Scalar } from '../../../numerics/spaces/space.js';
import { type Compiler, unsupported } from './context.js';
import { compileDense, isOverCoordinates } from './coordinates.js';
import type { Code, RunFrame } from './frame.js';
import {
  checkedPosition,
  compileCondition,
  compileInteger,
  compilePosition,
  compileTime,
  forEachIndex,
  isRelation,
  isStoredAsInteger,
} from './integers.js';

export const one: Code<Scalar> = (run) => run.one;

export function compileScalar(compiler: Compiler, expr: Expr): Code<Scalar> {
  const supplied = compiler.environment.scalar(expr);
  if (supplied) return supplied;
  switch (expr.op) {
    case 'literal':
      return isLiteral(expr, 1) ? one : compileLiteral(compiler, expr);
    case 'constant':
      return expr.name === 'identity' ? unsupported(expr) : compileLiteral(compiler, expr);
    case 'variable':
      return compileParameter(compiler, expr);
    case 'apply':
      return compileApplication(compiler, expr);
    case 'norm':
      return compileNorm(compiler, expr);
    case 'if':
      return compiler.builder.stored(expr, () => {
        const holds = compileCondition(compiler, expr.args[0]);
        // The identity of this object marks both branches as belonging to one conditional.
        const caseOf = {};
        const [ifTrue, ifFalse] = expr.args.slice(1).map((value) => inCase(compiler, value, caseOf));
        return (run) => (holds(run) ? ifTrue(run) : ifFalse(run));
      });
    case 'reduce':
      return isOverCoordinates(expr) ? compileOnCoordinates(compiler, expr) : compileReduction(compiler, expr);
    case 'oracle':
      return compileOracleCall(compiler, expr);
    case 'minimize':
      return compileMinimum(compiler, expr);
    case 'entry':
    case 'call':
    case 'derivative':
      return compileOnCoordinates(compiler, expr);
    case 'statistic':
      return fail(
        expr.span,
        'an expectation or a probability must be the outermost operation of a side',
        'Write E[|x - x*|^2] <= ... or E[min_{j<k} gap_j] <= ...',
      );
    case 'tabulate':
    case 'list':
    case 'fill':
    case 'draw':
    case 'placeholder':
      return unsupported(expr);
  }
}

const compileOnCoordinates = (compiler: Compiler, expr: Expr): Code<Scalar> =>
  compiler.builder.stored(expr, () => compileDense(compiler, expr) as Code<Scalar>);

/** Returns the position of an item in a list, to which it is added if it is new. */
function findOrAppend<T>(list: T[], item: T, isEqual: (a: T, b: T) => boolean = Object.is): number {
  const existing = list.findIndex((other) => isEqual(other, item));
  return existing < 0 ? list.push(item) - 1 : existing;
}

/** A numeral is converted in the space's own arithmetic, so that 0.1 is exactly one tenth in high precision. */
function compileLiteral(compiler: Compiler, numeral: Expr): Code<Scalar> {
  const slot = findOrAppend(compiler.builder.layout.literals, numeral, isSame);
  return (run) => run.literals[slot];
}

/** Compiles a number that is computed only when its case is selected. */
export function inCase(compiler: Compiler, expr: Expr, caseOf: object = {}): Code<Scalar> {
  let value = one;
  const prepare = compiler.builder.block(
    () => {
      value = compiler.scalar(expr);
    },
    { caseOf },
  );
  return (run) => {
    prepare(run);
    return value(run);
  };
}

/** Tests whether a number depends only on parameters, and optionally on the counter. */
export function isParametric(expr: Expr, withCounter = false): boolean {
  if (expr.op === 'literal') return true;
  if (expr.op === 'variable')
    return expr.variable === COUNTER
      ? withCounter
      : expr.variable.role === 'schedule' && offsetFrom(timeOf(expr)!, COUNTER) !== undefined;
  return (
    expr.op === 'apply' &&
    scalarOperation(expr.primitive) !== undefined &&
    !isRelation(expr) &&
    expr.args.every((arg) => isParametric(arg, withCounter))
  );
}

/** Compiles the factor of a vector, and marks it for the fused loops if it depends only on parameters. */
export function compileFactor(compiler: Compiler, expr: Expr): Code<Scalar> {
  if (!isParametric(expr)) return compiler.scalar(expr);
  const compile = (): Code<Scalar> => {
    const value = compiler.scalar(expr);
    compiler.builder.loops.settings.add(value);
    return value;
  };
  return compiler.builder.once(expr, 'factor', compile, 0);
}

function compileParameter(compiler: Compiler, expr: Reference): Code<Scalar> {
  const { variable } = expr;
  if (isStoredAsInteger(compiler, expr)) {
    const value = compileInteger(compiler, expr);
    return (run) => run.scalar.of(value(run));
  }
  if (variable.role === 'dimension') return (run) => run.scalar.of(run.space.coordinates.read(run.start).length);
  if (variable !== COUNTER && !['schedule', 'parameter', 'argument'].includes(variable.role)) return unsupported(expr);
  // Proofs know the counter as a symbol, so its value comes from the parameters as well.
  const slot = findOrAppend(
    compiler.builder.layout.parameters,
    variable.role === 'parameter' ? variable.symbol : parameterKey(variable),
  );
  const time = timeOf(expr);
  if (!time || isVariable(time, COUNTER)) return (run) => run.parameters[slot](run.k);
  const iteration = compileTime(compiler, time);
  return (run) => run.parameters[slot](iteration(run));
}

/** Tests whether a vector has a written number of entries, as [a, b] does. It need not fit into the problem's space. */
const hasOwnSize = ({ type }: Expr): boolean =>
  type.kind === 'vector' && type.size.op === 'literal' && !isLiteral(type.size, 1);

function compileApplication(compiler: Compiler, expr: ExprOf<'apply'>): Code<Scalar> {
  const { primitive, args } = expr;
  const squared = squaredNormOf(expr);
  if ((squared ? [squared] : args).some(hasOwnSize)) return compileOnCoordinates(compiler, expr);
  if (squared?.type.kind === 'vector') return compileInnerProduct(compiler, squared, squared);
  if (primitive === 'inner' && args[0].type.kind === 'vector') return compileInnerProduct(compiler, args[0], args[1]);
  if (!args.every(isScalar)) return compileOnCoordinates(compiler, expr);
  if (primitive === 'divide' || primitive === 'divideOrZero') return compileQuotient(compiler, expr);
  if (isRelation(expr) || isApply(expr, 'and', 'or', 'not', 'iff')) {
    const holds = compileCondition(compiler, expr);
    return (run) => run.scalar.of(Number(holds(run)));
  }
  if (primitive === 'power' && !isLiteral(args[1], 2)) return compileOperation(compiler, primitive, args);
  if (isScalarFunction(primitive) && primitive !== 'sqrt' && !(primitive === 'min' && args.length === 2))
    return compileOperation(compiler, primitive, args);
  const [a, b] = (primitive === 'power' ? args.slice(0, 1) : args).map(compiler.scalar);
  switch (primitive) {
    case 'negate':
      return (run) => run.scalar.neg(a(run));
    case 'add':
      return (run) => run.scalar.add(a(run), b(run));
    case 'subtract':
      return (run) => run.scalar.sub(a(run), b(run));
    case 'multiply':
      return (run) => run.scalar.mul(a(run), b(run));
    case 'sqrt':
      return (run) => run.scalar.sqrt(a(run));
    case 'min':
      return (run) => run.scalar.min(a(run), b(run));
    case 'power':
      return (run) => {
        const base = a(run);
        return run.scalar.mul(base, base);
      };
    default:
      return unsupported(expr);
  }
}

/** Compiles a function that is not an operation of every space. Values that depend only on parameters are shared between runs. */
function compileOperation(compiler: Compiler, primitive: Primitive, args: readonly Expr[]): Code<Scalar> {
  const { layout } = compiler.builder;
  const slot = findOrAppend(layout.formulas, primitive);
  const values = args.map(compiler.scalar);
  const [a, b] = values;
  const value: Code<Scalar> =
    values.length === 1
      ? (run) => run.formulas[slot](a(run))
      : values.length === 2
        ? (run) => run.formulas[slot](a(run), b(run))
        : (run) => run.formulas[slot](...values.map((each) => each(run)));
  if (!args.every((arg) => isParametric(arg, true))) return value;
  const schedule = layout.schedules++;
  return (run) => (run.schedules ? (run.schedules[schedule][run.k] ??= value(run)) : value(run));
}

const isZero = ({ scalar }: RunFrame, value: Scalar): boolean => scalar.compare(value, scalar.of(0)) === 0;

function compileQuotient(compiler: Compiler, expr: ExprOf<'apply'>): Code<Scalar> {
  const [numerator, divisor] = expr.args;
  const guard = compiler.guardedQuotients.get(expr);
  if (guard)
    return compiler.builder.stored(
      expr,
      () => compileGuardedQuotient(compiler, numerator, divisor, guard),
      `guarded by ${keyOf(guard)}`,
    );
  const polyak = expr.primitive === 'divideOrZero' && polyakStepOf(numerator, divisor);
  // Performance estimation knows Polyak's step size as a whole.
  if (polyak)
    return compiler.builder.stored(expr, () => {
      const x = compiler.vector(polyak.x);
      const g = compiler.vector(polyak.g);
      const factor = compiler.scalar(polyak.factor);
      return (run) => run.oracle.polyakStep(x(run), g(run), factor(run));
    });
  const a = compiler.scalar(numerator);
  const b = compiler.scalar(divisor);
  if (expr.primitive === 'divide') return (run) => run.scalar.div(a(run), b(run));
  return (run) => {
    const top = a(run);
    const bottom = b(run);
    // A gap that should be 0 can be slightly negative after rounding.
    return isZero(run, bottom) && run.scalar.compare(top, run.scalar.of(0)) <= 0 ? bottom : run.scalar.div(top, bottom);
  };
}

function compileGuardedQuotient(compiler: Compiler, numerator: Expr, divisor: Expr, vector: Expr): Code<Scalar> {
  const a = compiler.scalar(numerator);
  const b = compiler.scalar(divisor);
  const u = compiler.vector(vector);
  return (run) => {
    const top = a(run);
    const bottom = b(run);
    return isZero(run, bottom) && isZero(run, run.space.dot(u(run), u(run))) ? bottom : run.scalar.div(top, bottom);
  };
}

function compileInnerProduct(compiler: Compiler, u: Expr, v: Expr): Code<Scalar> {
  return compiler.builder.stored(apply('inner', [u, v], SCALAR), () => {
    const left = compiler.vector(u);
    const right = compiler.vector(v);
    return (run) => run.space.dot(left(run), right(run));
  });
}

function compileNorm(compiler: Compiler, expr: ExprOf<'norm'>): Code<Scalar> {
  const [of] = expr.args;
  // The dual norm is that of the geometry in which the problem measures steps.
  if (expr.norm === 'dual')
    return compiler.scalar(
      apply('negate', [apply('inner', [of, oracle('steepest', [of], { type: of.type, span: expr.span })], SCALAR)]),
    );
  if (hasOwnSize(of)) return compileOnCoordinates(compiler, expr);
  if (expr.norm === 'euclidean')
    return compiler.builder.stored(expr, () => {
      const squared = compileInnerProduct(compiler, of, of);
      return (run) => run.scalar.sqrt(squared(run));
    });
  if (expr.norm !== 'one' && expr.norm !== 'max') return compileOnCoordinates(compiler, expr);
  return compiler.builder.stored(expr, () => {
    const vector = compiler.vector(of);
    const combine = COMBINE[expr.norm === 'one' ? 'sum' : 'max']!;
    return (run) => {
      const { read, field } = run.space.coordinates;
      return read(vector(run)).reduce((total, entry) => combine(run, total, field.abs(entry)), run.scalar.of(0));
    };
  });
}

function compileOracleCall(compiler: Compiler, expr: ExprOf<'oracle'>): Code<Scalar> {
  const { of } = expr;
  const [index, second] = oracleIndices(expr);
  if (expr.query === 'mixingWeight') {
    const [i, j] = [index, second].map((node) => compilePosition(compiler, node));
    const outOfRange = (): never =>
      fail(
        expr.span,
        'a subscript of the mixing matrix is out of range',
        'Write W_ij with two nodes i and j from 1 to n. The matrix cannot depend on the iteration.',
      );
    return (run) => run.oracle.weights[i(run)]?.[j(run)] ?? outOfRange();
  }
  if (expr.query === 'minimum') {
    if (of!.role !== 'objective') return unsupported(expr);
    const i = index && checkedPosition(compiler, index);
    return i ? (run) => run.oracle.componentMinimum(i(run)) : (run) => run.oracle.minimum;
  }
  // A method may use f_i(x*), but never x* itself.
  if (
    index &&
    of!.role === 'objective' &&
    isQuery(expr.args[0], 'minimizer') &&
    !compiler.environment.vector(expr.args[0])
  ) {
    const i = checkedPosition(compiler, index);
    return (run) => run.oracle.componentAtMinimizer(i(run));
  }
  return compiler.builder.stored(expr, () => {
    const x = compiler.vector(expr.args[0]);
    if (of!.role === 'regularizer') return (run) => run.oracle.proximalValue(x(run));
    if (of!.role === 'other') return (run) => run.oracle.functionNamed(of!.symbol).value(x(run));
    if (!index) return (run) => run.oracle.value(x(run));
    const i = of!.role === 'loss' ? compileTime(compiler, index) : checkedPosition(compiler, index);
    return of!.role === 'loss'
      ? (run) => run.oracle.lossValue(i(run), x(run))
      : (run) => run.oracle.componentValue(i(run), x(run));
  });
}

/** Compiles an exact line search, or the loss of the best fixed decision. */
function compileMinimum(compiler: Compiler, expr: ExprOf<'minimize'>): Code<Scalar> {
  const search = lineSearchOf(expr);
  if (search)
    return compiler.builder.stored(expr, () => {
      const [x, direction] = search.map(compiler.vector);
      return (run) => run.oracle.exactLineSearch(x(run), direction(run));
    });
  const losses =
    bestLossOf(expr) ?? unsupported(expr, 'Supported minima are argmin_s f(x - s*d) and min_u sum_{j<k} l_j(u).');
  const last = compileInteger(compiler, losses.args[1]);
  if (losses.by === 'sum') return (run) => run.oracle.bestLoss(last(run) + 1);
  return (run) => {
    const rounds = last(run) + 1 || 1;
    return run.scalar.div(run.oracle.bestLoss(rounds), run.scalar.of(rounds));
  };
}

type Combine = (run: RunFrame, a: Scalar, b: Scalar) => Scalar;

const add: Combine = ({ scalar }, a, b) => scalar.add(a, b);

export const COMBINE: Readonly<Partial<Record<ExprOf<'reduce'>['by'], Combine>>> = {
  sum: add,
  mean: add,
  prod: ({ scalar }, a, b) => scalar.mul(a, b),
  min: ({ scalar }, a, b) => scalar.min(a, b),
  max: ({ scalar }, a, b) => scalar.max?.(a, b) ?? scalar.neg(scalar.min(scalar.neg(a), scalar.neg(b))),
  all: (run, a, b) => run.scalar.of(Number(!isZero(run, a) && !isZero(run, b))),
};

/** The value of a sum or a product without terms. Other reductions have none. */
export const NEUTRAL: Readonly<Partial<Record<ExprOf<'reduce'>['by'], number>>> = { sum: 0, prod: 1, all: 1 };

function compileReduction(compiler: Compiler, expr: ExprOf<'reduce'>): Code<Scalar> {
  const { by, index } = expr;
  const combine =
    COMBINE[by] ?? unsupported(expr, 'An argmin can be over a point, a step size or the entries of a vector.');
  return compiler.builder.stored(expr, () => {
    const slot = compiler.builder.layout.numbers++;
    const [first, last] = expr.args.slice(0, 2).map((limit) => compileInteger(compiler, limit));
    const loop = forEachIndex(compiler, index, first, last, () => {
      const term = compiler.scalar(expr.args[2]);
      const position = compiler.indices.get(index)!;
      compiler.builder.emit((run) => {
        run.numbers[slot] = position(run) + 1 === first(run) ? term(run) : combine(run, run.numbers[slot], term(run));
      });
    });
    return (run) => {
      const count = last(run) - first(run) + 1;
      if (count <= 0) return run.scalar.of(NEUTRAL[by] ?? Number.NaN);
      loop(run);
      return by === 'mean' ? run.scalar.div(run.numbers[slot], run.scalar.of(count)) : run.numbers[slot];
    };
  });
}
