/**
 * Restates a bound on the regret of a diagonal method on a box as a bound for one coordinate. In
 *
 *     v+ = v + ∇l(x)^2;  x+ = proj(x - ∇l(x)/(v+ + 1))        regret <= d*Dinf^2 + sum_i log(1 + v[i])
 *
 * the step size is a vector that depends on the run, so it cannot be a coefficient. In one coordinate v is a number,
 * and the square of the gradient is an arbitrary sequence a_k >= 0:
 *
 *     |∇l(x)|^2 = a_k;  v+ = v + a_k;  x+ = proj(x - ∇l(x)/(v+ + 1))        regret <= Dinf^2 + log(1 + v)
 *
 * Let g be the gradient at the iterate x, and mu the strong convexity, or 0. Coordinate i of a run is a run of the new
 * rule on an interval of length Dinf, for the losses y -> g_i*(y - x_i) + mu/2*(y - x_i)^2. Their sum is at most l(y) -
 * l(x), so their regrets add up to at least the regret of the run.
 */

import {
  apply,
  DIMENSION,
  literal,
  magnitude,
  NOW,
  reference,
  SCALAR,
  TIME,
  variable,
} from '../../../language/ir/build.ts';
import { soleSymbol } from '../../../language/ir/formula.ts';
import type { Expr, ExprOf, Statement as Line, Reference, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import * as IR from '../../../language/ir/traverse.ts';
import type { Node } from '../../../language/syntax/ast.ts';
import type { Claim } from '../../../model/definitions/claim.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { regret } from '../../../model/library/measures/regret.ts';
import { type Requirement, requirement } from '../../../model/problems/assumption.ts';
import type { Assumptions } from './assumptions.ts';
import { reject } from './field.ts';
import type { ArbitrarySequence, NumericalHypotheses } from './hypotheses.ts';

const LIPSCHITZ = 'coordinate-lipschitz-losses';
const ENTRYWISE = ['add', 'subtract', 'negate', 'multiply', 'divide', 'divideOrZero', 'power', 'sqrt'] as const;
const NOT_DIAGONAL = 'on a box, proofs model only projected steps that treat each coordinate by itself';
const NOT_A_SUM = 'on a box, the bound must be a sum over the coordinates of their squared gradients';

const SQUARE = reference(variable('square 1', 'parameter', { axes: [TIME] }), [NOW]);

/** For each vector that collects squared gradients: the number that stands for its entry. */
type Entries = ReadonlyMap<Variable, Variable>;

/** The fields of a `ProofStatement` that the restatement reads. */
interface Statement extends NumericalHypotheses {
  readonly rule: UpdateRule;
  readonly claim: Expr;
  readonly assumptions: Assumptions;
  readonly symbols: ReadonlySet<string>;
  check(node: Node, variables?: readonly Variable[]): Expr;
}

const hasVector = (expr: Expr): boolean => IR.contains(expr, (part) => !IR.isScalar(part));
const squared = (expr: Expr): Expr => apply('power', [expr, literal(2)]);

export const isOnBox = ({ assumptions }: Theorem, { assumes }: Claim): boolean =>
  [...assumptions, ...assumes].some(({ fact }) => fact === 'box');

/** @param read - Reads a statement that is not about a box. */
export function inOneCoordinate<S extends Statement>(
  theorem: Theorem,
  claim: Claim,
  read: (theorem: Theorem, claim: Claim) => S,
): S {
  const isRegret = theorem.measures.includes(regret) && soleSymbol(claim.left) === regret.symbol;
  if (!isRegret || claim.is !== '<=' || claim.quantifier.kind !== 'every-run')
    reject('on a box, only an upper bound on the regret can be proved');
  if (theorem.statement.recognitions?.some(({ impliesClassOn }) => impliesClassOn !== 'space'))
    reject('the properties of the losses must hold at all points');
  const assumed = [...theorem.assumptions, ...claim.assumes].map(onInterval);
  const whole = read({ ...theorem, assumptions: assumed }, { ...claim, assumes: [] });
  if (whole.symbols.has('d') || whole.definitions.has('d'))
    reject('the parameter d would be taken for the dimension; rename it');

  const { rule, entries } = ruleOfCoordinate(whole.rule);
  const relation = apply('<=', [whole.claim.args[0], shareOf(whole.claim.args[1], entries)]);
  // A hypothesis on whole vectors need not hold for their entries.
  const hypotheses = whole.hypotheses.filter((hypothesis) => !hasVector(hypothesis));
  // The losses of a coordinate have bounded gradients only at the iterates.
  const [Ginf] = whole.assumptions.constantsOf(LIPSCHITZ) ?? [];
  const conditions = [...whole.assumptions.conditions].filter(([, { needs }]) => !needs.includes(LIPSCHITZ));
  const squares: ArbitrarySequence = {
    term: SQUARE,
    lower: { side: 'lower', value: literal(0), isStrict: false },
    upper: Ginf && { side: 'upper', value: squared(Ginf), isStrict: false },
    isAuxiliary: true,
  };
  return {
    ...whole,
    rule,
    claim: relation,
    summedClaim: whole.claim,
    assumptions: { ...whole.assumptions, conditions: new Map(conditions) },
    hypotheses,
    bounds: new Map(),
    sequences: [...whole.sequences, squares],
    expressions: [relation, ...rule.statements.flatMap(IR.expressionsOf), ...whole.definitions.values(), ...hypotheses],
    check: (node, variables = []) => whole.check(node, [...entries.values(), ...variables]),
  };
}

function onInterval(assumed: Requirement): Requirement {
  if (assumed.fact === 'box') return { ...requirement('bounded-set'), symbols: assumed.symbols };
  const isKept = ['online-losses', 'strongly-convex-losses', LIPSCHITZ].includes(assumed.fact);
  return isKept ? assumed : reject(`proofs do not model the assumption ${assumed.fact} on a box`);
}

function ruleOfCoordinate(rule: UpdateRule): { rule: UpdateRule; entries: Entries } {
  const { iterate, statements, variables } = rule;
  const isGradient = (expr: Expr): boolean =>
    IR.isQuery(expr, 'gradient') &&
    expr.of!.role === 'loss' &&
    IR.isSame(expr.args[0], reference(iterate, [NOW])) &&
    IR.isSame(expr.args[1], NOW);
  const isSquare = (expr: Expr): boolean =>
    IR.isApply(expr, 'power') && isGradient(expr.args[0]) && IR.isLiteral(expr.args[1], 2);
  // The assumptions on the losses hold only at feasible points.
  const lines = statements.map((line) => {
    if (line.kind !== 'assign' || line.target.variable.axes.length > 1) return reject(NOT_DIAGONAL);
    return line.target.variable !== iterate || IR.isQuery(line.value, 'project') ? line : reject(NOT_DIAGONAL);
  });
  const entries = new Map<Variable, Variable>();
  for (const { target, value } of lines) {
    const { name, role, isPosition } = target.variable;
    if (!isPosition && target.variable !== iterate && IR.contains(value, isSquare))
      entries.set(target.variable, variable(name, role, { axes: [TIME], type: SCALAR }));
  }

  const inCoordinate = (expr: Expr): Expr => {
    if (IR.isScalar(expr)) return hasVector(expr) ? reject(NOT_DIAGONAL) : expr;
    if (isSquare(expr)) return SQUARE;
    if (expr.op === 'variable' && entries.has(expr.variable)) return reference(entries.get(expr.variable)!, expr.args);
    if (isGradient(expr) || (expr.op === 'variable' && !expr.args.some(hasVector))) return expr;
    const args = expr.args.map(inCoordinate);
    if (expr.op === 'fill') return args[0];
    if (IR.isQuery(expr, 'project')) return { ...expr, args };
    return IR.isApply(expr, ...ENTRYWISE) ? apply(expr.primitive, args) : reject(NOT_DIAGONAL);
  };
  const assignments = lines.map((line): Line => {
    const target = inCoordinate(line.target) as Reference;
    const value = inCoordinate(line.value);
    return { ...line, target, value: line.value.op === 'fill' && !IR.isScalar(target) ? line.value : value };
  });
  const gradient = lines.flatMap(({ value }) => IR.subexpressions(value)).find(isGradient) ?? reject(NOT_DIAGONAL);
  const condition = apply('=', [squared(magnitude(gradient)), SQUARE]);
  const changed = {
    variables: variables.map((old) => entries.get(old) ?? old),
    statements: [{ kind: 'suppose', condition } as const, ...assignments],
  };
  return { rule: { ...rule, ...changed }, entries };
}

const isDimension = (expr: Expr): boolean =>
  expr.op === 'variable' &&
  (expr.variable === DIMENSION || (expr.variable.role === 'parameter' && expr.variable.symbol === 'd'));

/** Returns the term whose sum over the coordinates is a given bound. */
function shareOf(bound: Expr, entries: Entries): Expr {
  const [a, b] = bound.args;
  const isCommon = (factor: Expr): boolean => !hasVector(factor) && !IR.contains(factor, isDimension);
  if (isDimension(bound)) return literal(1);
  if (IR.isApply(bound, 'add')) return apply('add', [shareOf(a, entries), shareOf(b, entries)]);
  if (IR.isApply(bound, 'multiply', 'divide') && isCommon(b)) return apply(bound.primitive, [shareOf(a, entries), b]);
  if (IR.isApply(bound, 'multiply') && isCommon(a)) return apply('multiply', [a, shareOf(b, entries)]);
  const isOverAll = bound.op === 'reduce' && bound.by === 'sum' && IR.isLiteral(a, 1) && isDimension(b);
  return isOverAll ? termOf(bound, entries) : reject(NOT_A_SUM);
}

function termOf({ index, args }: ExprOf<'reduce'>, entries: Entries): Expr {
  const term = IR.rewrite(args[2], ({ op, args: [vector, position] }) => {
    const entry =
      op === 'entry' && vector.op === 'variable' && IR.isVariable(position, index) && entries.get(vector.variable);
    return entry ? reference(entry, vector.args) : undefined;
  });
  return hasVector(term) || IR.mentions(term, index) ? reject(NOT_A_SUM) : term;
}
