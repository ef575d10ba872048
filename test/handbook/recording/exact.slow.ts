/** Verifies every proof of the handbook and solves every worst case. Neither depends on a seed or needs a search. */
import { expect, it } from 'vitest';
import { CheckContext } from '../../../src/engines/check/context.ts';
import { theoremUnderTest } from '../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../support/library.ts';
import { differences, readRecording } from './store.ts';
import { recordExactResults } from './verdicts.ts';

const recorded = readRecording<ReturnType<typeof recordExactResults>>('verdicts');

it.each(Object.keys(library.theorems))(
  '%s has the recorded worst cases and proofs (see `npm run update -- ID`)',
  (id) => {
    const { deterministic } = new CheckContext(theoremUnderTest(id, library.theorems[id], library), {});
    const current = { worstCases: deterministic.worstCases().worst, proofs: deterministic.proofs(new Set()).records };
    const { worstCases, proofs } = recorded.get(id) ?? {};
    expect(differences({ worstCases, proofs }, recordExactResults(current))).toEqual([]);
  },
);
