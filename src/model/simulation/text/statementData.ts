/**
 * Converts a theorem to the plain data that the commands `show` and `list` and the web page display.
 *
 * A tight case is an example of the theorem. It need not attain a bound.
 */

import { DEFAULT_NOTATION } from '../../../language/check/prelude.ts';
import { sampledComponent } from '../../../language/ir/build.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import { contains } from '../../../language/ir/traverse.ts';
import { formulaText } from '../../../language/print/formula.ts';
import { statementTexts } from '../../../language/print/statement.ts';
import { applyChange } from '../../definitions/applyChange.ts';
import {
  type AsymptoticClaim,
  type Claim,
  mapQuantifier,
  type Quantifier,
  type Relation,
  type WorstCaseClaim,
} from '../../definitions/claim.ts';
import { formulasOf, partsOfKind } from '../../definitions/parts.ts';
import { type Citation, citation } from '../../definitions/reference.ts';
import { type Standing, standingOf } from '../../definitions/standing.ts';
import type { DeclaredCase, Theorem } from '../../definitions/theorem.ts';
import { type Assumption, isCondition, textsOf } from '../../problems/assumption.ts';
import { forSampledComponents, statedAssumption } from '../../problems/statedAssumption.ts';
import { resolveDeclaredCase } from '../setup/declaredCase.ts';
import { describeParameter, hypothesesOf } from '../setup/hypotheses.ts';
import { candidates, type Library, requirementsOf } from '../setup/registry.ts';
import type { ComposedInstance } from '../setup/testCase.ts';
import { type TheoremUnderTest, theoremUnderTest } from '../setup/theoremUnderTest.ts';
import { Typesetter } from './claimLatex.ts';
import {
  claimText,
  hasFalseClaim,
  methodParameterTexts,
  mutantText,
  parameterText,
  symbolText,
  variableFor,
} from './describe.ts';

/** The statement of a theorem as plain data. */
export interface Statement {
  readonly id: string;
  readonly title: string;
  readonly summary?: string;
  readonly notes?: string;
  readonly sources: readonly Citation[];
  readonly expected: 'holds' | 'violated';
  readonly claims: readonly ClaimStatement[];
  /** The claims about the exact worst case. */
  readonly worstCaseClaims: readonly (ClaimDescription & { readonly best?: string })[];
  /** The claims with an unspecified constant. */
  readonly asymptoticClaims: readonly ClaimDescription[];
  readonly assumptions: readonly {
    readonly text: string;
    readonly property: string;
    readonly definition: string;
    readonly latex: string;
  }[];
  /** The theorem's own function with the ranges of its parameters, or its data. */
  readonly given: readonly string[];
  /** The hypotheses on the parameters, and on the horizon T if there is one. */
  readonly parameters: readonly string[];
  /** The ranges that tests draw from, where they are narrower than the hypotheses. */
  readonly testRanges: readonly string[];
  /** Conditions on parameters. */
  readonly where: readonly string[];
  /** The smallest and the largest horizon that tests draw. */
  readonly horizon: readonly [number, number];
  /** Missing for a custom computation. */
  readonly method?: {
    readonly title: string;
    readonly latex: string;
    readonly methodParameters: Readonly<Record<string, string>>;
  };
  readonly measures: readonly {
    readonly symbol: string;
    readonly title: string;
    readonly latex: string;
    readonly dimension: string;
  }[];
  /** The descriptions of the theorem's own symbols. */
  readonly symbols: readonly { readonly symbol: string; readonly description: string }[];
  /** The scenarios that satisfy the assumptions. */
  readonly scenarios: readonly { readonly axis: string; readonly names: readonly string[] }[];
  readonly tightCases: readonly TestCaseStatement[];
  readonly mutants: readonly {
    readonly claim: number;
    readonly text: string;
    readonly reason: string;
    readonly on: readonly TestCaseStatement[];
  }[];
  readonly ablations: readonly {
    readonly removedAssumption: string;
    readonly reason: string;
    readonly on: readonly TestCaseStatement[];
  }[];
}

interface ClaimDescription {
  readonly text: string;
  readonly summary?: string;
  readonly standing?: Standing;
}

interface ClaimStatement extends ClaimDescription {
  readonly left: string;
  readonly is: Relation;
  readonly right: string;
  readonly when?: string;
  readonly expected: 'holds' | 'violated';
  readonly assumes: readonly string[];
  readonly quantifier: Quantifier<string>;
  readonly latex: string;
}

/** An instance with its parameters. */
interface TestCaseStatement {
  readonly instance: ComposedInstance;
  readonly params: Readonly<Record<string, number>>;
}

export function statementOf(id: string, theorem: Theorem, library: Library): Statement {
  const underTest = theoremUnderTest(id, theorem, library);
  const { title, summary, notes, sources, method, conditions, horizon, measures, tight, mutants, ablations } = theorem;
  const { notation } = theorem;
  const typesetter = new Typesetter(theorem);
  const bound = method ? { method, with: theorem.methodArguments } : theorem.iterated;
  const location = `theorem ${id}`;
  const describe = (claim: WorstCaseClaim | AsymptoticClaim): ClaimDescription => ({
    text: claim.text,
    summary: claim.summary,
    standing: standingOf(claim, library.works),
  });
  return {
    id,
    title,
    summary,
    notes,
    sources: sources.map((source) => citation(source, library.works)),
    expected: hasFalseClaim(theorem) ? 'violated' : 'holds',
    claims: theorem.claims.map((claim) => claimOf(claim, typesetter, library)),
    worstCaseClaims: theorem.worstCaseClaims.map((claim) => ({ ...describe(claim), best: claim.best })),
    asymptoticClaims: theorem.asymptoticClaims.map(describe),
    assumptions: requirementsOf(library, theorem, location).map(({ requirement, assumption }) => {
      const { definition, text, latex } = statedAssumption(assumptionAsCalled(theorem, assumption), requirement);
      const isSelfDescribing = text === undefined || isCondition(requirement.property);
      return {
        text: requirement.text,
        property: requirement.property,
        definition: isSelfDescribing ? definition : `${definition} ${text}`,
        latex,
      };
    }),
    given: theorem.given,
    parameters: [
      ...parameterTexts(theorem),
      ...(theorem.horizonHypothesis ? [horizonText(theorem.horizonHypothesis, theorem.notation)] : []),
    ],
    testRanges: testRangeTexts(theorem),
    where: (theorem.proposals.isDerived ? [] : conditions).map((condition) => formulaText(condition, notation)),
    horizon,
    method: bound && {
      title: bound.method.title,
      latex: bound.method.latex,
      methodParameters: methodParameterTexts(bound.with, notation),
    },
    measures: measures.map(({ symbol, title, latex, dimension }) => ({
      symbol: symbolText(theorem, symbol),
      title,
      latex,
      dimension,
    })),
    symbols: Object.entries(theorem.symbolInfo).flatMap(([symbol, { description }]) =>
      description === symbol || variableFor(theorem, symbol).variable.expression
        ? []
        : [{ symbol: symbolText(theorem, symbol), description }],
    ),
    scenarios: candidates(library, theorem, location).map(({ axis, scenarios }) => ({
      axis,
      names: scenarios.map(([name]) => name),
    })),
    tightCases: tight.map((case_) => caseOf(underTest, case_)),
    mutants: mutants.map((mutant) => {
      const [claim] = applyChange(theorem, mutant).claims;
      return {
        claim: mutant.claim ?? 0,
        text: mutantText(mutant, claim),
        reason: mutant.why,
        on: casesOf(underTest, mutant.on),
      };
    }),
    ablations: ablations.map(({ drops, why, on }) => ({
      removedAssumption: drops,
      reason: why,
      on: casesOf(underTest, on),
    })),
  };
}

/** States an assumption on the noise with the oracle that the method calls. */
function assumptionAsCalled(theorem: Theorem, assumption: Assumption): Assumption {
  if (assumption.axis !== 'noise') return assumption;
  const steps = partsOfKind(theorem.parts(), 'step').flatMap(formulasOf);
  const samplesComponents = steps.some((step) => contains(step, (part) => sampledComponent(part) !== undefined));
  return samplesComponents ? forSampledComponents(assumption) : assumption;
}

function horizonText([low, high]: readonly [number, number], { horizon } = DEFAULT_NOTATION): string {
  if (low === high) return `${horizon} = ${low}`;
  return Number.isFinite(high) ? `${horizon} in ${low}..${high}` : `${horizon} >= ${low}`;
}

function parameterTexts(theorem: Theorem): string[] {
  const { statement, proposals, notation } = theorem;
  return proposals.isDerived
    ? statementTexts(statement, (expr) => formulaText(expr, notation), notation?.counter ?? 'k')
    : Object.entries(hypothesesOf(theorem)).map(([name, rule]) => parameterText(name, rule, notation));
}

export function testRangeTexts(theorem: Theorem): string[] {
  const { testRanges = {}, hasIterations, horizon, horizonHypothesis, notation } = theorem;
  const { T: _, ...ranges } = testRanges;
  return [
    ...Object.entries(ranges).map(([name, { range }]) => `${describeParameter(theorem, name)} in ${range}`),
    ...(hasIterations && String(horizon) !== String(horizonHypothesis) ? [horizonText(horizon, notation)] : []),
  ];
}

function claimOf(claim: Claim, typesetter: Typesetter, { works }: Library): ClaimStatement {
  const { left, is, right, when, summary, expected, assumes, quantifier } = claim;
  const text = (formula: Expr): string => formulaText(formula, claim.notation);
  return {
    text: claimText(claim),
    left: text(left),
    is,
    right: text(right),
    when: when && text(when),
    summary,
    standing: standingOf(claim, works),
    expected,
    assumes: textsOf(assumes),
    quantifier: mapQuantifier(quantifier, text),
    latex: typesetter.claim(claim),
  };
}

function caseOf(underTest: TheoremUnderTest, declaredCase: DeclaredCase): TestCaseStatement {
  const { instance, parameters } = resolveDeclaredCase(underTest, declaredCase);
  return { instance, params: parameters };
}

function casesOf(
  underTest: TheoremUnderTest,
  on: DeclaredCase | readonly DeclaredCase[] | undefined,
): TestCaseStatement[] {
  return on === undefined ? [] : [on].flat().map((declaredCase) => caseOf(underTest, declaredCase as DeclaredCase));
}
