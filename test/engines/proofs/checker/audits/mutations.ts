/** Pairs of a false variant of a handbook theorem and a proof that is a small change to the proof of the true one. */

import { FormulaError } from '../../../../../src/common/errors.ts';
import { testAblation } from '../../../../../src/engines/testing/audit/mutationTesting.ts';
import { formulaText } from '../../../../../src/language/print/formula.ts';
import { applyChange } from '../../../../../src/model/definitions/applyChange.ts';
import type { Claim } from '../../../../../src/model/definitions/claim.ts';
import { splitList } from '../../../../../src/model/definitions/parameterRules.ts';
import type { Proof } from '../../../../../src/model/definitions/proof.ts';
import type { Ablation, Theorem } from '../../../../../src/model/definitions/theorem.ts';
import { runCoupler } from '../../../../../src/model/reader/claims/coupledRuns.ts';
import type { ClaimSpec, Rules } from '../../../../../src/model/reader/fields/theoremSpec.ts';
import { specOf, theorem } from '../../../../../src/model/reader/theorem.ts';
import { effortOf } from '../../../../../src/model/simulation/effort.ts';
import { TestRunner } from '../../../../../src/model/simulation/run/testRunner.ts';
import { theoremUnderTest } from '../../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { seededStreams } from '../../../../../src/numerics/random.ts';
import { library } from '../../../../support/library.ts';

export interface FalseVariant {
  readonly id: string;
  readonly name: string;
  readonly theorem: Theorem;
  readonly claim: Claim;
  readonly proof: Proof;
}

/** The mutants that the handbook refutes, of the claims that have a proof. */
export const falseVariants = (): FalseVariant[] =>
  Object.entries(library.theorems).flatMap(([id, original]) =>
    original.mutants.flatMap((mutant, i) => {
      const { proof } = original.claims[mutant.claim ?? 0];
      if (!proof || mutant.anyClaim) return [];
      const theorem = applyChange(original, mutant);
      return { id, name: `${id}, mutant ${i}`, theorem, claim: theorem.claims[0], proof };
    }),
  );

/** The ablations of a theorem, each with the proof of a claim that its counterexample refutes. */
export function ablatedVariants(id: string): FalseVariant[] {
  const original = library.theorems[id];
  const runner = new TestRunner(theoremUnderTest(id, original, library), 1, effortOf({}));
  return original.ablations.flatMap((ablation) =>
    original.claims.flatMap(({ proof }, claim) => {
      const ofClaim = { ...ablation, claim, anyClaim: false };
      const isTarget = ablation.anyClaim || claim === (ablation.claim ?? 0);
      if (!proof || !isTarget || (ablation.anyClaim && !isRefuted(runner, ofClaim))) return [];
      const theorem = ablated(original, ofClaim);
      return { id, name: `${id}, claim ${claim}, without ${ablation.drops}`, theorem, claim: theorem.claims[0], proof };
    }),
  );
}

function isRefuted(runner: TestRunner, ablation: Ablation): boolean {
  try {
    return testAblation(runner, ablation).verdict === 'violated';
  } catch (error) {
    // The claim uses a constant that the counterexample lacks.
    if (error instanceof FormulaError) return false;
    throw error;
  }
}

const POSITIVE = theorem({ where: ['c > 0'], claim: 'c >= 0' }).parameters.c;

/**
 * States an ablation as a theorem. The tests only run it on a problem that lacks a hypothesis, but the prover must lose
 * it.
 */
function ablated(original: Theorem, { method, with: formulas, ...ablation }: Ablation): Theorem {
  const names = splitList(ablation.drops).map((name) => name.split(/[(@]/)[0].trim());
  const base = method ? withMethodOf(original, ablation.why, formulas) : original;
  const assumed = [...base.assumptions, ...base.claims[ablation.claim!].assumes];
  const kept = assumed.filter(({ property }) => !names.includes(property));
  const lost = assumed.flatMap(({ symbols }) => symbols).filter((name) => !kept.some((a) => a.symbols.includes(name)));
  const freed = [...lost, ...names.filter((name) => name in base.parameters)];
  const changed = applyChange(base, {
    ...ablation,
    parameters: Object.fromEntries(freed.map((name) => [name, POSITIVE])),
  });
  const variant = { ...changed, assumptions: kept };
  return { ...variant, coupledRuns: runCoupler(variant) };
}

/**
 * Reads a theorem again with the method of an ablation, so that the proof's formulas refer to that method's variables.
 */
function withMethodOf(original: Theorem, why: string, formulas: Ablation['with'] = {}): Theorem {
  const spec = specOf(original)!;
  const claims = Object.entries(spec.claims ?? {}) as [string, ClaimSpec<Rules>][];
  const ablations = [spec, ...claims.map(([, claim]) => claim)].flatMap(({ without = {} }) => Object.values(without));
  const written = ablations.flat().find(({ reason }) => reason === why)!.method;
  // Given to the method, the value of a parameter would also replace that parameter in the claim.
  const inline = (rule: string, [name, text]: readonly [string, string]): string =>
    rule.replaceAll(new RegExp(`\\b${name}\\b`, 'g'), `(${text})`);
  const given = Object.entries(formulas).map(([name, formula]) => [name, formulaText(formula)] as const);
  const defaults = Object.entries<string>(Object(written).method?.defaults ?? {});
  const hidesParameter = Object.keys(formulas).some((name) => original.parameters[name]?.kind === 'range');
  const method = hidesParameter ? [...given, ...defaults].reduce(inline, Object(written).method.rule) : written;
  const { assumes, parameters, where, when, symbols, claim } = spec;
  const bare = claims.map(([name, { claim, assumes }]) => [name, { claim, assumes }]);
  const statement = claim ? { claim } : { claims: Object.fromEntries(bare) };
  return theorem({ assumes, parameters, where, when, symbols, method, ...statement } as never);
}

const FACTORS = ['0', '-1', '2', '1/2', '0.999', '1.001', '0.9', 'k', '(k + 1)'];

/** Changes one to three strings or numbers of a proof. */
export function mutated(proof: Proof, seed: string): Proof {
  const stream = seededStreams(seed).of('mutation');
  const pick = <T>(list: readonly T[]): T => list[stream.index(list.length)];
  const copy = JSON.parse(JSON.stringify(proof));
  const fieldsOf = (node: Record<string, unknown>): [Record<string, unknown>, string][] =>
    Object.entries(node).flatMap(([key, value]) =>
      typeof value === 'object'
        ? fieldsOf(value as Record<string, unknown>)
        : [[node, key] as [Record<string, unknown>, string]],
    );
  for (let count = 1 + stream.index(3); count > 0 && fieldsOf(copy).length > 0; count--) {
    const [node, key] = pick(fieldsOf(copy));
    const value = node[key];
    if (typeof value !== 'string') node[key] = typeof value === 'number' ? Math.max(0, value + pick([-1, 1])) : !value;
    else if (value.includes('= ')) node[key] = value.replace(/= (.*)$/, `= ${pick(FACTORS)}*($1)`);
    else if (Array.isArray(node)) node[key] = value.replace(/\d+/, (digits) => `${digits}1`);
    else if (stream.index(4) > 0) node[key] = `${pick(FACTORS)}*(${value})`;
    else node[key.replace(/\((.*), (.*)\)$/, '($2, $1)')] = value;
  }
  return copy;
}
