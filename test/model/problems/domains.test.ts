/** Tests that the fields of scenarios are validated by their domains, and not by the ranges that tests draw from. */
import { expect, it } from 'vitest';
import { complete } from '../../../scenarios/networks/complete.ts';
import { path } from '../../../scenarios/networks/path.ts';
import { ring } from '../../../scenarios/networks/ring.ts';
import { star } from '../../../scenarios/networks/star.ts';
import { torus } from '../../../scenarios/networks/torus.ts';
import type { Network } from '../../../src/model/problems/problem.ts';

it.each([
  ['complete graph', complete({ nodes: 64, self: 0.5 }), 0.5 - 0.5 / 63],
  ['path', path({ nodes: 64, laziness: 0 }), (1 + 2 * Math.cos(Math.PI / 64)) / 3],
  ['ring', ring({ nodes: 64, self: 0.5 }), (1 + Math.cos(Math.PI / 32)) / 2],
  ['star', star({ nodes: 64, laziness: 0 }), 1 - 1 / 64],
  ['torus', torus({ rows: 8, columns: 8, laziness: 0 }), (3 + Math.SQRT2) / 5],
])('accepts a %s of 64 nodes, and gives its mixing rate', (_, { scenario, instance }, rate) => {
  scenario.instance.check(instance, 'network', {});
  const { facts } = scenario.build(instance) as Network;
  expect(facts.mixing).toEqual([expect.closeTo(rate, 10)]);
});

it.each([
  [{ nodes: 2, self: 0.5 }, 'ring.nodes'],
  [{ nodes: 64.5, self: 0.5 }, 'ring.nodes'],
  [{ nodes: 64, self: 1.5 }, 'ring.self'],
])('rejects the ring %j', (instance, field) => {
  expect(() => ring.instance.check(instance, 'ring', {}, true)).toThrow(field);
});
