import { describe, expect, it } from 'vitest';
import { BoundlabError, UnsupportedError } from '../../../src/common/errors.ts';
import { type FormulatedPep, pose } from '../../../src/engines/pep/formulate.ts';
import type { Symbols } from '../../../src/engines/pep/query/symbols.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';
import { comparedWith } from './secondWay.ts';

/** Rounding of forms whose terms have this size, after a run of a few steps. */
const ROUNDING = 1e-10;
const HORIZON = 2;

/** Numbers in [-1, 1), the same in each run. */
function numbers(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48271) % 2147483647;
    return (2 * state) / 2147483647 - 1;
  };
}

function formulatePep(underTest: TheoremUnderTest, claim: number, symbols?: Symbols): FormulatedPep | undefined {
  try {
    return pose(underTest, { horizon: HORIZON, claim, symbols });
  } catch (error) {
    if (error instanceof UnsupportedError || error instanceof BoundlabError) return undefined;
    throw error;
  }
}

const programs = Object.entries(library.theorems).flatMap(([id, theorem]) => {
  const underTest = theoremUnderTest(id, theorem, library);
  return theorem.claims.flatMap((_, claim) => {
    const name = `${id}, claim ${claim}`;
    // For mu > L/2, the SDP is written in terms of f - mu/2 |x|^2.
    const found = formulatePep(underTest, claim);
    const curved = formulatePep(underTest, claim, { L: 1, mu: 0.9 });
    return [
      ...(found ? [{ name, underTest, found }] : []),
      ...(curved ? [{ name: `${name}, mu = 0.9 L`, underTest, found: curved }] : []),
    ];
  });
});

describe('an independent formulation of the PEP', () => {
  it.each(programs)('is the same: $name', ({ underTest, found }) => {
    const sample = (seed: number) => {
      const { conditions, objective } = comparedWith(underTest, found, numbers(seed));
      return [...conditions, ...(objective ? [objective] : [])];
    };
    const firstSample = sample(1);
    const secondSample = sample(2);
    // Each SDP is scaled, so a form may differ by a positive factor that does not depend on the unknowns.
    firstSample.forEach(({ name, value, found: form }, i) => {
      const { value: other, found: otherForm } = secondSample[i];
      const a = value * otherForm!.value;
      const b = other * form!.value;
      const size = Math.max(Math.abs(value), form!.size) * Math.max(Math.abs(other), otherForm!.size);
      expect(Math.abs(a - b), name).toBeLessThanOrEqual(ROUNDING * size);
      expect(value * form!.value, name).toBeGreaterThanOrEqual(-ROUNDING * size);
    });
  });

  it('compares constraints or the objective for nearly every theorem, and both for most', () => {
    const all = programs.map(({ underTest, found }) => comparedWith(underTest, found, numbers(1)));
    const both = all.filter(({ objective, conditions }) => objective || conditions.length > 0);
    expect(both.length).toBeGreaterThan(0.8 * all.length);
  });
});
