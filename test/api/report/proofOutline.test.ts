import { describe, expect, it } from 'vitest';
import { mathml } from '../../../src/api/report/mathml.js';
import { outlineFor, whyEntry } from '../../../src/api/report/proofOutline.js';
import { theorem } from '../../../src/library/theorem/theorem.js';
import { library } from '../../support/library.js';

const first = (id: string) => [library.theorems[id], library.theorems[id].claims[0]] as const;

describe('outlineFor', () => {
  it('takes potential, step, start and end from a proof, each with what it needs', () => {
    const { lines } = outlineFor(...first('gd/convex-last-iterate-exact'))!;
    expect(lines.map(({ latex, needs }) => [latex.slice(0, 32), needs])).toEqual([
      ['V_k = L\\|x_k - x^\\star\\|^2 + 2 h', []],
      ['V_{k+1} \\le V_{k}', ['convex', 'smooth']],
      ['V_{0} \\le L\\|x_{0} - x^\\star\\|^2', []],
      ['2 (2 k h + 1)(f(x_{k}) - f^\\star', ['convex', 'smooth']],
    ]);
  });

  it('needs no potential where that is what is measured, and names the case that it shows', () => {
    const { lines, closing } = outlineFor(...first('gd/strongly-convex-distance'))!;
    expect(lines).toHaveLength(2);
    expect(lines[1].latex).toBe('\\|x_{k+1} - x^\\star\\|^2 \\le (1 - \\eta \\mu)^{2}\\|x_{k} - x^\\star\\|^2');
    expect(closing).toContain('the case $\\eta \\in (0,\\, \\frac{2}{\\mu + L}]$');
    expect(outlineFor(...first('sync/minibatch-sgd-nonconvex'))!.closing).toContain('the case $M = 1,\\; b = 1$');
  });

  it('has nothing of a theorem without a proof or lines of its own', () => {
    expect(outlineFor(...first('gd/silver-stepsizes-convex'))).toBeUndefined();
  });
});

describe('whyEntry', () => {
  it('knows of each line the counterexamples that do without what it needs', () => {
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
  it('has a word as one name, which a screen reader does not spell', () => {
    expect(mathml('\\mathrm{noise} + x')).toContain('<mi>noise</mi>');
  });
});
