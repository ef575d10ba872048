/**
 * Constructs of the formula language with their standard values, and the eight contexts in which a formula can stand.
 */

import { quadratic } from 'boundlab/scenarios';
import { simulateTestCase } from '../../src/api/experiments/simulateTestCase.ts';
import { worstCase } from '../../src/api/worstCase.ts';
import { on } from '../../src/model/definitions/caseSpec.ts';
import { assumption } from '../../src/model/problems/assumption.ts';
import { theorem } from '../../src/model/reader/theorem.ts';
import { buildSetup } from '../../src/model/simulation/setup/buildSetup.ts';
import { resolveDeclaredCase } from '../../src/model/simulation/setup/declaredCase.ts';
import { findViolation } from '../../src/model/simulation/setup/spotCheckCondition.ts';
import { seededStreams } from '../../src/numerics/random.ts';
import { stated, type TestText } from '../support/stated.ts';

type Vector = readonly number[];
/** The iterates of a run. A construct without an index is about the iterate number k. */
type Iterates = (j: number) => Vector;

export interface Construct {
  readonly text: string;
  /** What it needs: constants, a Euclidean vector, its coordinates, a gradient, the past iterates, or the whole run. */
  readonly about: 'numbers' | 'vector' | 'coordinates' | 'gradient' | 'past' | 'horizon';
  readonly standard: (x: Iterates) => number;
}

const a = 1.5;
const b = 3;
const c = 0.25;
const L = 2;
const k = 3;
const T = 4;
const SPECTRUM = [2, 1, 0.5];
const START = [1, -2, 3];

const sum = (terms: Vector): number => terms.reduce((total, term) => total + term, 0);
const square = (v: Vector): number => sum(v.map((entry) => entry ** 2));
const length = (v: Vector): number => Math.sqrt(square(v));
const over = (first: number, last: number, term: (j: number) => number): number[] =>
  Array.from({ length: last - first + 1 }, (_, i) => term(first + i));
const squares = (x: Iterates, first: number, last: number): number[] => over(first, last, (j) => square(x(j)));

function group<V>(about: Construct['about'], rows: Record<string, V>, value: (row: V, x: Iterates) => number) {
  return Object.entries(rows).map(([text, row]): Construct => ({ text, about, standard: (x) => value(row, x) }));
}
const ofPoint = (about: Construct['about'], rows: Record<string, (x: Vector) => number>): Construct[] =>
  group(about, rows, (row, x) => row(x(k)));
const ofRun = (about: Construct['about'], rows: Record<string, (x: Iterates) => number>): Construct[] =>
  group(about, rows, (row, x) => row(x));

const NUMBERS = {
  '-a^2': -(a ** 2),
  'a^-b': 1 / a ** b,
  'a^b^c': a ** (b ** c),
  'a/b/c': a / (b * c),
  '2L': 2 * L,
  '1/2L': Number.NaN,
  'a b': a * b,
  'a(b + 1)': a * (b + 1),
  '(a + 1)(b + 1)': (a + 1) * (b + 1),
  '10^-0.5': 1 / Math.sqrt(10),
  '2*10^-3': 0.002,
  '\\frac{a}{2b}': a / (2 * b),
  'a² + √b': a * a + Math.sqrt(b),
  '|c - b|': b - c,
  'max(a, b, c)': b,
  'a if b > 2 else c': a,
  '(b > 2)*a': a,
  'ceil(b/a) + floor(-c)': 2 - 1,
  'mod(7, b)': 1,
  'log(b)': Math.log(b),
  'log_2(b)': Math.log2(b),
  'log_b(a)': Math.log(a) / Math.log(b),
  'log(a, b)': Number.NaN,
  'e^a': Math.exp(a),
  'sign(c - a)': -1,
  'sum_{i=1}^{4} i^2': 1 + 4 + 9 + 16,
  'prod_{i=1}^{4} i': 24,
};

const timesMatrix = ([x1, x2, x3]: Vector): number => Math.hypot(x1 + 2 * x2, x2 + x3);

/** The standard value is NaN if mathematical writing has none. */
export const CONSTRUCTS: readonly Construct[] = [
  ...group('numbers', NUMBERS, (value) => value),
  ...ofPoint('vector', {
    '|x|^2': square,
    '|x|_2^2': square,
    '<x, 2*x>': (x) => 2 * square(x),
    "x'*x": square,
    'x^T x': square,
  }),
  ...ofPoint('coordinates', {
    '|x|_1': (x) => sum(x.map(Math.abs)),
    '|x|_inf': (x) => Math.max(...x.map(Math.abs)),
    '|x|_3': (x) => Math.cbrt(sum(x.map((v) => Math.abs(v) ** 3))),
    '|x*x|': (x) => length(x.map((v) => v * v)),
    '|x^2|_1': square,
    '<abs(x), x>': (x) => sum(x.map((v) => Math.abs(v) * v)),
    '|x/(abs(x) + 1)|': (x) => length(x.map((v) => v / (Math.abs(v) + 1))),
    '|max(x, 0)|': (x) => length(x.filter((v) => v > 0)),
    '<sign(x), x>': (x) => sum(x.map(Math.abs)),
    '|exp(x)|_1': (x) => sum(x.map(Math.exp)),
    '|x + 1|': (x) => length(x.map((v) => v + 1)),
    'sum_i x_i^2': square,
    'max_i |x_i|': (x) => Math.max(...x.map(Math.abs)),
    'sum_i sum_j x_i*x_j': (x) => sum(x) ** 2,
    'sum_{i=2}^{d} x_i^2': (x) => square(x.slice(1)),
    '|[[1, 2, 0], [0, 1, 1]]*[x_1, x_2, x_3]|': timesMatrix,
    '|[[1, 2, 0], [0, 1, 1]]*[x[1], x[2], x[3]]|': timesMatrix,
  }),
  ...ofPoint('gradient', { '|∇f(x)|^2': (x) => square(x.map((v, i) => SPECTRUM[i] * v)) }),
  ...ofRun('past', {
    'sum_{j<k} |x_j|^2': (x) => sum(squares(x, 0, k - 1)),
    'sum_{j<=k} |x_j|^2': (x) => sum(squares(x, 0, k)),
    'sum_{j=0}^{k} |x_j|^2': (x) => sum(squares(x, 0, k)),
    'sum_{j=0}^{k-1} |x_j|^2': (x) => sum(squares(x, 0, k - 1)),
    'sum_{j=1}^{k} |x_j|^2': (x) => sum(squares(x, 1, k)),
    'sum_{j=1}^{k-1} |x_j|^2': (x) => sum(squares(x, 1, k - 1)),
    'sum_{j=0}^{k-1} (j + 1)*|x_j|^2': (x) => sum(over(0, k - 1, (j) => (j + 1) * square(x(j)))),
    'sum_{j=0}^{k-1} c^(k - j)*|x_j|^2': (x) => sum(over(0, k - 1, (j) => c ** (k - j) * square(x(j)))),
    'sum_{j<k} 1/(j + 1)': () => 1 + 1 / 2 + 1 / 3,
    'sum_{j=0}^{k-1} sum_{i=0}^{j} |x_i|^2': (x) => sum(over(0, k - 1, (j) => sum(squares(x, 0, j)))),
    'prod_{j=0}^{k-1} (1 - c/(j + 1))': () => (1 - c) * (1 - c / 2) * (1 - c / 3),
    'max_{j<=k} |x_j|^2': (x) => Math.max(...squares(x, 0, k)),
    'min_{0<=j<k} |x_j|^2': (x) => Math.min(...squares(x, 0, k - 1)),
    '|mean_{j<k} x_j|^2': (x) => square(x(0).map((_, i) => sum(over(0, k - 1, (j) => x(j)[i])) / k)),
    'sum_{j=0}^{k-1} |x_{j+1} - x_j|^2': (x) => sum(over(0, k - 1, (j) => square(x(j).map((v, i) => x(j + 1)[i] - v)))),
    '|x_k|^2': (x) => square(x(k)),
    '|x_{k-1}|^2': (x) => square(x(k - 1)),
    '|x_{k-2}|^2': (x) => square(x(k - 2)),
    '|x_0|^2': (x) => square(x(0)),
    '|x_1|^2': (x) => square(x(1)),
  }),
  ...ofRun('horizon', {
    'sum_{j=1}^{T} |x_j|^2': (x) => sum(squares(x, 1, T)),
    '|x_T|^2': (x) => square(x(T)),
  }),
];

export interface Context {
  readonly covers: readonly Construct['about'][];
  /** Returns the value that boundlab computes, and the iterates for the standard value. */
  evaluate(construct: Construct): readonly [value: number, x: Iterates];
  /** The relative accuracy of the value. */
  readonly accuracy?: number;
}

const GD = 'x+ = x - 0.25*∇f(x)';
const descent: Iterates = (j) => START.map((start, i) => start * (1 - SPECTRUM[i] / 4) ** j);
/** The quadratic with this spectrum. It does not write x_1, which would make that a coordinate. */
const objective = (x: string): string => `sum_i 2^(1 - i)*${x}_i^2`;
const PARAMETERS = { a: `${a}`, b: `${b}`, c: `${c}` };
const CLASS = { assumes: ['strongly-convex(mu)', 'smooth(L)', 'minimizer'], parameters: PARAMETERS, method: GD };
const ON_QUADRATIC = { ...CLASS, examples: on(quadratic({ spectrum: SPECTRUM, start: START }), { T }) };
const OWN = { parameters: { ...PARAMETERS, L: `${L}` }, method: GD };
const ALL = ['numbers', 'vector', 'coordinates', 'gradient', 'past', 'horizon'] as const;

const iterationOf = ({ about }: Construct): number => (about === 'horizon' ? T : k);

/** A claim that has both x and x_k is rejected, because its x could be any point. */
const iterateOf = ({ about }: Construct): string => (about === 'horizon' ? 'x_T' : about === 'past' ? 'x_k' : 'x');

/** The left side depends on the run, because a claim with a constant on the left is turned around. */
const claimOn = (construct: Construct, right = construct.text): string => `-|${iterateOf(construct)}| <= ${right}`;

/** Returns the right side of the claim after some iterations. */
function rightSide(spec: Partial<TestText>, iterations?: number): number {
  const { rows } = simulateTestCase(theorem(spec as never), { tight: true });
  return rows.find(({ at }) => iterations === undefined || at.k === iterations)!.claims[0]!.right;
}

function inData({ text, about }: Construct): number {
  const isOfRun = about === 'past' || about === 'horizon';
  const point = isOfRun ? 'u' : 'x';
  return rightSide({
    parameters: { ...OWN.parameters, d: '3..3', k: '0..9', T: '0..9', [point]: '[-9, 9]^d' },
    where: { 'f(z)': objective('z'), ...(isOfRun && { x_0: 'u', 'x_{t+1}': 'x_t - 0.25*∇f(x_t)' }) },
    claim: `-|${point}| <= (${text})`,
    examples: on({ [point]: descent(isOfRun ? 0 : k), k, T }),
  });
}

/**
 * The PEP measures points from x*. With mu = 1 and D = 1, a quadratic attains the contraction factor of every
 * iteration: L/2 x^2 for the step size 0.9, and mu/2 x^2 for 0.25. A mean of iterates needs the second, whose signs do
 * not alternate.
 */
function inWorstCase(construct: Construct): ReturnType<Context['evaluate']> {
  const { text } = construct;
  const [step, curvature] = text.includes('mean') ? [0.25, 1] : [0.9, L];
  const fromMinimizer = text.replace(/(?<![a(])x(_\{[^}]*\}|_\w)?/g, '($& - x*)');
  // A number becomes a positive factor of D^2.
  const shift = fromMinimizer === text && construct.about !== 'gradient' ? 9 : 0;
  const claim = `${shift ? `((${text}) + ${shift})*|x0 - x*|^2` : fromMinimizer} <= 99*D^2`;
  const about = theorem({ ...CLASS, method: `x+ = x - ${step}*∇f(x)`, claim } as never);
  const { value } = worstCase(about, { steps: iterationOf(construct), set: { L, mu: 1, D: 1 }, valueOnly: true });
  return [value - shift, (j) => [(1 - step * curvature) ** j]];
}

/**
 * States that the construct is below a bound that it exceeds, and reads its value and the point from the refutation.
 */
function inAssumption({ text }: Construct): ReturnType<Context['evaluate']> {
  const { holds, constants } = assumption({
    axis: 'objective',
    definition: 'test',
    // The second condition makes the constants free of units.
    holds: [`(${text}) <= R`, 'a + b + c + L <= 9'],
  });
  const values: Readonly<Record<string, number>> = { a, b, c, L, R: -99 };
  const underTest = stated({ ...ON_QUADRATIC, claim: 'gap <= Delta' });
  const setup = buildSetup(underTest, resolveDeclaredCase(underTest, underTest.theorem.tight[0]).instance);
  const given = Object.fromEntries(constants!.map(({ symbol }) => [symbol, values[symbol]]));
  const refutation = findViolation(holds![0], given, setup, seededStreams('contexts').of('points'), '');
  const [, point = '[]', value] = /^(?: at x = (.*))?: (\S+) is not/.exec(refutation!)!;
  return [Number(value), () => JSON.parse(point)];
}

export const CONTEXTS = {
  method: {
    covers: ALL.slice(0, -1),
    // Iteration k computes r_{k+1}.
    evaluate: ({ text }) => [
      rightSide({ ...ON_QUADRATIC, method: [`r+ = ${text}`, GD], claim: 'gap <= r' }, k + 1),
      descent,
    ],
  },
  claim: {
    covers: ALL,
    evaluate: (construct) => [
      rightSide({ ...ON_QUADRATIC, claim: claimOn(construct) }, iterationOf(construct)),
      descent,
    ],
  },
  where: {
    covers: ALL,
    evaluate: (construct) => [
      rightSide(
        { ...ON_QUADRATIC, where: { V: construct.text }, claim: claimOn(construct, 'V') },
        iterationOf(construct),
      ),
      descent,
    ],
  },
  'own f': {
    covers: ['numbers', 'vector', 'coordinates'],
    evaluate({ text }) {
      const where = { 'f(x)': `|x|^2 + (${text})` };
      const examples = on({ x0: descent(k), T: 1 });
      return [rightSide({ ...OWN, where, claim: '-|x| <= f(x)', examples }, 0) - square(descent(k)), descent];
    },
  },
  'claim on own f': {
    covers: ALL,
    evaluate(construct) {
      const spec = { ...OWN, where: { 'f(x)': objective('x') }, examples: on({ x0: START, T }) };
      return [rightSide({ ...spec, claim: claimOn(construct) }, iterationOf(construct)), descent];
    },
  },
  data: { covers: ALL, evaluate: (construct) => [inData(construct), descent] },
  'worst case': {
    covers: ['numbers', 'vector', 'gradient', 'past', 'horizon'],
    evaluate: inWorstCase,
    accuracy: 1e-5,
  },
  assumption: { covers: ['numbers', 'vector'], evaluate: inAssumption },
} as const satisfies Record<string, Context>;
