import { describe, expect, it } from 'vitest';
import { subject } from '../../src/simulation/experiment.js';
import { coverage, tameOnly } from '../../src/testing/coverage.js';
import { library } from '../support/library.js';
import convexityForgotten from './false/convexity-forgotten.js';

describe('coverage', () => {
  const entries = coverage(library);

  it.each(entries.map((entry) => [entry.property, entry] as const))(
    'finds a scenario that satisfies %s and nothing it follows from',
    (_, { alone }) => expect(alone.length).toBeGreaterThan(0),
  );

  it('knows every assumption that a scenario can satisfy', () => {
    const known = new Set(entries.map(({ property }) => property.split('@')[0]));
    for (const property of Object.keys(library.assumptions)) expect(known).toContain(property);
  });

  it('does not count what follows from more: a strongly convex function says nothing of PL ones', () => {
    const pl = entries.find(({ property }) => property === 'pl')!;
    expect(pl.alone).not.toContain('strongly-convex/quadratic');
    expect(pl.withoutConvexity).toContain('pl/spiral-valley');
  });
});

describe('tameOnly', () => {
  const said = (theorem: typeof convexityForgotten) => tameOnly(subject('test', theorem, library));

  it('names a word that was forgotten, where everything that can be tried has it', () => {
    expect(said(convexityForgotten)).toMatch(/are convex, which is not assumed: assume 'convex'/);
    expect(said({ ...convexityForgotten, assumptions: ['convex', ...convexityForgotten.assumptions] })).toBeUndefined();
  });
});
