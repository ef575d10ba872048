/** Tests the text of exported Lean files, without running Lean. */
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { checkWithLean } from '../../../../src/api/node/lean.ts';
import { UnsupportedError } from '../../../../src/common/errors.ts';
import { leanFile, theoremText } from '../../../../src/engines/proofs/lean/file.ts';
import { leanDigest } from '../../../../src/engines/proofs/lean/records.ts';
import { theorem as define } from '../../../../src/model/reader/theorem.ts';
import { library } from '../../../support/library.ts';

const ID = 'gd/convex-last-iterate-exact';

function text(name = ID, id = ID, claim = 0): string {
  const theorem = library.theorems[id];
  return theoremText(name, theorem, claim, theorem.claims[claim].proof!);
}

function documentedStatements(): string[] {
  const pages = ['docs/reference/proofs.md', 'test/docs/moreExamples.md'].map((path) => readFileSync(path, 'utf8'));
  return [...pages.join('').matchAll(/```lean\n([^`]*)```/g)].map(([, statement]) => statement);
}

afterEach(() => void vi.unstubAllEnvs());

describe('the export to Lean', () => {
  it('writes the statement that the documentation shows', () => {
    const [documented] = documentedStatements();
    expect(documented).toContain(': f (x k) - f x_star ≤ L * D ^ 2 / (4 * (k : R) * h + 2) := by');
    expect(text()).toContain(documented);
  });

  it('writes the stability theorem that the documentation shows', () => {
    const id = 'stability/sgd-convex-uniform';
    expect(text(id, id, 3)).toContain(documentedStatements()[1]);
  });

  it('adds the lemmas about norms only to a file that uses them', () => {
    expect(text('stability', 'stability/gd-convex', 1)).toContain('theorem norm_add_le');
    expect(leanFile(text(), true)).not.toContain('norm_add_le');
  });

  it('imports the prelude, or contains it in a standalone file', () => {
    expect(leanFile(text())).toMatch(/^import Boundlab\n/);
    expect(leanFile(text(), true)).toContain('class Reals');
    expect(leanFile(text(), true)).not.toContain('import Boundlab');
  });

  it('names the formula that it cannot translate', () => {
    const write = () => text('logarithm', 'sgd/strongly-convex-distance-1-over-t', 4);
    expect(write).toThrow(UnsupportedError);
    expect(write).toThrow('the export does not translate "log(k)"');
  });

  it('does not assume that the point of a lemma is feasible', () => {
    const lemma = define({
      assumes: ['convex', 'smooth(L)', 'constrained'],
      claim: 'f(y) <= f(x) + <∇f(x), y - x> + L/2*|y - x|^2',
      proof: { conclusion: { 'descent(x, y)': '1' } },
    });
    const written = theoremText('lemma', lemma, 0, lemma.claims[0].proof!);
    expect(written).toContain('solution_feasible');
    expect(written).not.toContain('start_feasible');
    expect(text('method', 'composite/projected-gradient')).toContain('start_feasible');
  });

  it('has a digest that depends on the statement but not on the name or the comments', () => {
    expect(leanDigest(`/- A comment. -/\n${text('gd/renamed')}`)).toBe(leanDigest(text()));
    expect(leanDigest(text().replace('h ≤ 1', 'h ≤ 2'))).not.toBe(leanDigest(text()));
  });

  it('is not checked if Lean is missing', () => {
    vi.stubEnv('BOUNDLAB_LEAN', 'no-such-program');
    expect(checkWithLean(leanFile(text()))).toEqual({
      status: 'not checked',
      why: 'no-such-program does not respond like Lean',
    });
  });
});
