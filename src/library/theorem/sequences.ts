/** Computes the sequences of a theorem's `where` as measures of a run. */

import type { Scalar } from '../../numerics/spaces/space.js';
import type { Measure } from '../../simulation/measure.js';

/** A sequence over the steps: S_0 = first and S_{k+1} = next, or S_T = last and S_k = before, in the values next to it. */
export type Recursion =
  | { readonly first: string; readonly next: string }
  | { readonly last: string; readonly before: string };

type Values = Record<string, Scalar>;

/** One measure for each sequence of a system: formulas may speak of all of them, of k, constants and parameters. */
export function recursions(system: Readonly<Record<string, Recursion>>, unit: (name: string) => string): Measure[] {
  const sequences = Object.entries(system);
  /** They depend on the symbols of a run alone, so that runs which share these share the values. */
  const known = new WeakMap<object, Values[]>();
  return sequences.map(([symbol]) => ({
    title: symbol,
    symbol,
    dimension: unit(symbol),
    latex: `${symbol}_k`,
    signed: true,
    start({ space: { scalar }, scope }) {
      const computed = known.get(scope);
      if (computed) return (_x, k) => computed[k][symbol];
      let steps = 0;
      while (scalar.compare(scalar.of(steps), scope.T) < 0) steps++;
      const values: Values[] = Array.from({ length: steps + 1 }, () => ({}));
      /** Puts into the values at `to` what one formula of each sequence gives in the values at `from`. */
      const put = (to: number, formula: string, from: Values, k: number): void => {
        const now = sequences.flatMap(([name, one]) => {
          const text = (one as Record<string, string>)[formula];
          return text ? [[name, scalar.formula(text)({ ...scope, ...from, k: scalar.of(k) })]] : [];
        });
        Object.assign(values[to], Object.fromEntries(now));
      };
      put(steps, 'last', {}, steps);
      for (let k = steps - 1; k >= 0; k--) put(k, 'before', values[k + 1], k);
      put(0, 'first', values[0], 0);
      for (let k = 0; k < steps; k++) put(k + 1, 'next', values[k], k);
      known.set(scope, values);
      return (_x, k) => values[k][symbol];
    },
  }));
}
