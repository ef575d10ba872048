/**
 * In every cell, a setting changes the run or is refused with a hint, and the result prints the value that was used.
 */

import { describe, expect, it } from 'vitest';
import { nameCell } from '../../../../src/api/experiments/cells.ts';
import type { ExperimentOptions } from '../../../../src/api/experiments/experimentOptions.ts';
import { reproduceTheorem } from '../../../../src/api/experiments/reproduceTheorem.ts';
import type { DataProblemOptions } from '../../../../src/api/problem/problem.ts';
import { listCells } from '../../../../src/api/survey/rows.ts';
import { BoundlabError } from '../../../../src/common/errors.ts';
import { shortValue } from '../../../../src/engines/reproduce/experiment/judgment.ts';
import type { Reproduction } from '../../../../src/engines/reproduce/result/reproduction.ts';
import { Problem } from '../../../../src/index.ts';
import { library } from '../../../support/library.ts';
import { oneIn } from '../../../support/tiers.ts';

type Values = Record<string, number | string>;
type Parts = Partial<DataProblemOptions>;

/** 61 examples with 3 features, of which every seventh has the wrong label. */
const features = Array.from({ length: 61 }, (_, i) => [1, 2, 3].map((j) => Math.sin(i * j * j + j) / j));
const labels = features.map(([a, , c], i) => Number(a + c > 0 !== (i % 7 === 0)));

const QUANTITIES = {
  kappa: 37,
  d: 5,
  variance: 0.0123,
  batch: 3,
  workers: 7,
  split: 'label',
  network: 'star',
  ridge: 0.03,
  l1: 0.02,
  T: 17,
};
/** Options of `Problem`. Each is compared with the same problem without its last field. */
const PARTS: readonly Parts[] = [
  { l1: 0.02 },
  { constraint: { radius: 0.1 } },
  { noise: { batch: 3 } },
  { noise: { variance: 0.0123 } },
  { compressor: { scenario: 'compressors/random-k', entries: 2 } },
  { workers: 5, network: 'star' },
];
const STEPS = 24;
/** Two runs on neighboring training sets are equal until they draw the replaced example. */
const UNTIL_REPLACED_EXAMPLE = [20, 500] as const;

/** The runs use these parameters, but do not depend on them near the values of the cell. */
const INERT: Readonly<Record<string, string>> = {
  // The step size is min(h/L, c*.../sqrt(T)), and the runs are short.
  'sgd:non-convex': 'c',
  // The first trial of each line search passes Armijo's test.
  'l-bfgs:strongly-convex': 'c',
  'l-bfgs:generalization': 'c',
  // On a quadratic with exact line search, every memory gives the iterates of conjugate gradients.
  'l-bfgs:scaling': 'm',
  // M exact gradients are added, with the step size 1/M.
  'downpour:scaling': 'M',
  // All graphs on two nodes are the same.
  'd-psgd:scaling': 'network',
  'matcha:scaling': 'network',
  'al-dsgd:scaling': 'network',
};

/** Only this cell has a proximal step. In any other, a penalty would change the measured gap, but not the iterates. */
const PROJECTING = 'sgd-decaying:strongly-convex';

function attempt(cell: string, options: ExperimentOptions): Reproduction | BoundlabError {
  try {
    return reproduceTheorem(cell, options);
  } catch (error) {
    if (error instanceof BoundlabError) return error;
    throw error;
  }
}

/** Reads each `name = value` of the description. */
const printedValues = ({ setting }: Reproduction): [string, string][] =>
  [...setting.join('; ').matchAll(/(?<![\w.])(\w+) = ([\d.e+-]+)(?=[,;]|$)/g)].map(([, name, value]) => [name, value]);

function listChanges(base: Reproduction): Values {
  const printed = printedValues(base).map(([name, value]) => [name, Number(value)] as const);
  const changed = [...printed, ...Object.entries(base.constants)].map(([name, value]) => [
    name,
    Number.isInteger(value) ? value + 1 : Number((0.8 * value).toPrecision(3)),
  ]);
  return { ...Object.fromEntries(changed), ...QUANTITIES };
}

const measuredOf = ({ points }: Reproduction) => points.map(({ measured }) => measured);
const boundsOf = ({ points }: Reproduction) => points.map(({ bound }) => bound);

/** Returns the value that a run has used for a setting. */
function usedValue(result: Reproduction, name: string): number | string | undefined {
  const { constants, points, noise, setting } = result;
  const printed = Object.fromEntries(printedValues(result));
  if (name === 'T') return points.at(-1)!.cost?.iterations ?? constants.T;
  if (name === 'kappa') return constants.L / constants.mu || undefined;
  if (name === 'batch') return /batches of (\d+)/.exec(noise!)?.[1] ?? 1;
  if (name === 'variance') return /variance ([\d.e-]+)$/.exec(noise!)?.[1] ?? 0;
  if (name === 'network') return /(\w+) graph/.exec(setting.join())?.[1] ?? 'none';
  if (name === 'split') return /split by (\w+)/.exec(setting.join())?.[1] ?? 'random';
  return constants[name] ?? printed[name];
}

function listDefects(base: Reproduction, name: string, value: number | string, result: Reproduction | BoundlabError) {
  if (result instanceof BoundlabError)
    return result.advice || /expected|must be|not in/.test(result.problem) ? [] : [`has no hint: ${result.message}`];
  if (result.points.length === 0) return result.reason ? [] : ['has neither points nor a reason'];
  const isSame = (read: typeof measuredOf): boolean => String(read(result)) === String(read(base));
  const used = usedValue(result, name) ?? value;
  const misprinted = printedValues(result).filter(
    ([symbol, text]) => symbol in result.constants && Math.abs(Number(text) / result.constants[symbol] - 1) > 0.01,
  );
  return [
    name === 'l1' && base.experiment !== PROJECTING && 'is accepted without a proximal step',
    // A parameter may occur only in the bound.
    isSame(measuredOf) && (name in QUANTITIES || isSame(boundsOf)) && 'changes nothing',
    used !== value && shortValue(Number(used)) !== shortValue(Number(value)) && `runs with ${used}`,
    ...misprinted.map(([symbol, text]) => `prints ${symbol} = ${text}, but uses ${result.constants[symbol]}`),
  ].filter(Boolean);
}

function isIgnored(parts: Parts, base: Reproduction, runWith: (parts: Parts) => Reproduction | BoundlabError): boolean {
  const result = runWith(parts);
  if (result instanceof BoundlabError) return !result.advice;
  if ((parts.l1 ?? parts.constraint) && base.experiment !== PROJECTING) return true;
  const without = parts.workers ? (runWith({ workers: parts.workers }) as Reproduction) : base;
  return String(measuredOf(result)) === String(measuredOf(without));
}

const cells = listCells().filter(({ rate }) => rate);

describe.each(oneIn(4, ['its own problem', 'data']))('on %s', (place) => {
  it.each(oneIn(2, cells, nameCell).map((cell) => [nameCell(cell), cell] as const))(
    'each setting of %s takes effect',
    (name, cell) => {
      const { training, method, problem } = library.theorems[cell.theorem];
      const problemWith = (parts: Parts) =>
        Problem.fromData(features, labels, { loss: 'logistic', ridge: training ? 0 : 0.01, ...parts });
      const on = place === 'data' ? problemWith({}) : undefined;
      const [size] = Object.keys(cell.rate!.sweep);
      const sweep: ExperimentOptions['sweep'] = training
        ? { [size]: size === 'k' ? UNTIL_REPLACED_EXAMPLE : [2, 9] }
        : cell.setting === 'scaling' || cell.rate!.stepsTo
          ? { k: [1, STEPS] }
          : undefined;
      const isFixed = !method || problem;
      const options = isFixed ? { on } : { on, sweep, runs: 2, points: 4 };
      // Newton's cell takes one step from each start.
      const horizon: Values = isFixed || sweep?.k || name === 'newton:strongly-convex' ? {} : { T: STEPS };
      const base = attempt(name, { ...options, set: horizon });
      if (base instanceof BoundlabError) return expect(place, base.message).toBe('data');
      // No setting could change a curve that is 0 everywhere.
      if (base.points.length > 0) expect(measuredOf(base)).not.toEqual(base.points.map(() => 0));

      const changes = oneIn(4, Object.entries(listChanges(base)), ([setting]) => `${place} ${name} ${setting}`);
      const defects = changes.flatMap(([setting, value]) => {
        const result = attempt(name, { ...options, set: { ...horizon, [setting]: value } });
        return listDefects(base, setting, value, result)
          .filter((defect) => defect !== 'changes nothing' || INERT[name] !== setting)
          .map((defect) => `${setting} = ${value} ${defect}`);
      });
      const runWith = (parts: Parts) => attempt(name, { ...options, on: problemWith(parts), set: horizon });
      const ignored = oneIn(3, PARTS, (parts) => `${name} ${JSON.stringify(parts)}`).filter(
        (parts) => on && isIgnored(parts, base, runWith),
      );
      expect([...defects, ...ignored]).toEqual([]);
    },
  );
});
