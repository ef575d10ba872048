/** Checks the requirements on the handbook's theorems: tiers, standings, summaries, and tests that are able to fail. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { mathml } from '../../src/common/mathml.js';
import { testClaim } from '../../src/engines/testing/testClaim.js';
import type { Claim } from '../../src/model/definitions/claim.js';
import { citation } from '../../src/model/definitions/reference.js';
import type { Theorem } from '../../src/model/definitions/theorem.js';
import { hasFact } from '../../src/model/problems/assumption.js';
import { specOf } from '../../src/model/reader/theorem.js';
import { effortOf } from '../../src/model/simulation/effort.js';
import { drawTestCase } from '../../src/model/simulation/generateTestCase.js';
import { theoremUnderTest } from '../../src/model/simulation/prepareTestCase.js';
import { scenarioCombinations } from '../../src/model/simulation/scenarioCombinations.js';
import { TestRunner } from '../../src/model/simulation/testRunner.js';
import { library } from '../support/library.js';
import { convergenceClaim, killsAutomaticMutants } from '../support/trivialBound.js';

const { theorems, works } = library;
const ids = Object.keys(theorems);
const core = ids.filter((id) => theorems[id].tier === 'core');

const trueClaims = ({
  claims,
  worstCaseClaims: extremes,
  asymptoticClaims,
}: Theorem): Pick<Claim, 'standing' | 'proof'>[] => [
  ...claims.filter(({ expected }) => expected === 'holds'),
  ...extremes,
  ...asymptoticClaims,
];
const standings = ids.flatMap((id) => trueClaims(theorems[id]).map((claim) => ({ id, ...claim })));

it('can typeset the formulas of every summary', () => {
  for (const id of ids) {
    const parts = theorems[id].summary!.split('$');
    expect(parts.length % 2, `${id}: a dollar sign is missing`).toBe(1);
    for (const latex of parts.filter((_, i) => i % 2 === 1)) expect(() => mathml(latex), id).not.toThrow();
  }
});

it('states each core theorem before its evidence', () => {
  const statement = ['assumes', 'method', 'computation', 'parameters', 'where', 'when', 'claim', 'claims'];
  const evidence = [
    'testRanges',
    'proof',
    'proofSketch',
    'attainedAt',
    'tightness',
    'examples',
    'mutants',
    'without',
    'demo',
  ];
  for (const id of core) {
    const spec = specOf(theorems[id])!;
    for (const part of [spec, ...Object.values(spec.claims ?? {})]) {
      const fields = Object.keys(part);
      const statementEnd = fields.findLastIndex((field) => statement.includes(field));
      const misplaced = fields.slice(0, statementEnd).filter((field) => evidence.includes(field));
      expect(misplaced, `${id}: move these fields below the statement`).toEqual([]);
    }
  }
});

describe('the standing of a claim', () => {
  it('is declared unless the claim has a proof', () => {
    expect(standings.filter(({ standing, proof }) => !standing && !proof).map(({ id }) => id)).toEqual([]);
  });

  it('is published, derived or proved for at least one claim of each theorem', () => {
    const supported = standings.filter(({ standing, proof }) => proof || (standing && standing.kind !== 'conjectured'));
    const unsupported = ids.filter((id) => !supported.some((claim) => claim.id === id));
    expect(unsupported, 'See "The standing of each claim" in docs/how-to/add-to-the-handbook.md').toEqual([]);
  });

  it('is declared for the first claim of a core theorem, even with a proof', () => {
    const firstClaims = core.flatMap((id) => standings.find((claim) => claim.id === id) ?? []);
    expect(firstClaims.filter(({ standing }) => !standing).map(({ id }) => id)).toEqual([]);
  });

  it('is not "conjectured" if the claim has a proof', () => {
    const proved = standings.filter(({ standing, proof }) => standing?.kind === 'conjectured' && proof);
    expect(proved.map(({ id }) => id)).toEqual([]);
  });

  it("cites one of the theorem's sources if the claim is published", () => {
    for (const { id, standing } of standings) {
      if (standing?.kind !== 'published') continue;
      const keys = theorems[id].sources.flatMap((source) => citation(source, works).key ?? []);
      expect(keys, id).toContain(citation(standing.source, works).key);
    }
  });

  it('refers only to sections of docs/explanation/derivations.md that exist', () => {
    const page = readFileSync(new URL('../../docs/explanation/derivations.md', import.meta.url), 'utf8');
    const anchors = page.match(/(?<=^## ).*/gm)!.map((title) => title.toLowerCase().replace(/\W+/g, '-'));
    for (const { id, standing } of standings) {
      if (standing?.kind !== 'derived') continue;
      for (const [, anchor] of standing.derivation.matchAll(/derivations\.md#?([\w-]*)/g))
        expect(anchors, id).toContain(anchor);
    }
  });
});

/** Few sampled runs: this test looks for violations, and does not establish that a claim holds. */
const EFFORT = { ...effortOf({ runs: 64 }), runs: 2, paths: 300, sampled: 1 };
const HINT = 'See "Tests that are able to fail" in docs/how-to/add-to-the-handbook.md';

const withMethod = core.filter((id) => theorems[id].method);

describe.each(withMethod)('%s', (id) => {
  const underTest = theoremUnderTest(id, theorems[id], library);
  const { assumptions, claims } = underTest.theorem;

  it('kills both automatic mutants in named test cases', () => {
    const passes = !convergenceClaim(underTest) || killsAutomaticMutants(underTest);
    expect(passes, HINT).toBe(true);
  });

  if (hasFact(assumptions, 'unbiased'))
    it('holds with the noise of sampled components', () => {
      const sampled = scenarioCombinations(underTest).filter(({ parts }) =>
        parts.some(([axis, , { needs }]) => axis === 'noise' && needs.includes('finite-sum')),
      );
      // The data sets have more components than any network has nodes.
      const setting = sampled.find(
        ({ name }) => !(hasFact(assumptions, 'doubly-stochastic') && name.startsWith('data/')),
      );
      expect(setting, HINT).toBeDefined();
      if (!setting) return;
      const pool = [
        { testCase: drawTestCase(underTest, setting, 1, 0), scenario: setting.name, origin: 'drawn' as const },
      ];
      const runner = new TestRunner(underTest, 1, EFFORT);
      for (const claim of claims.filter(({ expected }) => expected === 'holds'))
        expect(testClaim(runner, claim, pool).verdict).not.toBe('violated');
    });
});
