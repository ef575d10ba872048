/**
 * Proposes test cases with numbers that the hypotheses allow and the test ranges leave out.
 *
 * A move multiplies the distance of a number from the finite end of its range, or from 0. It therefore reaches tiny
 * values as well as huge ones.
 */

import type { GeneratorForm, InstanceGenerator } from '../../../model/problems/generators.ts';
import { admissible } from '../../../model/simulation/cases/admissibility.ts';
import { chooseParameters } from '../../../model/simulation/cases/generateTestCase.ts';
import type { NumericRange } from '../../../model/simulation/cases/rangePositions.ts';
import { withHypothesesAsRanges } from '../../../model/simulation/setup/hypotheses.ts';
import type { TestCase } from '../../../model/simulation/setup/testCase.ts';
import type { TheoremUnderTest } from '../../../model/simulation/setup/theoremUnderTest.ts';
import { pow } from '../../../numerics/pow.ts';
import type { Stream } from '../../../numerics/random.ts';

/** An integer parameter may count inner iterations, so the product of all of them is limited. */
const MAX_COUNT = 1024;
/** A distance is rounded to this many digits, so that a counterexample is easy to read. */
const DIGITS = 3;

export interface Proposal {
  readonly testCase: TestCase;
  /** The values of each number or array whose range is unbounded. */
  readonly values: ReadonlyMap<string, readonly number[]>;
}

type Move = (value: number, range: Pick<NumericRange, 'low' | 'high' | 'isInteger'>) => number;

const clamp = (x: number, low: number, high: number): number => Math.min(high, Math.max(low, x));

/**
 * Returns a neighbor whose distances are between 10^-decades and 10^decades, or undefined if it violates a hypothesis.
 */
export function proposeUnbounded(
  underTest: TheoremUnderTest,
  from: TestCase,
  decades: number,
  random: Stream,
): Proposal | undefined {
  const values = new Map<string, number[]>();
  let count = 1;
  const drawFactor = (): number => {
    const radius = random.index(3) === 0 ? decades / 10 : decades;
    return pow(10, radius * (2 * random.uniform() - 1));
  };
  const commonFactor = drawFactor();
  const moveFor = (name: string): Move => {
    // A field stays, moves with the others, moves on its own, or moves entry by entry.
    const factor = [1, commonFactor, commonFactor, drawFactor(), undefined][random.index(5)];
    return (value, { low, high, isInteger }) => {
      if (Number.isFinite(high - low)) return clamp(value, low, high);
      const end = [low, high].find(Number.isFinite) ?? 0;
      const isDownward = end === high || (end !== low && value < 0);
      // An integer must be able to leave the end of its range.
      const scaled = Math.max(Math.abs(value - end), Number(isInteger)) * (factor ?? drawFactor());
      const distance = isInteger
        ? Math.floor(Math.min(scaled, pow(10, decades), Math.max(0, MAX_COUNT / count - 1)))
        : Number(clamp(scaled, pow(10, -decades), pow(10, decades)).toPrecision(DIGITS));
      if (isInteger) count *= distance + 1;
      const moved = isDownward ? end - distance : end + distance;
      values.set(name, [...(values.get(name) ?? []), moved]);
      return moved;
    };
  };

  const { theorem } = underTest;
  const { own, objective } = from.instance;
  const instance = { ...from.instance };
  if (theorem.instance) instance.own = moveFields(theorem.instance, own, moveFor);
  if (theorem.problem && objective)
    instance.objective = { ...objective, instance: moveFields(theorem.problem.instance, objective.instance, moveFor) };

  const wide = withHypothesesAsRanges(underTest);
  const fixed: Record<string, number> = {};
  const choices: Record<string, (range: NumericRange) => number> = {};
  for (const [name, value] of Object.entries(from.parameters))
    if (wide.theorem.parameters[name]?.kind === 'range') choices[name] = (range) => moveFor(name)(value, range);
    else fixed[name] = value;
  const parameters = chooseParameters(wide, instance, choices, fixed);
  const testCase = parameters && { instance, parameters };
  return testCase && admissible(wide, testCase) ? { testCase, values } : undefined;
}

function moveFields(generator: InstanceGenerator<unknown>, data: unknown, moveFor: (name: string) => Move): unknown {
  const form = generator.hypothesis?.().form;
  if (form?.kind !== 'record') return data;
  const fields = Object.entries(data as object);
  return Object.fromEntries(
    fields.map(([name, value]) => [name, moveEntries(form.fields[name].form, value, moveFor(name))]),
  );
}

/** Integers stay, because `largeData.ts` searches them. */
function moveEntries(form: GeneratorForm, value: unknown, move: Move): unknown {
  if (form.kind === 'list') return (value as unknown[]).map((entry) => moveEntries(form.item.form, entry, move));
  if (form.kind !== 'number' || form.isInteger) return value;
  return move(value as number, { low: form.min, high: form.max, isInteger: false });
}
