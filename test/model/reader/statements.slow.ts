/** Checks statements in their authors' notation. Those of statements.json come from lecture notes, theses and books. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/api/check.ts';
import { BoundlabError } from '../../../src/common/errors.ts';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.ts';
import { roundTripChanges } from '../../support/roundTrip.ts';
import { oneIn } from '../../support/tiers.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

interface Statement extends TheoremJson {
  readonly topic: string;
  readonly verdict: 'holds' | 'violated' | 'refused';
  readonly falseVariant?: string;
}

const verdictOf = (spec: TheoremJson): string => check(theoremFromJson(spec), { quick: true }).verdict;

describe.each(['statements.json', 'constructs.json'])('%s', (file) => {
  const statements: Statement[] = JSON.parse(readFileSync(new URL(file, import.meta.url), 'utf8'));
  const accepted = statements.filter(({ verdict }) => verdict !== 'refused');

  it.each(statements)('accepts $topic, or says why not', ({ topic: _, falseVariant: __, verdict, ...statement }) => {
    const reading = () => theoremFromJson(statement).reading();
    if (verdict === 'refused') expect(reading).toThrow(BoundlabError);
    else expect(roundTripChanges(theoremFromJson(statement))).toEqual([]);
  });

  it.each(oneIn(48, accepted, ({ topic }) => topic))(
    'finds that $topic $verdict',
    ({ topic: _, verdict, falseVariant, ...spec }) => {
      expect(verdict === 'holds' ? verdictWithoutSearch(theoremFromJson(spec)) : verdictOf(spec)).toBe(verdict);
      if (falseVariant) expect(verdictOf({ ...spec, claim: falseVariant })).toBe('violated');
    },
  );
});
