/**
 * Computes the best linear rate that a quadratic Lyapunov function shows at given values of the parameters.
 *
 * For a fixed rate, the existence of such a function is a semidefinite program (`program.ts`), so the rate is found by
 * bisection. A template lists the terms that the Lyapunov function may have (`templates.ts`).
 */

import { maxOf } from '../../../common/arrays.ts';
import { InstanceError, UnsupportedError } from '../../../common/errors.ts';
import { apply, literal, NOW, reference } from '../../../language/ir/build.ts';
import { evaluate } from '../../../language/ir/formula.ts';
import type { Expr } from '../../../language/ir/nodes.ts';
import {
  allStatements,
  contains,
  expressionsOf,
  isApply,
  mapExpressions,
  plus,
  references,
  rewrite,
} from '../../../language/ir/traverse.ts';
import type { Theorem } from '../../../model/definitions/theorem.ts';
import { ratio, toNumber } from '../../../numerics/exact/rational.ts';
import type { ConeProblem } from '../../../numerics/sdp/blocks/feasibility.ts';
import { coordinatesOf } from '../checker/field.ts';
import { gapAt, parseIn } from '../checker/obligation.ts';
import { type ProofStatement, readStatement } from '../checker/statement.ts';
import { printerOf } from '../notation.ts';
import { unlessCheckerRejects } from '../rejections.ts';
import { sumText } from './certificate.ts';
import { evaluateTemplate, type TemplateForms } from './forms.ts';
import { Program } from './program.ts';
import { templatesOf, usesSolution } from './templates.ts';

export interface BestRate {
  /** The factor by which the Lyapunov function contracts in each iteration. */
  readonly rate: number;
  /** The quantity that the Lyapunov function bounds. */
  readonly quantity: string;
  /** The Lyapunov function, scaled so that its largest coefficient is 1. */
  readonly lyapunovFunction: string;
  readonly solves: number;
}

/** The width of the interval of rates at which the bisection stops. */
const ACCURACY = 1e-8;

/** Coefficients below this fraction of the largest one are not shown. */
const VISIBLE = 1e-6;

/** Returns a statement in which the given symbols are numbers. */
function withValues(theorem: Theorem, values: Readonly<Record<string, number>>): ProofStatement {
  const [first] = theorem.claims;
  const quantifier = first.quantifier.kind === 'in-expectation' ? first.quantifier : ({ kind: 'every-run' } as const);
  const statement = readStatement(theorem, {
    ...first,
    left: literal(0),
    is: '<=',
    right: literal(0),
    when: undefined,
    assumes: [],
    quantifier,
  });
  const definitions = new Map([
    ...statement.definitions,
    ...Object.entries(values).map(([name, value]) => [name, literal(value)] as const),
  ]);
  // Roots are rounded, since the result is numerical anyway.
  const numbers = (expr: Expr): Expr =>
    rewrite(expr, (part) => {
      if (part.op === 'variable' && part.variable.role === 'parameter' && definitions.has(part.variable.symbol))
        return numbers(definitions.get(part.variable.symbol)!);
      const isConstant =
        isApply(part, 'sqrt') && references(part).length === 0 && !contains(part, ({ op }) => op === 'oracle');
      return isConstant ? literal(Number(evaluate(part, {}).toPrecision(10))) : undefined;
    });
  const symbolsOf = (expr: Expr): string[] =>
    references(expr).flatMap(({ variable: { symbol, role } }) =>
      definitions.has(symbol)
        ? symbolsOf(definitions.get(symbol)!)
        : role === 'parameter' || role === 'count'
          ? symbol
          : [],
    );
  const used = allStatements(statement.rule.statements).flatMap(expressionsOf).flatMap(symbolsOf);
  const missing = [...new Set([...used, ...statement.assumptions.constants])].filter(
    (name) => !definitions.has(name) && !name.includes(' '),
  );
  if (missing.length > 0)
    throw new InstanceError({
      where: '--best-rate',
      problem: `no value is given for ${missing.join(' and ')}`,
      advice: `Add --set ${missing.map((name) => `${name}=0.5`).join(' ')}.`,
    });
  const rule = {
    ...statement.rule,
    statements: statement.rule.statements.map((line) => mapExpressions(line, numbers)),
  };
  return {
    ...statement,
    rule,
    definitions,
    hypotheses: [],
    expressions: allStatements(rule.statements).flatMap(expressionsOf),
    isConditional: false,
  };
}

/** Returns the quantities whose rate is sought, in order of preference. */
function quantitiesOf(statement: ProofStatement): [name: string, expr: Expr][] {
  const { assumptions, rule } = statement;
  const x = reference(rule.iterate, [NOW]);
  const print = printerOf(statement);
  const distance = unlessCheckerRejects(() => parseIn(statement, `|${print(x)} - ${rule.notation.iterate}*|^2`));
  const step = parseIn(statement, `|${print(x)} - ${print(reference(rule.iterate, [plus(NOW, -1)]))}|^2`);
  const hasGap = assumptions.has('bounded-below') && !assumptions.has('composite');
  return [
    ...(hasGap ? [['the gap', gapAt(statement, x)] as [string, Expr]] : []),
    ...(distance && usesSolution({ ...statement, claim: distance })
      ? [['the squared distance', distance] as [string, Expr]]
      : []),
    // The iterates of a splitting method converge to a fixed point that is not x*.
    ['the squared length of a step', step],
  ];
}

/**
 * Finds by bisection the smallest rate with V_{k+1} <= rate*V_k for a quadratic Lyapunov function V that is at least
 * the gap, or else the squared distance, or else the squared length of a step. It can be about 1e-7 too large.
 *
 * @throws {@link UnsupportedError} if proofs do not model the method, or no Lyapunov function contracts.
 * @see Taylor, Van Scoy and Lessard (2018).
 */
export function searchBestRate(theorem: Theorem, values: Readonly<Record<string, number>>, tick: () => void): BestRate {
  const base = withValues(theorem, values);
  let solves = 0;
  for (const [quantity, expr] of quantitiesOf(base)) {
    const statement = { ...base, claim: apply('<=', [expr, literal(0)]) };
    const templates = templatesOf(statement, (part) => part, false, 1).filter(({ terms }) => terms.length > 0);
    // The largest template with a previous iteration, and the largest without one.
    const largest = [1, 0].flatMap((history) =>
      templates
        .filter(({ part }) => (part.history ?? 0) === history)
        .sort((a, b) => b.terms.length - a.terms.length)
        .slice(0, 1),
    );
    let best: { rate: number; lyapunovFunction: string } | undefined;
    for (const template of largest) {
      const terms = [...new Set([...template.terms, printerOf(statement)(expr)])];
      const forms = evaluateTemplate(statement, { ...template, terms }, false);
      const found = bisect(best ? [best.rate - 1e-5] : [0.99, 1 - 1e-6], (rate, near) => {
        solves++;
        return solveAt(forms, rate, near, tick);
      });
      if (found) best = { rate: Number(found.rate.toPrecision(7)), lyapunovFunction: lyapunovText(found) };
    }
    if (best) return { ...best, quantity, solves };
  }
  throw new UnsupportedError('no quadratic Lyapunov function contracts at these parameter values');
}

interface Solution {
  readonly rate: number;
  readonly program: Program;
  readonly problem: ConeProblem;
}

/**
 * Returns a Lyapunov function that contracts at a given rate, if there is one. Only an exact solution counts: in
 * floating point, a rate slightly below the best one can look feasible.
 *
 * @param near - A solution for a similar rate, whose face of the semidefinite cone is reused.
 */
function solveAt(
  forms: TemplateForms,
  rate: number,
  near: Solution | undefined,
  tick: () => void,
): Solution | undefined {
  const exact = ratio(BigInt(Math.round(rate * 1e9)), 10n ** 9n);
  const program = new Program(forms, {
    time: 0,
    timeLift: 0,
    extra: new Map(),
    lift: new Map(),
    fixed: [],
    rate: exact,
  });
  const problem = program.build(tick);
  return (near ? problem.solveOnFaceOf(near.problem) : problem.solve())
    ? undefined
    : { rate: toNumber(exact), program, problem };
}

/**
 * Returns the solution with the smallest rate. The bisection starts from the first rate in `first` that is feasible.
 */
function bisect(first: readonly number[], solve: (rate: number, near?: Solution) => Solution | undefined) {
  let best = first.reduce<Solution | undefined>(
    (found, rate) => found ?? (rate > 0 ? solve(rate) : undefined),
    undefined,
  );
  let low = 0;
  while (best && best.rate - low > ACCURACY) {
    const middle = (low + best.rate) / 2;
    // Facial reduction is unreliable close to the best rate, so the face of the best solution so far is tried first.
    const found = solve(middle, best) ?? (best.rate - low > 1e-3 ? solve(middle) : undefined);
    if (found) best = found;
    // A failure this close to the best rate may be numerical, so it excludes only a part of the interval.
    else low = best.rate - low < 1e-5 ? (low + 3 * middle) / 4 : middle;
  }
  return best;
}

function lyapunovText({ program, problem }: Solution): string {
  const { terms, parts } = program.forms;
  const coefficients = terms.map(({ factor }, i) => {
    const [[{ unknown, weight }]] = program.lyapunov[i];
    const value = parts[0].valueOf(factor);
    const scale =
      coordinatesOf(value).length > 0 ? Number.NaN : toNumber(ratio(value.numerator.get(0n)!, value.integer));
    return toNumber(problem.values[unknown as number]) * toNumber(weight) * scale;
  });
  const largest = maxOf(coefficients.map(Math.abs));
  const visibleTerms = terms.flatMap(({ text }, i) =>
    Math.abs(coefficients[i]) > VISIBLE * largest
      ? [[String(Number((coefficients[i] / largest).toPrecision(3))), text] as const]
      : [],
  );
  return sumText(visibleTerms).replaceAll('+ -', '- ');
}
