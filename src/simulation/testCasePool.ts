import { chosen } from './chooseScenarios.js';
import type { Effort } from './effort.js';
import { placeName, type Subject, trialOf } from './experiment.js';
import { drawTrial, NeverFits, type Setting, settings } from './generateTestCase.js';
import type { Library } from './registry.js';
import type { Entry } from './testRunner.js';
import type { TestCase } from './theorem.js';

/**
 * Trials drawn from every setting, short ones whose sample paths can be enumerated, and the tight cases.
 *
 * @param round  other rounds draw other trials
 */
export function drawPool(about: Subject, seed: number, effort: Effort, round = 0): Entry[] {
  const { theorem, library } = about;
  const places = chosen(about, settings(about), effort.settings, seed);
  const each = Math.max(effort.trialsEach, Math.round(effort.trials / places.length));
  const tight = theorem.tight.map((place): Entry => {
    const trial = trialOf(library, place);
    return { trial, place: placeName(trial.instance), origin: 'tight' };
  });
  const drawn: Entry[] = [];
  let misfit: NeverFits | undefined;
  for (const setting of places) {
    try {
      drawn.push(...drawSetting(about, setting, seed, each, round));
    } catch (error) {
      if (!(error instanceof NeverFits)) throw error;
      misfit = error;
    }
  }
  if (drawn.length === 0 && misfit) throw misfit;
  return [...tight, ...drawn];
}

function drawSetting(about: Subject, setting: Setting, seed: number, count: number, round: number): Entry[] {
  const { claims, observe, horizon } = about.theorem;
  const averaged = !observe && claims.some(({ quantifier }) => quantifier.kind === 'in-expectation');
  const short = [horizon[0], Math.max(horizon[0], SHORT)] as const;
  const first = 2 * count * round;
  return Array.from({ length: count }, (_, i): Entry[] => {
    const entry = { trial: drawTrial(about, setting, seed, first + i), place: setting.name, origin: 'drawn' as const };
    if (!averaged || i >= 1) return [entry];
    return [entry, { ...entry, trial: drawTrial(about, setting, seed, first + count + i, short), origin: 'short' }];
  }).flat();
}

/** Steps of a run short enough to enumerate its sample paths. */
const SHORT = 4;

/** The trials of a case that a leaf wrote down. */
export function caseEntries(library: Library, on: TestCase | readonly TestCase[]): Entry[] {
  return [on].flat().map((place) => {
    const trial = trialOf(library, place as TestCase);
    return { trial, place: placeName(trial.instance), origin: 'case' };
  });
}
