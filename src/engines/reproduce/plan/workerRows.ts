/**
 * Runs a method for workers with identical data on a problem whose rows are split: `g_i(x)` then samples the rows of
 * worker i.
 */

import { InstanceError } from '../../../common/errors.ts';
import { soleSymbol } from '../../../language/ir/formula.ts';
import { mapMethod } from '../../../model/definitions/applyChange.ts';
import { type Method, parameterFormula } from '../../../model/definitions/method.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import type { Stream, Streams } from '../../../numerics/random.ts';
import { type RunPlan, withoutClaim } from './planRun.ts';

const UNEQUAL_DATA = 'the theorem assumes that all workers sample the same data (unbiased), but each has its own rows';

/**
 * Returns the parameter of a method that counts its workers, each of which keeps a point: M for `i = 1..M; x_i+ = ...`.
 */
export function findWorkerParameter({ checked, parameters }: Method): string | undefined {
  const points = checked?.variables.filter(({ role, isPosition }) => role === 'state' && isPosition) ?? [];
  const sizes = points.flatMap(({ axes }) => axes.flatMap(({ size }) => (size?.op === 'variable' ? size : [])));
  return sizes.map(({ variable }) => variable.symbol).find((name) => name in parameters);
}

/** Returns the parameter of a theorem that counts its workers. There is none if the problem determines their number. */
export function findWorkerCount({ method, methodArguments, training, parameters }: Theorem): string | undefined {
  if (training?.hasWorkers) return 'n' in parameters ? 'n' : undefined;
  const name = method && findWorkerParameter(method);
  return name && soleSymbol(parameterFormula({ method, with: methodArguments }, name));
}

/** Keeps the parameters that the theorem has chosen, and drops its bound. */
export function onSplitRows(plan: RunPlan): RunPlan {
  const { theorem } = plan.underTest;
  const underTest = { ...plan.underTest, theorem: mapMethod(theorem, withOwnRows) };
  return { ...plan, underTest, ...withoutClaim(plan), reason: UNEQUAL_DATA, hasSplitRows: true };
}

/** Lets each worker of a method sample its own rows. A worker is recognized by its stream of samples. */
export function withOwnRows(method: Method): Method {
  const init: Method['init'] = (context, values) => {
    const workers = new Map<Stream, number | undefined>();
    const of: Streams['of'] = (name, index) => {
      const stream = context.streams.of(name, index);
      workers.set(stream, index);
      return stream;
    };
    const workerOf = (stream: Stream): number => workers.get(stream) ?? rejectSharedSample(method);
    const sample: Oracle['sample'] = (x, out, stream) =>
      context.oracle.componentSample(workerOf(stream), x, out, stream);
    const newSample: Oracle['newSample'] = () => {
      const shared = context.oracle.newSample();
      let worker = 0;
      const draw = (stream: Stream): void => {
        worker = workerOf(stream);
        shared.draw(stream);
      };
      return { ...shared, draw, gradient: (x, out) => shared.component(worker, x, out) };
    };
    const oracle = Object.assign(Object.create(context.oracle), { sample, newSample });
    return method.init({ ...context, oracle, streams: { of } }, values);
  };
  return { ...method, init };
}

function rejectSharedSample({ title }: Method): never {
  throw new InstanceError({
    where: title,
    problem: 'its stochastic gradient belongs to no worker, so the split of the rows would have no effect',
    advice: 'Remove the workers from the problem, or write the gradient of worker i as g_i(x).',
  });
}
