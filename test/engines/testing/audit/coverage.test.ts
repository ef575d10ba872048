import { describe, expect, it } from 'vitest';
import { coverage, untestedGenerality } from '../../../../src/engines/testing/audit/coverage.ts';
import { premisesOf } from '../../../../src/model/simulation/setup/writtenHypotheses.ts';
import { library } from '../../../support/library.ts';
import { stated } from '../../../support/stated.ts';

describe('coverage', () => {
  const entries = coverage(library);

  it.each(entries.map((entry) => [entry.property, entry] as const))(
    'finds a scenario that satisfies %s and nothing it follows from',
    (_, { alone }) => expect(alone.length).toBeGreaterThan(0),
  );

  it('knows every assumption that a scenario can satisfy', () => {
    const known = new Set(entries.map(({ property }) => property.split('@')[0]));
    // The constants of the coordinates are certified from other properties.
    const declared = Object.keys(library.assumptions).flatMap((name) => [...(premisesOf(name)[0] ?? [name])]);
    for (const property of declared) expect(known).toContain(property);
  });

  it('does not count implied properties: a strongly convex function does not cover the PL class', () => {
    const pl = entries.find(({ property }) => property === 'pl')!;
    expect(pl.alone).not.toContain('strongly-convex/quadratic');
    expect(pl.withoutConvexity).toContain('pl/spiral-valley');
  });
});

it('names a property that all tested functions have, unless it is assumed', () => {
  const warning = (...assumes: string[]) =>
    untestedGenerality(stated({ assumes, method: 'x+ = x - ∇f(x)/L', claim: 'gap <= Delta' }));
  const assumptions = ['smooth(L)', 'proximable', 'minimizer'];
  expect(warning(...assumptions)).toMatch(/are convex, which is not assumed: assume 'convex'/);
  expect(warning('convex', ...assumptions)).toBeUndefined();
});
