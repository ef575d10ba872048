/**
 * The page on which the reader draws a learning-rate schedule and sees its exact worst case.
 *
 * The `price` of a schedule is its worst-case gap at the last iterate, divided by that of linear decay, which is
 * optimal. Its `knots` are the evenly spaced control points that the reader drags.
 */

import { useMemo, useRef, useState } from 'preact/hooks';
import { learningRates, learningRatesFromLog, SHAPES, scheduleCurve } from '../../../api/scheduleCurve.js';
import type { ReportData } from '../../data/data.js';
import { CopyButton } from '../CopyButton.js';
import { saveFile, svgText } from '../copy.js';
import { numberText } from '../figure/scale.js';
import { hashOf, linkHere, type Query, remember } from '../route.js';
import { Slider } from '../Slider.js';
import { Editor } from './Editor.js';
import { FEWEST_STEPS, Lengths, MOST_STEPS, type RunLengths } from './Lengths.js';
import { KNOTS, knotsOf, ratesThrough, resampled } from './rates.js';
import { Stopped } from './Stopped.js';

const THEOREM = 'schedule/any-schedule-last-iterate-exact';
const PRESETS = ['linear', 'cosine', 'wsd', 'constant'];
const DEFAULT_PRESET = 'wsd';
const NAMES: Readonly<Record<string, string>> = {
  linear: 'linear decay',
  cosine: 'cosine',
  wsd: 'warmup, stable, decay',
  constant: 'constant',
};
/** A price below this counts as optimal. */
const OPTIMAL_PRICE = 1 + 5e-4;

const DEFAULT_STEPS = 100;

/** Only the warmup-stable-decay preset has a warmup by default. */
const defaultLengths = (name: string, steps: number): RunLengths => ({
  steps,
  warmup: name === 'wsd' ? 0.1 : 0,
  cooldown: 0.2,
});

function preset(name: string, lengths: RunLengths): Omit<Schedule, 'height'> {
  const rates = Array.from(learningRates(name, lengths.steps, lengths));
  return { name, lengths, rates, knots: knotsOf(rates) };
}

interface Schedule {
  /** The name of a preset, or 'own'. */
  readonly name: string;
  readonly lengths: RunLengths;
  readonly rates: readonly number[];
  readonly knots: readonly number[];
  /** The base-2 logarithm of the peak learning rate divided by the best one for this shape. */
  readonly height: number;
}

interface Props {
  readonly data: ReportData;
  readonly query: Query;
}

export function SchedulePage({ data: { theorems }, query }: Props) {
  const [schedule, setSchedule] = useState(() => scheduleFromQuery(query));
  const [error, setError] = useState('');
  const draw = (some: Partial<Schedule>): void => {
    const next = { ...schedule, ...some };
    setSchedule(next);
    remember('schedules', '', queryOf(next));
  };
  const figures = useRef<HTMLDivElement>(null);
  const { name, lengths, rates, knots, height } = schedule;
  const { steps } = lengths;
  const presets = useMemo(
    () => PRESETS.map((one) => scheduleCurve(preset(one, defaultLengths(one, steps)).rates, 1)!),
    [steps],
  );
  const [best] = presets;
  const ranking = presets.map(({ price }, i) => ({ name: NAMES[PRESETS[i]], price }));
  const resize = (some: Partial<RunLengths>): void => {
    const next = { ...lengths, ...some };
    draw(name === 'own' ? { lengths: next, rates: ratesThrough(knots, next.steps) } : preset(name, next));
  };
  const own = useMemo(() => scheduleCurve(rates, 2 ** height), [rates, height]);
  const isPreset = PRESETS.includes(name) && height === 0 && changedIn(schedule).length === 0;
  const all = [
    ...ranking.map((entry) => ({ ...entry, isYours: isPreset && entry.name === NAMES[name] })),
    ...(own && !isPreset ? [{ name: 'yours', price: own.price, isYours: true }] : []),
  ].sort((a, b) => a.price - b.price);
  const load = async (file: File | undefined): Promise<void> => {
    if (!file) return;
    try {
      const shape = resampled(learningRatesFromLog(await file.text(), file.name), steps);
      setError('');
      draw({ name: 'own', rates: shape, knots: knotsOf(shape), height: 0 });
    } catch (error) {
      setError((error as Error).message);
    }
  };
  return (
    <main id="main">
      <div class="title two">
        <h1>Draw a schedule</h1>
        <p class="lead">
          Drag the points. You see <strong>how bad training can end</strong> with this learning rate: the exact worst
          case over all convex losses with bounded gradients.
        </p>
      </div>
      <section class="lab" aria-label="Schedule">
        <div ref={figures}>
          <fieldset class="chips">
            <legend class="sr">Start from</legend>
            {[...PRESETS, 'own'].map((one) => (
              <label key={one}>
                <input
                  type="radio"
                  name="preset"
                  checked={one === name}
                  onChange={() =>
                    draw(
                      one === 'own'
                        ? { name: 'own', rates: ratesThrough(knots, steps) }
                        : preset(one, defaultLengths(one, steps)),
                    )
                  }
                />
                <span>{NAMES[one] ?? 'your own'}</span>
              </label>
            ))}
          </fieldset>
          <Lengths lengths={lengths} name={name} set={resize} />
          <Editor
            rates={rates}
            knots={knots}
            set={(knot, value) => {
              const next = knots.map((old, i) => (i === knot ? value : old));
              draw({ name: 'own', knots: next, rates: ratesThrough(next, steps) });
            }}
          />
          <Stopped own={own} best={best} summary={own ? meaning(own.price) : 'No learning rate'} />
        </div>
        <aside>
          <div class={own && own.price > 2 ? 'price broken' : 'price'} role="status">
            <b>{own ? priceText(own.price) : '–'}</b>
            <p>{own ? meaning(own.price) : 'All learning rates are zero, so the iterate does not move.'}</p>
          </div>
          <ol class="league">
            {all.map((entry) => (
              <li key={entry.name} class={entry.isYours ? 'you' : ''}>
                <span>{entry.name}</span>
                <span>{priceText(entry.price)}</span>
                <i style={{ width: `${Math.min(100, Math.sqrt(Math.max(0, entry.price - 1)) * 100)}%` }} />
              </li>
            ))}
          </ol>
          <Slider
            label="Learning rate"
            value={height}
            min={-2}
            max={2}
            step={0.05}
            valueLabel={height === 0 ? 'the best one' : `${numberText(2 ** height, 2)} × the best`}
            ariaValue={height === 0 ? 'the best one for this shape' : `${numberText(2 ** height, 2)} times the best`}
            set={(value) => draw({ height: Math.abs(value) < 0.03 ? 0 : value })}
          />
          <div class="marks" aria-hidden="true">
            <span>¼</span>
            <span>best for this shape</span>
            <span>4×</span>
          </div>
          <div class="tools">
            <CopyButton isMain text={() => torchText(schedule)}>
              Copy as PyTorch
            </CopyButton>
            <CopyButton text={linkHere}>Copy link</CopyButton>
            <button type="button" onClick={() => saveFile('schedule.svg', svgText(figures.current!), 'image/svg+xml')}>
              Save as SVG
            </button>
            <button
              type="button"
              onClick={() =>
                draw({ ...preset(DEFAULT_PRESET, defaultLengths(DEFAULT_PRESET, DEFAULT_STEPS)), height: 0 })
              }
            >
              Start again
            </button>
            <label class="button">
              From a training log
              <input type="file" class="sr" onChange={({ currentTarget }) => void load(currentTarget.files?.[0])} />
            </label>
          </div>
          {error && <p role="alert">{error}</p>}
        </aside>
      </section>
      <section class="why" aria-label="What this means">
        <div>
          <h2>What the number says</h2>
          <p>
            Take the convex loss that is worst for your schedule. After {steps.toLocaleString('en')} steps the last
            iterate is this much further above the minimum than with linear decay, which is the best there is.
          </p>
        </div>
        <div>
          <h2>Why it drops at the end</h2>
          <p>
            A high rate covers ground but keeps the iterate bouncing. Lowering it at the end lets the iterate settle.
            The lower curve shows what you could be sure of if you stopped at each step.
          </p>
        </div>
        <div>
          <h2>Where it does not apply</h2>
          <p>
            Networks are not convex, though their measured losses often look like these curves. On smooth losses without
            noise decay only costs.{' '}
            {theorems.some(({ id }) => id === THEOREM) && (
              <a href={hashOf('theorem', THEOREM)}>The theorem behind it</a>
            )}
          </p>
        </div>
      </section>
    </main>
  );
}

function scheduleFromQuery(query: Query): Schedule {
  const within = (text: string | undefined, fallback: number, low: number, high: number): number =>
    text && Number.isFinite(Number(text)) ? Math.max(low, Math.min(high, Number(text))) : fallback;
  const height = within(query.lr, 0, -2, 2);
  const steps = Math.round(within(query.steps, DEFAULT_STEPS, FEWEST_STEPS, MOST_STEPS));
  const knots = (query.y ?? '').split('.').map((text) => Number(text) / 100);
  if (knots.length === KNOTS && knots.every((value) => value >= 0 && value <= 1))
    return { name: 'own', lengths: defaultLengths('own', steps), knots, rates: ratesThrough(knots, steps), height };
  const name = PRESETS.includes(query.p) ? query.p : DEFAULT_PRESET;
  const defaults = defaultLengths(name, steps);
  const warmup = within(query.warmup, defaults.warmup, 0, 1 - 1 / steps);
  const cooldown = within(query.cooldown, defaults.cooldown, 1 / steps, 1);
  return { ...preset(name, { steps, warmup, cooldown }), height };
}

/** Returns the phases of a preset whose lengths differ from the default. */
const changedIn = ({ name, lengths }: Schedule) =>
  (['warmup', 'cooldown'] as const).filter((part) => lengths[part] !== defaultLengths(name, lengths.steps)[part]);

function queryOf(schedule: Schedule): Query {
  const { name, lengths, knots, height } = schedule;
  const shape: Query =
    name === 'own'
      ? { y: knots.map((value) => Math.round(value * 100)).join('.') }
      : { p: name, ...Object.fromEntries(changedIn(schedule).map((part) => [part, String(lengths[part])])) };
  return {
    ...shape,
    ...(lengths.steps !== DEFAULT_STEPS && { steps: String(lengths.steps) }),
    ...(height !== 0 && { lr: numberText(height).replace('−', '-') }),
  };
}

function priceText(price: number): string {
  if (price < OPTIMAL_PRICE) return 'the best';
  const more = (price - 1) * 100;
  if (price >= 5) return `${numberText(price, 2)}×`;
  return `+${more < 10 ? more.toFixed(1) : Math.round(more)} %`;
}

function meaning(price: number): string {
  if (price < OPTIMAL_PRICE)
    return 'No schedule has a better guarantee. This is linear decay with its best learning rate.';
  const steps = price ** 2;
  const more =
    steps < 2 ? `${Math.round((steps - 1) * 100)} % more steps` : `${numberText(steps, 2)} times as many steps`;
  return `above the worst case of linear decay. About ${more} for the same guarantee.`;
}

function torchText({ name, lengths, knots }: Schedule): string {
  const fraction =
    name === 'own'
      ? `points = [${knots.map((value) => Number(value.toFixed(2))).join(', ')}]  # fraction of the peak, evenly spaced over the run

def factor(k, T=${lengths.steps}):
    t = min(k / T, 1) * (len(points) - 1)
    i = min(int(t), len(points) - 2)
    return points[i] + (points[i + 1] - points[i]) * (t - i)`
      : `from math import cos, pi

def factor(k, T=${lengths.steps}):  # fraction of the peak at step k of T
    return ${SHAPES[name].formula(lengths)}`;
  return `# ${linkHere()}
${fraction}

scheduler = torch.optim.lr_scheduler.LambdaLR(optimizer, factor)  # the optimizer's lr is the peak
`;
}
