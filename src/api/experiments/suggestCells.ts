/** Leads from a cell of the survey to what its user may have meant: another cell of its row, or the plain method. */

import { InstanceError } from '../../common/errors.ts';
import { formatValues } from '../../common/layout.ts';
import { changeExperiment } from '../../engines/reproduce/change/changeExperiment.ts';
import type { Request } from '../../engines/reproduce/change/request.ts';
import { USUAL_VALUES } from '../../engines/reproduce/curves/usualValues.ts';
import { isStepSize, unlessRejected } from '../../engines/reproduce/experiment/experiment.ts';
import { fromClaim } from '../../engines/reproduce/plan/sharedMeasure.ts';
import type { MethodRow } from '../../model/reader/fields/surveyRow.ts';
import { BUILTIN_METHODS } from '../../model/reader/json.ts';
import { listRates, surveyRows } from '../survey/rows.ts';
import { findCell, isCellName, nameCell, resolveWithCell } from './cells.ts';
import { cellExperiment } from './declaredExperiments.ts';
import type { ExperimentOptions } from './experimentOptions.ts';
import { chooseProblem } from './problemOfExperiment.ts';

const rowsOf = ({ options: { experiment } }: Request<ExperimentOptions>): string[] =>
  isCellName(experiment) ? [findCell(experiment).method] : [];

/** Names a cell of the same row that has a bound with the same options, if these give the problem. */
export function suggestNeighbor(request: Request<ExperimentOptions>): string | undefined {
  const { curve, options } = request;
  const neighbor = listRates(options.on ? rowsOf(request) : []).find((cell) => {
    const loaded = resolveWithCell(nameCell(cell));
    const { method, problem, training } = loaded.theorem;
    const isComparable = method && !problem && !training === !curve.loaded!.theorem.training;
    if (!isComparable || nameCell(cell) === options.experiment) return false;
    const own = cellExperiment(cell);
    const shared = fromClaim(loaded.theorem, own.claim);
    const moved = { ...request, own, shared, curve: { ...curve, loaded, method: undefined } };
    return unlessRejected(() => changeExperiment(moved, chooseProblem).last.plan.claim);
  });
  return neighbor && `the cell ${nameCell(neighbor)} has a bound on this problem`;
}

/** Values are far apart if their quotient exceeds this. For a factor such as 0.999, its distance to 1 counts too. */
const FAR = 3;

const isFar = (a: number, b: number): boolean => Math.max(a / b, b / a, (1 - a) / (1 - b), (1 - b) / (1 - a)) > FAR;

/**
 * Shows how to run the method of a row with its usual parameters, if those that the cell chose are far from them.
 *
 * @param used - Undefined if the cell cannot run.
 */
export function suggestUsualValues(
  request: Request<ExperimentOptions>,
  used?: Readonly<Record<string, number>>,
): string | undefined {
  const { curve, options } = request;
  const name = rowsOf(request)
    .flatMap((row) => [curve.loaded!.theorem.method, ...(surveyRows[row] as MethodRow).methods])
    .flatMap((method) => Object.keys(USUAL_VALUES).filter((key) => BUILTIN_METHODS[key] === method))
    .at(0);
  if (name === undefined) return undefined;
  const isFixed = (symbol: string): boolean =>
    symbol in { ...curve.values, ...options.set } || isStepSize(curve.loaded!.theorem, symbol);
  const differing = Object.entries(USUAL_VALUES[name]).filter(
    (entry): entry is [string, number] =>
      typeof entry[1] === 'number' && !isFixed(entry[0]) && (!used || isFar(entry[1], used[entry[0]])),
  );
  if (differing.length === 0) return undefined;
  return `For the usual ${formatValues(Object.fromEntries(differing))}, call run('${name}', { on: problem }).`;
}

/** Adds both suggestions to the error with which the theorem of a cell refuses a given problem. */
export function withAlternatives<T>(request: Request<ExperimentOptions>, action: () => T): T {
  try {
    return action();
  } catch (error) {
    const where = `theorem ${request.curve.loaded?.id}`;
    if (!(error instanceof InstanceError && error.where === where && request.options.on)) throw error;
    const neighbor = suggestNeighbor(request);
    const advice = [neighbor && `But ${neighbor}.`, suggestUsualValues(request), error.advice].filter(Boolean);
    throw new InstanceError({ where, problem: error.problem, advice: advice.join(' ') });
  }
}
