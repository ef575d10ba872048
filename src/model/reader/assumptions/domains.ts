/**
 * Reads where a point lies, and at which points an assumption holds. The only sets are the space and the feasible set.
 */

import { offsetOf, scriptsOf } from '../../../language/check/targets.ts';
import type { Expr, ExprOf, UpdateRule } from '../../../language/ir/nodes.ts';
import type { Recognition } from '../../../language/ir/statement.ts';
import { isInitial, isQuery, targetsOf } from '../../../language/ir/traverse.ts';
import { allNodes, type NodeOf, type StatementNode } from '../../../language/syntax/ast.ts';
import { fail, replacing, type Span, spanText } from '../../../language/syntax/source.ts';
import { tokenize } from '../../../language/syntax/tokenStream.ts';
import { headOf, sidesOf } from '../formulas/relations.ts';
import { arbitraryStart } from '../methodLines/trees.ts';
import type { ParsedTheorem } from '../sorting/parse.ts';
import { partsOf } from './implied.ts';
import { FEASIBLE_SETS, ON_SET, type Qualifiers } from './qualifiers.ts';
import type { RecognizedFormula } from './writtenOut.ts';

/** What a recognition adds to the name of its class in "Read as". */
export type QualifiedRecognition = Omit<Recognition, 'tested'> & { readonly qualifier: string };

export class Domains {
  private readonly calls: ExprOf<'oracle'>[];
  private readonly parsed: ParsedTheorem;
  private readonly rule: UpdateRule | undefined;
  private readonly isConstrained: boolean;

  constructor(parsed: ParsedTheorem, rule: UpdateRule | undefined, isConstrained: boolean) {
    this.parsed = parsed;
    this.rule = rule;
    this.isConstrained = isConstrained;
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
    const isComputed = !variable && use?.scripts.length && rule?.variables.some(({ name }) => name === use.head.name);
    if (isComputed && this.isConstrained && set.kind === 'named' && FEASIBLE_SETS.includes(set.name))
      fail(
        span,
        'a point that the method computes cannot be assumed to be feasible',
        replacing(span, '', 'if the claim does not need it'),
      );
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
    const isFirst =
      !index ||
      (variable === rule.iterate ? index.offset === rule.notation.first : index.offset <= rule.notation.first);
    if (!isStart || !isFirst || start?.kind === 'assign') {
      const isProjected = (line: UpdateRule['statements'][number]): boolean =>
        line.kind === 'assign' &&
        line.target.variable === variable &&
        isQuery(line.value, 'project', 'linearMinimizer');
      // A membership that is always true needs no test, such as `x_k ∈ ℝ^d`, or `x_k ∈ X` after a projection. `x ∈ X`
      // without an index is a quantifier, and says nothing about the run.
      const isTrue = isStart ? isInSpace && isFirst : isInSpace || !index || rule.statements.some(isProjected);
      return isTrue
        ? undefined
        : fail(
            span,
            'only an initial value without an equation can be put in a set',
            'Leave this out, or keep the point in a variable of its own.',
          );
    }
    if (isInSpace && this.isConstrained && variable.isPosition)
      fail(
        span,
        'in a constrained problem, only feasible points are supported',
        'The feasible set is X.',
        replacing(span, `${spanText(element.span)} ∈ X`, 'if the point is feasible'),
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
      'The sets of points are ℝ^d, and X if the method projects onto it.',
    );
  }

  qualifiersOf({ set, span, isOfSet }: RecognizedFormula): Qualifiers | undefined {
    const isOnSet = set !== undefined && this.setNamed(set, span) === 'feasible set';
    if (isOfSet && set && !isOnSet) fail(span, 'only the feasible set can be bounded');
    return isOfSet ? undefined : { isOnSet };
  }

  /**
   * @param isOfNoise - Whether the class restricts the stochastic gradient, and not the function.
   * @throws {@link FormulaError} if the theorem lacks the feasible set that a qualifier names.
   */
  recognize({ isOnSet, isSigned }: Qualifiers, span: Span, isOfNoise: boolean): QualifiedRecognition {
    if (isOnSet) this.setNamed(FEASIBLE_SETS[0], span);
    return {
      text: spanText(span),
      isSigned,
      impliesClassOn: isOnSet && !(isOfNoise && this.samplesFeasiblePoints()) ? 'feasible set' : 'space',
      isClassTooSmall: isOnSet && this.mayLeaveSet(),
      qualifier: isOnSet ? ON_SET.trim() : '',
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
}

const nameOf = (point: Expr): string | undefined => (point.op === 'variable' ? point.variable.name : undefined);
