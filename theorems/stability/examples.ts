import type { Vector } from '../../src/numerics/spaces/space.js';
import type { ObserveContext } from '../../src/simulation/theorem.js';

/** A machine with what takes plain numbers to its vectors, and back. */
function inNumbers(machine: ObserveContext['machine']) {
  const { space, oracle } = machine();
  const { read, write, field } = space.coordinates;
  const [point, gradient] = [space.zeros(), space.zeros()];
  const at = (w: readonly number[]): Vector => {
    write(point, w.map(field.of));
    return point;
  };
  return { oracle, at, gradient, field, numbers: (v: Vector): number[] => read(v).map(field.toNumber) };
}

/** The components of a finite sum in plain numbers: how many there are, and the loss and gradient of the i-th at weights w. */
export function examplesOf(machine: ObserveContext['machine']) {
  const { oracle, at, gradient, numbers, field } = inNumbers(machine);
  return {
    count: oracle.components,
    loss: (i: number, w: readonly number[]): number => field.toNumber(oracle.componentValue(i, at(w))),
    slope(i: number, w: readonly number[]): number[] {
      oracle.component(i, at(w), gradient);
      return numbers(gradient);
    },
  };
}

/** The objective in plain numbers: its value and its gradient at weights w. */
export function objectiveOf(machine: ObserveContext['machine']) {
  const { oracle, at, gradient, numbers, field } = inNumbers(machine);
  return {
    loss: (w: readonly number[]): number => field.toNumber(oracle.value(at(w))),
    slope(w: readonly number[]): number[] {
      oracle.gradient(at(w), gradient);
      return numbers(gradient);
    },
  };
}
