/** Makes an average of full gradients or losses affordable on a large data set. */

import type { Measure } from '../../../model/definitions/measure.ts';
import type { Oracle } from '../../../model/problems/oracle.ts';
import type { Scalar, Vector } from '../../../numerics/spaces/space.ts';

/** The factor by which k grows before the full gradient is evaluated again. */
const REFRESH = 1.5;

/**
 * Approximates a measure by evaluating the full gradient and loss at the iterate only for log-spaced k, and holding
 * them in between. An average over T iterations then costs about 20 passes over the data instead of T.
 */
export function withSparseGradients(measure: Measure): Measure {
  const { title, symbol, dimension, latex } = measure;
  const start: Measure['start'] = (view) => {
    const { oracle, space } = view;
    const lastGradient = space.zeros();
    let k = 0;
    let nextRefresh = 0;
    let isBetweenReads = false;
    let iterate: Vector | undefined;
    const gradient: Oracle['gradient'] = (x, out) => {
      if (x !== iterate) return oracle.gradient(x, out);
      if (k >= nextRefresh) {
        oracle.gradient(x, lastGradient);
        nextRefresh = Math.max(k + 1, REFRESH * k);
      }
      space.copy(out, lastGradient);
    };
    let lastLoss: { value: Scalar; until: number } | undefined;
    const value: Oracle['value'] = (x) => {
      if (x !== iterate || !isBetweenReads) return oracle.value(x);
      if (!lastLoss || k >= lastLoss.until) lastLoss = { value: oracle.value(x), until: Math.max(k + 1, REFRESH * k) };
      return lastLoss.value;
    };
    const inner = measure.start({
      ...view,
      oracle: Object.assign(Object.create(oracle) as Oracle, { gradient, value }),
    });
    const observer = typeof inner === 'function' ? { read: inner } : inner;
    return {
      each(x, now) {
        iterate = x;
        k = now;
        isBetweenReads = true;
        observer.each?.(x, now);
        isBetweenReads = false;
      },
      read: observer.read,
    };
  };
  return { title, symbol, dimension, latex, start };
}
