/** Checks the requirements on the handbook's theorems: tiers, standings, summaries, and tests that are able to fail. */

import { describe, expect, it } from 'vitest';
import { findClaim } from '../../src/api/experiments/declaredExperiments.ts';
import { listPositions } from '../../src/api/survey/rows.ts';
import { listSurvey } from '../../src/api/survey/theorems.ts';
import { mathml } from '../../src/common/mathml.ts';
import { testClaim } from '../../src/engines/testing/testClaim.ts';
import type { Claim } from '../../src/model/definitions/claim.ts';
import { citation } from '../../src/model/definitions/reference.ts';
import { isCited } from '../../src/model/definitions/standing.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { hasFact } from '../../src/model/problems/assumption.ts';
import { drawTestCase } from '../../src/model/simulation/cases/generateTestCase.ts';
import { scenarioCombinations } from '../../src/model/simulation/cases/scenarioCombinations.ts';
import { effortOf } from '../../src/model/simulation/effort.ts';
import { TestRunner } from '../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../src/model/simulation/setup/theoremUnderTest.ts';
import { firstClaim } from '../../src/web/data/data.ts';
import { derivationHtml } from '../../src/web/data/derivation.ts';
import { claimEntries } from '../../src/web/data/theoremEntry.ts';
import { library } from '../support/library.ts';
import { selectedIds as ids } from '../support/selection.ts';
import { convergenceClaim, killsAutomaticMutants, PROGRESS_ADVICE } from '../support/trivialBound.ts';

const { theorems, works } = library;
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

function expectNone(offenders: readonly { readonly id: string }[], advice: string): void {
  const names = [...new Set(offenders.map(({ id }) => id))];
  expect(names, `${names.join(', ')}: ${advice}`).toEqual([]);
}

it('can typeset the formulas of every summary', () => {
  for (const id of ids) {
    expect(theorems[id].summary, `${id}: Add a summary.`).toBeDefined();
    const parts = theorems[id].summary!.split('$');
    expect(parts.length % 2, `${id}: Add the missing dollar sign.`).toBe(1);
    for (const latex of parts.filter((_, i) => i % 2 === 1)) expect(() => mathml(latex), id).not.toThrow();
  }
});

it('has every theorem of the survey in the core', () => {
  const outside = listPositions().filter(({ id }) => ids.includes(id) && !core.includes(id));
  expectNone(outside, "Add `tier: 'core'` as the last field, since the survey shows the theorem.");
});

describe('the standing of a claim', () => {
  it('is declared unless the claim has a proof', () => {
    const undeclared = standings.filter(({ standing, proof }) => !standing && !proof);
    expectNone(undeclared, 'Give each claim a `provenance` or a `proof`.');
  });

  it('is published, derived or proved for at least one claim of each theorem', () => {
    const supported = standings.filter(({ standing, proof }) => proof || (standing && standing.kind !== 'conjectured'));
    const unsupported = ids.filter((id) => !supported.some((claim) => claim.id === id));
    expect(unsupported, `${unsupported.join(', ')}: Cite, derive or prove a claim.`).toEqual([]);
  });

  it('is declared for the first claim of a core theorem, even with a proof', () => {
    const firstClaims = core.flatMap((id) => standings.find((claim) => claim.id === id) ?? []);
    const undeclared = firstClaims.filter(({ standing }) => !standing);
    expectNone(undeclared, 'Give the first claim a `provenance`.');
  });

  it('is not "conjectured" if the claim has a proof', () => {
    const proved = standings.filter(({ standing, proof }) => standing?.kind === 'conjectured' && proof);
    expectNone(proved, 'Change the `provenance` of the proved claim.');
  });

  it('has a proof and a source that was seen if its hypotheses are weaker than the published ones', () => {
    const unsupported = standings.filter(
      ({ standing, proof }) => isCited(standing) && standing.differs && !(proof && standing.seen),
    );
    expectNone(unsupported, 'Give a claim with `weakerHypotheses` a `proof` and `versionRead`, or derive it.');
  });

  it("cites one of the theorem's sources if the claim is published", () => {
    for (const { id, standing } of standings) {
      if (!isCited(standing)) continue;
      const keys = theorems[id].sources.flatMap((source) => citation(source, works).key ?? []);
      expect(keys, `${id}: Add ${standing.source} to its \`source\`.`).toContain(citation(standing.source, works).key);
    }
  });

  it('has a derivation that the page can typeset if it is derived', () => {
    for (const { id, standing } of standings)
      if (standing?.kind === 'derived') expect(derivationHtml({ standing }), id).toMatch(/^<p>(?!.*(?:\$|\.md))/s);
  });

  it('has a derivation or a proof on its page if it is a bound of ours in the survey', () => {
    const ours = listSurvey().filter(({ origin }) => origin === 'ours');
    const unexplained = ours.filter(({ id, claim: name }) => {
      const claim = findClaim(id, name);
      return !derivationHtml(claim) && !claim.proof;
    });
    expect(ours).not.toHaveLength(0);
    expectNone(unexplained, 'Give the claim a `provenance` with `derived`.');
  });
});

describe('the page', () => {
  const input = { version: '0', seed: 1, level: 'default', library, verdicts: new Map() };
  const texts = ids.map((id) => ({ id, claims: claimEntries(id, theorems[id], undefined, input) }));

  it('gives every theorem a statement and an argument of at most four lines', () => {
    for (const { id, claims } of texts) {
      const { opening, why, idea } = claims[firstClaim(claims)];
      expect(opening, `${id}: Add a \`setting\`.`).not.toHaveLength(0);
      expect([1, 2, 3, 4], `${id}: Add a \`proofIdea\` of at most four sentences.`).toContain(
        (why?.lines ?? idea)?.length,
      );
    }
  });
});

/** Few sampled runs: this test looks for violations, and does not establish that a claim holds. */
const EFFORT = { ...effortOf({ runs: 64 }), runs: 2, paths: 300, sampled: 1 };
const NOISE_ADVICE = "Define a noise scenario with needs: 'finite-sum' that satisfies the assumptions.";

const withMethod = core.filter((id) => theorems[id].method);

describe.each(withMethod)('%s', (id) => {
  const underTest = theoremUnderTest(id, theorems[id], library);
  const { assumptions, claims } = underTest.theorem;

  it('kills both automatic mutants in named test cases', () => {
    const passes = !convergenceClaim(underTest) || killsAutomaticMutants(underTest);
    expect(passes, PROGRESS_ADVICE).toBe(true);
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
      expect(setting, NOISE_ADVICE).toBeDefined();
      if (!setting) return;
      const pool = [
        { testCase: drawTestCase(underTest, setting, 1, 0), scenario: setting.name, origin: 'drawn' as const },
      ];
      const runner = new TestRunner(underTest, 1, EFFORT);
      for (const claim of claims.filter(({ expected }) => expected === 'holds'))
        expect(testClaim(runner, claim, pool).outcome, `Find the cause on ${setting.name}.`).not.toBe('violated');
    });
});
