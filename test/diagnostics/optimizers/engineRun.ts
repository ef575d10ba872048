import type { Method } from '../../../src/definitions/method.js';
import type { MethodContext } from '../../../src/definitions/methodContext.js';
import type { OpenRun, RunWeights } from '../../../src/diagnostics/optimizers/openRun.js';
import { parseFormula } from '../../../src/language/check/formula.js';
import { evaluate } from '../../../src/language/ir/formula.js';
import { fieldSpace } from '../../../src/numerics/spaces/field.js';
import { floatField } from '../../../src/numerics/spaces/float64.js';
import type { Scalar, Vector } from '../../../src/numerics/spaces/space.js';

/**
 * Runs a method in the simulation engine on prescribed gradients.
 *
 * @param at - The variable of the method that is returned.
 */
export function engineRun(
  method: Method,
  settings: Readonly<Record<string, number>>,
  { start, gradients }: OpenRun,
  at = 'x',
): RunWeights {
  const space = fieldSpace(start.length, floatField);
  const { read, write } = space.coordinates;
  const vector = (x: readonly number[]): Vector => {
    const made = space.zeros();
    write(made, x as unknown as Scalar[]);
    return made;
  };
  let now = 0;
  const gradient = (_: Vector, out: Vector): void => write(out, gradients[now] as unknown as Scalar[]);
  const oracle = { gradient, sample: gradient, draw: () => ({ gradient }) };
  const context = { space, oracle, start: vector(start), streams: { of: () => ({}) } } as unknown as MethodContext;
  const given = Object.fromEntries(
    Object.entries(method.parameters).map(([name, [, formula]]) => [
      name,
      (k: number) => (name === 'k' ? k : (settings[name] ?? evaluate(parseFormula(formula), { ...settings, k }))),
    ]),
  );
  const { step, views } = method.init(context, given as never) as { step(x: Vector, k: number): void; views: object };
  const x = vector(start);
  return gradients.map((_, k) => {
    now = k;
    step(x, k);
    return read(at === 'x' ? x : (views as Record<string, Vector>)[at]) as unknown as number[];
  });
}
