/** Tests that Lean rejects exported proofs whose statement was changed. Without Lean, it tests only the changes. */
import { beforeAll, describe, expect, it } from 'vitest';
import { checkWithLean, compilePrelude, findLean } from '../../../../src/api/node/lean.ts';
import { leanFile } from '../../../../src/engines/proofs/lean/file.ts';
import { exportClaim } from '../../../../src/engines/proofs/lean/records.ts';
import { library } from '../../../support/library.ts';

type Change = readonly [from: string, to: string];

/** For the first exported claim of several kinds of theorems, changes that make it false. */
const VARIANTS: Readonly<Record<string, Readonly<Record<string, Change>>>> = {
  'gd/convex-last-iterate-exact': {
    'a smaller constant': ['h + 2)', 'h + 3)'],
    'a larger range': ['h ≤ 1', 'h ≤ 2'],
    'another method': ["x k - eta * f' (x k)", "x k - eta / 2 * f' (x k)"],
  },
  'sgd/expected-smoothness': { 'more noise': ['≤ sigma2', '≤ 100 * sigma2'] },
  'composite/frank-wolfe': { 'a larger set': ['≤ diam ^ 2', '≤ 100 * diam ^ 2'] },
  'online/ogd-fixed-step': { 'steeper losses': ['‖ ≤ G', '‖ ≤ 100 * G'] },
  'operators/krasnoselskii-mann': { 'half the bound': ['≤ 2 * D * sqrt', '≤ D * sqrt'] },
  'stability/expansivity': { 'half the expansion': ['(1 + eta * L) ^ k', '(1 + eta * L / 2) ^ k'] },
  'stability/gd-convex': { 'half the bound': ['2 * G * eta', 'G * eta'] },
  'stability/sgd-convex-uniform': {
    'half the bound': ['2 * G / (n : R)', 'G / (n : R)'],
    'longer steps': ['eta k ≤ 2 / L', 'eta k ≤ 3 / L'],
  },
};

const TIMEOUT = 1_200_000;

function exported(id: string): string {
  const theorem = library.theorems[id];
  for (const [index, { proof }] of theorem.claims.entries()) {
    const text = proof && exportClaim(id, theorem, index).text;
    if (text) return text;
  }
  throw new Error(`no claim of ${id} is exported`);
}

const answer = (text: string) => checkWithLean(leanFile(text));

it.each(Object.entries(VARIANTS))('the exported statement of %s has the parts that are changed', (id, changes) => {
  const text = exported(id);
  const statement = text.slice(text.indexOf('theorem «')).split(':= by')[0];
  for (const [from] of Object.values(changes)) expect(statement).toContain(from);
});

describe.skipIf('why' in findLean())('Lean', { timeout: TIMEOUT }, () => {
  beforeAll(() => expect(compilePrelude()).toHaveProperty('folder'), TIMEOUT);

  describe.each(Object.entries(VARIANTS))('on %s', (id, changes) => {
    it('accepts the unchanged file', () => expect(answer(exported(id)).status).toBe('checked'));

    // The change is also made in the proof, so that the file does not fail only because the two differ.
    it.each(Object.entries(changes))('rejects %s', (_, [from, to]) => {
      expect(answer(exported(id).replaceAll(from, to)).status).toBe('refused');
    });
  });

  it('rejects a proof with a gap', () => {
    const text = exported('gd/convex-last-iterate-exact').replace('exact Has.done (by algebra)', 'sorry');
    expect(answer(text)).toMatchObject({ status: 'refused', why: 'the proof depends on sorryAx' });
  });

  it('accepts a standalone file without the compiled prelude', () => {
    const file = leanFile(exported('gd/convex-last-iterate-exact'), true);
    expect(checkWithLean(file)).toMatchObject({ status: 'checked', leanPath: undefined });
  });

  it.each([
    ['{a : R} (h : 0 < a) : a / a = 1 := by algebra', 'checked'],
    ['{a : R} (h : 0 ≤ a) : a / a = 1 := by algebra', 'refused'],
    ['{a r : R} (h : r ^ 2 = a * a) : r = a := by algebra', 'refused'],
    ['{a : R} : 0 < a ^ 2 := by positivity', 'refused'],
  ])('runs the tactics of the prelude on %s', (claim, status) => {
    const text = `open Boundlab\nvariable {R : Type} [Reals R]\ntheorem example1 ${claim}\n#print axioms example1\n`;
    expect(answer(text).status).toBe(status);
  });
});
