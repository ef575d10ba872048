/** Runs an observation: an experiment whose own code measures the curves, for example on a trained network. */

import { DefinitionError } from '../../common/errors.ts';
import { evaluate, leavesOf, valueKey } from '../../language/ir/formula.ts';
import { formulaText } from '../../language/print/formula.ts';
import type { ObservationContext } from '../../model/reader/fields/experimentSpec.ts';
import { FLOAT_SLACK } from '../../model/simulation/tolerances.ts';
import { sharedArena } from '../../numerics/arena.ts';
import { type Stream, seededStreams } from '../../numerics/random.ts';
import { type Experiment, NoExperiment } from './experiment/experiment.ts';
import { finitePrefix, MEAN, meanInterval, type Sample, type Statistic, summarize } from './experiment/statistics.ts';
import type { LabeledData } from './problem/classifiers.ts';
import type { Tunings } from './rate/controls.ts';
import { compareWithBound, runUntilDecided } from './rate/excess.ts';
import { testSeparation } from './rate/separation.ts';
import { fitSlope, fittedPoints } from './rate/slopes.ts';
import type { SweepOptions } from './record/sweep.ts';
import { controlOf, finitePoint, labelsOf, type Measurement, NOT_MEASURED, slopeOf } from './result/reproduction.ts';

interface ObservationOptions extends SweepOptions {
  readonly tunings: Tunings;
}

type Curves = Readonly<Record<string, readonly number[]>>;

/** Averages each curve over the runs, and tests the bound if there is one. The images are loaded on demand. */
export function observe(experiment: Experiment, loadData: () => LabeledData, options: ObservationOptions): Measurement {
  let data: LabeledData | undefined;
  const images = (): LabeledData => (data ??= loadData());
  const { method, others, comparison } = runUntilDecided(options, (sampling) =>
    compareCurves(experiment, runCode(experiment, images, { ...options, ...sampling })),
  );
  const runs = method.samples[0].length;
  const controls = others.map(({ name, means }) => {
    const points = finitePrefix(means);
    return { name, runs, points, fitted: fitSlope(experiment, points) };
  });
  const judgment = comparison && testSeparation(experiment, comparison, controls[0]);
  return {
    ...NOT_MEASURED,
    ...labelsOf(experiment),
    ...(judgment ?? { status: 'measured', caveat: 'an observation does not test the theorem' }),
    fitted: slopeOf(experiment, fitSlope(experiment, method.means)),
    boundSlope: slopeOf(experiment, fitSlope(experiment, method.means, 'bound')),
    fittedPoints: fittedPoints(experiment, method.means).length,
    points: method.means.map((point, i) => ({ ...finitePoint(point), ...meanInterval(method.samples[i]) })),
    controls: controls.map((control) => controlOf(experiment, control)),
    setting: data ? [`Data: ${data.title}`] : [],
    runs,
    ...(experiment.spec.note !== undefined && { note: experiment.spec.note }),
  };
}

/** Collects the samples of each curve. The method is compared with the bound, if the code returns one. */
function compareCurves(experiment: Experiment, byRun: readonly Curves[]) {
  const [method, ...others] = curveNames(experiment, byRun).map((name) => {
    const samples = experiment.values.map((x, i) => byRun.map((run) => sampleOf(x, run[name][i], run.bound?.[i])));
    return { name, samples, means: samples.map((runs) => summarize(runs)) };
  });
  if (!byRun[0].bound) return { method, others };
  const { is, quantifier } = experiment.claim;
  if (is !== '<=' && is !== '=')
    throw new DefinitionError({
      where: experiment.where,
      problem: 'the curve "bound" needs a claim with <= or =',
      advice: 'Name such a claim in the field "claim".',
    });
  const statistic: Statistic = quantifier.kind === 'every-run' ? { kind: 'every-run' } : MEAN;
  return { method, others, comparison: compareWithBound(experiment, method.samples, statistic) };
}

function runCode(
  experiment: Experiment,
  loadData: () => LabeledData,
  { seed, runs, report, tunings }: ObservationOptions,
): Curves[] {
  return Array.from({ length: runs }, (_, run) => {
    report(`run ${run + 1}`, run / runs);
    const context: ObservationContext = {
      get data() {
        return loadData();
      },
      random: seededStreams(seed, 'demo', run).of('observation'),
      kernels: sharedArena(),
      bound: (values) => evaluateBound(experiment, values),
      assume(holds, hypothesis) {
        if (!holds) throw new NoExperiment(`a hypothesis does not hold: ${hypothesis}`);
      },
      shared: (name, compute) => sharedValue(seed, run, name, compute),
      retuned: (measure) =>
        Object.fromEntries(Object.entries(tunings).map(([name, tuning]) => [name, measure(tuning)])),
    };
    return sharedArena().during(() => experiment.spec.observe?.(experiment.values, context) ?? {});
  });
}

/** The shared values of the latest seed. */
let latest: { readonly seed: number; readonly values: Map<string, unknown> } | undefined;

/** Computes a value once. It has its own random numbers, so no result depends on which observation asks first. */
function sharedValue<Value>(seed: number, run: number, name: string, compute: (random: Stream) => Value): Value {
  if (latest?.seed !== seed) latest = { seed, values: new Map() };
  const { values } = latest;
  const key = `${run} ${name}`;
  return values.getOrInsertComputed(key, () => compute(seededStreams(seed, 'shared', run).of(name))) as Value;
}

/** Returns the names of the curves other than the bound, with the method first and the ablation second. */
function curveNames({ values, where }: Experiment, byRun: readonly Curves[]): string[] {
  const all = Object.keys(byRun[0]);
  const others = all.filter((name) => !['bound', 'method', 'ablation'].includes(name));
  const method = all.includes('method') ? 'method' : others.shift();
  if (method === undefined || byRun.some((curves) => all.some((name) => curves[name]?.length !== values.length)))
    throw new DefinitionError({
      where,
      problem: `"observe" must return named curves of ${values.length} numbers each`,
      advice: 'Return { method, bound, ablation }, of which the last two are optional.',
    });
  return [method, ...all.filter((name) => name === 'ablation'), ...others];
}

function sampleOf(x: number, value: number, bound = Number.NaN): Sample {
  const excess = value - bound;
  return { x, value, bound, excess, exceeds: Math.abs(excess) > FLOAT_SLACK * Math.abs(bound) };
}

function evaluateBound({ claim, where }: Experiment, values: Readonly<Record<string, number>>): number {
  const keys = new Map(leavesOf(claim.right).map((symbol) => [formulaText(symbol, claim.notation), valueKey(symbol)]));
  const missing = [...keys.keys()].find((name) => !Object.hasOwn(values, name));
  if (missing !== undefined)
    throw new DefinitionError({
      where,
      problem: `bound(...) has no value for "${missing}"`,
      advice: `Give a number for each of: ${[...keys.keys()].map((name) => `"${name}"`).join(', ')}.`,
    });
  return evaluate(claim.right, Object.fromEntries([...keys].map(([name, key]) => [key, values[name]])));
}
