/**
 * Restates a bound on `argStability` as a bound on two explicit runs, which the prover can read. The new claim implies
 * the old one: of the replaced example it knows only that its gradients are bounded by the Lipschitz constant.
 *
 * @see Hardt, Recht and Singer (2016), for this coupling.
 */

import { BoundlabError, UnsupportedError } from '../../common/errors.js';
import {
  apply,
  COUNTER,
  conditional,
  literal,
  NOW,
  oracle,
  POINT,
  reference,
  variable,
} from '../../language/ir/build.js';
import { soleSymbol, symbolic } from '../../language/ir/formula.js';
import type { Expr, ExprOf, UpdateRule, Variable } from '../../language/ir/nodes.js';
import { isQuery, isVariable, mentions, rewrite, subexpressions } from '../../language/ir/traverse.js';
import { formulaText } from '../../language/print/formula.js';
import { TextPrinter } from '../../language/print/text.js';
import type { Claim } from '../definitions/claim.js';
import type { Theorem } from '../definitions/theorem.js';
import { argumentStability } from '../library/measures/generalization.js';
import { textsOf } from '../problems/assumption.js';
import { parseReading } from './parseReading.js';
import type { Rules, TheoremSpec } from './theoremSpec.js';

/** The mean of some losses has these properties if each loss has them. */
const KEPT_BY_MEANS = ['convex', 'smooth'];

function reject(reason: string): never {
  throw new UnsupportedError(reason);
}

type Read = (spec: TheoremSpec<Rules>) => Theorem;

/** Returns the field `coupledRuns` of a theorem. It rejects a changed copy, whose text would be that of the original. */
export function runCoupler(original: Theorem, read: Read): NonNullable<Theorem['coupledRuns']> {
  return (theorem, claim) => {
    const fields = ['method', 'with', 'statement', 'assumptions'] as const;
    if (fields.some((field) => theorem[field] !== original[field])) reject('the theorem has been changed in code');
    return coupledRuns(original, claim, read);
  };
}

function coupledRuns(theorem: Theorem, claim: Claim, read: Read): Theorem {
  const { left, is, quantifier } = claim;
  const isMean = quantifier.kind === 'in-expectation' && !quantifier.given && !quantifier.least;
  const isDistance = theorem.measures.includes(argumentStability) && soleSymbol(left) === argumentStability.symbol;
  if (!isDistance || is !== '<=' || !(isMean || quantifier.kind === 'every-run'))
    reject('of the claims on generalization, only an upper bound on argStability or E[argStability] can be proved');
  if (!theorem.method?.checked || theorem.system || theorem.training?.hasWorkers) reject(ONE_GRADIENT);
  if (theorem.statement.recognitions?.some(({ impliesClassOn }) => impliesClassOn !== 'space'))
    reject('the properties of the losses must hold at all points');
  try {
    // The reading has no defaults, and the method of the library is written out in it.
    const stated = parseReading(theorem.reading().join('\n'));
    return read(restate(stated, read(stated), claim));
  } catch (error) {
    if (!(error instanceof BoundlabError)) throw error;
    return reject(`the hypotheses cannot be stated for two runs: ${error.problem}`);
  }
}

const ONE_GRADIENT = 'two runs can be coupled only if the method has one update, with one call of g or ∇f';

/** Splits a rule into its draws, which both runs share, and its update. */
function splitRule({ statements, iterate }: UpdateRule) {
  const draws = statements.slice(0, -1);
  const update = statements.at(-1)!;
  const isDraw = draws.every((line) => line.kind === 'assign' && line.value.op === 'draw' && !line.each);
  if (!isDraw || update.kind !== 'assign' || update.target.variable !== iterate) return reject(ONE_GRADIENT);
  // A sum could repeat the call with new samples.
  const [gradient, ...others] = subexpressions(update.value).filter(({ op }) =>
    ['oracle', 'draw', 'reduce'].includes(op),
  );
  const isGradient = gradient && isQuery(gradient, 'sample', 'gradient') && gradient.args.length === 1;
  if (!isGradient || others.length > 0 || (gradient.of?.role ?? 'objective') !== 'objective') reject(ONE_GRADIENT);
  return { draws, update, gradient };
}

function restate(stated: TheoremSpec<Rules>, single: Theorem, claim: Claim): TheoremSpec<Rules> {
  const ofEach = [...single.assumptions, ...claim.assumes].filter(({ target }) => target === 'each');
  const lipschitz = ofEach.find(({ property }) => property === 'lipschitz');
  const G = lipschitz?.symbols[0];
  if (!G) reject('coupling two runs needs the assumption lipschitz(G)@each');
  const kept = textsOf(ofEach.filter(({ property }) => KEPT_BY_MEANS.includes(property)));
  const { method, distance, isStochastic } = coupledRule(single, G);
  const left = claim.quantifier.kind === 'in-expectation' ? `E[${distance}]` : distance;
  const condition = claim.when ? ` when ${formulaText(claim.when, single.notation)}` : '';
  const { n: _, ...withoutCount } = stated.parameters ?? {};
  // With full gradients, f is the mean loss of the n - 1 common examples.
  const hypotheses = isStochastic
    ? { assumes: ['finite-sum(n)', ...kept, lipschitz.text], parameters: withoutCount }
    : { assumes: kept.map((text) => text.replace('@each', '')), parameters: { [G]: '[0, inf)', ...stated.parameters } };
  const { claims: __, ...setting } = stated;
  const bound = formulaText(claim.right, single.notation);
  const notation = { ...stated.notation, iterate: single.method!.checked!.notation.iterate };
  return {
    ...setting,
    ...hypotheses,
    notation,
    method,
    claim: `${left} <= ${bound}${condition}`,
  } as TheoremSpec<Rules>;
}

/** Writes the lines of both runs. A uniform draw treats all examples alike, so the first one is the replaced one. */
function coupledRule(single: Theorem, G: string) {
  const rule = single.method!.checked!;
  const { iterate, notation } = rule;
  const { draws, update, gradient } = splitRule(rule);
  const used = single.reading().flatMap((line) => line.split(/[^A-Za-z]+/));
  const fresh = (name: string): string => (used.includes(name) ? fresh(`${name}Other`) : name);
  const copy: Variable = { ...iterate, id: -1, name: fresh('y'), symbol: fresh('y') };
  const drawn = reference(variable(fresh('c'), 'local'));
  const vector = (name: string): Expr => reference(variable(fresh(name), 'local', { type: POINT }));
  const original = vector('u');
  const replaced = vector('v');

  const of = { name: notation.objective, symbol: 'f', role: 'objective' } as const;
  const sampled = (call: Expr): Expr => oracle('gradient', call.args, { ...call, of, indices: [drawn] });
  const unlessFirst = (call: Expr): Expr => conditional(apply('=', [drawn, literal(1)]), replaced, sampled(call));
  const isStochastic = isQuery(gradient, 'sample');
  const inFirstRun = isStochastic ? sampled : meanWith(original);
  const inSecondRun = isStochastic ? unlessFirst : meanWith(replaced);

  const changes = (name: string): boolean => mentions(single.checked!.methodParameter(name) ?? literal(0), COUNTER);
  const printer = new TextPrinter(notation, changes);
  const print = (expr: Expr): string => printer.expression(expr);
  const lineOf = (point: Variable, change: (call: ExprOf<'oracle'>) => Expr): string => {
    const rename = (expr: Expr): Expr =>
      rewrite(expr, (part) => (isVariable(part, iterate) ? reference(point, part.args) : undefined));
    const value = rewrite(rename(update.value), (part) => (part.op === 'oracle' ? change(part) : undefined));
    return `${print(rename(update.target))} = ${print(value)}`;
  };
  const bounded = (expr: Expr): string => `any ${print(expr)}: |${print(expr)}| <= ${G}`;
  const method = [
    `${printer.term(copy, notation.first)} = ${printer.term(iterate, notation.first)}`,
    ...printer.rule({ ...rule, statements: draws }),
    isStochastic ? `${print(drawn)} ~ 1..n` : bounded(original),
    bounded(replaced),
    lineOf(iterate, inFirstRun),
    lineOf(copy, inSecondRun),
  ];
  return { method, distance: `|${print(reference(iterate, [NOW]))} - ${print(reference(copy, [NOW]))}|`, isStochastic };
}

/** Returns the full gradient from that of the common examples: (1 - 1/n)·∇f(x) + last/n. */
const meanWith =
  (last: Expr) =>
  (common: Expr): Expr => {
    const n = symbolic('n');
    const share = apply('subtract', [literal(1), apply('divide', [literal(1), n])]);
    return apply('add', [apply('multiply', [share, common]), apply('divide', [last, n])]);
  };
