/**
 * Evaluates a template (the possible terms of a Lyapunov function) with the checker, as input for `program.ts`.
 *
 * Take x_{k+1} = x_k - h*∇f(x_k)/L with 0 < h <= 1 on smooth convex functions, the claim |x_k - x*|^2 <= D^2, and the
 * terms |x_k - x*|^2 and D^2. `evaluateTemplate` returns one `Part` for each obligation of the induction: the step, the
 * start and the conclusion. Write u = x_k - x*, g = ∇f(x_k) and F = f(x_k) - f*. The step is
 *
 *     keys            <u, u>, D^2, <u, g>, <g, g>, F                        the unknown numbers
 *     now             L^2*<u, u>;  L^2*D^2                                  the terms at k, times `scale` = L^2
 *     next            L^2*<u, u> - 2*L*h*<u, g> + h^2*<g, g>;  L^2*D^2      the terms at k + 1, times `scale`
 *     inequalities    2*L*F - <g, g> >= 0                                   interpolation(x*, x_k), times 2*L
 *                     -2*L*F + 2*L*<u, g> - <g, g> >= 0                     interpolation(x_k, x*), times 2*L
 *
 * Each entry is a "form", a linear combination of the keys. The start has the terms and the inequalities at x_0. The
 * conclusion has the terms at k, and the claim D^2 - <u, u> >= 0 as its goal.
 *
 * The checker's own forms have rational coefficients, such as h^2/L^2. The semidefinite program cannot use them: it
 * compares the coefficients of polynomials. So each form is multiplied by a positive `factor`, which is kept to write
 * the proof. The variables of the polynomials are the "coordinates" of `checker/region.ts`, here L and h.
 * A numerical factor is kept apart: for the step h/(2*L), the terms are multiplied by `scale` = L^2 and `divisor` = 4.
 *
 * Each coordinate multiplies the size of the program. But multipliers need not depend on a coordinate such as rho^k or
 * sigma2. It is called "linear", and goes into the keys instead: with the term h^k*D^2, the step gets the key h^k*D^2.
 */

import { append } from '../../../common/arrays.ts';
import { isApply } from '../../../language/ir/traverse.ts';
import { findQuotient } from '../../../numerics/exact/factoring.ts';
import { commonDivisor } from '../../../numerics/exact/integer.ts';
import * as P from '../../../numerics/exact/polynomial.ts';
import { casesOf } from '../checker/check.ts';
import { ProofFacts } from '../checker/facts.ts';
import {
  coordinate,
  coordinatesOf,
  extended,
  type Fraction,
  fraction,
  ONE,
  polynomial,
  reject,
} from '../checker/field.ts';
import type { Obligation, Setting, Stage } from '../checker/obligation.ts';
import { type Atom, type Basis, CONSTANT, type Form, single } from '../checker/space.ts';
import type { ProofStatement } from '../checker/statement.ts';
import { namedObligation } from '../namedObligation.ts';
import { type CoordinateNames, grouped } from '../notation.ts';
import { unlessCheckerRejects } from '../rejections.ts';
import { Candidates } from './candidates.ts';
import type { Template } from './templates.ts';

/** A product of positive polynomials with integer exponents, and a positive number. */
export interface Factor {
  readonly number: Fraction;
  readonly powers: readonly (readonly [P.Polynomial, number])[];
}

/** A form whose coefficients are polynomials. It maps an index into `Part.keys` to the coefficient of that key. */
export type PolynomialForm = ReadonlyMap<number, P.Polynomial>;

/** An unknown of a {@link PolynomialForm}: an atom such as <u, g>, times a monomial in the linear coordinates. */
export interface Key {
  readonly atom: Atom;
  readonly monomial: bigint;
}

/** The goal or a known inequality. `form` is `factor` times the inequality. */
export interface Inequality {
  /** The name under which a proof gives its multiplier. The equation that defines a known squared norm has no name. */
  readonly name?: string;
  form: PolynomialForm;
  factor: Factor;
  readonly isEquation: boolean;
  readonly isGoal?: boolean;
  /** Whether it is only the nonnegative number that may remain. */
  readonly isRemainder?: boolean;
}

/**
 * One obligation of a template, with its goal, its known inequalities and the terms of the Lyapunov function as forms.
 */
export class Part {
  readonly keys: Key[] = [];
  readonly inequalities: Inequality[] = [];
  /** For each term of the Lyapunov function, its value at k times the rate, and its value at k + 1 in a step. */
  now: PolynomialForm[] = [];
  next: PolynomialForm[] = [];
  /** The common denominator by which `now` and `next` were multiplied to make their coefficients polynomials. */
  scale: Factor = { number: ONE, powers: [] };
  /** `now` and `next` are to be divided by this integer. */
  divisor = 1n;
  rate = ONE;
  /** The linear coordinates. Their powers are part of the keys, and not of the coefficients. */
  linear: number[] = [];
  /** For each constant that `units.ts` set to 1: the power of it that belongs to each vector and monomial. */
  readonly units: { readonly index: number; exponentOf(part: Basis | bigint): number }[] = [];
  raw!: { goal?: Form; now: Form[]; next: Form[]; facts: { name?: string; form: Form; isEquation: boolean }[] };
  private readonly squareAtoms = new Map<Basis, Atom>();
  readonly obligation: Obligation;
  readonly names: CoordinateNames;

  constructor(obligation: Obligation, names: CoordinateNames) {
    this.obligation = obligation;
    this.names = names;
  }

  get kind(): Stage['kind'] {
    return this.obligation.stage.kind;
  }

  formOf(text: string, steps = 0): Form {
    const { obligation } = this;
    const expr = obligation.parse(text);
    const k = obligation.region.add(obligation.k, fraction(steps));
    return obligation.expected((run) => run.form(expr, obligation.environment(k)));
  }

  /** Evaluates the goal, the terms of the Lyapunov function and the candidate inequalities into `raw`. */
  evaluate(template: Template, terms: readonly string[]): void {
    const { obligation, kind } = this;
    const { region, space, setting } = obligation;
    const available = new ProofFacts(obligation, new Map());
    obligation.withCoins(() => {
      // Only the conclusion and the early iterations have the claim as their goal.
      const goal =
        kind === 'conclusion' || kind === 'early' ? available.comparison(setting.statement.claim).form : undefined;
      // If the bound has a factor rho^k, the rate rho is the ratio of that factor at k + 1 and at k.
      if (kind === 'step' && template.power) {
        const nextIteration = region.add(obligation.k, ONE);
        const now = obligation.runs[0].number(template.power, obligation.environment(obligation.k));
        const next = obligation.runs[0].number(template.power, obligation.environment(nextIteration));
        const ratio =
          now.numerator.size > 0
            ? findQuotient(
                P.multiply(extended(next, next.integer, next.factors), extended(ONE, now.integer, now.factors)),
                now.numerator,
              )
            : undefined;
        this.rate = region.multiply(
          { ...next, numerator: ratio ?? reject('the rate of the bound depends on k') },
          fraction(1),
        );
      }
      // Evaluate the terms, and the candidate inequalities that the checker accepts.
      const own = kind === 'early' ? [] : terms;
      const now = own.map((text) => space.scale(this.formOf(text), this.rate));
      const next = kind === 'step' ? own.map((text) => this.formOf(text, 1)) : [];
      const named = (name: string) => unlessCheckerRejects(() => [{ name, ...available.named(name) }]) ?? [];
      const facts: Part['raw']['facts'] = new Candidates(obligation, template).list().flatMap(named);
      // Add the definitions of D and Delta if a coefficient contains them.
      const used = new Set(
        [goal ?? new Map(), ...now, ...next].flatMap((form) => [...form.values()].flatMap(coordinatesOf)),
      );
      for (const { name, value } of region.symbols)
        if ((name === 'D' || name === 'Delta') && coordinatesOf(value).some((i) => used.has(i)))
          append(facts, named(name));
      this.raw = { goal, now, next, facts };
    });
    // A vector with a known norm needs an unknown of its own in a Gram matrix.
    for (const basis of new Set(this.forms.flatMap((form) => [...form.keys()].flatMap(({ pair }) => pair ?? []))))
      if (basis.square) {
        const atom: Atom = { name: 'square', operands: [], pair: [basis, basis] };
        this.squareAtoms.set(basis, atom);
        this.raw.facts.push({ form: space.subtract(single(atom), basis.square), isEquation: true });
      }
  }

  get forms(): Form[] {
    const { goal, now, next, facts } = this.raw;
    return [...(goal ? [goal] : []), ...now, ...next, ...facts.map(({ form }) => form)];
  }

  /** Returns the unknown for an inner product, or undefined if the product is 0. */
  productOf(u: Basis, v: Basis): Atom | undefined {
    return (u === v && this.squareAtoms.get(u)) || [...this.obligation.space.product(u, v).keys()][0];
  }

  keyOf(atom: Atom, monomial: bigint): number {
    const existing = this.keys.findIndex((key) => key.atom === atom && key.monomial === monomial);
    return existing >= 0 ? existing : this.keys.push({ atom, monomial }) - 1;
  }

  /** Multiplies some forms by their common denominator, and moves the powers of linear coordinates into the keys. */
  clear(forms: readonly Form[]): { cleared: PolynomialForm[]; factor: Factor } {
    const values = forms.flatMap((form) => [...form.values()]);
    const integer = values.reduce((all, value) => (all * value.integer) / commonDivisor(all, value.integer), 1n);
    const factors = new Map<P.Polynomial, number>();
    for (const [factor, exponent] of values.flatMap((value) => [...value.factors]))
      factors.set(factor, Math.max(exponent, factors.get(factor) ?? 0));
    const cleared = forms.map((form) => {
      const result = new Map<number, Map<bigint, bigint>>();
      for (const [atom, value] of form)
        for (const [powers, coefficient] of extended(value, integer, factors)) {
          const monomial = this.linear.reduce((sum, i) => sum + P.monomial(i, P.exponentOf(powers, i)), 0n);
          const key = this.keyOf(atom, monomial);
          result.getOrInsertComputed(key, () => new Map()).set(powers - monomial, coefficient);
        }
      return result;
    });
    return { cleared, factor: { number: fraction(integer), powers: [...factors] } };
  }

  /** Clears the denominators of one form, and divides it by its common factors that are positive. */
  primitive(original: Form): { form: PolynomialForm; factor: Factor } {
    const { region } = this.obligation;
    const { cleared, factor } = this.clear([original]);
    let form = cleared[0];
    let powers = [...factor.powers];
    const divided = (divisor: P.Polynomial): PolynomialForm | undefined => {
      const entries = [...form].map(([key, p]) => [key, findQuotient(p, divisor)!] as const);
      return entries.length > 0 && entries.every(([, p]) => p) ? new Map(entries) : undefined;
    };
    // Divide by each u, 1 - u and 1 + u that is positive and divides all coefficients, for the coordinates u.
    const [smallest] = [...form.values()].sort((a, b) => a.size - b.size);
    const simple = smallest
      ? P.variablesOf(smallest).flatMap((i) => [
          coordinate(i),
          region.subtract(ONE, coordinate(i)),
          region.add(ONE, coordinate(i)),
        ])
      : [];
    for (const { numerator } of simple.filter((factor) => region.sign(factor) === 'positive'))
      for (let next = divided(numerator); next; next = divided(numerator))
        [form, powers] = [next, [...powers, [numerator, -1]]];
    // Divide by the greatest common integer.
    const common = [...form.values()].reduce((all, p) => P.content(p, all), 0n) || 1n;
    return {
      form: divided(P.constant(common)) ?? form,
      factor: { number: region.multiply(factor.number, fraction(1n, common)), powers },
    };
  }

  valueOf({ number, powers }: Factor): Fraction {
    const { region } = this.obligation;
    return powers.reduce((product, [p, exponent]) => {
      const base = exponent < 0 ? region.inverseOfPositive(polynomial(p)) : polynomial(p);
      return region.multiply(product, region.power(base, Math.abs(exponent)));
    }, number);
  }

  /** Prints a factor as a product, so that the checker sees its sign. */
  factorText({ number, powers }: Factor): string {
    const parts = powers
      .filter(([, exponent]) => exponent !== 0)
      .map(
        ([p, exponent]) =>
          `${exponent < 0 ? '/' : '*'}${grouped(this.names.text(polynomial(p)))}${Math.abs(exponent) > 1 ? `^${Math.abs(exponent)}` : ''}`,
      );
    return this.names.text(number) + parts.join('');
  }

  /** Converts the forms in `raw`, whose coefficients are fractions, to `now`, `next` and `inequalities`. */
  toPolynomials(): void {
    const { goal, now, next, facts } = this.raw;
    // The terms share one denominator, since their coefficients are the same unknowns at k and at k + 1.
    const { cleared, factor } = this.clear([...now, ...next]);
    [this.now, this.next, this.scale] = [
      cleared.slice(0, now.length),
      cleared.slice(now.length),
      { ...factor, number: ONE },
    ];
    this.divisor = factor.number.numerator.get(0n)!;
    const isEquation = isApply(this.obligation.setting.statement.claim, '=');
    if (goal) this.inequalities.push({ name: 'scale', ...this.primitive(goal), isEquation: false, isGoal: true });
    // Multipliers do not depend on linear coordinates, so a divisor such as rho^k must be cleared from every
    // inequality.
    const powers = factor.powers.filter(([p]) => P.variablesOf(p).some((i) => this.linear.includes(i)));
    const divisor = this.valueOf({ number: ONE, powers });
    // Add each known inequality once. An equation can follow only from equations.
    const seen = new Set<string>();
    for (const fact of facts.filter((fact) => fact.isEquation || !isEquation)) {
      const { form, factor } = this.primitive(this.obligation.space.scale(fact.form, divisor));
      const text = [...form]
        .map(([key, p]) => `${key}:${[...p].sort().join()}`)
        .sort()
        .join();
      if (form.size > 0 && !seen.has(text))
        this.inequalities.push({
          name: fact.name,
          form,
          factor: { ...factor, powers: [...factor.powers, ...powers] },
          isEquation: fact.isEquation,
        });
      seen.add(text);
    }
    // A nonnegative number may remain, such as a multiple of sigma2.
    for (const [key, { atom, monomial }] of isEquation ? [] : [...this.keys.entries()])
      if (atom === CONSTANT && this.isUsable(monomial))
        this.inequalities.push({
          name: `nonnegative(${this.names.text(polynomial(P.term(monomial)))})`,
          form: new Map([[key, P.constant(1n)]]),
          factor: { number: ONE, powers: [] },
          isEquation: false,
          isRemainder: true,
        });
  }

  /** Tests whether a monomial in the linear coordinates is nonnegative and can be printed as a formula. */
  isUsable(monomial: bigint): boolean {
    const hasFormula = P.variablesOf(P.term(monomial)).every(
      (i) => !['product', 'sequence', 'state'].includes(this.names.kindOf(i) ?? ''),
    );
    return hasFormula && this.obligation.region.sign(polynomial(P.term(monomial))) !== undefined;
  }

  /** The coordinates that the polynomials depend on. */
  get variables(): number[] {
    const forms = [...this.now, ...this.next, ...this.inequalities.map(({ form }) => form)];
    return [...new Set(forms.flatMap((form) => [...form.values()].flatMap(P.variablesOf)))].sort((a, b) => a - b);
  }
}

/** Tests whether a coordinate stands for the same quantity in all obligations. */
export const isShared = (parts: readonly Part[], index: number): boolean =>
  parts.every(
    ({ obligation, names }) =>
      index < obligation.region.intervals.length &&
      names.text(coordinate(index)) === parts[0].names.text(coordinate(index)),
  );

/** The evaluated obligations of a template. */
export interface TemplateForms {
  readonly template: Template;
  readonly setting: Setting;
  readonly parts: readonly Part[];
  /** The terms of the Lyapunov function. Each is `factor` times `text`, in the coordinates of the step. */
  readonly terms: readonly { readonly text: string; factor: Factor }[];
}

/**
 * Evaluates all obligations of a template.
 *
 * @param withStart - If false, the start of the induction and the claim at early k are left out.
 * @throws {@link UnsupportedError} if the checker does not model something in the template.
 */
export function evaluateTemplate(statement: ProofStatement, template: Template, withStart = true): TemplateForms {
  const [{ setting }] = casesOf(statement, [template.within(template.part)]).cases;
  const { from, history } = setting;
  // Create a part for each obligation that some parameter values need.
  const stages: Stage[] = [
    ...(template.terms.length > 0
      ? [{ kind: 'step', first: from, history } as const, { kind: 'start', k: from } as const]
      : []),
    { kind: 'conclusion', first: from, history },
    ...Array.from({ length: from }, (_, k) => ({ kind: 'early', k }) as const),
  ];
  const parts = stages
    .filter((stage) => withStart || 'first' in stage)
    .flatMap((stage) => {
      const named = namedObligation(setting, stage);
      return named ? new Part(named.obligation, named.names) : [];
    });
  const step = parts.find(({ kind }) => kind === 'step');
  // Keep the terms that the checker can evaluate in all parts.
  const isTerm = (text: string): boolean =>
    parts.every(
      (part) =>
        part.kind === 'early' ||
        unlessCheckerRejects(() =>
          part.obligation.withCoins(() => part.formOf(text, Number(part === step)) && part.formOf(text)),
        ),
    );
  // A step that cannot be executed is an error of the template, and not of each of its terms.
  step?.obligation.withCoins(() => step.obligation.runs.forEach((run) => run.iteration(history)));
  const texts = step ? template.terms.filter(isTerm) : [];
  for (const part of parts) part.evaluate(template, texts);
  findLinearSymbols(parts);
  const terms = step ? normalizeTerms(parts, step, texts) : [];
  // Without a usable term there is no invariant, so the proof has no induction.
  if (terms.length === 0 && template.terms.length > 0)
    return evaluateTemplate(statement, { ...template, terms: [] }, withStart);
  // Clear the denominators, and reject the coordinates that the program cannot handle.
  for (const part of parts) part.toPolynomials();
  for (const { variables, obligation, names } of parts)
    for (const i of variables) {
      const kind = names.kindOf(i);
      if (obligation.region.roots.has(i)) reject(`the search cannot remove the root ${names.text(coordinate(i))}`);
      if (kind === 'state' || kind === 'sequence')
        reject('the search does not handle sequences of numbers that are defined by a recurrence');
      if (obligation.region.intervals[i].kind === 'real')
        reject(`the search needs a lower or upper bound on ${names.text(coordinate(i))}`);
    }
  return { template, setting, parts, terms };
}

/**
 * Finds the linear coordinates, on which multipliers need not depend: powers, sums, and constants such as a variance.
 */
function findLinearSymbols(parts: readonly Part[]): void {
  const elsewhere = (part: Part): number[] =>
    part.forms.flatMap((form) =>
      [...form].flatMap(([atom, value]) =>
        atom === CONSTANT ? [...value.factors.keys()].flatMap(P.variablesOf) : coordinatesOf(value),
      ),
    );
  const textOf = (part: Part, i: number): string => part.names.text(coordinate(i));
  const nonlinear = new Set(
    parts.flatMap((part) =>
      [...new Set([...elsewhere(part), ...coordinatesOf(part.obligation.k)])].map((i) => textOf(part, i)),
    ),
  );
  for (const part of parts) {
    const used = new Set(part.forms.flatMap((form) => [...form.values()].flatMap(coordinatesOf)));
    const { intervals, roots } = part.obligation.region;
    part.linear = [...used].filter(
      (i) =>
        ['power', 'product', 'sequence'].includes(part.names.kindOf(i) ?? '') ||
        ((intervals[i].kind === 'ray' || part.names.kindOf(i) === 'sum') &&
          !roots.has(i) &&
          !nonlinear.has(textOf(part, i))),
    );
  }
}

/** Scales each term so that its coefficients are polynomials without a common factor, and drops repeated terms. */
function normalizeTerms(parts: readonly Part[], step: Part, texts: readonly string[]): TemplateForms['terms'] {
  const time = coordinatesOf(step.obligation.k);
  const seen: PolynomialForm[] = [];
  const terms = texts.flatMap((text, i) => {
    const { form, factor: termFactor } = step.primitive(step.obligation.withCoins(() => step.formOf(text)));
    const isSame = (other: PolynomialForm): boolean =>
      other.size === form.size && [...form].every(([key, p]) => other.has(key) && P.equals(p, other.get(key)!));
    if (form.size === 0 || seen.some(isSame)) return [];
    seen.push(form);
    // A term's factor must be the same in all parts and iterations.
    const isConstant = ([p]: Factor['powers'][number]): boolean =>
      P.variablesOf(p).every((j) => !time.includes(j) && !step.linear.includes(j) && isShared(parts, j));
    return {
      text,
      i,
      factor: {
        number: termFactor.number,
        powers:
          step.obligation.setting.history > 0 && step.raw.now[i].size > 2 ? [] : termFactor.powers.filter(isConstant),
      },
    };
  });
  // Scale the remaining terms in every part.
  for (const part of parts.filter(({ kind }) => kind !== 'early')) {
    const scaled = (forms: readonly Form[]): Form[] =>
      forms.length > 0 ? terms.map(({ i, factor }) => part.obligation.space.scale(forms[i], part.valueOf(factor))) : [];
    part.raw = { ...part.raw, now: scaled(part.raw.now), next: scaled(part.raw.next) };
  }
  return terms;
}
