/** Compares each method of the library with its pseudocode. A bound is often too loose to notice a wrong method. */
import { expect, it } from 'vitest';
import { tabulate } from '../../../src/math.ts';
import * as methods from '../../../src/methods.ts';
import { PSEUDOCODE } from './index.ts';
import type { Point } from './problem.ts';
import { libraryIterates, plainIterates, STEPS, write } from './pseudocode.ts';

it.each(PSEUDOCODE)('$method.title has the iterates of its pseudocode', (pseudocode) => {
  const expected = plainIterates(pseudocode).map((x) => x.map((entry) => expect.closeTo(entry, 10)));
  expect(libraryIterates(pseudocode)).toEqual(expected);
});

it('has pseudocode for every public method, except for the one that stands for a class of methods', () => {
  const compared = new Set<unknown>(PSEUDOCODE.map(({ method }) => method));
  const others = Object.entries(methods).filter(([, exported]) => 'init' in exported && !compared.has(exported));
  const advice = 'Add the pseudocode of the method to this folder, or delete the method.';
  expect(
    others.map(([name]) => name),
    advice,
  ).toEqual(['anyFirstOrder']);
});

it('keeps anyFirstOrder in the span of the gradients at its iterates, and uses each of them', () => {
  // Gradient number k is the unit vector number k, so the span is a set of coordinates.
  const initialPoint = tabulate(STEPS, Math.cos);
  const queries: Point[] = [];
  function gradient(x: Point, out: Point): void {
    write(
      out,
      x.map((_, j) => Number(j === queries.length)),
    );
    queries.push([...x]);
  }
  const iterates = libraryIterates({
    method: methods.anyFirstOrder,
    parameters: { T: STEPS },
    initialPoint,
    oracles: { gradient },
  });
  expect(queries).toEqual([initialPoint, ...iterates.slice(0, -1)]);
  const hasMoved = iterates.map((x) => x.map((xj, j) => xj !== initialPoint[j]));
  expect(hasMoved).toEqual(tabulate(STEPS, (k) => tabulate(STEPS, (j) => j <= k)));
});
