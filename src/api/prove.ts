/** The use case `prove`: checks or searches for a Lyapunov (potential) function proof for every k. */

import { type Control, reporter } from '../common/control.ts';
import { InstanceError, UnsupportedError } from '../common/errors.ts';
import { failsRandomTests } from '../engines/check/check.ts';
import { leanFile, theoremText } from '../engines/proofs/lean/file.ts';
import { leanRestriction } from '../engines/proofs/lean/records.ts';
import { printProof, proofLatex } from '../engines/proofs/print/latex.ts';
import { proveClaim } from '../engines/proofs/prove.ts';
import type { FailureKind } from '../engines/proofs/search/search.ts';
import type { Proof } from '../model/definitions/proof.ts';
import { statementToJson } from '../model/reader/json.ts';
import { claimNumber } from '../model/simulation/cases/userTestCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../model/simulation/setup/theoremUnderTest.ts';
import { claimStatement } from '../model/simulation/text/describe.ts';
import { resolveTheorem, type TheoremInput, type UserDefinitions } from './handbook.ts';
import { PROOF_SCHEMA, type ProofFile } from './verify.ts';

const SCHEMA = 'boundlab/prove@3';

/** The options of {@link prove}. */
export interface ProveOptions extends UserDefinitions {
  /** The index of the claim, from 0. Default 0. */
  readonly claimIndex?: number;
  /** The time limit of the search, in seconds. Default: a fixed amount of work, which takes about a minute. */
  readonly timeLimit?: number;
  /** Also returns the argument as LaTeX, in `files.latex`. */
  readonly latex?: boolean;
  /** Also returns the source of a Lean 4 file, in `files.lean`. Lean is not run. */
  readonly lean?: boolean;
  /** Makes the Lean file contain the prelude with all definitions, instead of importing it. */
  readonly standalone?: boolean;
  /** Also returns a proof file for {@link verify}, in `files.proof`. */
  readonly proofFile?: boolean;
}

/** The result of {@link prove}: the proof with its region and exported files, or the reason why none was found. */
export interface ProveResult {
  readonly schema: typeof SCHEMA;
  readonly id: string;
  readonly claim: number;
  /** The claim as its author wrote it. Missing if results are merged without their theorem. */
  readonly statement?: string;
  /** For a theorem that is not in the handbook: how its assumptions, method and claims were read. */
  readonly reading?: readonly string[];
  /** For a bound of ours: the written argument, or the section of the documentation that has it. */
  readonly derivation?: string;
  /** If no claim was selected: the indices of the theorem's other claims, about which this result says nothing. */
  readonly otherClaims?: readonly number[];
  /** `not found` does not mean that the claim is false. */
  readonly status: 'proved' | 'proved in part' | 'not found';
  /** Whether the command would exit with 0 for this result. */
  readonly passed: boolean;
  /** Why the claim is not proved, or only on a part of its region. */
  readonly why?: string;
  /** The values of k and of the parameters that the proof covers. */
  readonly region?: readonly string[];
  readonly proof?: Proof;
  /** The distinct invariants of the proof, such as a Lyapunov function that is at most its initial value. */
  readonly invariants?: readonly string[];
  /** Set if the theorem contained the proof, so that there was no search. */
  readonly fromTheorem?: true;
  /** The kind of reason, after a search that failed. Only `infeasible` says anything about the claim. */
  readonly failure?: FailureKind;
  /** The number of SDPs that were solved. */
  readonly solves: number;
  readonly seconds: number;
  /** With the option `lean`: set if the Lean file states less than the claim, as in 'only for mu < L'. */
  readonly leanRestriction?: string;
  /** The contents of the files that were requested. */
  readonly files?: { readonly latex?: string; readonly lean?: string; readonly proof?: string };
}

const OPTION_NAMES = ['claimIndex', 'timeLimit', 'latex', 'lean', 'standalone', 'proofFile'];

/**
 * Proves a claim for every k, every dimension and a region of parameters.
 *
 * Checks the proof in the theorem if there is one, and otherwise searches for a Lyapunov function. The status is
 * `proved` only after a check in exact arithmetic. A claim that is not in the handbook then gets the quick random
 * tests, and a counterexample is thrown as an internal error.
 *
 * @param theorem - The id of a handbook theorem, or a theorem.
 * @param options - The claim, and the formats to export the proof in: LaTeX, Lean or a proof file.
 * @param control - Receives each step of the search, and can cancel.
 * @returns The proof and its region, or the reason why none was found.
 * @throws {@link InstanceError} if the claim does not exist, or the proof cannot be exported in a requested format.
 * @example
 * const { status, files } = prove('gd/convex-last-iterate-exact', { lean: true }); // 'proved', { lean: '...' }
 */
export function prove<Id extends string>(
  theorem: TheoremInput<Id>,
  options: ProveOptions = {},
  control?: Control,
): ProveResult {
  const loaded = resolveTheorem(theorem, options, OPTION_NAMES);
  const underTest = theoremUnderTest(loaded.id, loaded.theorem, loaded.library);
  const { claimIndex: index = 0, timeLimit } = options;
  const claim = claimNumber(underTest, index);
  const progress = reporter(control);
  const started = Date.now();
  progress(claim.proof ? 'Checking the proof' : 'Proof search');
  const outcome = proveClaim(underTest.theorem, claim, {
    seconds: timeLimit,
    report: (message) => progress(`Proof search: ${message}`),
  });
  if (outcome.status === 'proved' && loaded.isUserTheorem) {
    // The tests do not share the prover's model of the theorem, so they can expose a proof of another statement.
    progress('Random tests');
    if (failsRandomTests(underTest, claim))
      throw new Error(`a proof of ${claimStatement(claim)} was accepted, but the random tests refute this claim`);
  }
  const seconds = (Date.now() - started) / 1000;
  const otherClaims = underTest.theorem.claims.flatMap(({ expected }, i) =>
    i !== index && expected === 'holds' ? i : [],
  );
  const result = {
    schema: SCHEMA,
    id: underTest.id,
    claim: index,
    statement: claimStatement(claim),
    ...(loaded.isUserTheorem && { reading: underTest.theorem.reading() }),
    ...(claim.standing?.kind === 'derived' && { derivation: claim.standing.derivation }),
    ...(options.claimIndex === undefined && otherClaims.length > 0 && { otherClaims }),
    ...outcome,
    passed: outcome.status === 'proved',
    ...(options.lean && outcome.proof && { leanRestriction: leanRestriction(underTest.theorem, claim, outcome.proof) }),
    seconds,
  } as const;
  const isExported = options.latex || options.lean || options.proofFile;
  return isExported && result.proof ? { ...result, files: exportProof(underTest, result, options) } : result;
}

function exportProof(
  { id, theorem }: TheoremUnderTest,
  result: ProveResult,
  options: ProveOptions,
): ProveResult['files'] {
  const { claim: index, status, statement = '', proof = [], region = [] } = result;
  const file: ProofFile = {
    schema: PROOF_SCHEMA,
    theorem: id,
    claim: index,
    statement,
    proof,
    reading: theorem.reading(),
    definition: statementToJson(theorem),
  };
  const lean = (): string => {
    try {
      return leanFile(theoremText(id, theorem, index, proof), options.standalone);
    } catch (error) {
      if (!(error instanceof UnsupportedError)) throw error;
      throw new InstanceError({
        where: `proof of ${id}`,
        problem: `the proof cannot be exported to Lean: ${error.reason}`,
      });
    }
  };
  return {
    ...(options.latex && { latex: proofLatex(printProof(theorem, theorem.claims[index], proof, region)) }),
    ...(options.lean && status === 'proved' && { lean: lean() }),
    ...(options.proofFile && status === 'proved' && { proof: `${JSON.stringify(file, undefined, 2)}\n` }),
  };
}
