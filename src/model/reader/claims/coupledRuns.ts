/**
 * Restates a bound on stability as a bound on two explicit runs, which the prover can read. The new claim implies
 * the old one: of the replaced example it knows only that its gradients are bounded by the Lipschitz constant.
 *
 * For `x+ = x - eta*g(x)`, the claim `E[argStability] <= B` becomes `E[|x - y|] <= B` for the rule
 *
 *     y0 = x0;  c ~ 1..n;  any v: |v| <= G;  x+ = x - eta*∇f_c(x);  y+ = y - eta*(v if c = 1 else ∇f_c(y))
 *
 * A bound on `stability` or `E[genGap]` becomes the same bound on G*|x - y|. No loss changes by more than that, and the
 * expected gap is the expected change of the loss on the replaced example.
 *
 * The rule is built from the IR that the tests run. A detour through text would make the printer a part of every proof.
 *
 * @see Hardt, Recht and Singer (2016), for this coupling, and Theorem 2.2 for the gap.
 */

import { UnsupportedError } from '../../../common/errors.ts';
import type { CheckedRule } from '../../../language/check/updateRule.ts';
import {
  apply,
  COUNT,
  conditional,
  literal,
  magnitude,
  NOW,
  NOWHERE,
  oracle,
  POINT,
  reference,
  SCALAR,
  TIME,
  variable,
} from '../../../language/ir/build.ts';
import { soleSymbol, symbolic } from '../../../language/ir/formula.ts';
import type { Expr, Statement as Line, Reference, UpdateRule, Variable } from '../../../language/ir/nodes.ts';
import type { Hypothesis, Sort } from '../../../language/ir/statement.ts';
import { isQuery, isVariable, rewrite, subexpressions } from '../../../language/ir/traverse.ts';
import { ruleLatex } from '../../../language/print/latex.ts';
import type { Claim } from '../../definitions/claim.ts';
import type { Theorem } from '../../definitions/theorem.ts';
import { argumentStability, generalizationGap, uniformStability } from '../../library/measures/generalization.ts';
import { type Requirement, requirement } from '../../problems/assumption.ts';

/** The mean of some losses has these properties if each loss has them. */
const KEPT_BY_MEANS = ['convex', 'smooth'];

function reject(reason: string): never {
  throw new UnsupportedError(reason);
}

/**
 * Returns the field `coupledRuns` of a theorem. It rejects a changed copy, whose `checked` formulas are the original's.
 */
export function runCoupler(original: Theorem): NonNullable<Theorem['coupledRuns']> {
  return (theorem, claim) => {
    const fields = ['method', 'methodArguments', 'statement', 'assumptions'] as const;
    if (fields.some((field) => theorem[field] !== original[field])) reject('the theorem has been changed in code');
    return coupledRuns(original, claim);
  };
}

function coupledRuns(theorem: Theorem, claim: Claim): Theorem {
  const { left, is, quantifier } = claim;
  const isMean = quantifier.kind === 'in-expectation' && !quantifier.given && !quantifier.least;
  // Stability bounds the gap only in expectation.
  const provable = [argumentStability, uniformStability, ...(isMean ? [generalizationGap] : [])];
  const measure = provable.find(({ symbol }) => symbol === soleSymbol(left));
  if (!measure || !theorem.measures.includes(measure) || is !== '<=' || !(isMean || quantifier.kind === 'every-run'))
    reject(
      'of the claims on generalization, only an upper bound on argStability, stability or E[genGap] can be proved',
    );
  if (!theorem.method?.checked || theorem.system || theorem.training?.hasWorkers) reject(ONE_GRADIENT);
  if (theorem.statement.recognitions?.some(({ impliesClassOn }) => impliesClassOn !== 'space'))
    reject('the properties of the losses must hold at all points');
  const assumed = [...theorem.assumptions, ...claim.assumes];
  const lipschitz = assumed.find(({ fact }) => fact === 'lipschitz@each');
  const G = lipschitz?.symbols[0];
  if (!G) reject('coupling two runs needs the assumption lipschitz(G)@each');

  const names = [...constantsOf(assumed), ...theorem.statement.symbols.keys(), ...Object.keys(theorem.definitions)];
  const { rule, added, distance, isStochastic } = coupledRule(theorem.method.checked, G, names);
  const kept = assumed.filter(({ property, target }) => target === 'each' && KEPT_BY_MEANS.includes(property));
  const { assumptions, statement } = isStochastic
    ? onTrainingSet(theorem, [...kept, lipschitz])
    : onCommonExamples(theorem, kept, G);
  // The constant of a dropped assumption is any number. Undeclared, a name such as d would get its built-in meaning.
  const dropped = constantsOf(assumed).filter((name) => !constantsOf(assumptions).includes(name));
  const symbols = new Map<string, Sort>([
    ...dropped.map((name) => [name, { kind: 'real' }] as const),
    ...statement.symbols,
  ]);
  const checked = theorem.checked!;
  const change = measure === argumentStability ? distance : apply('multiply', [symbolic(G), distance]);
  return {
    ...theorem,
    assumptions,
    statement: { ...statement, symbols },
    training: undefined,
    method: { ...theorem.method, checked: rule, latex: ruleLatex(rule) },
    checked: { ...checked, check: (node, variables = []) => checked.check(node, [...added, ...variables]) },
    claims: [{ ...claim, left: change, assumes: [] }],
  };
}

const constantsOf = (assumed: readonly Requirement[]): string[] => assumed.flatMap(({ symbols }) => symbols);

type ProblemClass = Pick<Theorem, 'assumptions' | 'statement'>;

/** With sampled gradients, f is a finite sum, and n is its number of terms instead of a parameter. */
function onTrainingSet({ statement }: Theorem, ofEach: readonly Requirement[]): ProblemClass {
  const symbols = new Map([...statement.symbols].filter(([symbol]) => symbol !== COUNT.symbol));
  return { assumptions: [requirement('finite-sum(n)'), ...ofEach], statement: { ...statement, symbols } };
}

/** With full gradients, f is the mean loss of the n - 1 common examples, and G and n are parameters. */
function onCommonExamples({ statement }: Theorem, ofEach: readonly Requirement[], G: string): ProblemClass {
  const atLeast = (symbol: string, least: number): Hypothesis[] => {
    const holds = apply('<=', [literal(least), symbolic(symbol)]);
    return statement.symbols.has(symbol) ? [] : [{ holds, original: holds, origin: 'default', restricts: symbol }];
  };
  const symbols = new Map<string, Sort>([['n', { kind: 'integer' }], ...statement.symbols]);
  return {
    assumptions: ofEach.map((need) => ({
      ...need,
      target: '',
      fact: need.property,
      text: need.text.replace('@each', ''),
    })),
    statement: { symbols, hypotheses: [...atLeast(G, 0), ...atLeast('n', 1), ...statement.hypotheses] },
  };
}

const ONE_GRADIENT = 'two runs can be coupled only if the method has one update, with one call of g or ∇f';

/** Splits a rule into its draws, which both runs share, and its update. */
function splitRule({ statements, iterate }: UpdateRule) {
  const draws = statements.slice(0, -1);
  const update = statements.at(-1)!;
  const isDraw = draws.every(
    (line) => line.kind === 'assign' && line.value.op === 'draw' && line.target.variable.role === 'local' && !line.each,
  );
  if (!isDraw || update.kind !== 'assign' || update.target.variable !== iterate) return reject(ONE_GRADIENT);
  // A sum could repeat the call with new samples.
  const [gradient, ...others] = subexpressions(update.value).filter(({ op }) =>
    ['oracle', 'draw', 'reduce'].includes(op),
  );
  const isGradient = gradient && isQuery(gradient, 'sample', 'gradient') && gradient.args.length === 1;
  if (!isGradient || others.length > 0 || (gradient.of?.role ?? 'objective') !== 'objective') reject(ONE_GRADIENT);
  return { draws, update, gradient };
}

/**
 * Builds the lines of both runs. A uniform draw treats all examples alike, so the first one is the replaced one.
 *
 * @param names - The theorem's symbols, which the new variables must not hide.
 */
function coupledRule(single: CheckedRule, G: string, names: readonly string[]) {
  const { iterate, notation, variables, parameters } = single;
  const { draws, update, gradient } = splitRule(single);
  const ofRule = [...variables, ...parameters].flatMap(({ name, symbol }) => [name, symbol]);
  const used = [...names, ...ofRule, ...Object.values(notation)];
  const fresh = (name: string): string => (used.includes(name) ? fresh(`${name}Other`) : name);
  const local = (name: string, details: Partial<Variable>): Reference =>
    reference(variable(fresh(name), 'local', { axes: [TIME], ...details }), [NOW]);
  const copy = variable(fresh('y'), 'state', { axes: [TIME], type: POINT, isPosition: true });
  const drawn = local('c', { isInteger: true, sort: 'component' });
  const original = local('u', { type: POINT });
  const replaced = local('v', { type: POINT });

  const of = { name: notation.objective, symbol: 'f', role: 'objective' } as const;
  const sampled = (call: Expr): Expr => oracle('gradient', call.args, { ...call, of, indices: [drawn] });
  const unlessFirst = (call: Expr): Expr => conditional(apply('=', [drawn, literal(1)]), replaced, sampled(call));
  const isStochastic = isQuery(gradient, 'sample');

  const lineOf = (point: Variable, change: (call: Expr) => Expr): Line => {
    const renamed = rewrite(update.value, (part) =>
      isVariable(part, iterate) ? reference(point, part.args) : undefined,
    );
    const value = rewrite(renamed, (part) => (part.op === 'oracle' ? change(part) : undefined));
    return { kind: 'assign', target: reference(point, update.target.args), value };
  };
  const bounded = (vector: Reference): Line => ({
    kind: 'choose',
    targets: [vector],
    condition: apply('<=', [magnitude(vector), symbolic(G)]),
  });
  const range = [literal(1), reference(COUNT)];
  const uniform: Expr = { op: 'draw', distribution: 'integers', args: range, type: SCALAR, span: NOWHERE };
  const statements: Line[] = [
    { kind: 'assign', target: reference(copy, [literal(0)]), value: reference(iterate, [literal(0)]) },
    ...draws,
    isStochastic ? { kind: 'assign', target: drawn, value: uniform } : bounded(original),
    bounded(replaced),
    lineOf(iterate, isStochastic ? sampled : meanWith(original)),
    lineOf(copy, isStochastic ? unlessFirst : meanWith(replaced)),
  ];
  const added = [copy, (isStochastic ? drawn : original).variable, replaced.variable];
  const distance = magnitude(apply('subtract', [reference(iterate, [NOW]), reference(copy, [NOW])]));
  return { rule: { ...single, variables: [...added, ...variables], statements }, added, distance, isStochastic };
}

/** Returns the full gradient from that of the common examples: (1 - 1/n)·∇f(x) + last/n. */
const meanWith =
  (last: Expr) =>
  (common: Expr): Expr => {
    const n = symbolic('n');
    const share = apply('subtract', [literal(1), apply('divide', [literal(1), n])]);
    return apply('add', [apply('multiply', [share, common]), apply('divide', [last, n])]);
  };
