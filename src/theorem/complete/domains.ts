/** Reads where a point lies, and at which points an assumption holds. The only sets are the space and the feasible set. */

import { offsetOf, scriptsOf } from '../../language/check/targets.js';
import type { Expr, ExprOf, UpdateRule } from '../../language/ir/nodes.js';
import type { Recognition } from '../../language/ir/statement.js';
import { isInitial, isQuery, isSame, targetsOf } from '../../language/ir/traverse.js';
import { allNodes, bareName, type NodeOf, type StatementNode } from '../../language/syntax/ast.js';
import { fail, type Span, spanText } from '../../language/syntax/source.js';
import { tokenize } from '../../language/syntax/tokenStream.js';
import { partsOf } from './implied.js';
import type { ParsedTheorem } from './parse.js';
import { type Qualifiers, qualifierText } from './qualifiers.js';
import { coversRun } from './quantifiers.js';
import { headOf, sidesOf } from './relations.js';
import { arbitraryStart } from './trees.js';
import type { RecognizedFormula } from './writtenOut.js';

/** The names of the feasible set that need no introduction. */
export const FEASIBLE_SETS = ['X', 'Xcal'];

/** What a recognition adds to the name of its class in "Read as". */
export type QualifiedRecognition = Omit<Recognition, 'tested'> & { readonly qualifier: string };

export class Domains {
  private readonly calls: ExprOf<'oracle'>[];

  constructor(
    private readonly parsed: ParsedTheorem,
    private readonly rule: UpdateRule | undefined,
    private readonly isConstrained: boolean,
  ) {
    this.calls = rule ? partsOf(rule).filter((part) => part.op === 'oracle') : [];
  }

  /**
   * Translates the statements that put a variable of the method in a set.
   *
   * @returns The lines that make initial values arbitrary, for hypotheses such as `m_0 ∈ ℝ^d`.
   * @throws {@link FormulaError} if a point is in another set than tests and proofs can put it in.
   */
  arbitraryStarts(): StatementNode[] {
    const { relations, lines } = this.parsed;
    const ofMethod = lines.statements.flatMap((line) => (line.kind === 'suppose' ? line.condition : []));
    const nodes = [...ofMethod, ...relations.filter(({ isQuantifier }) => !isQuantifier).flatMap(sidesOf)].flatMap(
      (node) => allNodes(node),
    );
    for (const node of nodes)
      if (node.kind === 'reduce' && node.binder.domain) this.setNamed(node.binder.domain, node.span);
    const names = nodes.flatMap((node) => (node.kind === 'member' ? (this.arbitraryStart(node) ?? []) : []));
    return [...new Set(names)].map(arbitraryStart);
  }

  private arbitraryStart({ element, set, span }: NodeOf<'member'>): string | undefined {
    const { rule } = this;
    const use = scriptsOf(element);
    const variable = rule?.variables.find(({ name, role }) => role === 'state' && name === use?.head.name);
    if (!rule || !use || !variable || set.kind !== 'named' || use.head.mark === '*' || variable.type.kind === 'scalar')
      return undefined;
    // Without constraints every point is feasible.
    const isInSpace =
      (!this.isConstrained && FEASIBLE_SETS.includes(set.name)) || this.setNamed(set.name, span) === 'space';
    const index = use.scripts.map(offsetOf).at(-1);
    const isStart = (index !== undefined && !index.symbol) || this.parsed.comparators.includes(variable.name);
    const start = rule.statements.find(
      (line) =>
        (isInitial(line) || line.kind === 'choose') && targetsOf(line).some((target) => target.variable === variable),
    );
    if (!isStart || start?.kind === 'assign') return undefined;
    if (isInSpace && this.isConstrained && variable.isPosition)
      fail(
        span,
        'in a constrained problem, only feasible points are supported',
        `Write ${spanText(element.span)} ∈ X.`,
      );
    return variable === rule.iterate || start ? undefined : variable.name;
  }

  private setNamed(name: string, span: Span): 'space' | 'feasible set' {
    if (name === 'Reals' || name === 'dom') return 'space';
    const { texts } = this.parsed.lines;
    const isInMethod = texts.some((text) =>
      tokenize({ text, where: span.source.where }, true).some((token) => token.text === name),
    );
    if (this.isConstrained && (isInMethod || FEASIBLE_SETS.includes(name))) return 'feasible set';
    return fail(
      span,
      `the set ${name} is not defined`,
      'Write ℝ^d for the whole space, or X for the set onto which the method projects.',
    );
  }

  /** Returns what recognizing a class in a formula leaves out. */
  qualifiersOf({
    quantifiers,
    points,
    iterates,
    isAlongRun,
    isOfVariance,
    strengthening,
  }: RecognizedFormula): Qualifiers {
    const sets = quantifiers.flatMap((other) =>
      other.kind === 'member' && other.set.kind === 'named' && points.includes(bareName(other.left)!)
        ? this.setNamed(other.set.name, other.span)
        : [],
    );
    const late = quantifiers.filter((other) => isAlongRun && coversRun(other, this.parsed.roles) === false);
    const texts = late.map(({ kind, span }) => (kind === 'member' ? `(${spanText(span)})` : spanText(span)));
    const iterations = [...new Set(texts)].join(' and ') || undefined;
    return {
      strengthening,
      isOfVariance,
      isOnSet: sets.includes('feasible set'),
      isAlongRun,
      variable: iterates[0],
      iterations,
    };
  }

  /**
   * @param isOfNoise - Whether the class restricts the stochastic gradient, and not the function.
   * @throws {@link FormulaError} if the theorem lacks the feasible set that a qualifier names.
   */
  recognize(qualifiers: Qualifiers, span: Span, isOfNoise: boolean, isUnbiased: boolean): QualifiedRecognition {
    const { isAlongRun, isOnSet, iterations, variable: named } = qualifiers;
    if (isOnSet) this.setNamed(FEASIBLE_SETS[0], span);
    const isOfVariance = qualifiers.isOfVariance && !isUnbiased;
    const variable = isAlongRun ? (named ?? this.queriedVariable()) : undefined;
    const isOutside = isAlongRun && !this.queriesOnly(variable, named !== undefined, isOfNoise);
    const isUseless = iterations !== undefined || isOfVariance || (isOfNoise && isOutside);
    const domainOfProof = (): Recognition['impliesClassOn'] => {
      if (isUseless) return 'nothing';
      // A proof uses an assumption on the noise only for the calls that the method makes.
      if (isAlongRun && !isOfNoise) return variable ? { variable } : 'nothing';
      return isOnSet && !(isOfNoise && this.samplesFeasiblePoints()) ? 'feasible set' : 'space';
    };
    const isEvident = named === this.queriedVariable() && isOutside !== this.queriesOnly(variable, false, isOfNoise);
    return {
      text: spanText(span),
      isSigned: qualifiers.isSigned,
      isImpliedByClass: qualifiers.strengthening === undefined,
      impliesClassOn: domainOfProof(),
      isClassTooSmall: isUseless || isOutside || (isOnSet && this.mayLeaveSet()),
      qualifier: qualifierText({ ...qualifiers, isOfVariance, variable: isEvident ? undefined : named }),
    };
  }

  /** Tests for a gradient at a point that is neither the iterate, nor a projection, nor a comparator. */
  private mayLeaveSet(): boolean {
    const { iterate, statements = [] } = this.rule ?? {};
    const projections = statements.flatMap((line) =>
      line.kind === 'assign' && isQuery(line.value, 'project', 'linearMinimizer') ? line.target.variable.name : [],
    );
    const feasible = [iterate?.name ?? this.parsed.roles.iterate, ...projections, ...this.parsed.comparators];
    const inMethod = this.calls
      .filter((call) => isQuery(call, 'gradient', 'sample'))
      .map(({ args }) => nameOf(args[0]));
    return [...inMethod, ...this.pointsInClaims()].some((name) => !name || !feasible.includes(name));
  }

  /** Returns the variables at which the claims take a gradient, with undefined for any other point. */
  private pointsInClaims(): (string | undefined)[] {
    const nodes = this.parsed.claims.flatMap((claim) => allNodes(claim));
    return nodes.filter((node) => node.kind === 'derivative').map(({ args }) => headOf(args[0]));
  }

  /** Tests whether the method samples only at its iterate, which is the result of a projection. */
  private samplesFeasiblePoints(): boolean {
    const { iterate, statements = [] } = this.rule ?? {};
    const isProjected = statements.some(
      (line) => line.kind === 'assign' && line.target.variable === iterate && isQuery(line.value, 'project'),
    );
    return isProjected && this.calls.every((call) => call.query !== 'sample' || nameOf(call.args[0]) === iterate!.name);
  }

  /** Returns the variable at which the method takes its gradient. */
  private queriedVariable(): string | undefined {
    const [call] = this.calls.filter((other) => isQuery(other, 'gradient', 'sample'));
    return call ? nameOf(call.args[0]) : this.parsed.roles.iterate;
  }

  /** Tests whether the method and the claims take gradients only at one variable and at the minimizer. */
  private queriesOnly(variable: string | undefined, isNamed: boolean, isOfNoise: boolean): boolean {
    const queries = isOfNoise ? (['sample'] as const) : (['gradient', 'partial', 'hessian', 'prox'] as const);
    const points = this.calls
      .filter((call) => isQuery(call, ...queries) && call.of?.role !== 'regularizer')
      .map(({ args }) => args[0]);
    const isInside = (point: Expr): boolean => (isNamed ? nameOf(point) === variable : isSame(point, points[0]));
    if (isOfNoise) return points.every(isInside) && (isNamed || points.length <= 1);
    return points.every(isInside) && this.pointsInClaims().every((name) => name === variable);
  }
}

const nameOf = (point: Expr): string | undefined => (point.op === 'variable' ? point.variable.name : undefined);
