/** Each spelling of a method is refused, or has the terms that its equations have when they are taken literally. */

import { expect, it } from 'vitest';
import { simulateTestCase } from '../../../../src/api/experiments/simulateTestCase.ts';
import { on } from '../../../../src/define.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { tiltedQuadratics, uniformSampling } from '../../../../src/scenarios.ts';
import { literalMeanSquare } from './literal.ts';
import { expectNoFinding, linesOf, unlessRefused } from './statements.ts';

/** `a[1]` is a_{k+1}, `a[=0]` is a_0, and `y[0,j]` is y_{k,j}. The lines after `|` go under `where`. */
const METHODS = {
  schedule: 'x[1] = x[0] - a[0]*∇f(x[0]) | a[0] = 1/(k + 5)',
  'first step': 'x[1] = x[0] - a[0]*∇f(x[0]) | a[=0] = 0.7; a[0] = 1/(k + 5)',
  'recursive step': 'x[1] = x[0] - a[0]*∇f(x[0]) | a[=0] = 0.7; a[1] = a[0]/(k + 5)',
  'previous step': 'a[0] = 1/(k + 5); x[1] = x[0] - (a[0] + a[-1])*∇f(x[0])',
  momentum: 'a[=0] = ∇f(x[=0])/3; a[1] = a[0]/2 + ∇f(x[0]); x[1] = x[0] - a[1]/(k + 5)',
  'late momentum': 'a[=0] = ∇f(x[=0])/3; x[1] = x[0] - a[0]/(k + 5); a[1] = a[0]/2 + ∇f(x[1])',
  'heavy ball': 'x[=-1] = x[=0]; a[0] = x[0] - x[-1]; x[1] = x[0] - ∇f(x[0])/(k + 5) + a[0]/3',
  'two starts': 'x[=1] = x[=0] - 0.7*∇f(x[=0]); a[0] = x[0] - x[-1]; x[1] = x[0] - ∇f(x[0])/(k + 5) + a[0]/3',
  nesterov: 'a[=0] = x[=0]; x[1] = a[0] - ∇f(a[0])/3; a[1] = x[1] + (x[1] - x[0])/(k + 5)',
  adagrad: 'a[=0] = 2; a[1] = a[0] + f(x[0]); x[1] = x[0] - ∇f(x[0])/a[1]',
  extragradient: 'a[0] = x[0] - ∇f(x[0])/(k + 5); x[1] = x[0] - ∇f(a[0])/3',
  optimistic: 'a[=-1] = ∇f(x[=0])/3; a[0] = ∇f(x[0]); x[1] = x[0] - (2*a[0] - a[-1])/(k + 5)',
  average: 'a[=0] = x[=0]; x[1] = x[0] - ∇f(x[0])/3; a[1] = a[0] + (x[1] - a[0])/(k + 5)',
  'adaptive step': 'a[=0] = 0.7; a[0] = f(x[-1])/9; x[1] = x[0] - a[0]*∇f(x[0])',
  'inner loop': 'y[0,0] = x[0]; y[0,j+1] = y[0,j] - ∇f(y[0,j])/(j + 5); a[0] = y[0,2]; x[1] = (x[0] + a[0])/2',
  'loop by cases': 'y[0,j] = x[0] if j = 0 else y[0,j-1] - ∇f(y[0,j-1])/(j + 5); a[0] = y[0,1]; x[1] = y[0,3]',
  'first step by cases':
    'y[0,j+1] = x[0] - ∇f(x[0])/(j + 2) if j = 1 else y[0,j] - ∇f(y[0,j])/(j + 5); a[0] = y[0,2]; x[1] = y[0,4]',
  'direction by cases':
    'y[0,0] = x[0]; v[0,j] = ∇f(y[0,j]; ξ[0,j]) if j = 0 else v[0,j-1]/2 + ∇f(y[0,j]); y[0,j+1] = y[0,j] - v[0,j]/5; a[0] = v[0,1]; x[1] = y[0,2]',
  epoch: 'y[0,0] = x[0]; y[0,j] = y[0,j-1] - ∇f_{j}(y[0,j-1])/5; a[0] = y[0,1]; x[1] = y[0,2]',
  'local step': 'a[0,i] = x[0] - ∇f_{i}(x[0])/(k + 5); x[1] = (a[0,1] + 3*a[0,2])/4',
  tracking:
    'a[=0,i] = ∇f_{i}(x[=0,i]); a[1,i] = (a[0,i] + a[0,1])/2 + ∇f_{i}(x[1,i]) - ∇f_{i}(x[0,i]); x[1,i] = (x[0,i] + x[0,2])/2 - a[0,i]/5',
  'initial sample': 'a[=0] = ∇f(x[=0]; ξ[=0]); a[1] = a[0]/2 + ∇f(x[1]; ξ[1]); x[1] = x[0] - a[0]/(k + 5)',
  'initial component':
    's[0] ~ 1..n; a[=0] = ∇f_{s[=0]}(x[=0]); a[1] = a[0]/2 + ∇f_{s[0]}(x[0]); x[1] = x[0] - a[1]/(k + 5)',
  'shared initial sample': 'a[=0] = ∇f(x[=0]; ξ[=0]); a[1] = a[0]/2 + ∇f(x[0]; ξ[0]); x[1] = x[0] - a[1]/5',
  'one sample twice': 'a[0] = x[0] - ∇f(x[0]; ξ[0])/5; x[1] = a[0] - ∇f(a[0]; ξ[0])/3',
  'two samples': 'a[0] = x[0] - ∇f(x[0]; ξ[0,1])/5; x[1] = a[0] - ∇f(a[0]; ξ[0,2])/3',
  'drawn component': 's[0] ~ 1..n; a[0] = x[0] - ∇f_{s[0]}(x[0])/5; x[1] = a[0] - ∇f_{s[0]}(a[0])/3',
  'sample of a loop': 'y[0,0] = x[0]; y[0,j+1] = y[0,j] - ∇f(y[0,j]; ξ[0])/5; a[0] = y[0,1]; x[1] = y[0,2]',
  'sample of a round': 'y[0,0] = x[0]; y[0,j+1] = y[0,j] - ∇f(y[0,j]; ξ[0,j])/5; a[0] = y[0,1]; x[1] = y[0,2]',
};

const TERM = /(\w|ξ)\[(=?)(-?\d)(.*?)\]/g;
const PROBLEM = tiltedQuadratics({ curvatures: [[1], [2]], linearTerms: [[1], [0]], minimizer: [0], start: [2] });

interface Spelling {
  readonly method: readonly string[];
  readonly where: readonly string[];
  readonly first: number;
  /** The equations for the interpreter. */
  readonly literal: readonly string[];
}

/**
 * @param renumber - Is added to every index of a.
 * @param shifts - Are added to the counter in the lines of x and of a.
 */
function respelled(line: string, first: number, renumber: number, shifts: Record<string, number>): string {
  return line.replace(TERM, (_, name, isFixed, offset, others) => {
    const index = Number(offset) + (name === 'a' ? renumber : 0) + (isFixed ? first : (shifts[line[0]] ?? 0));
    return `${name}_{${isFixed ? index : index > 0 ? `k+${index}` : `k${index || ''}`}${others}}`;
  });
}

const withRange = (line: string): string => (/^\S+,i\}/.test(line) ? `${line}, i = 1..2` : line);

/** Gives the rule of a the range that starts after its given term. */
function withOwnRange(line: string, lines: readonly string[]): string {
  const given = lines.flatMap((other) => /^a_\{(\d)/.exec(other)?.[1] ?? []);
  return given.length > 0 && line.startsWith('a_{k')
    ? `${line}, k >= ${Number(given[0]) + Number(line[4] !== '+')}`
    : line;
}

function spellingsOf(template: string): Spelling[] {
  const choices = [0, 1].flatMap((first) =>
    [0, 1, -1].flatMap((renumber) => [0, -1].flatMap((x) => [0, -1, 1].map((a) => ({ first, renumber, x, a })))),
  );
  return choices.flatMap(({ first, renumber, ...shifts }) => {
    const [method, where = []] = template
      .split(' | ')
      .map((part) => linesOf(part).map((line) => withRange(respelled(line, first, renumber, shifts))));
    const literal = [...method, ...where];
    // Papers have a_k or a_{k+1} on the left. With x_k there, an x_1 in a claim is the result of the first step.
    const isUsual = literal.every((line) => /^\w_\{(-1|0|1|k|k\+1)[,}]/.test(line));
    if (!isUsual || (first === 1 && shifts.x < 0 && !/x_\{1/.test(method.join()))) return [];
    const ranged = (lines: readonly string[]) => lines.map((line) => withOwnRange(line, literal));
    const ofWorkers = literal.map((line) => withRange(line.replace(/([xa]_\{.*?)\}/g, '$1,i}')));
    return [
      { method, where, first, literal },
      { method: ranged(method).toReversed(), where: ranged(where), first, literal },
      // A loop that nothing uses makes the method a system.
      { method: [...method, 'q_{k,0} = 0', 'q_{k,l+1} = q_{k,l} + 1'], where, first, literal },
      ...(template.includes(',') ? [] : [{ method: ofWorkers, where: [], first, literal: ofWorkers }]),
    ];
  });
}

/** Returns the differences in the terms of a sequence, or undefined if the statement is refused. */
function differences({ method, where, first, literal }: Spelling, name: string): string[] | undefined {
  const termOf = (letter: string, index: string | number): string =>
    `${letter}_{${index}${literal.some((line) => line.startsWith(letter) && line.includes('i = ')) ? ',2' : ''}}`;
  const hasSample = /ξ|g\(|f_\{s/.test(method.join());
  const square = `|${termOf(name, 'k')}|^2 + 0*|${termOf('x', 'k')}|`;
  const initial = termOf('x', first).replace(',2', '');
  const claim = `${hasSample || method.join().includes('~') ? `E[${square}]` : square} <= k*|${initial}|/2`;
  const stated = unlessRefused(() =>
    theorem({
      assumes: ['finite-sum(n)', 'smooth(L)@each', ...(hasSample ? ['uniform-sampling' as const] : [])],
      method,
      where,
      claim,
      examples: hasSample ? on(PROBLEM, uniformSampling({}), { T: 3 }) : on(PROBLEM, { T: 3 }),
    }),
  );
  if (!stated) return undefined;
  const text = `${method.join('; ')} | ${where.join('; ')} | ${claim}`;
  try {
    const rows = simulateTestCase(stated, { tight: true }).rows.flatMap(({ claims }) => claims[0] ?? []);
    if (rows.length === 0) return [`no iteration is compared: ${text}`];
    return rows
      .flatMap(({ left, right: k }) => {
        const expected = Number.isInteger(k) ? literalMeanSquare(literal, first, termOf(name, 'k'), k) : -1;
        const isOpen = Number.isNaN(expected) && name !== 'x';
        return isOpen || Math.abs(left - expected) < 1e-9 * (1 + expected)
          ? []
          : `${left} for ${expected} at k = ${k}: ${text}`;
      })
      .slice(0, 1);
  } catch (error) {
    return [`accepted, but ${(error as Error).message}: ${text}`];
  }
}

it.each(Object.entries(METHODS))('computes the literal terms of each spelling: %s', (_, template) => {
  const spellings = spellingsOf(template);
  expect(differences(spellings[0], 'x')).toEqual([]);
  expectNoFinding(spellings, 4, (spelling) => ['x', 'a'].flatMap((name) => differences(spelling, name) ?? []));
});

/** Compares the square of a formula with its literal value. The method calls its x by another name. */
function expectLiteral(method: string, first: number, formula: string, { name = 'x', literal = formula }): void {
  const stated = theorem({
    assumes: ['smooth(L)'],
    method: method.replaceAll('x_', `${name}_`),
    claim: `|${formula.replaceAll('x_', `${name}_`)}|^2 <= k`,
    examples: on(PROBLEM, { T: 3 }),
  });
  const rows = simulateTestCase(stated, { tight: true }).rows.flatMap(({ claims }) => claims[0] ?? []);
  expect(rows.length).toBeGreaterThan(1);
  for (const { left, right: k } of rows)
    expect(left).toBeCloseTo(literalMeanSquare(linesOf(method), first, literal, k), 9);
}

const HEAVY_BALL = 'x_{k+1} = x_{k} - ∇f(x_{k})/(k + 5) + (x_{k} - x_{k-1})/3';

it.each([
  ['x_{0} = x_{1}', 1, 'x_{k} - 3*x_{0}', undefined],
  ['x_{1} = x_{0}', 0, 'x_{k} - 3*x_{0}', undefined],
  ['x_{0} = x_{1}', 1, 'x_{k} + sum_{j=0}^{2} (j + 1)*x_{j}', 'x_{k} + x_{0} + 2*x_{1} + 3*x_{2}'],
  ['x_{-2} = x_{-1}; x_{-1} = x_{0}', 0, 'x_{k} - 3*x_{-2}', undefined],
])('gives a claim the earlier value of %s, from %i: %s', (start, first, formula, literal) => {
  expectLiteral(`${start}; ${HEAVY_BALL}`, first, formula, { literal });
});

it('runs the first inner loop if it has two sequences, and the iterate reads the previous loop', () => {
  const method = 'y_{k,0} = x_{k}; v_{k,j} = ∇f(y_{k,j}); y_{k,j+1} = y_{k,j} - v_{k,j}/5; x_{k} = y_{k-1,2}';
  expectLiteral(method, 0, 'x_{k} + x_{0}', {});
});

it.each([0, 1])('starts two equal sequences at the initial point with the index %i, if neither is x', (first) => {
  const method = `a_{${first}} = x_{${first}}; a_{k+1} = a_{k} - ∇f(x_{k})/(k + 5); x_{k+1} = (x_{k} + a_{k+1})/2`;
  expectLiteral(method, first, `x_{k} + 3*a_{k} - a_{${first}}`, { name: 'w' });
});

const twoRounds = (first: string, second: string): string[] => [
  `y_{k} = x_{k} - ∇f(x_{k}; ξ_{k,${first}})/5`,
  `x_{k+1} = y_{k} - ∇f(y_{k}; ξ_{k,${second}})/5`,
];

it.each([
  ['ξ ~ D; y = x; 2 times: y = y - ∇f(y; ξ)/5; x+ = y', twoRounds('1', '1'), false],
  ['y = x; 2 times: y = y - ∇f(y; ξ_k)/5; x+ = y', twoRounds('1', '1'), false],
  ['y = x; 2 times: y = y - ∇f(y; ξ)/5; x+ = y', twoRounds('1', '1'), false],
  ['y = x; 1 times: ξ ~ D, y = y - ∇f(y; ξ)/5; x+ = y - ∇f(y; ξ)/5', twoRounds('1', '1'), false],
  ['s_k ~ 1..n; y = x; 2 times: y = y - ∇f_{s_k}(y)/5; x+ = y', twoRounds('1', '1'), false],
  ['i ~ 1..n; y = x; 2 times: y = y - ∇f_i(y)/5; x+ = y', twoRounds('1', '1'), true],
  ['y = x - ∇f(x; ξ)/5; x+ = y - ∇f(y; ξ)/5', twoRounds('1', '1'), true],
  ['y = x; 2 times: ξ ~ D, y = y - ∇f(y; ξ)/5; x+ = y', twoRounds('1', '2'), true],
  ['y = x; 2 times: i ~ 1..n, y = y - ∇f_i(y)/5; x+ = y', twoRounds('1', '2'), true],
  ['y = x; 2 times: y = y - g(y)/5; x+ = y', twoRounds('1', '2'), true],
])('gives a loop the expectation of its two lines: %s', (method, literal, isAdmitted) => {
  const found = differences({ method: [method], where: [], first: 0, literal }, 'x');
  expect(isAdmitted ? found : (found ?? [])).toEqual([]);
});
