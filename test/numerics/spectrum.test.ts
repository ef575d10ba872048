import { describe, expect, it } from 'vitest';
import { slowestMode } from '../../src/numerics/spectrum.ts';
import { expectClose } from '../support/expectClose.ts';

const rows = (text: string): number[][] => text.split(';').map((row) => row.trim().split(' ').map(Number));
/** The gossip matrix of two nodes. */
const gossip = (weight: number): number[][] => rows(`${1 - weight} ${weight}; ${weight} ${1 - weight}`);

describe('settlingRate', () => {
  it.each<[string, number[][], number]>([
    ['a mean that stays', gossip(0.3), 0.4],
    ['a slow mode beside it', gossip(1e-11), 1 - 2e-11],
    ['a double 1', rows('1.7 -0.7 0; 0.7 0.3 0; 1 0 0.5'), 0.5],
    ['a slow mode beside a 1 that it leads to', rows(`${2 - 2 ** -30} ${2 ** -30 - 1}; 1 0`), 1 - 2 ** -30],
    ['momentum in units of the gradient', rows('0.75 -0.125e-12; 1e12 0.5'), Math.sqrt(0.5)],
  ])('is the second largest modulus of %s', (_, matrix, rate) =>
    expectClose(slowestMode(matrix).rate, rate, { scale: 1 }),
  );

  it('reports half the accuracy at a double eigenvalue', () => {
    expect(slowestMode(gossip(0.3)).rounding()).toBeLessThan(1e-14);
    const errors = [0.1, 0.3, 0.5, 0.6, 0.7, 0.9].map((root) => {
      const { rate, rounding } = slowestMode(rows(`${-2 * root} ${-root * root}; 1 0`));
      expect(Math.abs(rate - root)).toBeLessThanOrEqual(100 * rounding());
      return Math.abs(rate - root);
    });
    expect(Math.max(...errors)).toBeGreaterThan(1e-10);
  });
});
