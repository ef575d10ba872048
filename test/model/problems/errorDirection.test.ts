import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ERRORS, type ErrorKind, errorDirection } from '../../../src/model/problems/errorDirection.ts';
import { stream } from '../../../src/numerics/random.ts';
import { floatField } from '../../../src/numerics/spaces/float64.ts';
import type { Scalar } from '../../../src/numerics/spaces/space.ts';
import { expectClose } from '../../support/expectClose.ts';

/** Thousandths, whose squares don't underflow. */
const coordinate = fc.integer({ min: -1e9, max: 1e9 }).map((i) => i / 1000);
const gradients = fc.array(coordinate, { minLength: 1, maxLength: 5 });
const direction = (kind: ErrorKind, g: readonly number[]): number[] =>
  errorDirection(floatField, kind, g as unknown as Scalar[], stream('test')) as unknown as number[];
const inner = (u: readonly number[], v: readonly number[]): number => u.reduce((sum, ui, i) => sum + ui * v[i], 0);

describe('errorDirection', () => {
  it('has length 1, and at most that where it is random', async () => {
    await fc.assert(
      fc.property(gradients, fc.constantFrom(...ERRORS), (g, kind) => {
        const length = Math.hypot(...direction(kind, g));
        if (kind === 'random') expect(length).toBeLessThanOrEqual(1 + 4 * Number.EPSILON);
        else expectClose(length, 1, { scale: 1 });
      }),
    );
  });

  it('is orthogonal to the gradient for a rotating error', async () => {
    await fc.assert(
      fc.property(gradients, (g) => {
        if (g.length > 1) expectClose(inner(direction('rotated', g), g), 0, { scale: Math.hypot(...g) });
      }),
    );
  });

  it('is parallel to the gradient for a scaling error, and nonzero for a zero gradient', () => {
    expect(direction('short', [3, 4])).toEqual([-0.6, -0.8]);
    expect(direction('long', [3, 4])).toEqual([0.6, 0.8]);
    expect(direction('short', [0, 0])).toEqual([-1, 0]);
  });
});
