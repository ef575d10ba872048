/** The costly cases of trueChanges.slow.ts. */
import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { byTier, oneIn } from '../../../support/tiers.ts';
import { FIELDS, isViolated, type Text, THEOREMS, unlessRefused } from './trueChangesFixtures.ts';

const RELATIONS = ['=', '<=', '>=', '<', '>'];
/** The numerals occur in no theorem, so they show where a hypothesis went. */
const RIGHT_SIDES = ['3', '7', '0.3', '3*d'];

describe.each(oneIn(4, Object.entries(THEOREMS)))('a true theorem: %s', (_, [names, text]: [string, Text]) => {
  const symbols = names.split(' ');

  it('is not violated after generated changes', { timeout: 600_000 }, async () => {
    const changes = fc.record({
      field: fc.oneof(fc.constant('where'), fc.constantFrom(...Object.keys(FIELDS))),
      added: fc.tuple(fc.constantFrom(...symbols), fc.constantFrom(...RELATIONS), fc.constantFrom(...RIGHT_SIDES)),
      factor: fc.constantFrom('', '', '1.5*'),
      // kappa and the default assumptions need the name L.
      constant: fc.constantFrom('L', ...(symbols.includes('kappa') ? [] : ['M', 'beta', 'kappa'])),
    });
    const staysTrue = fc.property(fc.noBias(changes), ({ field, added, factor, constant }) => {
      const larger = { ...text, claim: text.claim.replace('<= ', `<= ${factor}`) };
      const renamed = JSON.stringify(FIELDS[field](larger, added)).replaceAll(/\bL\b/g, constant);
      const changed = unlessRefused(JSON.parse(renamed));
      fc.pre(changed !== undefined);
      return !isViolated(changed);
    });
    await fc.assert(staysTrue, { numRuns: byTier({ gate: 4, robustness: 25 }) });
  });
});
