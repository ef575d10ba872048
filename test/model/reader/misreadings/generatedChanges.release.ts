/**
 * Changes the documented hypotheses by generation. A change must alter the reading or be rejected, and a neutral one
 * must not.
 */

import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/api/check.ts';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { allNodes, bareName, type Node } from '../../../../src/language/syntax/ast.ts';
import type { Theorem } from '../../../../src/model/definitions/theorem.ts';
import { assumptions } from '../../../../src/model/library/assumptions.ts';
import { parseRelations, sidesOf } from '../../../../src/model/reader/formulas/relations.ts';
import { type TheoremJson, theoremFromJson } from '../../../../src/model/reader/json.ts';
import { formulasIn, tableRows } from '../../../docs/pages.ts';

const rowsUnder = tableRows('docs/reference/notation.md');
const SGD = 'x_{t+1} = x_t - g_t; t >= 0';
const METHODS = [SGD, 'x_{t+1} = proj(x_t - g_t); t >= 0', 'x_{t+1} = x_t - ∇f(x_t, ξ_t); t >= 0'];
const STEPS = 'x_{t+1} = x_t - eta_t*∇f(x_t); t >= 0';
const COIN = '; q_t ~ bernoulli(1/2)';

function admitted(spec: Partial<TheoremJson>): Theorem | undefined {
  try {
    return theoremFromJson({ claim: 'f(x_t) <= f(x_0)', standardSymbols: false, ...spec });
  } catch (error) {
    if (error instanceof BoundlabError) return undefined;
    throw error;
  }
}

const readingOf = (spec: Partial<TheoremJson>): string | undefined => admitted(spec)?.reading().join('\n');

function nodesOf(text: string): Node[] {
  try {
    return parseRelations({ text, where: 'test' }).flatMap((relation) =>
      sidesOf(relation).flatMap((side) => allNodes(side)),
    );
  } catch (error) {
    if (error instanceof BoundlabError) return [];
    throw error;
  }
}

const replaced = (text: string, { span }: Node, by: string): string =>
  `${text.slice(0, span.from)} ${by}${text.slice(span.to)}`;

/** Replaces one symbol at a time by a value of the run, a defined point or another function. */
function withOtherLeaves(text: string): string[] {
  const nodes = nodesOf(text);
  const leaves = nodes.filter((node) => node.kind === 'name' && ['x', 'y', 'g'].includes(node.name));
  const callees = nodes.flatMap((node) => ('callee' in node && node.callee.name === 'f' ? node.callee : []));
  return [
    ...leaves.flatMap((leaf) => ['x_{t-1}', 'x_0', 'x_p', 'z', 'g_{t-1}'].map((by) => replaced(text, leaf, by))),
    ...callees.map((callee) => replaced(text, callee, 'p')),
  ];
}

const withShiftedIndices = (text: string): string[] =>
  nodesOf(text)
    .flatMap((node) => (node.kind === 'name' ? node.subscripts : []))
    .filter((script) => script.kind === 'name' && script.name === 't')
    .flatMap((script) => ['{t+2}', '{t-2}', '1', 'T'].map((by) => replaced(text, script, by)));

/** Appends one relation of each kind as a quantifier. A set restricts only a formula that has its point. */
function withRestrictions(text: string): string[] {
  const sets = nodesOf(text).some((node) => bareName(node) === 'x') ? ['x ∈ U'] : [];
  const ranges = ['t >= 3', 't = 0..T-2', 'mod(t, 2) = 0', 't != 2', 'f(x) <= f(x_0)', ...sets];
  return ranges.map((range) => `${text}, ∀ ${range}`);
}

describe('an assumption that is a formula', () => {
  const documented = rowsUnder('Assumption').flatMap(([written]) => formulasIn(written));
  const ofLibrary = Object.values(assumptions).flatMap(({ holds = [] }) => holds.map(({ text }) => text));
  const specOf = (method: string, formula: string): Partial<TheoremJson> => ({
    method,
    assumes: formula.includes('Var') ? ['unbiased'] : [],
    where: ['z = x_0/2', formula],
  });
  const originals = [...documented, ...ofLibrary].flatMap((formula) => {
    const method = METHODS.find((candidate) => readingOf(specOf(candidate, formula)));
    return method && withOtherLeaves(formula).length > 0 ? { formula, method } : [];
  });

  it('is admitted in many forms', () => expect(originals.length).toBeGreaterThanOrEqual(45));

  it.each(originals)('notices each change of $formula', ({ formula, method }) => {
    const original = readingOf(specOf(method, formula));
    const changes = [withOtherLeaves, withShiftedIndices, withRestrictions].flatMap((change) => change(formula));
    expect(changes.filter((changed) => readingOf(specOf(method, changed)) === original)).toEqual([]);
    expect(readingOf({ ...specOf(method, formula), where: ['z = x_0/2'] })).not.toBe(original);
  });
});

describe('a condition on a sequence', () => {
  const conditions = [
    '0 < eta_t <= 1/L',
    'eta_{t+1} <= eta_t',
    'eta_{t+1} >= eta_t',
    'eta_t >= 1/(2*L)',
    'eta_t <= 2/L',
  ];
  const specOf = (line: string, condition?: string): Partial<TheoremJson> => ({
    method: STEPS + line,
    assumes: ['smooth(L)', 'minimizer'],
    where: ['0 <= eta_t <= 3/L', condition ?? []].flat(),
  });

  describe.each([
    ['an update rule', ''],
    ['a system', COIN],
  ])('in %s', (_, line) => {
    it.each(conditions)('notices each change of %s', (condition) => {
      const original = readingOf(specOf(line, condition));
      expect(original).toBeDefined();
      const changes = [undefined, ...withShiftedIndices(condition), ...withRestrictions(condition)];
      expect(changes.filter((changed) => readingOf(specOf(line, changed)) === original)).toEqual([]);
    });

    it.each(conditions.slice(1))('does not violate %s as a claim', (claim) => {
      const theorem = admitted({ ...specOf(line, claim), claim })!;
      expect(check(theorem, { quick: true }).verdict).not.toBe('violated');
    });
  });

  it.each([
    ['0 < eta_t <= 1/L', 'holds'],
    ['eta_t >= 1/(2*L)', 'violated'],
  ])('gives a system the verdict of its update rule under %s', (condition, verdict) => {
    for (const line of ['', COIN]) {
      const theorem = admitted({ ...specOf(line, condition), claim: 'f(x_{t+1}) <= f(x_t)' })!;
      expect(check(theorem, { quick: true }).verdict).toBe(verdict);
    }
  });
});
