/**
 * The fields of a theorem: their TypeScript types, and the checks that validate them at run time.
 *
 * A `Check` returns undefined for a valid value, and otherwise a description of what was expected.
 */

import {
  type Check,
  code,
  either,
  flag,
  formula,
  listOf,
  number,
  record,
  recordOf,
  text,
} from '../../../common/validateFields.ts';
import type { NamedAssumption } from '../../../language/check/knownNames.ts';
import type { Key } from '../../../language/check/names.generated.ts';
import type { BoundCode, Notation } from '../../../language/ir/nodes.ts';
import type { ClaimNode, DefinitionNode, Node, RuleNode } from '../../../language/syntax/ast.ts';
import type { Source as FormulaSource } from '../../../language/syntax/source.ts';
import type { CaseInput } from '../../definitions/caseSpec.ts';
import type { ReasonedLine } from '../../definitions/claim.ts';
import type { Measure } from '../../definitions/measure.ts';
import type { ConfiguredMethod, Method, MethodText } from '../../definitions/method.ts';
import type { Proof, ProofCase } from '../../definitions/proof.ts';
import type { Provenance } from '../../definitions/standing.ts';
import type { Computation } from '../../library/computations/computation.ts';
import type { Shape } from '../../problems/oracles/matrixShapes.ts';
import type { StatedAssumption } from '../hypotheses/constantRanges.ts';
import type { SystemSpec } from '../system/check.ts';
import type { OwnAssumption } from './customAssumption.ts';
import type { Default } from './defaults.ts';
import type { ExperimentSpec } from './experimentSpec.ts';

/** The roles that a theorem can declare. The others are always inferred. */
type DeclaredRole = Exclude<keyof Notation, 'map' | 'operator' | 'isSplit' | 'count'>;

/** An assumption: 'convex', 'smooth(L)', 'smooth(Li)@each', or a condition such as '|∇f(x)| <= G'. */
export type AssumptionText =
  | OwnAssumption
  | `${string}${'<=' | '>=' | '='}${string}`
  | `${string}\\${string}`
  | `${string}-${'smooth' | 'Lipschitz' | 'strongly convex' | 'weakly convex' | 'PL'}${'' | '@each'}`
  | NamedAssumption;

/** A key of the bibliography, optionally with a theorem number or page, or else 'folklore' or 'notes'. */
export type Source = Key | `${Key}, ${string}` | `${'folklore' | 'notes'}${string}`;

/** A range or a value for each parameter: '(0, 2/L]', '1..6', '{0.1, 0.5}' or a formula. */
export type Rules = Readonly<Record<string, string | number>>;

/** One test case, a list, or a function that gives one for any values of the parameters. A few values are tried. */
export type TestCases<P> =
  CaseInput | readonly CaseInput[] | ((at: { readonly [K in keyof P | 'T']: number }) => CaseInput);

/** Test cases on which measured/bound reaches a ratio, so that this multiple of the bound must be refuted. */
export interface TightnessSpec<P> {
  /** At most 1. The ratio 1 says that the bound is attained, which is tested with 0.999. */
  readonly ratio: number;
  readonly on: TestCases<P>;
}

/** Why a mutant is false. Add a counterexample if the ordinary tests do not refute it. */
type Reason = string | { readonly reason: string; readonly counterexample: CaseInput };

/** A claim, with the evidence that its tests can fail and that its bound is tight. */
export interface ClaimSpec<P, V = object> {
  /** The formula, such as 'gap <= L*D^2 / (4*k*h + 2) when k >= 1'. See the reference of the formula language. */
  readonly claim: string;
  /** The claim in words. @experimental */
  readonly summary?: string;
  /**
   * Whether the claim is published, derived or conjectured. With a `proof`, it also counts as proved by machine.
   * @experimental
   */
  readonly provenance?: Provenance<Key | `${Key}, ${string}`>;
  /** Assumptions in addition to those of the theorem. */
  readonly assumes?: readonly AssumptionText[];
  /**
   * A bound on the spread of a sampled quantity, which a rigorous statistical test needs: 'E[x^2] <= ...', 'Var[x] <=
   * ...' or 'a <= x <= b'.
   * @experimental
   */
  readonly samplingBound?: string;
  /** For a claim about the infinite run: the consequence for a finite run that is tested in its place. @experimental */
  readonly finiteHorizonClaim?: string;
  /** For an equality: the magnitude to which its rounding error is relative. @experimental */
  readonly scale?: string;
  /** The relative accuracy of a limit. @experimental */
  readonly tolerance?: number;
  /** False variants of the claim or of its bound, each with the reason why it is false. All must be refuted. */
  readonly mutants?: Readonly<Record<string, Reason>>;
  /** How close the bound is to the truth, as in `{ ratio: 0.9, on: testCases }`. @experimental */
  readonly tightness?: TightnessSpec<P> | readonly TightnessSpec<P>[];
  /** An invariant that proves the claim for every k. It is checked in exact arithmetic. @experimental */
  readonly proof?: ProofCase | Proof;
  /** An argument for readers, in at most four lines. By default the page derives one from `proof`. @experimental */
  readonly proofSketch?: readonly ReasonedLine[];
  /**
   * Ablations. The key names what is dropped: assumptions or parameters, separated by commas, or a part of the method.
   */
  readonly without?: Readonly<Record<string, AblationSpec<V> | readonly AblationSpec<V>[]>>;
}

/** A published claim that is false, if it needs more fields than its source. */
export interface FalseClaimSpec
  extends Pick<ClaimSpec<never>, 'assumes' | 'samplingBound' | 'scale' | 'finiteHorizonClaim' | 'tolerance'> {
  readonly source: Source;
  /** The entry on the page of errata. A false claim of the handbook needs one unless it is folklore. */
  readonly erratum?: ErratumSpec;
}

/** The description of an error in a publication. Each field is plain text, with formulas between backticks. */
export interface ErratumSpec {
  /** An error affects a main result of the source, and a slip leaves the rate intact. */
  readonly kind: 'error' | 'slip';
  /** The exact version of the source that was read. */
  readonly versionRead: string;
  /** The method and the hypotheses of the statement, and how we read them. */
  readonly setting: string;
  /** A counterexample that a reader can check by hand. */
  readonly counterexample: string;
  /**
   * The cause of the error and its repair. It introduces the theorem's first true claim. Omit it if no repair is known.
   */
  readonly correction?: string;
  /** Whether the source's main result survives. */
  readonly consequence: string;
}

/** An ablation: evidence that the claim fails without an assumption, a condition or a part of the method. */
export interface AblationSpec<V = object> {
  /** An identifier, by which an experiment refers to the ablation. It is not needed if the key is one. */
  readonly name?: string;
  readonly reason: string;
  /**
   * A test case on which the claim then fails. If the method or computation changes, the default is the theorem's own
   * test cases.
   */
  readonly counterexample?: CaseInput;
  /** Changes to the options of the theorem's computation. */
  readonly variant?: NoInfer<Partial<V>>;
  /** Definitions that replace those of a theorem about data. */
  readonly where?: Readonly<Record<string, string>>;
  /** A claim to test instead, if the original one is undefined or does not apply after the change. */
  readonly claim?: string;
  readonly method?: MethodText;
  readonly computation?: AnyComputation;
  readonly parameters?: Rules;
}

/** A computation with any type of instance. */
export type AnyComputation<V = never> = Pick<Computation, 'observe' | 'precision'> & {
  readonly shape?: object;
  but(changes: Partial<V>): AnyComputation<V>;
};

/** What a theorem states. The claim itself is in {@link ClaimSpec}. */
interface StatementFields<P, V> {
  /** A method of the library, or an update rule such as 'x+ = x - eta*∇f(x)'. */
  readonly method?: MethodText;
  /** Code that computes the quantities of the claims, in place of a method. @experimental */
  readonly computation?: AnyComputation<V>;
  /**
   * Definitions and conditions as a paper states them, in any order: ['0 < eta <= 1/L', 'R = |x_0 - x*|', 't >= 1']. Or
   * only definitions, by name: { a: 'eta*h + alpha', S: 'S0 = 0, S+ = S + eta^2' }.
   */
  readonly where?: Readonly<Record<string, string>> | readonly string[];
  /**
   * The hypotheses on the parameters, in the order in which they depend on each other: '(0, 2/L]', '(0, inf)', '2..inf'
   * or a formula. T is the horizon; without it the theorem is claimed for every T >= 1.
   */
  readonly parameters?: P;
  /** Conditions on constants and parameters. @experimental */
  readonly when?: string | readonly string[];
  readonly claims?: Readonly<Record<string, ClaimSpec<P, V>>>;
  /**
   * Published claims that are false, each with its source, or { source, scale, ... } as in a claim. All must be
   * refuted. @experimental
   */
  readonly falseClaims?: Readonly<Record<string, Source | FalseClaimSpec>>;
  /** Measures that the theorem defines. Those of the library are found by their symbols. @experimental */
  readonly measures?: readonly Measure[];
  /**
   * The functions that the claims call. The public `theorem` makes both from the fields `measure` and `bound`.
   * @internal
   */
  readonly boundCode?: Readonly<Record<string, BoundCode>>;
  /**
   * The roles of symbols, if they cannot be inferred: { iterate: 'w', counter: 't', objective: 'F', horizon: 'K',
   * first: 1 }.
   * @experimental
   */
  readonly notation?: Partial<Pick<Notation, DeclaredRole>>;
  /** Whether the theorem must state all of its hypotheses. One that needs a default is then rejected. @experimental */
  readonly strict?: boolean;
  /**
   * Whether L, mu, G and beta have their usual meaning if nothing declares them, as on the command line. @experimental
   */
  readonly standardSymbols?: boolean;
}

/** How a theorem is tested and demonstrated. The evidence for a claim is in {@link ClaimSpec}. */
interface TestFields<P> {
  /**
   * The bounded ranges that tests draw from, within the hypotheses: { m: '2..3', T: '1..20' }. The default is the
   * hypothesis if that is bounded, '1..40' for T, four values of an integer, and [0.01, 100] for a positive number.
   */
  readonly testRanges?: Rules;
  /** Further test cases to run and to display. They need not be tight. */
  readonly examples?: TestCases<P>;
  /** Problems of realistic size on which `boundlab reproduce` measures the rate. */
  readonly experiment?: ExperimentSpec | readonly ExperimentSpec[];
}

/** What readers are told about a theorem. No test depends on it, except on the units in `symbols`. */
interface DescriptionFields {
  /** The standard name of the result, or its method, setting and kind. */
  readonly title?: string;
  /** One sentence with the hypothesis and the result. It may contain LaTeX between dollar signs. */
  readonly summary?: string;
  readonly source?: Source | readonly Source[];
  /**
   * The LaTeX, description and unit of the theorem's own symbols: '$\\sigma_w^2$ variance of a weight [F/X]'.
   * @experimental
   */
  readonly symbols?: Readonly<Record<string, string>>;
  /** Notes for readers who want more. @experimental */
  readonly notes?: string;
  /**
   * A sentence that opens the statement on the page, if no assumptions and method can. It may contain LaTeX.
   * @experimental
   */
  readonly setting?: string;
  /**
   * Why the first claim holds, in at most four sentences. It may contain LaTeX. The page prints it if the claim has
   * neither a `proofSketch` nor a short proof.
   * @experimental
   */
  readonly proofIdea?: string;
}

/**
 * The definition of a theorem.
 *
 * A theorem with one claim has the fields of that claim at its top level. With several `claims`, a test case or an
 * ablation at the top level may concern any of them. Only a claim is required.
 */
export interface TheoremSpec<P, V = object>
  extends StatementFields<P, V>,
    Partial<ClaimSpec<P, V>>,
    TestFields<P>,
    DescriptionFields {}

/** The definition of a theorem of the handbook, with its place in the catalog. */
export interface HandbookSpec<P, V = object> extends TheoremSpec<P, V> {
  /** Marks a theorem of the handbook's core. The others form its supplement. */
  readonly tier?: 'core';
}

const formulas = recordOf(formula, 'a formula');
const hasField = (value: unknown, name: string): boolean =>
  typeof value !== 'string' && Object.hasOwn(Object(value), name);
const texts: Check = either(text, listOf(text, 'a list of texts'), 'a text or a list of texts');
const isMethod: Check = (value) =>
  !texts(value) ||
  hasField(value, 'init') ||
  (hasField(value, 'method') &&
    hasField((value as ConfiguredMethod).method, 'init') &&
    !formulas((value as ConfiguredMethod).with))
    ? undefined
    : "a method, such as gradientDescent or 'x+ = x - eta*∇f(x)'";
const computation: Check = (value) => (hasField(value, 'observe') ? undefined : 'a computation that boundlab makes');

const evidence: Check = either(
  code,
  listOf(code, 'test cases'),
  'on(scenario({ ... }), { ... }), a list of these, or a function',
);

/**
 * The checks of a theorem's fields at run time, since a theorem file may be plain JavaScript.
 *
 * This is also the order in which the handbook writes the fields of a theorem, and those of each of its claims.
 */
export const THEOREM_FIELDS: Readonly<Record<keyof HandbookSpec<Rules>, Check>> = {
  title: text,
  summary: text,
  // The statement
  setting: text,
  assumes: listOf(text, "a list such as ['convex', 'smooth(L)']"),
  method: isMethod,
  computation,
  notation: record,
  parameters: recordOf(formula, "a range such as '(0, 2/L]' or a formula"),
  where: (value) =>
    (Array.isArray(value)
      ? listOf(text, "a list such as ['eta <= 1/L']")
      : recordOf(text, "a formula, or a sequence such as 'S0 = 0, S+ = S + eta'"))(value),
  when: texts,
  measures: listOf(record, 'a list of measures'),
  symbols: recordOf(text, 'a description'),
  claim: text,
  claims: record,
  boundCode: record,
  samplingBound: text,
  finiteHorizonClaim: text,
  scale: text,
  tolerance: number,
  strict: flag,
  standardSymbols: flag,
  // Its source
  source: texts,
  provenance: record,
  // The proof
  proofIdea: text,
  proofSketch: listOf(record, 'a list of lines { statement, reason, uses }'),
  proof: either(record, listOf(record, ''), '{ potential, step, end }, or a list of such parts'),
  // The evidence
  tightness: either(record, listOf(record, ''), '{ ratio, on }, or a list of these'),
  mutants: recordOf(either(text, record, ''), 'what is wrong'),
  without: recordOf(either(record, listOf(record, ''), ''), "{ counterexample: on(...), reason: '...' }"),
  falseClaims: recordOf(either(text, record, ''), 'who published it'),
  examples: evidence,
  testRanges: recordOf(formula, "a range such as '[0.01, 10]' or '1..20'"),
  experiment: either(record, listOf(record, ''), '{ on, sweep }, or a list of these'),
  // Remarks
  notes: text,
  tier: (value) => (value === 'core' ? undefined : "'core', or no tier for the supplement"),
};

export const FIELD_ORDER: readonly string[] = Object.keys(THEOREM_FIELDS);

export const pickChecks = <K extends keyof typeof THEOREM_FIELDS>(...names: K[]) =>
  Object.fromEntries(names.map((name) => [name, THEOREM_FIELDS[name]])) as Record<K, Check>;

export const CLAIM_FIELDS: Readonly<Record<keyof ClaimSpec<Rules>, Check>> = {
  ...pickChecks('summary', 'assumes', 'claim', 'samplingBound', 'finiteHorizonClaim', 'scale', 'tolerance'),
  ...pickChecks('provenance', 'proofSketch', 'proof', 'tightness', 'mutants', 'without'),
};

export const NOTATION_FIELDS: Readonly<Record<DeclaredRole, Check>> = {
  iterate: text,
  counter: text,
  objective: text,
  regularizer: text,
  horizon: text,
  first: (value) => (value === 0 || value === 1 ? undefined : '0 or 1'),
};

export const PROVENANCE_FIELDS: Readonly<Record<keyof Provenance, Check>> = {
  published: text,
  versionRead: text,
  weakerHypotheses: text,
  derived: text,
  conjectured: (value) => (value === true || !text(value) ? undefined : 'true or a remark'),
};

export const TIGHTNESS_FIELDS: Readonly<Record<keyof TightnessSpec<Rules>, Check>> = {
  ratio: (value) => (typeof value === 'number' && value > 0 && value <= 1 ? undefined : 'a number in (0, 1]'),
  on: evidence,
};

export const MUTANT_FIELDS: Readonly<Record<string, Check>> = { reason: text, counterexample: code };

export const LINE_FIELDS: Readonly<Record<keyof ReasonedLine, Check>> = {
  statement: text,
  reason: text,
  uses: listOf(text, "a list such as ['convex', 'smooth']"),
};

export const FALSE_CLAIM_FIELDS: Readonly<Record<keyof FalseClaimSpec, Check>> = {
  source: text,
  erratum: record,
  ...pickChecks('assumes', 'samplingBound', 'scale', 'finiteHorizonClaim', 'tolerance'),
};

export const ERRATUM_FIELDS: Readonly<Record<keyof ErratumSpec, Check>> = {
  kind: (value) => (value === 'error' || value === 'slip' ? undefined : "'error' or 'slip'"),
  versionRead: text,
  setting: text,
  counterexample: text,
  correction: text,
  consequence: text,
};

export const WITHOUT_FIELDS: Readonly<Record<keyof AblationSpec, Check>> = {
  name: text,
  reason: text,
  counterexample: code,
  variant: record,
  where: recordOf(text, 'a formula'),
  claim: text,
  method: isMethod,
  computation,
  parameters: recordOf(formula, "a range such as '(0, 2/L]' or a formula"),
};

/** A symbol that the conditions in `where` introduce, or that the method leaves open. */
export interface FreeSymbol {
  readonly name: string;
  readonly isInteger?: boolean;
  /** Whether it is declared to be any real number. */
  readonly isSigned?: boolean;
  readonly isSequence?: boolean;
  /** The sizes of a vector or a matrix. */
  readonly sizes?: readonly string[];
}

export interface WrittenCondition {
  readonly node: Node;
  /** Set if it is assumed in all iterations that satisfy these conditions. */
  readonly forAllIterations?: readonly Node[];
  readonly isDefault?: boolean;
}

/** The right sides of the definitions, by their left sides. */
export type DefinitionNodes = Readonly<Record<string, DefinitionNode>>;

/** One claim, or one link of a chain of inequalities. The only claim of a theorem has no name. */
export interface ParsedClaim {
  readonly name?: string;
  readonly where: string;
  readonly spec: ClaimSpec<Rules>;
  readonly tree: ClaimNode;
}

/** A parsed theorem in which everything that the author left implicit has been filled in. */
export interface CompleteSpec extends Omit<HandbookSpec<Rules>, 'where' | 'method'> {
  readonly method?: Method | ConfiguredMethod | RuleNode;
  /** It is set in place of `method` if that is a system of indexed equations. */
  readonly system?: SystemSpec;
  /** The assumptions whose constants were read as the author's own symbols, but may be meant as usual. */
  readonly alternatives?: readonly AssumptionText[];
  /** Set if the points are matrices. */
  readonly shape?: Shape;
  readonly where?: DefinitionNodes;
  readonly parsedClaims: readonly ParsedClaim[];
  /** The definition that it was completed from. */
  readonly input: TheoremSpec<Rules>;
  readonly parseCondition: (source: FormulaSource) => Node;
  /** Parses a further claim, such as a mutant, in the author's symbols. */
  readonly parseClaim: (source: FormulaSource) => ClaimNode;
  /** The syntax trees of the claims, and of all hypotheses that are no lines of the method. */
  readonly formulas: readonly Node[];
  /** The defaults that have been applied so far. */
  readonly defaults: readonly Default[];
  /** The assumptions in the author's constants. */
  readonly stated?: readonly string[];
  readonly statedAssumptions?: readonly StatedAssumption[];
  readonly freeSymbols?: readonly FreeSymbol[];
  readonly conditions?: readonly WrittenCondition[];
  /** The smoothness constant for each step size of the method, or '' if there is none. */
  readonly smoothness?: ReadonlyMap<string, string>;
  /** The definitions and conditions that stand for formulas in assumptions, as in `1-smooth`. They are not printed. */
  readonly ofConstants?: readonly string[];
  /** Whether the index of the initial point is a guess. */
  readonly isFirstGuessed?: boolean;
  /** Whether a hypothesis such as `T >= 1` states the smallest horizon. */
  readonly isHorizonLimited?: boolean;
  /** The roles that the author declared. `notation` also has the inferred ones. */
  readonly declaredNotation?: TheoremSpec<Rules>['notation'];
  /** The parameters that were read as constant although their equation has the counter, as in `η = 1/√t`. */
  readonly tunedToHorizon?: readonly string[];
  /** The defined numbers that no formula mentions. */
  readonly unusedDefinitions?: readonly string[];
  /** The parameters that only their own limits mention. Each completes the sentence "No formula has ...". */
  readonly unusedSymbols: readonly string[];
  /** The points of a lemma without a method. */
  readonly points?: readonly string[];
  readonly hasNoise?: boolean;
  readonly isOnline?: boolean;
}
