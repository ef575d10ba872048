import { describe, expect, it } from 'vitest';
import { mathml } from '../../../src/common/mathml.ts';
import { theorem } from '../../../src/model/reader/theorem.ts';
import { outlineFor, whyEntry } from '../../../src/web/data/proofOutline.ts';
import { library } from '../../support/library.ts';

const first = (id: string) => [library.theorems[id], library.theorems[id].claims[0]] as const;

describe('outlineFor', () => {
  it('takes the inequalities and the invariant from a proof, with their assumptions', () => {
    const { lines } = outlineFor(...first('gd/convex-last-iterate-exact'))!;
    expect(lines.map(({ latex, needs }) => [latex.slice(0, 24), needs])).toEqual([
      ['f(y) \\ge f(x) + \\langle ', ['smooth', 'convex']],
      ['L \\|x_k - x^\\star\\|^{2} ', []],
    ]);
  });

  it('shows the first of several cases, and says so', () => {
    const { lines, closing } = outlineFor(...first('gd/strongly-convex-distance'))!;
    expect(lines[1].latex).toBe('\\|x_k - x^\\star\\|^{2} \\le (1 - \\eta \\mu)^{2 k} D^{2}');
    expect(closing).toContain('the first of 2 cases');
  });

  it('is empty for a theorem without a proof or a sketch', () => {
    expect(outlineFor(...first('gd/silver-stepsizes-convex'))).toBeUndefined();
  });
});

describe('whyEntry', () => {
  it('links each line to the ablations of its assumptions', () => {
    const [noisy, claim] = first('sgd/pl-constant-step');
    const failing = whyEntry(noisy, claim)!.lines.map(({ fails }) => fails.map((i) => noisy.ablations[i].drops));
    expect(failing).toEqual([['smooth'], ['smooth'], ['pl'], []]);
  });
});

describe('proofSketch', () => {
  const line = { statement: 'f(x+) <= f(x)', reason: 'short steps' };
  it.each([
    [Array(5).fill(line), /proofSketch: expected 4 lines at most, got 5/],
    [[{ ...line, statement: 'f(x+) <=' }], /proofSketch: expected/],
    [[{ ...line, uses: ['smoth'] }], /to name only the assumptions: smooth, minimizer.*Did you mean "smooth"/],
    [[{ statement: line.statement }], /reason/],
  ])('refuses %j', (proofSketch, message) => {
    const text = { assumes: ['smooth(L)', 'minimizer'], method: 'x+ = x - 1/L*∇f(x)', claim: 'gap <= Delta' } as const;
    expect(() => theorem({ ...text, proofSketch })).toThrow(message);
  });
});

describe('mathml', () => {
  it('keeps a word in one element, so that a screen reader does not spell it', () => {
    expect(mathml('\\mathrm{noise} + x')).toContain('<mi>noise</mi>');
  });
});
