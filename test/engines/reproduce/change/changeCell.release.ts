/** The costly cases of changeCell.slow.ts. */
import { describe, expect, it } from 'vitest';
import { loadTheorem, reproduce } from '../../../../src/index.ts';
import type { Results } from '../../../../src/integrations/results.ts';

const valuesOf = ({ rows }: Results, role = 'method') =>
  rows.filter((row) => row.role === role).map(({ value }) => value);

describe('a variant of the method', () => {
  it.each([
    ['gd:scaling', 'x+ = x - eta*∇f(x)'],
    ['lpf-sgd:pl', 'i = 1..M; u_i ~ normal; x+ = x - eta*mean_i g_i(x + s*u_i)'],
  ] as const)('keeps the cell %s, and has the original next to it', (cell, rule) => {
    const variant = reproduce(loadTheorem(cell).withMethod(rule));
    expect(valuesOf(variant)).toEqual(valuesOf(reproduce(cell)));
    expect(valuesOf(variant, 'control')).toEqual(valuesOf(variant));
  });
});
