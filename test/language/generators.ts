/**
 * Generates well-typed theorems: an update rule and a quantity. Every vector is a length and every number is free of
 * units, so the units fit as well. The formulas are templates, which can be written in any notation.
 */

import { quadratic } from 'boundlab/scenarios';
import * as fc from 'fast-check';
import { on } from '../../src/model/definitions/caseSpec.ts';
import type { Theorem } from '../../src/model/definitions/theorem.ts';
import { theorem } from '../../src/model/reader/theorem.ts';

/**
 * The iterate x, a vector state m, a scalar state s, a vector y of one iteration, the parameters a and b, the indices i
 * of coordinates and j of iterations, the counter k, and the objective f.
 */
export const STANDARD = {
  x: 'x',
  m: 'm',
  s: 's',
  y: 'y',
  a: 'a',
  b: 'b',
  i: 'i',
  j: 'j',
  k: 'k',
  f: 'f',
  first: 0,
  /** Whether x_{k+1}, x_k and x_{k-1} are written as x^{+}, x and x^{-}. */
  hasMarks: false,
};

export type Names = typeof STANDARD;

/** In a template, `$x` is a name, `#k` the number of iterations before k, and `@0` the index of the initial point. */
export interface Template {
  /** Left and right sides. */
  readonly lines: readonly (readonly [string, string])[];
  readonly quantity: string;
}

const withMarks = (template: string): string => template.replace(/_\{\$k([+-])1\}/g, '^{$1}').replaceAll('_$k', '');

const write = (template: string, names: Names): string =>
  (names.hasMarks ? withMarks(template) : template)
    .replace(/#(\w)/g, names.first ? '($$$1 - 1)' : '$$$1')
    .replace(/@(\d)/g, (_, index) => String(Number(index) + names.first))
    .replace(/\$(\w)/g, (_, role: keyof Names) => String(names[role]));

const VARIABLE_NAMES = [...'xyzuvwmspqrabcgh', 'theta', 'eta', 'alpha', 'beta', 'lambda', 'xbar'];

/** Names that collide with the usual ones in other roles: the momentum may be x, and a parameter g. */
export const notations: fc.Arbitrary<Names> = fc
  .record({
    variables: fc.shuffledSubarray(VARIABLE_NAMES, { minLength: 6, maxLength: 6 }),
    indices: fc.shuffledSubarray([...'ijkt', 'tau'], { minLength: 3, maxLength: 3 }),
    f: fc.constantFrom('f', 'F', 'J', 'phi'),
    first: fc.constantFrom(0, 1),
    hasMarks: fc.boolean(),
  })
  .map(({ variables: [x, m, s, y, a, b], indices: [i, j, k], ...others }) => ({ x, m, s, y, a, b, i, j, k, ...others }))
  // The engines know the iterate as x, so a parameter cannot have that name.
  .filter(({ a, b }) => a !== 'x' && b !== 'x');

/**
 * In a rule, S is any number, V any vector, and C any condition. Comparisons have an odd offset, so that rounding does
 * not decide a tie. Divisors and radicands are positive.
 */
const RULES = {
  S: [
    ...['(S + S)', '(S - S)', '(S*S)', '(-S)', '(S/(1 + S^2))', '(S^2)', '(S^3)', '((2 + abs(S))^-0.5)'],
    ...['sqrt(1 + S^2)', 'log(2 + S^2)', 'exp(-S^2)', 'tanh(S)', 'min(S, S)', 'max(S, S, S)', '(S if C else S)'],
    ...['((C)*S)', 'sign(S - 0.0137)', 'floor(S + 0.0137)', '(<V, V>/D^2)', "(V'*V/D^2)", '(|V|/D)', '(|V|^2/D^2)'],
    ...['(|V|_1/D)', '(|V|_inf/D)', '(|V|_3/D)', '($f(V)/(L*D^2))', '(sum_{$i=1}^{3} ($i*S))'],
  ],
  V: [
    ...['(V + V)', '(V - V)', '(V - S*V)', '(S*V + S*V)', '(S*V)', '(V*S)', '(-V)', '(V/(1 + S^2))', '(∇$f(V)/L)'],
    ...['abs(V)', 'max(V, V)', 'min(V, S*D)', '(V ⊙ V/D)', '(V + $b*D)', '(D*V/(abs(V) + D))', 'sqrt(V^2 + D^2)'],
    ...['(D*tanh(V/D))', '(D*sign(V - 0.0137*D))', '(V if C else V)', '(mean_{$i=1}^{2} ($i*V))'],
  ],
  C: ['S > S + 0.0137', 'S <= S + 0.0137', 'S < 0.7137 and S > 0.0137', 'not S >= 0.7137 or S < 0.0137'],
};

type Sort = keyof typeof RULES;

/** The numbers and vectors that exist at some point of a theorem. */
type Leaves = Readonly<Record<'S' | 'V', readonly string[]>>;

function formulas(sort: Sort, leaves: Leaves, depth: number): fc.Arbitrary<string> {
  const composite = (): fc.Arbitrary<string> =>
    fc.constantFrom(...RULES[sort]).chain((rule) => {
      const parts = rule.split(/\b([SVC])\b/);
      const expand = (part: string, i: number) =>
        i % 2 === 0 ? fc.constant(part) : formulas(part as Sort, leaves, depth - 1);
      return fc.tuple(...parts.map(expand)).map((texts) => texts.join(''));
    });
  if (sort === 'C') return composite();
  const leaf = fc.constantFrom(...leaves[sort]);
  return depth <= 0 ? leaf : fc.oneof({ withCrossShrink: true }, leaf, { arbitrary: composite(), weight: 3 });
}

const extended = ({ S, V }: Leaves, more: Partial<Leaves>): Leaves => ({
  S: [...S, ...(more.S ?? [])],
  V: [...V, ...(more.V ?? [])],
});

const AT_START: Leaves = { S: ['0.5', '2', '0.3', '$a', '$b'], V: ['$x_@0'] };
const IN_ITERATION = extended(AT_START, {
  S: ['$s_$k', '(1/(#k + 2))', '($x_$k[2]/D)', '(max_$i ($m_$k[$i]/D))'],
  V: ['$x_$k', '$m_$k', '(∇$f($x_$k)/L)', '$m_@0'],
});
const IN_CLAIM = extended(IN_ITERATION, { S: ['$s_{$k-1}'], V: ['$x_{$k-1}', '$m_{$k-2}', '$y_{$k-1}', '$x_@1'] });
const IN_SUM = extended(AT_START, {
  S: ['$s_$j', '$s_$k', '#j', '(0.5^(#k - #j))', '(sum_{$i=@0}^{$j} $s_$i)'],
  V: ['$x_$j', '$x_{$j+1}', '$m_$j', '$y_$j', '$x_$k'],
});

const limits = fc.constantFrom('{$j<$k}', '{$j=@0}^{$k-1}', '{$j=@1}^{$k-1}', '{@0<$j<$k}');

const overIterations = fc.oneof(
  fc
    .tuple(fc.constantFrom('sum', 'mean', 'max', 'min', 'prod'), limits, formulas('S', IN_SUM, 2))
    .map(([by, range, term]) => `(${by}_${range} (|$x_$j|/D + ${term}))`),
  fc
    .tuple(fc.constantFrom('sum', 'mean'), limits, formulas('V', IN_SUM, 2))
    .map(([by, range, term]) => `$f(${by}_${range} ($x_$j + ${term}))/(L*D^2)`),
);

/** The right sides of the updates, around a generated number or vector. */
const UPDATES = {
  '$s_{$k+1}': ['S', (term: string) => `tanh(${term})`],
  '$m_{$k+1}': ['V', (term: string) => `${term} - $b*$y_$k`],
  '$x_{$k+1}': ['V', (term: string) => `$x_$k - $a*∇$f($x_$k)/L + 0.1*${term}`],
} as const;

const line = (left: string, right: fc.Arbitrary<string>) => fc.tuple(fc.constant(left), right);

/** The updates come in any order, and each can use the new values of those before it. */
const rules = fc
  .tuple(fc.shuffledSubarray(Object.entries(UPDATES), { minLength: 3 }), fc.boolean())
  .chain(([updates, hasMemory]) => {
    const before = extended(IN_ITERATION, hasMemory ? { S: ['$s_{$k-1}'], V: ['$x_{$k-1}', '$m_{$k-2}'] } : {});
    let known = extended(before, { V: ['$y_$k'] });
    const steps = updates.map(([left, [sort, right]]) => {
      const step = line(left, formulas(sort, known, 2).map(right));
      known = extended(known, { [sort]: [left] });
      return step;
    });
    const initial = [line('$m_@0', formulas('V', AT_START, 1)), line('$s_@0', formulas('S', AT_START, 1))];
    return fc.tuple(...initial, line('$y_$k', formulas('V', before, 2)), ...steps);
  });

export const templates: fc.Arbitrary<Template> = fc
  .tuple(rules, formulas('S', IN_CLAIM, 2), overIterations)
  .map(([lines, now, past]) => ({ lines, quantity: `${now} + ${past} + $f($x_$k - $m_$k)/(L*D^2) + $s_$k` }));

/** The test case is f(x) = x_1^2 + x_2^2/2 + x_3^2/4 from (1, -2, 2), so L = 2 and D = 3. */
const SPECTRUM = [2, 1, 0.5];
const START = [1, -2, 2];
export const ITERATIONS = 3;

/** The lines of the method, and the claim. */
export const textOf = ({ lines, quantity }: Template, names: Names): string[] => [
  ...lines.map(([left, right]) => write(`${left} = ${right}`, names)),
  write(`-|$x_$k|/D <= ${quantity}`, names),
];

/**
 * Defines a theorem about a function class. It declares the iterate, since a generated rule can have two candidates,
 * and the counter if no subscript shows it.
 */
export const aboutRuns = (text: readonly string[], { x, a, b, k, hasMarks }: Names): Theorem =>
  theorem({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    notation: { iterate: x, ...(hasMarks && { counter: k }) },
    parameters: { [a]: '0.7', [b]: '0.2' },
    symbols: { [a]: 'a number [1]', [b]: 'a number [1]' },
    method: text.slice(0, -1),
    claim: text.at(-1)!,
    examples: on(quadratic({ spectrum: SPECTRUM, start: START }), { T: ITERATIONS }),
  } as never);

/** Defines the same iterates as sequences in a theorem about data. */
export function aboutData({ lines, quantity }: Template): Theorem {
  // A state of a method has its initial value before the start.
  const clamped = (side: string): string => side.replace(/\{(\$k-\d)\}/g, '{max($1, 0)}');
  const sequences = lines.map((sides) => sides.map((side) => write(clamped(side), { ...STANDARD, k: 't' })));
  return theorem({
    parameters: { a: '0.7', b: '0.2', L: '2', D: '3', k: '0..9', u: '[-9, 9]^3' },
    where: { 'f(z)': 'z_1^2 + z_2^2/2 + z_3^2/4', x_0: 'u', ...Object.fromEntries(sequences) },
    claim: write(`-|u| <= ${quantity}`, STANDARD),
    examples: on({ u: START, k: ITERATIONS }),
  } as never);
}
