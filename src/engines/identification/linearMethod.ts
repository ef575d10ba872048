/**
 * The linear method that an optimizer in code matches (`table.ts`). Unlike the code, it runs on the symbolic vectors of
 * a worst case (PEP) and on exact moments. Its results may propose a problem, and never decide a claim.
 */

import { MissingOracleError } from '../../common/errors.ts';
import type { Method } from '../../model/definitions/method.ts';
import type { MethodContext } from '../../model/definitions/methodContext.ts';
import type { Theorem } from '../../model/definitions/theorem.ts';
import type { Started } from '../../model/simulation/compile/method.ts';
import { methodParameters } from '../../model/simulation/run/methodParameters.ts';
import { ROW_STATES } from '../../model/simulation/run/rowStates.ts';
import { stream } from '../../numerics/random.ts';
import { floatField } from '../../numerics/spaces/float64.ts';
import type { Scalar, Vector } from '../../numerics/spaces/space.ts';
import { findNonlinearity } from './nonlinearity.ts';
import { type Operation, operationsOf, withShortMemory } from './operations.ts';
import { identify, LINEAR } from './table.ts';
import { type Point, refuse, Tracer } from './trace.ts';

type Symbols = Readonly<Record<string, number>>;

/** Returns a method that identifies the code in each run, or throws an UnsupportedError there. */
export function linearMethod(code: Method): Method {
  // The sample paths of a test case are run one after the other.
  let latest: { readonly key: string; readonly operations: readonly Operation[] } | undefined;
  const init: Method['init'] = (context, parameters) => {
    const { scope } = context.concrete ?? context.symbolic!;
    const symbols = Object.fromEntries(Object.entries(scope).filter(([, value]) => typeof value === 'number'));
    const key = JSON.stringify(symbols);
    if (latest?.key !== key) {
      const tracer = tracerOf(code, symbols as unknown as Symbols, parameters);
      latest = { key, operations: (context.concrete ? forLongRuns : forWorstCase)(tracer) };
    }
    return startOperations(context, latest.operations);
  };
  return Object.create(code, { init: { value: init }, external: { value: undefined } });
}

/** Says where a theorem's code differs from its linear method at some values of the symbols, if a probe shows that. */
export function describeNonlinearity({ method, methodArguments }: Theorem, symbols: Symbols): string | undefined {
  const scope = symbols as unknown as Readonly<Record<string, Scalar>>;
  const parameters = methodParameters(method!, methodArguments, scope, floatField);
  return findNonlinearity(tracerOf(method!, symbols, parameters), symbols.L);
}

function tracerOf({ external }: Method, symbols: Symbols, parameters: Readonly<Record<string, unknown>>): Tracer {
  const code = external?.blackBox?.(symbols, parameters) ?? refuse('it cannot be run again');
  return new Tracer(code, symbols.T, stream(1, 'identify'));
}

/** The points of a PEP are relative to the minimizer, so their coefficient of x_0 must be exactly 1. */
function forWorstCase(tracer: Tracer): Operation[] {
  const table = identify(tracer);
  const rounding = table.error > LINEAR.float64 ? LINEAR.float32 : LINEAR.float64;
  return operationsOf(table, tracer.horizon).map((operation) =>
    Math.abs(operation.ofStart - 1) <= rounding
      ? { ...operation, ofStart: 1 }
      : refuse('it depends on the origin, as weight decay does'),
  );
}

function forLongRuns(tracer: Tracer): Operation[] {
  const table = identify(tracer);
  return withShortMemory(operationsOf(table, tracer.horizon), 100 * Math.max(table.error, LINEAR.float64));
}

function startOperations(context: MethodContext, operations: readonly Operation[]): Started {
  const { space, start } = context;
  const { need } = context.concrete ?? context.symbolic!;
  const call = caller(context);
  let memory: Vector[] = [];
  let next = 0;
  function addMemory(out: Vector, weights: Point): Vector {
    for (const [i, weight] of weights.entries())
      if (weight !== 0) space.addScaled(out, space.scalar.of(weight), memory[i]);
    return out;
  }
  function form({ ofStart, ofMemory }: Operation, out: Vector): Vector {
    space.copy(out, start);
    if (ofStart !== 1) space.scale(out, space.scalar.of(ofStart));
    return addMemory(out, ofMemory);
  }
  function step(x: Vector, k: number): void {
    for (; operations[next].use === 'call'; next++) {
      const { step: length, keeps } = operations[next];
      memory.push(call(form(operations[next], space.zeros()), length));
      if (keeps) memory = keeps.map((weights) => addMemory(space.zeros(), weights));
    }
    const operation = operations[next++];
    if (operation.use === 'iterate') form(operation, x);
    else if (!['none', 'sample'].includes(need(k + 1))) refuse('it returns only its last iterate');
  }
  return {
    step,
    views: {},
    rowState: () => (operations[next - 1]?.use === 'withheld' ? ROW_STATES.unknown : undefined),
  };
}

/** Returns the oracles as code gets them: a gradient has any noise, and without h a proximal step does nothing. */
function caller({ space, oracle, start, streams }: MethodContext): (x: Vector, step?: number) => Vector {
  const samples = streams.of('sample');
  return (x, step) => {
    const out = space.zeros();
    try {
      if (step === undefined) oracle.sample(x, out, samples);
      else oracle.prox(x, space.scalar.of(step), out);
    } catch (error) {
      if (!(error instanceof MissingOracleError)) throw error;
      if (step === undefined) oracle.gradient(x, out);
      else space.copy(out, x);
    }
    if (step !== undefined) space.subtractScaled(out, space.scalar.of(1), start);
    return out;
  };
}
