/** Checks the claims of a theorem, and sorts them by the engine that decides them. */

import { DefinitionError, formatValue } from '../../../common/errors.ts';
import { withoutUndefined } from '../../../common/records.ts';
import { checkFields } from '../../../common/validateFields.ts';
import type { FunctionTemplate } from '../../../language/check/scope.ts';
import { conjunction, reference, SCALAR, variable } from '../../../language/ir/build.ts';
import { leavesOf, operation, symbolic } from '../../../language/ir/formula.ts';
import type { BoundCode, Expr, Variable } from '../../../language/ir/nodes.ts';
import { isOfRun } from '../../../language/ir/time.ts';
import { isLiteral } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import type { AsymptoticClaim, Claim, WorstCaseClaim } from '../../definitions/claim.ts';
import { declaredStanding } from '../../definitions/standing.ts';
import type { Theorem } from '../../definitions/theorem.ts';
import { readProof } from '../fields/proofFields.ts';
import { reasonedLines } from '../fields/proofSketch.ts';
import { ERRATUM_FIELDS, FALSE_CLAIM_FIELDS, type FalseClaimSpec } from '../fields/theoremSpec.ts';
import { constantFormula, type Setting } from '../hypotheses/hypotheses.ts';
import type { DeclaredClaim } from '../hypotheses/names.ts';
import { AT_THRESHOLD, isConvergence, RATE, UNDECIDED, varianceOf } from '../subjects/asymptotics.ts';
import { asymptoticClaim } from './asymptoticClaims.ts';
import { type ClaimParts, ClaimReader, type ReadClaim } from './claims.ts';
import { withSamplingBound } from './samplingBound.ts';

export interface NamedClaim extends DeclaredClaim, ReadClaim {}

export interface CheckedTheorem extends Setting {
  readonly reader: ClaimReader;
  readonly claims: readonly NamedClaim[];
}

type EngineClaim = Omit<Claim, 'nonNegative'>;

export interface EngineClaims extends Pick<Theorem, 'worstCaseClaims' | 'asymptoticClaims'> {
  /** The claims about runs or data, and then the known false ones. */
  readonly claims: readonly EngineClaim[];
}

export const variablesIn = (formula: Expr): Variable[] => leavesOf(formula).map((use) => use.variable);

/** Tests for a claim that has all its constants, and is not about a worst case. */
export const isExplicit = ({ checked }: NamedClaim): boolean =>
  checked.sense.kind !== 'worstCase' && !checked.asymptotic;

const originalOf = (text: string, { left, is, right, when }: ClaimParts): Claim['original'] =>
  withoutUndefined({ text, left, is, right, when });

/** @throws {@link FormulaError} if a claim has no meaning. */
export function checkClaims(setting: Setting): CheckedTheorem {
  const { spec, subject, run, numbers } = setting;
  for (const code of Object.values(spec.boundCode ?? {})) subject.scope.declareFunction(code.name, templateOf(code));
  const reader = new ClaimReader(
    subject,
    spec.parseClaim,
    (use) => run !== undefined && isOfRun(use),
    (parts) => decidable(setting, parts),
    conjunction(numbers.ofClaims),
  );
  const claims = setting.claims.map((claim) => {
    const read = reader.read(claim.tree);
    // The theorem's `scale` applies to each equality that has none of its own.
    return { ...claim, ...read, spec: { ...(read.parts.is === '=' && { scale: spec.scale }), ...claim.spec } };
  });
  return { ...setting, reader, claims };
}

/** Presents the user's function as one from `where`, whose body is a call of the code. */
const templateOf = (code: BoundCode): FunctionTemplate => ({
  name: code.name,
  indexCount: 0,
  parameters: code.symbols,
  instantiate(_, span) {
    const parameters = code.symbols.map((name) => variable(name, 'argument'));
    const args = parameters.map((parameter) => reference(parameter));
    return { name: code.name, indices: [], parameters, body: { op: 'code', code, args, type: SCALAR, span } };
  },
});

/** Reads the other fields of the claims, such as their proofs. */
export function engineClaims(context: CheckedTheorem): EngineClaims {
  const { claims } = context;
  return {
    worstCaseClaims: claims
      .filter(({ checked }) => checked.sense.kind === 'worstCase')
      .map((claim) => worstCaseClaim(context, claim)),
    asymptoticClaims: claims
      .filter(({ checked }) => checked.asymptotic)
      .map((claim) => claimAboutOrder(context, claim)),
    claims: [...claims.filter(isExplicit).map((claim) => engineClaim(context, claim)), ...falseClaims(context)],
  };
}

/** Tests whether a variable is about the behavior of the method in the long run, such as its rate on a quadratic. */
export function isOfLongRun(setting: Setting, of: Variable): boolean {
  const isRate = of.symbol === RATE && !(RATE in { ...setting.spec.parameters, ...setting.definitions });
  return setting.runs !== undefined && (isConvergence(of) || varianceOf(of) !== undefined || isRate);
}

/**
 * Returns the condition under which a criterion such as `x -> x* <=> eta < 2/L` is tested. The iteration converges if
 * its rate is below 1, and next to 1 rounding would decide that. So those test cases are left out.
 *
 * The plain claim `x -> x*` keeps the rates that are 1 up to rounding. Under `eta <= 2/L` it is then undecided, and
 * does not pass.
 */
function decidable(setting: Setting, { left, is, right }: ClaimParts): Expr | undefined {
  const isOfRate = [left, right].flatMap(variablesIn).some((variable) => isOfLongRun(setting, variable));
  if (is !== '<=>' || !isOfRate) return undefined;
  const distance = operation('abs', operation('subtract', symbolic(RATE), 1));
  const isFar = operation('>', distance, UNDECIDED);
  return isLiteral(right, 1) ? operation('or', isFar, operation('<', distance, AT_THRESHOLD)) : isFar;
}

function worstCaseClaim(
  context: CheckedTheorem,
  { name, where, spec, checked, parts: { left, is, right } }: NamedClaim,
): WorstCaseClaim {
  const best = checked.sense.kind === 'worstCase' ? checked.sense.tuned : undefined;
  const mutants = Object.entries(spec.mutants ?? {}).map(([text, reason]) => {
    if (typeof reason !== 'string')
      throw new DefinitionError({
        where: `${where}.mutants`,
        expected: 'a reason in words',
        received: formatValue(reason),
      });
    return { right: constantFormula(context, text, `${where}.mutants`), why: reason };
  });
  const text = `${best ? `min[${best}] ` : ''}sup[${formulaText(left, context.run?.notation)}] ${is} ${formulaText(right, context.run?.notation)}`;
  return {
    text,
    best,
    left,
    is,
    right,
    name,
    summary: spec.summary,
    standing: declaredStanding(spec.provenance),
    mutants,
  };
}

function claimAboutOrder(context: CheckedTheorem, { where, spec, checked, assumes }: NamedClaim): AsymptoticClaim {
  const fields = Object.values((context.spec.computation?.observe as Theorem['computation'])?.fields ?? {});
  if (!context.runs && !context.system && !fields.some((range) => /\.\.(inf|∞)$/.test(range)))
    throw new DefinitionError({
      where,
      problem: 'asymptotic notation can be checked only in a theorem about a method, or a computation with a scale',
      advice: "Write the constant, or give the computation a count without a limit, such as T: '1..inf'.",
    });
  return asymptoticClaim(checked, spec, { reader: context.reader, assumes, where });
}

function engineClaim(context: CheckedTheorem, claim: NamedClaim): EngineClaim {
  const { name, where, spec, assumes } = claim;
  const assumed = [...context.assumptions, ...assumes].map(({ property }) => property);
  return withoutUndefined({
    ...withAccuracy(context, claim, spec, where),
    // The summary of a theorem's only claim is that of the theorem.
    ...(name !== undefined && { name, summary: spec.summary }),
    assumes,
    original: claim.isSwapped ? undefined : originalOf(spec.claim, claim.parts),
    expected: 'holds' as const,
    standing: declaredStanding(spec.provenance),
    proof: spec.proof && readProof(spec.proof, `${where}.proof`),
    proofSketch: spec.proofSketch && reasonedLines(spec.proofSketch, assumed, `${where}.proofSketch`),
  });
}

function falseClaims(context: CheckedTheorem): EngineClaim[] {
  return context.falseClaims.map(({ text, spec, assumes }) => {
    const where = context.at(`falseClaims["${text}"]`);
    checkFields(spec, FALSE_CLAIM_FIELDS, where);
    if (spec.erratum) checkFields(spec.erratum, ERRATUM_FIELDS, `${where}.erratum`);
    if (!spec.source)
      throw new DefinitionError({ where, problem: 'the false claim has no source', advice: 'Say who published it.' });
    const claim = context.reader.read(context.reader.parse({ text, where }));
    if (claim.checked.asymptotic)
      throw new DefinitionError({
        where,
        problem: 'a known false claim needs a counterexample, which an unspecified constant rules out',
        advice: 'List it under the `mutants` of an asymptotic claim.',
      });
    return {
      ...withAccuracy(context, claim, spec, where),
      original: claim.isSwapped ? undefined : originalOf(text, claim.parts),
      assumes,
      expected: 'violated',
      summary: spec.source.startsWith('folklore') ? spec.source : `published: ${spec.source}`,
    };
  });
}

/** Returns the parts of a claim, with the fields that say how it is compared. */
export function withAccuracy(
  context: CheckedTheorem,
  claim: ReadClaim,
  spec: Omit<FalseClaimSpec, 'source'>,
  where: string,
): ClaimParts & Pick<EngineClaim, 'scale' | 'tolerance'> {
  const { samplingBound, tolerance, finiteHorizonClaim } = spec;
  const { parts } = claim;
  const sampled = samplingBound
    ? withSamplingBound(context.subject, claim, { text: samplingBound, where: `${where}.samplingBound` })
    : parts.quantifier;
  const quantifier =
    finiteHorizonClaim && sampled.kind === 'with-probability'
      ? ({ kind: 'almost-surely', delta: sampled.delta, surrogate: finiteHorizonClaim } as const)
      : sampled;
  if (tolerance !== undefined && parts.is !== '=')
    throw new DefinitionError({
      where: `${where}.tolerance`,
      problem: 'only an equality or a limit can have a tolerance',
      advice: 'An inequality is tested as it is written: put the room that it needs into its bound.',
    });
  if (tolerance !== undefined && sampled.kind === 'limit' && sampled.isOfMean)
    throw new DefinitionError({
      where: `${where}.tolerance`,
      problem: 'the limit of an expectation cannot be tested with a tolerance',
      advice: 'State a bound, such as E[gap] <= 0.01 when k >= 1000.',
    });
  const scale = context.reader.roundingScale(
    claim,
    spec.scale === undefined ? undefined : { text: spec.scale, where: `${where}.scale` },
  );
  return withoutUndefined({ ...parts, quantifier, scale, tolerance });
}
