import { describe, expect, it } from 'vitest';
import { changesOf } from '../../../src/diagnostics/optimizers/changes.js';
import { examineRecording } from '../../../src/diagnostics/optimizers/examine.js';
import { type ObservedRun, ROUNDING, reproduces } from '../../../src/diagnostics/optimizers/firstMismatch.js';
import { FORMATS, roundedTo } from '../../../src/diagnostics/optimizers/floatPrecision.js';
import { withGradientTransforms } from '../../../src/diagnostics/optimizers/gradientTransforms.js';
import { identify } from '../../../src/diagnostics/optimizers/identify.js';
import { type OpenRun, type OptimizerRule, openRun } from '../../../src/diagnostics/optimizers/openRun.js';
import { OPTIMIZERS } from '../../../src/diagnostics/optimizers/optimizers.js';
import { PROBES } from '../../../src/diagnostics/optimizers/probes.js';
import { paperOf } from '../../../src/diagnostics/optimizers/referenceUpdateRules.js';
import { precisionDefects } from '../../../src/diagnostics/optimizers/robustnessChecks.js';
import { lineText, parseLines, shortText } from '../../../src/diagnostics/optimizers/ruleLines.js';
import { singleEditVariants } from '../../../src/diagnostics/optimizers/singleEdits.js';
import { seededStreams } from '../../../src/numerics/random.js';
import { method } from '../../../src/simulation/defineMethod.js';
import { everyNth } from '../../support/nightly.js';
import { engineRun } from './engineRun.js';

const all = Object.entries(OPTIMIZERS).map(([id, optimizer]) => ({ id, optimizer, text: paperOf(id) }));
const seenOf = (text: OptimizerRule, runs: readonly OpenRun[] = PROBES): readonly ObservedRun[] =>
  runs.map((run) => ({ run, weights: openRun(text, run) }));

/** These gradients differ from those that identify an optimizer. */
const stream = seededStreams('test').of('gradients');
const OTHERS: readonly OpenRun[] = [0.01, 1, 100].map((size) => ({
  start: [stream.normal(), stream.normal()],
  gradients: Array.from({ length: 60 }, () => [size * stream.normal(), stream.normal()]),
}));

describe('a reference optimizer', () => {
  it.each(all)('$id goes the way that the engine makes of its lines', ({ id, text }) => {
    const made = method({ title: id, steps: text.lines.map(lineText) });
    for (const run of PROBES.slice(0, 5)) {
      const seen = { run, weights: engineRun(made, text.settings, run) };
      expect(reproduces(text, [seen], ROUNDING)).toBe(true);
    }
  });

  it.each(all.flatMap(({ id, optimizer, text }) => (optimizer.also ?? []).map((also) => ({ id, also, text }))))(
    '$id goes the way of $also.method.title',
    ({ also: { method, names, at }, text }) => {
      const settings = Object.fromEntries(Object.entries(names).map(([own, name]) => [own, text.settings[name]]));
      const [run] = OTHERS;
      expect(reproduces(text, [{ run, weights: engineRun(method, settings, run, at) }], ROUNDING)).toBe(true);
    },
  );

  it.each(all)('$id is recognized by its steps', ({ id, text }) => {
    const found = identify(seenOf(text), { lr: text.settings.lr });
    expect(found).toMatchObject({ id, paper: { settings: text.settings } });
    expect(found.changed).toBeUndefined();
  });

  it.each(everyNth(4, all))(
    '$id is distinguished from every single edit of its rule that changes the iterates',
    ({ text }) => {
      const [seen, others] = [seenOf(text), seenOf(text, OTHERS)];
      const next = [...singleEditVariants(text)];
      const alike = next.filter((one) => reproduces(one, seen, ROUNDING));
      const missed = alike.filter((one) => !reproduces(one, others, ROUNDING));
      expect(next.length).toBeGreaterThan(40);
      expect(missed.map((one) => [one.settings, ...one.lines.map(lineText)])).toEqual([]);
    },
  );
});

describe('a training step', () => {
  const ways: readonly { readonly settings: OptimizerRule['settings']; readonly says: string }[] = [
    { settings: { batches: 3 }, says: 'batches*g(x)' },
    { settings: { limit: 0.3 }, says: 'g(x)*min(1, limit/(|g(x)| + 0.000001))' },
    { settings: { limit: 0.3 }, says: 'g(x)*min(1, limit/(|65536*g(x)| + 0.000001))' },
    { settings: {}, says: 'bfloat16(g(x))' },
    { settings: {}, says: 'sum_{j=0}^{k} g(x_j)' },
  ];

  it.each(ways)('is identified by its treatment of gradients: $says', ({ says, settings }) => {
    const usual = paperOf('heavy-ball', { lr: 0.03 });
    const way = withGradientTransforms(usual).find(({ gradient }) => shortText(gradient!) === says)!;
    const seen = seenOf({ ...way, settings: { ...way.settings, ...settings } });
    const { id, paper, changed } = identify(seen, { lr: 0.03 }, 'heavy-ball');
    expect(id).toBe('heavy-ball');
    expect(changed!.settings).toEqual({ ...usual.settings, ...settings });
    expect(changesOf(paper!, changed!)).toEqual([{ paper: 'g(x)', implementation: says, cause: expect.any(String) }]);
  });

  const schedule = Array.from({ length: 400 }, (_, k) => 0.01 * Math.min(k / 20, (400 - k) / 380));

  it.each<[string | undefined, (k: number) => number]>([
    [undefined, (k) => schedule[k]],
    ['lr = schedule(k + 1)', (k) => schedule[k + 1] ?? 0],
    ['lr = schedule(max(k - 1, 0))', (k) => schedule[k - 1] ?? 0],
    ['lr = schedule(2*k)', (k) => schedule[2 * k] ?? 0],
    ['lr = schedule(4*k + 3)', (k) => schedule[4 * k + 3] ?? 0],
    ['lr = schedule(floor(k/3))', (k) => schedule[Math.floor(k / 3)]],
    ['lr = 8*schedule(k)', (k) => 8 * schedule[k]],
    ['lr = lr_k', (k) => 0.01 / (k + 1)],
  ])('is identified by how it advances its schedule: %s', (here, rate) => {
    const text = { ...paperOf('adamw', { beta2: 0.95, decay: 0.1 }), rates: () => schedule.map((_, k) => rate(k)) };
    const verdict = examineRecording({
      schema: 'boundlab/recording@1',
      optimizer: 'loop',
      as: 'adamw',
      settings: { lr: 0.01 },
      schedule,
      weights: seenOf(text).map(({ weights }) => weights),
      diagnostics: [],
    });
    expect(verdict).toMatchObject({ verdict: here ? 'differs' : 'same', settings: { beta2: 0.95, decay: 0.1 } });
    expect(verdict.changes.map((change) => change.implementation)).toEqual(here ? [here] : []);
  });

  it('gets no schedule if a line of its optimizer explains the steps', () => {
    const paper = paperOf('adam');
    const lines = paper.lines.map((line) => lineText(line).replace('beta1^(k + 1)', 'beta1^(k + 2)'));
    const late = { ...paper, lines: parseLines(lines, 'late') };
    const { changed } = identify(seenOf(late), { lr: 0.001 }, 'adam');
    expect(changed?.rates).toBeUndefined();
    expect(lineText(changed!.lines[2])).toMatch(/k \+ (2|1 \+ 1)/);
  });

  it('in half precision gets a report of the lost updates', () => {
    const weights = [Math.PI, -Math.E].map((x) => roundedTo(FORMATS.bfloat16, x));
    // torch.tensor([math.pi, -math.e]).bfloat16(), PyTorch 2.10
    expect(weights).toEqual([3.140625, -2.71875]);
    expect(precisionDefects(weights)).toEqual([expect.stringContaining('bfloat16, where steps shorter than 1/512')]);
  });
});
