import { describe, expect, it } from 'vitest';
import { areasOf } from '../../src/api/catalog/areas.ts';
import type { Verdict } from '../../src/engines/testing/verdict/verdict.ts';
import { parseFormula } from '../../src/language/check/formula.ts';
import { conjuncts } from '../../src/language/ir/traverse.ts';
import { formulaText } from '../../src/language/print/formula.ts';
import { prose } from '../../src/output/statement/prose.ts';
import { reportData, theoremEntries } from '../../src/web/data/assemble.ts';
import { firstClaim, inlineMath } from '../../src/web/data/data.ts';
import { restoreParts, shareParts } from '../../src/web/data/sharedParts.ts';
import { jsonText, reportHtml, scriptText } from '../../src/web/html.ts';
import { unpackRecords } from '../../src/web/packing.ts';
import { typesetProof } from '../../src/web/session/proof.ts';
import { check } from '../support/checkByTests.ts';
import { library } from '../support/library.ts';
import { oneIn } from '../support/tiers.ts';
import { answer, expectWithin } from './session/opened.ts';

const judged = [
  'gd/convex-last-iterate-exact',
  'momentum/heavy-ball-counterexample',
  'sgd/strongly-convex-additive-noise',
  'compression/qsgd-variance',
];
const verdicts = new Map(judged.map((id): [string, Verdict] => [id, check(id, library.theorems[id], library)]));
const ids = Object.keys(library.theorems);
const input = { version: '0', seed: 1, level: 'default', library, verdicts };
const whole = reportData({ ...input, ids });
/**
 * The run of Epoch-GD cannot be lengthened, since its epochs double. The three claims of AL-DSGD share a long
 * derivation.
 */
const named = [...judged, 'gd/pl-linear', 'sgd/epoch-gd-step-decay', 'decentralized/al-dsgd'];
const entries = theoremEntries({ ...input, ids: [...new Set([...named, ...oneIn(5, ids)])] });
const entryOf = (id: string) => entries.find((theorem) => theorem.id === id)!;
const openingOf = (id: string) => answer(id, { claim: firstClaim(entryOf(id).claims), isBrief: true });
const bytes = (value: unknown): number => Buffer.byteLength(JSON.stringify(value));

describe('reportData', () => {
  it('lists every theorem with its summary, its bound as MathML, and its area', () => {
    expect(whole.theorems.map(({ id }) => id).toSorted()).toEqual(ids.toSorted());
    for (const { claims, area, title } of whole.theorems) {
      expect(inlineMath(claims[0]), title).toMatch(/^<math.*<\/math>$/s);
      expect(whole.areas.map(({ key }) => key)).toContain(area);
    }
  });

  it('marks its grid and its curves as stored, and warns of theorems without a verdict', () => {
    expect(whole.survey!.summary).toMatch(/^Stored/);
    expect(whole.survey!.warning).toContain('did not finish');
    const figures = [...whole.rates, ...Object.values(whole.rows).flatMap(({ experiments }) => experiments)];
    expect(figures.filter(({ isStored }) => !isStored)).toEqual([]);
  });

  it('survives JSON', () => {
    const there = JSON.parse(JSON.stringify(whole));
    expect(JSON.stringify(there)).toBe(JSON.stringify(whole));
  });

  it('needs at most 2 kB per theorem for the list, so that the first page loads at once', () => {
    expect(bytes(whole.theorems) / ids.length).toBeLessThan(2000);
    expect(bytes(whole.front)).toBeLessThan(80_000);
  });

  it('has a step size for each zone of the first page, and breaks the bound in the last one only', () => {
    const { frames } = whole.front!;
    expect([...new Set(frames.map(({ zone }) => zone))]).toEqual(['proved', 'still true', 'broken']);
    for (const { gaps, bounds, zone, h } of frames)
      expect(
        gaps.some((gap, k) => gap > bounds[k] * (1 + 1e-5)),
        String(h),
      ).toBe(zone === 'broken');
  });
});

describe('theoremEntries', () => {
  it('opens every theorem within its hypotheses, with at most 8 controls and an axis in words', () => {
    for (const { id } of entries) {
      const opening = openingOf(id);
      expectWithin(opening);
      expect(opening.axis, id).toMatch(/\w{4,}.* /);
    }
  }, 600_000);

  it('states no part of the method as a hypothesis, and calls no quadratic a kink', () => {
    const ids = ['sgd/bottou-curtis-nocedal-decaying', 'momentum/nesterov-convex'];
    expect(JSON.stringify(theoremEntries({ ...input, ids }))).not.toMatch(/given the decay|f with a kink/);
  });

  it('stores any theorem in at most 80 kB', () => {
    expect(Math.max(...entries.map(shareParts).map(bytes))).toBeLessThan(80_000);
  });

  it('restores every stored theorem', () => {
    for (const entry of entries)
      expect(restoreParts(JSON.parse(JSON.stringify(shareParts(entry)))), entry.id).toEqual(
        JSON.parse(JSON.stringify(entry)),
      );
  });

  it('shows a theorem without a verdict as not checked, and a known false claim with its counterexample', () => {
    expect(entryOf('gd/pl-linear')).toMatchObject({ state: 'not checked', verdict: undefined });
    const { state, refutation, commands } = entryOf('momentum/heavy-ball-counterexample');
    expect(state).toBe('refuted');
    expect(Number(refutation!.measured)).toBeGreaterThan(Number(refutation!.bound));
    expect(commands[0]).toMatch(/^boundlab replay momentum\/heavy-ball-counterexample /);
    // The page opens on the true claim.
    const opening = openingOf('momentum/heavy-ball-counterexample');
    expect(opening).toMatchObject({ claim: 0, reading: { worst: expect.anything() } });
    expect(opening.reading.violated).toBeUndefined();
  });

  it('opens a claim where its bound is attained', () => {
    const opening = openingOf('gd/convex-last-iterate-exact');
    expect(Math.abs(opening.reading.worst!.ratio - 1)).toBeLessThan(2e-6);
  });

  it('writes a proof as sentences and as LaTeX', () => {
    const { html, latex } = typesetProof(library.theorems['gd/convex-last-iterate-exact'], 0)!;
    expect(html).toContain('nonnegative term by term');
    expect(html).not.toMatch(/\\/);
    expect(latex).toMatch(/^\\begin\{proposition\}/m);
  });

  it('relates theorems on the same quantity of the same method, both ways', () => {
    for (const { id, related } of entries)
      for (const other of related)
        expect(entryOf(other).related.length === 8 || entryOf(other).related.includes(id)).toBe(true);
  });

  it('is the same for the same input', () => {
    const some = { ...input, ids: judged };
    expect(JSON.stringify(reportData(some))).toBe(JSON.stringify(reportData(some)));
  });
});

describe('reportHtml', () => {
  const html = reportHtml(whole, { script: 'render("</script>")', styles: 'body{}', packed: { engine: 'H4sI' } });

  it('makes no network request, and forbids them', () => {
    expect(html).not.toMatch(/\b(?:src|href)\s*=\s*["']?(?:https?:)?\/\//i);
    expect(html).not.toMatch(/@import|url\(\s*["']?https?:/i);
    expect(html).toContain("default-src 'none'");
  });

  it('embeds the data of the first screen without loss', () => {
    const [, first] = /<script type="application\/json" id="first">(.*?)<\/script>/s.exec(html)!;
    const { version, seed, level, front, survey } = whole;
    expect(JSON.parse(first, unpackRecords)).toEqual(
      JSON.parse(JSON.stringify({ version, seed, level, front, survey })),
    );
  });

  it('has what the first screen needs before all else', () => {
    const testCases = ['id="first"', 'render("', '<noscript>', 'id="engine"'].map((part) => html.indexOf(part));
    expect(testCases).toEqual(testCases.toSorted((a, b) => a - b));
    expect(testCases[0]).toBeGreaterThan(0);
  });

  it('closes every script element exactly once', () => {
    expect(html.match(/<script/g)!.length).toBe(html.match(/<\/script/g)!.length);
  });
});

describe('jsonText', () => {
  it.each(['</script>', '</SCRIPT >', '<!-- <script>', 'a < b </p>'])('keeps %s from ending the element', (text) => {
    const written = jsonText({ text });
    expect(written).not.toMatch(/<(?:\/script|script|!--)/i);
    expect(JSON.parse(written)).toEqual({ text });
  });
});

describe('scriptText', () => {
  it('changes no string of a program', () => {
    const text = scriptText('return "</script><!--" + `</Script>` + /<\\/script/.source');
    expect(text).not.toMatch(/<(?:\/script|!--)/i);
    expect(new Function(text)()).toBe('</script><!--</Script><\\/script');
  });
});

describe('areasOf', () => {
  it('assigns an area to every folder of the handbook', () => {
    expect(areasOf(ids).filter(({ part }) => part === 'Other')).toEqual([]);
  });

  it('puts families it does not know last, and names them after themselves', () => {
    expect(areasOf(['my-own/bound', 'gd/x', 'alone'])).toEqual([
      { key: 'gd', title: 'Gradient descent', part: 'Deterministic methods' },
      { key: '', title: 'Your own', part: 'Other' },
      { key: 'my-own', title: 'My own', part: 'Other' },
    ]);
  });
});

describe('prose', () => {
  it.each([
    ['f(y) >= f(x) + <g, y - x> for eta <= 2/L', 'f(y) ≥ f(x) + ⟨g, y − x⟩ for η ≤ 2/L'],
    ['E||g_k||^2 <= sigma2', 'E‖gₖ‖² ≤ σ²'],
    ['||grad f(x)||, x_k -> x*', '‖∇f(x)‖, xₖ → x*'],
    ['sqrt(1 - beta2), sqrt(d)', '√(1 − β₂), √d'],
    ['a beta version, convex-last-iterate', 'a β version, convex-last-iterate'],
    ['bound 0.123456789012', 'bound 0.123457'],
    ['<u, v> if a < 1, and 0 if a > 1', '⟨u, v⟩ if a < 1, and 0 if a > 1'],
  ])('writes %s as %s', (text, printed) => expect(prose(text)).toBe(printed));
});

describe('conditions', () => {
  it.each([
    ['k >= 1 and h < 1', ['k >= 1', 'h < 1']],
    ['max(a, b) > 0 and (a and b)', ['max(a, b) > 0', 'a', 'b']],
    ['a or b and c', ['a or b and c']],
    ['brand > 1', ['brand > 1']],
  ])('takes %s apart', (formula, parts) =>
    expect(conjuncts(parseFormula(formula)).map((conjunct) => formulaText(conjunct))).toEqual(parts),
  );
});

it('credits a refutation only to a work other than the one with the false claim', () => {
  const foundBy = (id: string) => whole.theorems.find((theorem) => theorem.id === id)!.foundBy;
  expect(foundBy('adam/regret-as-printed')).toContain('Reddi');
  expect(foundBy('adaptive/sc-adagrad-decaying-damping')).toBeUndefined();
});
