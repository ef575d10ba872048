/** A method in code never runs with a parameter for which it is not defined. */
import { describe, expect, it } from 'vitest';
import { DefinitionError } from '../../../src/common/errors.ts';
import * as methods from '../../../src/methods.ts';
import type { Method } from '../../../src/model/definitions/method.ts';
import { method } from '../../../src/model/simulation/define/defineMethod.ts';
import { stated, type TestText } from '../../support/stated.ts';
import { verdictWithoutSearch } from '../../support/verdictWithoutSearch.ts';

const backtracking = (where: string[], more: TestText = {}) =>
  stated({
    assumes: ['convex', 'smooth(L)'],
    method: methods.backtrackingGradientDescent,
    where: ['s = 8/L', 'c = 0.5', ...where],
    claim: 'gap <= Delta',
    ...more,
  }).theorem;

it('declares a domain for every constant parameter of a library method in code', () => {
  const inCode = (Object.values(methods) as Method[]).filter((entry) => 'init' in entry && !entry.rule);
  const missing = inCode.flatMap(({ title, parameters }) =>
    Object.entries(parameters).flatMap(([name, [kind, , domain]]) =>
      kind === 'schedule' || domain ? [] : `${title}: ${name}`,
    ),
  );
  expect(inCode).toContain(methods.lbfgs);
  expect(missing).toEqual([]);
});

it.each([
  ['scalar', 'b', 'b > 0'],
  ['scalar', 'b', '(0, 1/L)'],
  ['schedule', 'b', '(0, 1)'],
] as const)('refuses the declaration [%s, %s, %s]', (...b) => {
  expect(() => method({ title: 'Rest', latex: '', parameters: { b }, init: () => () => undefined })).toThrow('domain');
});

describe('the shrink factor of backtracking', () => {
  it.each(['b > 0', 'b = 1', '0 < b <= 1', '0 <= b < 1', '0 < b < 1.001', 'b = 2*h; 0 < h <= 1/2'])(
    'refuses %s',
    (where) => {
      const read = () => backtracking(where.split('; '));
      expect(read).toThrow(DefinitionError);
      expect(read).toThrow('needs 0 < b < 1');
    },
  );

  it('refuses a choice with a value outside', () => {
    expect(() => backtracking([], { parameters: { b: '{0.5, 2}' } })).toThrow('allow b = 2');
  });

  it('refuses a wide hypothesis with a narrow test range', () => {
    expect(() => backtracking(['b > 0'], { testRanges: { b: '[0.1, 0.9]' } })).toThrow('needs 0 < b < 1');
  });

  it.each(['b = h/(1 + h); h > 0', 'b = exp(-h); h > 0', '0 < b <= h < 1', '0 < b < h <= 1', 'b > 0; b + b^3 <= 1'])(
    'accepts %s',
    (where) => {
      expect(() => backtracking(where.split('; '))).not.toThrow();
    },
  );

  it('names the domain if the range is missing, and accepts it', () => {
    expect(() => backtracking([])).toThrow('"0 < b < 1"');
    expect(verdictWithoutSearch(backtracking(['0 < b < 1']))).toBe('holds');
  });

  it('refuses a formula that leaves the domain on some problems', () => {
    const theorem = backtracking(['b = 2*mu/L'], { assumes: ['strongly-convex(mu)', 'smooth(L)'] });
    expect(() => verdictWithoutSearch(theorem)).toThrow('needs 0 < b < 1');
  });
});

it.each([{ domain: Object.create(null) }, { domain: ['(0, 1)'] }])(
  'refuses a domain that is not text',
  ({ domain }) => {
    const parameters = { b: ['scalar', 'b', domain] } as const;
    expect(() => method({ title: 'Rest', latex: '', parameters, init: () => () => undefined })).toThrow('domain');
  },
);
