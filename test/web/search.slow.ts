/** Goes through all claims of the survey as the page's search and its copies show them, without a browser. */

import { describe, expect, it } from 'vitest';
import { Finder } from '../../src/api/catalog/finder.ts';
import { toIndexEntry } from '../../src/api/catalog/indexed.ts';
import { findClaim } from '../../src/api/experiments/declaredExperiments.ts';
import { listPositions, surveyRows } from '../../src/api/survey/rows.ts';
import { latexText } from '../../src/common/latexText.ts';
import type { Verdict } from '../../src/engines/testing/verdict/verdict.ts';
import type { MethodRow } from '../../src/model/reader/fields/surveyRow.ts';
import { COLUMNS } from '../../src/output/plots/cell.ts';
import { theoremLatex } from '../../src/output/statement/latex.ts';
import { rateOf, tightnessLabel } from '../../src/web/app/claimLabels.ts';
import { filterOf, found, rowsNamed, type SearchFilter } from '../../src/web/app/front/search.ts';
import { searchTexts } from '../../src/web/data/assemble.ts';
import { claimRecord } from '../../src/web/data/claimRecord.ts';
import { listed } from '../../src/web/data/listed.ts';
import { storedResults, tableOf } from '../../src/web/data/storedSurvey.ts';
import { cellRates, gridOf, surveyPageIds } from '../../src/web/data/survey.ts';
import { library } from '../support/library.ts';

const positions = listPositions();
const ids = [...new Set(positions.map(({ id }) => id))];
const input = { version: '0', seed: 1, level: 'default', library, ids, verdicts: new Map() };
const theorems = ids.map((id) => listed(id, input));
const survey = { ...gridOf(tableOf(storedResults)), summary: '', errata: 0 };
const finder = new Finder(searchTexts(input).map(toIndexEntry));
const search = (filter: Partial<SearchFilter>) => found(theorems, filterOf(filter), finder, survey).results;
const keysOf = (filter: Partial<SearchFilter>): string[] =>
  search(filter).map(({ theorem, claim }) => `${theorem.id} ${claim.index}`);
const indexOf = (id: string, name?: string): number => library.theorems[id].claims.indexOf(findClaim(id, name));
const cells = positions.filter((position) => 'method' in position);

describe('the filters', () => {
  it.each([
    ['strongly-convex', { f: 'strong' }],
    ['pl', { f: 'strong' }],
    ['convex', { f: 'convex' }],
    ['non-convex', { f: 'nonconvex' }],
    ['generalization', { q: COLUMNS.generalization.name }],
    ['scaling', { q: COLUMNS.scaling.name }],
  ])('show each claim of the column %s under %j', (column, filter) => {
    const shown = keysOf(filter);
    const own = cells.filter(({ setting }) => setting === column).map(({ id, claim }) => `${id} ${indexOf(id, claim)}`);
    expect(own.filter((key) => !shown.includes(key))).toEqual([]);
  });

  it('file a claim under its own class, and not under that of another claim of its theorem', () => {
    const keyOf = (name: string): string => `distributed/grawa ${indexOf('distributed/grawa', name)}`;
    const ofGrawa = (f: string): string[] => keysOf({ f }).filter((key) => key.startsWith('distributed/grawa '));
    expect(ofGrawa('convex')).toContain(keyOf('convex'));
    expect(ofGrawa('nonconvex')).toEqual([keyOf('nonconvex')]);
  });

  it('call the gradients noisy if they are sampled, and exact in the rows without noise', () => {
    const noisy = keysOf({ noise: 'noisy' });
    for (const { id, claim, method, setting, restriction } of cells) {
      // A counterexample may need no noise, and a bound on generalization samples its training set.
      if (restriction || findClaim(id, claim).is === '>=' || !(setting in { convex: 0, pl: 0, 'strongly-convex': 0 }))
        continue;
      const isExact = (surveyRows[method] as MethodRow).noise === 'no';
      expect.soft(noisy.includes(`${id} ${indexOf(id, claim)}`), `${method}, ${id}`).toBe(!isExact);
    }
  });

  it('apply to the closest results too', () => {
    const { isNear, results } = found(theorems, filterOf({ q: 'xyzzy', f: 'nonconvex' }), finder, survey);
    expect(isNear).toBe(true);
    expect(results.map(({ claim }) => claim.classes.includes('nonconvex'))).toEqual([true, true, true]);
  });
});

it('calls a result loose or vacuous exactly if its cell does', () => {
  const rates = cellRates(ids, undefined, 1);
  const inGrid = survey.methods.flatMap((row) => row.cells.flat());
  for (const f of ['strong', 'convex', 'nonconvex'])
    for (const { theorem, claim, place } of search({ f })) {
      const cell = inGrid.find((at) => at.id === theorem.id && at.claim === claim.index && at.place === place);
      if (!cell?.rate || cell.rate.boundLabel || claim.is === '=') continue;
      const label = tightnessLabel(claim, rateOf(rates, theorem.id, claim, place));
      expect.soft(/loose|vacuous/.test(label), `${place} ${theorem.id}`).toBe(cell.rate.loose !== undefined);
    }
});

it.each([
  ['batch norm', 'normalization'],
  ['batch normalization', 'normalization'],
  ['NTK', 'infinite-width'],
  ['neural tangent kernel', 'infinite-width'],
  ['infinite width', 'infinite-width'],
  ['learning rate schedule', 'schedules'],
  ['ResNet', 'residual-networks'],
])('links "%s" to its topic, and lists the theorems of that topic first', (q, topic) => {
  expect(rowsNamed(survey, q).map(({ key }) => key)).toContain(topic);
  const own = new Set(listPositions([topic]).map(({ id }) => id));
  expect(new Set([...new Set(search({ q }).map(({ theorem }) => theorem.id))].slice(0, own.size))).toEqual(own);
});

it('has the theorems that the notes of its cells cite', () => {
  expect(surveyPageIds(['adam'], true)).toContain('adam/reddi-stochastic-counterexample');
});

describe('the support of a claim', () => {
  it('is the same in the search and in the copy, and says whether a machine has proved it', () => {
    for (const { id, claim: name } of positions) {
      const claim = findClaim(id, name);
      if (claim.expected === 'violated') continue;
      const { credit } = theorems[ids.indexOf(id)].claims.find(({ index }) => index === indexOf(id, name))!;
      const support = credit.split('; ').at(-1)!;
      expect(support, id).toMatch(
        claim.proof ? /^proved by machine$/ : /^(no machine proof|derived in writing|not proved)$/,
      );
      const copy = theoremLatex({ theorem: library.theorems[id], library }, claim);
      expect(copy.replace('ours (boundlab)', 'ours'), id).toContain(latexText(credit));
    }
  });

  it('is no proof that the check has rejected', () => {
    const verdict = { claims: [], proofs: [{ claim: 0, why: 'the step fails' }], ablations: [] } as unknown as Verdict;
    const stated = { theorem: library.theorems['gd/convex-last-iterate-exact'], library };
    expect(claimRecord(stated, 0, verdict).credit).toMatch(/; no machine proof$/);
  });
});
