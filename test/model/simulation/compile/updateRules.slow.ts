/** Compares the compiled loops of random update rules with plain vector operations. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Space } from '../../../../src/numerics/spaces/space.ts';
import { run } from './updateRulesFixtures.ts';

/** Removes the fused loops of a space, so that only its basic operations are used. */
const withoutLoops = (space: Space): Space =>
  Object.assign(Object.create(Object.getPrototypeOf(space)), space, { loops: undefined });

/** Random vector expressions in the variables of a method. */
const vectorTexts = fc.letrec<{ vector: string; number: string }>((tie) => {
  const both = (form: (u: string, v: string) => string): fc.Arbitrary<string> =>
    fc.tuple(tie('vector'), tie('vector')).map(([u, v]) => form(u, v));
  const scaled = fc.tuple(tie('number'), tie('vector'));
  return {
    vector: fc.oneof(
      { maxDepth: 3, withCrossShrink: true },
      fc.constantFrom('x', 'y', 'v', 'x-', 'x0', '∇f(x)', '∇f(y)'),
      ...['+', '-', '*'].map((sign) => both((u, v) => `(${u} ${sign} ${v})`)),
      both((u, v) => `${u}/(sqrt(abs(${v})) + eta)`),
      both((u, v) => `max(${u}, ${v})`),
      scaled.map(([a, u]) => `${a}*${u}`),
      scaled.map(([a, u]) => `${u}/${a}`),
      tie('vector').map((u) => `(-sign(${u}) + ${u}^2)`),
    ),
    number: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom('eta', '(1 - beta)', '0.3', 'beta^(k + 1)', 's'),
      tie('vector').map((u) => `|(${u})|`),
      tie('vector').map((u) => `(eta if |(${u})| > 1 else beta)`),
    ),
  };
}).vector;

describe('a compiled update rule', () => {
  it('computes the same bits in loops and by the operations of a space', async () => {
    const steps = fc
      .tuple(vectorTexts, vectorTexts, vectorTexts, vectorTexts)
      .map(([a, b, c, d]) => [
        'y0 = x0; v0 = 0',
        `z = ${a}`,
        `y+ = ${b} + x`,
        `s+ = |z - y+|`,
        `x+ = ${c} + z`,
        `v+ = ${d} - x+`,
      ]);
    await fc.assert(
      fc.property(steps, (steps) => {
        const given = { eta: 0.3, beta: 0.7 };
        expect(run(steps, given)).toEqual(run(steps, given, 3, withoutLoops));
      }),
      { numRuns: 100 },
    );
  });
});
