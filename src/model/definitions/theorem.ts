/**
 * The types of a checked theorem, as all engines see it. `theorem` builds it from what the user wrote.
 *
 * A measure is a quantity of a run that a claim is about. The horizon T is the number of iterations.
 */

import { DefinitionError } from '../../common/errors.js';
import { numeralValue, operation, symbolic } from '../../language/ir/formula.js';
import type { Expr, Notation, Variable } from '../../language/ir/nodes.js';
import type { Hypothesis, Sort, Statement } from '../../language/ir/statement.js';
import type { SymbolInfo } from '../../language/ir/symbolTable.js';
import type { Node } from '../../language/syntax/ast.js';
import type { Streams } from '../../numerics/random.js';
import type { Field, Scalar, Space, Vector } from '../../numerics/spaces/space.js';
import type { Requirement } from '../problems/assumption.js';
import type { InstanceGenerator } from '../problems/generators.js';
import type { Oracle } from '../problems/oracle.js';
import type { ProblemSetup } from '../problems/problemSetup.js';
import type { Scenario, ScenarioInstance } from '../problems/scenario.js';
import type { Measure } from './measure.js';
import type { BoundMethod, ConfiguredMethod, Method } from './method.js';
import type { Proof } from './proof.js';
import type { DeclaredStanding } from './standing.js';

/** A parsed and type-checked theorem, as {@link theorem} returns it. */
export interface Theorem extends TheoremStatement, TheoremTests, TheoremPresentation {}

/** What a theorem says: its hypotheses, its method and its claims. */
export interface TheoremStatement {
  /** The assumptions on the problem that all claims share. */
  readonly assumptions: readonly Requirement[];
  /** The numerical hypotheses as they were written. Change them with `withParameters`. */
  readonly statement: Statement;
  /** The horizons for which the theorem is claimed, if it restricts them. The upper end may be infinite. */
  readonly horizonHypothesis?: readonly [number, number];
  readonly constantFormulas?: ConstantFormulas;
  /** The theorem's own function, if it is about a single one. */
  readonly problem?: Scenario;
  /** Functions that are composed of others, such as `{ f: 'p(x) - q(x)' }` with assumptions on p and q. */
  readonly functions?: Readonly<Record<string, Expr>>;
  readonly method?: Method;
  /** The formulas of the method's parameters that differ from their defaults. Schedules may use k. */
  readonly with: Readonly<Record<string, Expr>>;
  /**
   * A custom computation. `twoRunsOf` is set if it measures the distance between two runs of a method from different
   * initial points.
   */
  readonly observe?: ((setup: ProblemSetup, context: ObserveContext) => Observation) & {
    readonly twoRunsOf?: ConfiguredMethod;
    /** The symbols whose values are unbiased estimates of their expectations. */
    readonly estimates?: readonly string[];
  };
  /** The method that a custom computation analyzes, if it does not run it. */
  readonly iterated?: BoundMethod;
  /** Whether the theorem has iterations, because it has a method or a computation with a horizon. */
  readonly steps: boolean;
  /** Set for a lemma about all points of a function. Its method is a placeholder that stays at these points. */
  readonly isLemma?: true;
  /** Set if the method is a system of indexed equations. */
  readonly system?: {
    /** What an update rule cannot have, with the text that has it. Completes the sentence "The method has ...". */
    readonly feature: string;
    readonly hasObjective: boolean;
    /** Whether its steps move a point, which other measures and the controls can use. */
    readonly hasIterate: boolean;
    /** Whether the number of nodes is independent of the number of components. */
    readonly hasOwnNodes: boolean;
    readonly hasHessians: boolean;
    /** Whether a claim has a conditional expectation, whose outcomes must be enumerated in each iteration. */
    readonly hasConditionalMeans: boolean;
    /** Whether it has stochastic gradients of single components. */
    readonly samplesComponents: boolean;
    /** Returns the quantities that depend only on the problem, such as an eigenvalue of the mixing matrix. */
    constants(setup: ProblemSetup, A: Field, known: Readonly<Record<string, Scalar>>): Record<string, Scalar>;
  };
  /** Set if the claims are about generalization, so that the method runs on training sets. */
  readonly training?: {
    /** Whether each of the n components is a worker with m examples. */
    readonly hasWorkers: boolean;
    /** Whether the claims and mutants use the generalization gap only through its mean. */
    readonly isAveraged: boolean;
    /** Set if only the measure of a run needs a training set, so that n and m are no symbols of the theorem. */
    readonly sizes?: { readonly n: number; readonly m: number };
  };
  readonly claims: readonly Claim[];
  readonly worstCaseClaims: readonly WorstCaseClaim[];
  readonly asymptoticClaims: readonly AsymptoticClaim[];
  readonly measures: readonly Measure[];
  /** The equations of each name in `where`. Unless the theorem is about data, its formulas contain their values instead. */
  readonly definitions: Readonly<Record<string, readonly DefiningLine[]>>;
  /** The units of symbols that have no standard unit. */
  readonly symbols: Readonly<Record<string, string>>;
  /** The user's names for the iterate, the counter and the objective. */
  readonly notation?: Notation;
  /**
   * Reads a scalar formula in the theorem's symbols, such as another bound.
   *
   * @param extraSymbols - Further names that stand for numbers.
   * @throws {@link FormulaError} if the text has no meaning.
   */
  readonly parse: (text: string, extraSymbols?: readonly string[]) => Expr;
  readonly checked?: CheckedFormulas;
  /** The alternatives to what was guessed in reading the text, such as whether the initial point is x_0 or x_1. */
  readonly otherReadings?: readonly OtherReading[];
  /**
   * For a theorem about generalization: restates a claim for two explicit runs, which proofs can read.
   *
   * @throws {@link UnsupportedError} if the claim has no such form, or `theorem` has another method or other hypotheses.
   */
  readonly coupledRuns?: (theorem: Theorem, claim: Claim) => Theorem;
}

/** How a theorem is tested: what test cases are drawn from, its examples, and its false variants. */
export interface TheoremTests {
  /** The generator of the theorem's own instance data. */
  readonly instance?: InstanceGenerator<unknown>;
  /** Returns the sizes of such an instance that parameters can use, such as d in `eta: '(0, 1/d]'`. */
  readonly counts?: (instance: unknown) => Readonly<Record<string, number>>;
  /** The rules that tests draw from. `hypothesesOf` returns the ranges for which the theorem is claimed. */
  readonly parameters: Readonly<Record<string, ParameterRule>>;
  /** The `testRanges` of the theorem's text, each with its hypothesis, as they were written. They include sizes of data. */
  readonly testRanges?: Readonly<Record<string, { readonly range: string; readonly hypothesis: string }>>;
  /** The conditions by which tests reject a draw from these rules. */
  readonly where: readonly Expr[];
  readonly proposals: Proposals;
  /** The smallest and the largest number of iterations that tests generate. */
  readonly horizon: readonly [number, number];
  /** Whether `horizon` is only the default range, which the search and the worst cases may exceed. */
  readonly hasOpenHorizon: boolean;
  /** 'any' if `observe` computes in the arithmetic it is given. */
  readonly precision: 'float64' | 'any';
  /** The constants of the theorem's own function that only a numerical search has determined. */
  readonly estimatedConstants?: readonly string[];
  readonly tight: readonly DeclaredCase[];
  readonly mutants: readonly Mutant[];
  readonly ablations: readonly Ablation[];
  /** The `demo` field as it was written. `parseDemo` validates it. */
  readonly demo?: unknown;
  /**
   * Reads a result of `on` for a demonstration, in the same way as those of the mutants.
   * @internal
   */
  readonly readCase: (input: object, where: string) => DeclaredCase;
  /**
   * The numbers or formulas that the user gave to some parameters. Only tuning reads them.
   * @internal
   */
  readonly fixedValues?: Readonly<Record<string, number | string>>;
}

/** What readers are told about a theorem: its prose, its sources, its symbols, and how its text was understood. */
export interface TheoremPresentation {
  readonly title: string;
  /** One sentence with the hypothesis and the result. It may contain LaTeX between dollar signs. */
  readonly summary?: string;
  /** Notes for readers who want more. */
  readonly notes?: string;
  /** The setting in words, and the idea of the proof of the first claim. No machine checks them. */
  readonly setting?: string;
  readonly proofIdea?: string;
  /** 'drori2014, Theorem 3.1': a key of the bibliography with a locator, or a text such as 'folklore'. */
  readonly sources: readonly string[];
  /** A theorem of the handbook without a tier belongs to the supplement. */
  readonly tier?: 'core';
  /** The description, unit and LaTeX of the theorem's own symbols. */
  readonly symbolInfo: Readonly<Record<string, SymbolInfo>>;
  /** Returns the method and the claims as they were understood, with all indices and initial values written out. */
  readonly reading: () => readonly string[];
  /** Restores the author's letters in a printed text. The reader renames one of two symbols such as z and z_i. */
  readonly asWritten?: (text: string) => string;
  /** The source text that defines this function or the data, such as 'f(x) = log(1 + exp(-x))' and 'x0 in [-4, 4]'. */
  readonly given: readonly string[];
  /** The assumptions and ranges that the text left out, such as 'minimizer'. */
  readonly inferred: readonly string[];
  /** The assumptions whose constants occur in neither the method nor the claims. */
  readonly unused?: readonly string[];
}

/**
 * In which sense a claim holds.
 *
 * - every-run: in every row of every run.
 * - in-expectation: for the expectation of `left` in each row. Upper bounds need left >= 0. Lower bounds and equalities
 * need an exact expectation, or a declared `range`, `secondMoment` bound or `variance` bound for sampling.
 * - with-probability: it fails with probability at most `delta` in each row, or in any row of a run if `simultaneous`.
 * `over` is the index of those rows, by default k.
 * - almost-surely: for the infinite run. The formulas describe a finite event of probability at most `delta`, which
 * `surrogate` explains in words.
 * - limit: left converges to right. They are compared late in the run, where `when` holds, to the claim's tolerance.
 */
export type Quantifier<F = Expr> =
  | { readonly kind: 'every-run' }
  | {
      readonly kind: 'in-expectation';
      /**
       * Whether the quantity may be negative. Without a declared range, only its exact mean can then be compared.
       * @internal
       */
      readonly isSigned?: true;
      readonly range?: readonly [F, F];
      readonly secondMoment?: F;
      readonly variance?: F;
      /** Whether the right side is an expectation too. Such a claim is tested only with exact expectations. */
      readonly isOfBothSides?: boolean;
      /** The condition of a conditional expectation: the whole run before the last iteration. */
      readonly given?: 'previous-state';
      /**
       * For `min_j E[a_j] <= b`. The left side is then the mean of `min_j a_j`, which is smaller, so a violation of it is one
       * of the claim. `term` is a_k, and the minimum at iteration k is over the iterations `first` to k - `lag`.
       */
      readonly least?: {
        readonly term: Expr;
        readonly first: number;
        readonly lag: number;
        readonly isSampled?: boolean;
      };
    }
  | {
      readonly kind: 'with-probability';
      readonly delta: F;
      readonly simultaneous?: boolean;
      readonly over?: string;
    }
  | { readonly kind: 'almost-surely'; readonly delta: F; readonly surrogate: string }
  | { readonly kind: 'limit' };

/** Tests whether a claim must hold for each history of the run up to the last iteration. */
export const isConditional = ({ quantifier }: Pick<Claim, 'quantifier'>): boolean =>
  quantifier.kind === 'in-expectation' && quantifier.given !== undefined;

/** Converts the formulas of a quantifier. */
export function mapQuantifier<F, G>(quantifier: Quantifier<F>, convert: (formula: F) => G): Quantifier<G> {
  if ('delta' in quantifier) return { ...quantifier, delta: convert(quantifier.delta) };
  if (quantifier.kind !== 'in-expectation') return quantifier;
  const { range, secondMoment, variance, ...others } = quantifier;
  return {
    ...others,
    ...(range && { range: [convert(range[0]), convert(range[1])] }),
    ...(secondMoment && { secondMoment: convert(secondMoment) }),
    ...(variance && { variance: convert(variance) }),
  };
}

export const everyRun: Quantifier = { kind: 'every-run' };

/** The sides of a claim of which the mean is taken. */
export const averagedIn = ({
  left,
  right,
  quantifier,
}: Pick<Claim, 'left' | 'right' | 'quantifier'>): readonly Expr[] =>
  quantifier.kind === 'in-expectation' && quantifier.isOfBothSides ? [left, right] : [left];

/**
 * Tests for two expectations, or for one of a quantity with either sign and no known range. Samples cannot decide such a
 * claim, since the values that matter may be too rare to show.
 */
export function needsExactMeans(claim: Pick<Claim, 'left' | 'right' | 'quantifier'>): boolean {
  const { quantifier: q } = claim;
  return averagedIn(claim).length > 1 || (q.kind === 'in-expectation' && !!q.isSigned && !hasSamplingBound(claim));
}

/** Tests whether a claim declares a range or a moment of the quantity in its expectation. */
export const hasSamplingBound = ({ quantifier: q }: Pick<Claim, 'quantifier'>): boolean =>
  q.kind === 'in-expectation' && (q.range ?? q.secondMoment ?? q.variance) !== undefined;

/** Tests for a limit that does not say from which iteration and how closely it holds. No finite run contradicts it. */
export const isQualitativeLimit = ({ quantifier, when, tolerance }: Claim): boolean =>
  quantifier.kind === 'limit' && (when === undefined || tolerance === undefined);

export type Relation = '<=' | '>=' | '=' | '<=>';

/** The formulas of a claim are scalar formulas (`language/ir/formula.ts`) of the constants, parameters and measures. */
export interface Claim {
  /** The symbols in which the claim is printed. */
  readonly notation?: Notation;
  /** The name of the claim in a theorem with several. Unlike its position, it is stable under edits. */
  readonly name?: string;
  /** The claim as its author wrote it, and the parts it was parsed to. Reports use it as long as the parts are unchanged. */
  readonly original?: { readonly text: string } & Pick<Claim, 'left' | 'is' | 'right' | 'when'>;
  readonly left: Expr;
  /** '<=>' compares two conditions. */
  readonly is: Relation;
  readonly right: Expr;
  /** The condition under which the claim applies to a row. Default: all rows. */
  readonly when?: Expr;
  /** The assumptions of this claim in addition to the theorem's, such as 'quadratic'. */
  readonly assumes: readonly Requirement[];
  readonly quantifier: Quantifier;
  /** The scale to which the tolerance of an equality is relative. Default: max(|left|, |right|). */
  readonly scale?: Expr;
  /** The relative tolerance of an equality. Default: the rounding tolerance of float64. */
  readonly tolerance?: number;
  readonly expected: 'holds' | 'violated';
  /** Whether the left side is a measure that is never negative. */
  readonly nonNegative: boolean;
  /** One line in words, for readers. */
  readonly summary?: string;
  readonly standing?: DeclaredStanding;
  readonly proof?: Proof;
  /** The author's sketch of a proof. */
  readonly proofSketch?: readonly ReasonedLine[];
}

/** One step of a proof sketch. It is parsed and typeset, but not verified. */
export interface ReasonedLine {
  /** '|∇f(x)|^2 >= 2*mu*(f(x) - f*)' */
  readonly statement: string;
  /** Its reason in words, with LaTeX between dollars. */
  readonly reason: string;
  /** The names of the assumptions that the step uses. */
  readonly uses?: readonly string[];
}

/**
 * How a parameter is chosen: computed by a formula, drawn from a range, or one of a few values.
 *
 * @typeParam F - The type of the formulas. They are source text until they are checked.
 */
export type ParameterRule<F = Expr> = (
  | { readonly kind: 'formula'; readonly formula: F }
  | {
      readonly kind: 'range';
      readonly low: F;
      readonly high: F;
      readonly open: { readonly low: boolean; readonly high: boolean };
      readonly scale: 'linear' | 'log';
      readonly isInteger: boolean;
    }
  | {
      readonly kind: 'choice';
      readonly values: readonly number[];
      /** Set if a value may differ from the number that was written, as for 1/3. */
      readonly isRounded?: boolean;
    }
) & {
  /** If this rule is only a test range: the wider range for which the theorem is claimed. Its ends may be `inf` and `-inf`. */
  readonly hypothesis?: ParameterRule<F>;
};

/**
 * The measured values of one iteration, as numbers or as scalars of the run's arithmetic. A run yields a table with one
 * such row for each iteration, or for each iteration and component if a measure has a value for each component.
 */
export type Measurements = Readonly<Record<string, number | Scalar>>;

/** The measured values of one run: its constants, and one row for each iteration. */
export interface Observation {
  readonly constants: Measurements;
  readonly rows: readonly Measurements[];
  /** Absolute rounding errors of symbols, in each row, where they are known. */
  readonly roundingErrors?: Readonly<Record<string, number>>;
}

/** The inputs of one run of a computation: the parameter values, the arithmetic and the random streams. */
export interface ObserveContext {
  readonly streams: Streams;
  readonly parameters: Readonly<Record<string, Scalar>>;
  /** The constants of the assumptions and of the problem, such as L, mu, n and d. */
  readonly constants: Readonly<Record<string, Scalar>>;
  readonly A: Field;
  /** Returns a parameter or a constant in float64. */
  readonly number: (symbol: string) => number;
  /** Returns a space and an oracle for the objective, for computations that run a method themselves. */
  readonly machine: () => Machine;
}

/** A vector space and an oracle on it, which a method needs to run. */
export interface Machine {
  readonly space: Space;
  readonly oracle: Oracle;
  /** A vector of the space with these coordinates. */
  vectorFrom(coordinates: readonly number[]): Vector;
}

/** A test case as a theorem file gives it: instances of scenarios, the theorem's own data, and parameters. */
export interface DeclaredCase {
  readonly objective?: ScenarioInstance;
  readonly noise?: ScenarioInstance;
  readonly network?: ScenarioInstance;
  readonly compressor?: ScenarioInstance;
  /** The data of a theorem that has its own variables or computation, by name. */
  readonly own?: unknown;
  /** The values of the free parameters and the horizon `T`. A value that contradicts a definition violates the hypotheses. */
  readonly parameters?: Readonly<Record<string, number>>;
  /** The free parameters that are given in terms of constants and earlier parameters. */
  readonly formulas?: Readonly<Record<string, Expr>>;
  /** Values that override the true constants of the instance, for an ablation. */
  readonly overrides?: Readonly<Record<string, number>>;
}

/** The changes that a mutant or an ablation makes to a theorem. */
export interface Change {
  /** The index of the affected claim. Default 0. */
  readonly claim?: number;
  /** Whether it suffices that any one claim fails. */
  readonly anyClaim?: boolean;
  /** A factor that tightens the bound. For example, 0.999 makes an attained bound false. */
  readonly factor?: number;
  readonly left?: Expr;
  readonly is?: Relation;
  readonly right?: Expr;
  readonly when?: Expr;
  readonly quantifier?: Quantifier;
  readonly method?: Method;
  readonly with?: Readonly<Record<string, Expr>>;
  readonly parameters?: Readonly<Record<string, ParameterRule>>;
  readonly observe?: (setup: ProblemSetup, context: ObserveContext) => Observation;
  readonly why: string;
}

/** A deliberately false variant of a claim. The tests must refute it, which is called killing it. */
export interface Mutant extends Change {
  /** The test cases on which it fails. Default: the test cases of the theorem. */
  readonly on?: DeclaredCase | readonly DeclaredCase[];
}

/** A theorem with one hypothesis dropped or its method changed, and test cases on which the claim must then fail. */
export interface Ablation extends Change {
  /** The assumption or condition that is dropped. */
  readonly drops: string;
  /** The name by which a demonstration refers to the ablation. */
  readonly name?: string;
  /** The conditions among them. */
  readonly droppedConditions?: readonly Expr[];
  readonly on: DeclaredCase | readonly DeclaredCase[];
}

/** A claim about the exact worst case over the whole class, at the best value of a parameter where one is chosen. */
export interface WorstCaseClaim {
  readonly name?: string;
  /** 'min[c] sup[gap] <= 1.036*D*G/sqrt(T + 1)' */
  readonly text: string;
  /** The parameter that is chosen best, for this horizon and these constants. */
  readonly best?: string;
  readonly left: Expr;
  readonly is: Relation;
  readonly right: Expr;
  readonly summary?: string;
  readonly standing?: DeclaredStanding;
  /** False right sides, each with the reason why it is false. */
  readonly mutants: readonly { readonly right: Expr; readonly why: string }[];
}

/** A claim with an unspecified constant: `gap = O(L*D^2/k)` or `gap <= eps after O(L*D^2/eps) steps`. */
export interface AsymptoticClaim {
  /** The claim as its author wrote it. */
  readonly text: string;
  readonly summary?: string;
  readonly standing?: DeclaredStanding;
  readonly notation: 'O' | 'Õ' | 'Θ';
  /** For an iteration complexity: the symbol of the accuracy. The bound is then a number of iterations. */
  readonly accuracy?: string;
  /** The left side, and the argument of O(...) as the right side. */
  readonly claim: Claim;
  /** The same for each summand of that argument. */
  readonly terms: readonly Claim[];
  /** Returns the ordinary inequality that says that a given constant suffices. */
  withConstant(constant: number): Claim;
  readonly mutants: readonly { readonly claim: AsymptoticClaim; readonly reason: string }[];
}

/** Claims are numbered in the order: ordinary ones, those about `sup[...]`, asymptotic ones. */
export const firstAsymptoticIndex = ({ claims, worstCaseClaims }: TheoremStatement): number =>
  claims.length + worstCaseClaims.length;

export const STAGES = [
  'validation',
  'units',
  'randomTests',
  'search',
  'mutation',
  'worstCase',
  'certificate',
  'proof',
] as const;
export type Stage = (typeof STAGES)[number];

/** The formulas from which tests draw a symbol that has no range: a sequence, or the R of `|x_0 - x*| <= R`. */
export interface Family {
  readonly name: string;
  readonly isSequence: boolean;
  /** They are among the theorem's `parameters`, but are not part of its statement. Reports leave them out. */
  readonly parameters: readonly string[];
  readonly formula: Expr;
}

/** What connects the statement of a theorem with its test cases. */
export interface Proposals {
  /** Whether some of the theorem's `parameters` were derived from conditions, and not written as ranges. */
  readonly isDerived: boolean;
  readonly families: readonly Family[];
  /** Returns a hypothesis in terms of the values of a test case. */
  formulaOf(hypothesis: Hypothesis): Expr;
  /** The quantities of the initial point in these formulas. */
  readonly measures: readonly Measure[];
  /** Evaluates such a formula in a theorem about data. */
  readonly valueOnData?: (
    formula: Expr,
    data: unknown,
    A: Field,
    parameters: Readonly<Record<string, Scalar>>,
  ) => Scalar;
}

/** The typed IR behind the formulas of a theorem. */
export interface CheckedFormulas {
  readonly isAboutData: boolean;
  /** Whether the theorem is about data, and its claims need no recurrence and no matrix decomposition. */
  readonly isClosedForm: boolean;
  /** Returns the expression in k that one side of a claim was made from. */
  expressionOf(formula: Expr): Expr | undefined;
  /** Returns one side of a claim for display, with the names of the theorem's definitions in place of their values. */
  abbreviated(formula: Expr): Expr;
  /** Returns the value of a parameter of the method in iteration k. */
  methodParameter(name: string): Expr;
  /** Returns the definition of a measure in terms of k, unless code computes it. */
  meaningOf(measure: Variable): Expr | undefined;
  /** Returns the first value of a sequence of numbers, and its value at k + 1 in terms of those at k. */
  recurrenceOf(measure: Variable): { readonly boundary: Expr; readonly rule: Expr } | undefined;
  /** Writes D for |x_0 - x*|, and Delta for the initial gap. */
  withConstants(expr: Expr): Expr;
  /** Replaces the symbols that tests draw from a family by its formula. */
  withFamilies(expr: Expr): Expr;
  /** Checks a further formula in the theorem's notation, such as an invariant, and expands its definitions. */
  check(node: Node, variables?: readonly Variable[]): Expr;
}

/** What the formulas in assumptions such as `bounded-variance(sigma^2)` and `1-smooth` stand for. */
export interface ConstantFormulas {
  /** Returns the author's symbols in terms of the constants. */
  readonly definitions: () => Readonly<Record<string, Expr>>;
  /** The conditions that compare a constant with the value that the author gave it. */
  readonly conditions: readonly Expr[];
}

/** Returns the statement that some parameters follow their rules. */
export function statementOfRules(rules: Theorem['parameters']): Statement {
  const symbols = new Map<string, Sort>();
  const hypotheses: Hypothesis[] = [];
  for (const [symbol, tested] of Object.entries(rules)) {
    const rule = tested.hypothesis ?? tested;
    if (rule.kind !== 'range') {
      symbols.set(symbol, rule.kind === 'choice' ? rule : { kind: 'defined', value: rule.formula });
      continue;
    }
    symbols.set(symbol, { kind: rule.isInteger ? 'integer' : 'real' });
    for (const end of ['low', 'high'] as const) {
      if (Math.abs(numeralValue(rule[end])) === Infinity) continue;
      const sides = end === 'low' ? [rule.low, symbolic(symbol)] : [symbolic(symbol), rule.high];
      const holds = operation(rule.open[end] ? '<' : '<=', ...sides);
      hypotheses.push({ holds, original: holds, origin: rule[end].span, restricts: symbol });
    }
  }
  return { symbols, hypotheses };
}

/** Gives some parameters other rules, which replace the hypotheses on them. */
export function withParameters(theorem: Theorem, rules: Theorem['parameters']): Theorem {
  const added = statementOfRules(rules);
  const others = theorem.statement.hypotheses.filter(({ restricts = '' }) => !added.symbols.has(restricts));
  return {
    ...theorem,
    parameters: { ...theorem.parameters, ...rules },
    statement: {
      ...theorem.statement,
      symbols: new Map([...theorem.statement.symbols, ...added.symbols]),
      hypotheses: [...others, ...added.hypotheses],
    },
  };
}

/**
 * Applies a mutant or an ablation. If it has its own test cases, the claim is tested on them whatever assumptions they
 * satisfy.
 */
export function applyChange(theorem: Theorem, change: Change & { readonly on?: unknown }): Theorem {
  const index = change.claim ?? 0;
  const claim = theorem.claims[index];
  if (!claim)
    throw new DefinitionError({
      where: `theorem "${theorem.title}"`,
      problem: `there is no claim with index ${index}`,
      advice: `The indices go from 0 to ${theorem.claims.length - 1}.`,
    });
  const { left, is, right, when, quantifier } = change;
  const less = claim.is === '>=' ? 1 / (change.factor ?? 1) : change.factor;
  const smaller = change.factor === undefined ? undefined : operation('multiply', less!, claim.right);
  const edits = Object.fromEntries(
    Object.entries({ left, is, right: right ?? smaller, when, quantifier }).filter(([, value]) => value !== undefined),
  );
  const alone = change.on !== undefined;
  return {
    ...withParameters(theorem, change.parameters ?? {}),
    assumptions: alone ? [...theorem.assumptions, ...claim.assumes] : theorem.assumptions,
    claims: [{ ...claim, ...edits, assumes: alone ? [] : claim.assumes, expected: 'violated' }],
    method: change.method ?? theorem.method,
    with: change.with ?? theorem.with,
    observe: change.observe ?? theorem.observe,
    checked: (change.method ?? change.with ?? change.observe) ? undefined : theorem.checked,
  };
}

/** One equation of a definition, such as x_{t+1} = x_t - eta*A*x_t. The value of a random variable is a `draw`. */
export interface DefiningLine {
  readonly target: Expr;
  readonly value: Expr;
}

/** Another meaning that the text of a theorem may have. */
export interface OtherReading {
  /** @throws {@link BoundlabError} if the text makes no sense under this reading. */
  readonly theorem: () => Theorem;
  /** Completes the sentence "The claim is violated ...". */
  readonly difference: string;
  /** How the author can say which reading is meant. */
  readonly advice: string;
}

/** Some claims of a theorem, as a theorem of their own. */
export interface TheoremPart {
  readonly theorem: Theorem;
  /** The index that each of its claims has in the whole theorem. */
  readonly indices: readonly number[];
}
