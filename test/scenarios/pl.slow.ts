import { describe, expect, it } from 'vitest';
import { WAVY_GAMMA, WAVY_MU, wavySquare } from '../../scenarios/shared/functions/links.ts';
import { SPIRAL, SPIRAL_L, SPIRAL_MU } from '../../scenarios/shared/functions/spiral.ts';

describe('the PL constant of x^2 + 3 sin^2 x', () => {
  /** F(x) = f'(x)^2 - 2 mu f(x), which is even; f is PL with constant mu where F >= 0. */
  const excess = (x: number): number => wavySquare.slope(x) ** 2 - 2 * WAVY_MU * wavySquare.value(x);

  it("holds for |x| >= 5, where |f'| >= 2|x| - 3 and f <= x^2 + 3", () => {
    // (2x - 3)^2 / (2x^2 + 6) increases for x > 1.5, so its value at 5 bounds all later ones.
    expect((2 * 5 - 3) ** 2 / (2 * 5 ** 2 + 6)).toBeGreaterThan(WAVY_MU);
  });

  it("holds for |x| <= 1/4, where f' >= 2x and f <= 4x^2 with slack", () => {
    // sin(2x) >= 2x - (2x)^3/6 >= 1.9 x there, so f'^2 >= (7.7 x)^2, and f <= x^2 + 3x^2.
    expect(7.7 ** 2).toBeGreaterThan(2 * WAVY_MU * 4);
  });

  it('holds between, by a grid: F changes by less than 232 a unit of x', () => {
    // |F'| = |2 f' (f'' - mu)| with |f'| <= 2|x| + 3 <= 13 and -4 <= f'' <= 8 on [0, 5].
    const step = 1e-5;
    const steepest = 2 * 13 * 8.9;
    let least = Number.POSITIVE_INFINITY;
    for (let x = 0.25; x <= 5; x += step) least = Math.min(least, excess(x));
    expect(least).toBeGreaterThan((steepest * step) / 2 + 1e-9);
  });

  it('is within one percent of the best', () => {
    let least = Number.POSITIVE_INFINITY;
    for (let x = 0.01; x <= 5; x += 1e-4) least = Math.min(least, wavySquare.slope(x) ** 2 / (2 * wavySquare.value(x)));
    expect(WAVY_MU / least).toBeGreaterThan(0.99);
  });
});

it('certifies the constant of quasar convexity of x^2 + 3 sin^2 x', () => {
  // For |x| <= 1/4, x f' >= 7.7 x^2 and f <= 4 x^2. For |x| >= 3, x f' >= 2 x^2 - 3|x| and f <= x^2 + 3.
  expect(Math.min(7.7 / 4, (2 * 9 - 9) / (9 + 3))).toBeGreaterThan(WAVY_GAMMA);
  // In between, the derivative of x f' - gamma f is at most |f'| + 3 |f''| <= 33.
  const step = 1e-3;
  let least = Number.POSITIVE_INFINITY;
  for (let x = 0.25; x <= 3 + step; x += step)
    least = Math.min(least, x * wavySquare.slope(x) - WAVY_GAMMA * wavySquare.value(x));
  expect(least).toBeGreaterThan(33 * step);
});

describe('the spiral valley', () => {
  const { strength: a, turn: b } = SPIRAL;
  /** Of f = r^2 g(phi), phi the angle from the crest: ||grad f||^2 / (2 f), and the largest curvature in size. */
  const at = (phi: number): { pl: number; curvature: number } => {
    const g = 1 + a * Math.cos(phi);
    const g1 = -a * Math.sin(phi);
    const g2 = -a * Math.cos(phi);
    const radial = 2 * g + 3 * b * g1 + b * b * g2;
    const around = g2 + 2 * g + b * g1;
    const mixed = g1 + b * g2;
    const middle = (radial + around) / 2;
    return {
      pl: ((2 * g + b * g1) ** 2 + g1 * g1) / (2 * g),
      curvature: Math.abs(middle) + Math.hypot((radial - around) / 2, mixed),
    };
  };

  it('has the constants it claims, by a grid in the angle: both change by less than 100 a radian', () => {
    const step = 1e-6;
    let least = Number.POSITIVE_INFINITY;
    let largest = 0;
    for (let phi = 0; phi < 2 * Math.PI; phi += step) {
      const { pl, curvature } = at(phi);
      least = Math.min(least, pl);
      largest = Math.max(largest, curvature);
    }
    expect(SPIRAL_MU).toBeLessThan(least - (100 * step) / 2);
    expect(SPIRAL_L).toBeGreaterThan(largest + (100 * step) / 2);
  });
});
