import { changesOf } from './changes.js';
import { makesSteps, type ObservedRun, ROUNDING, SINGLE } from './firstMismatch.js';
import { fitted } from './fit.js';
import { treated } from './gradientTransforms.js';
import type { OptimizerText } from './openRun.js';
import { OPTIMIZERS } from './optimizers.js';
import { LONG_RUN } from './probes.js';
import { ratesRead } from './rates.js';
import { recovering } from './recover.js';
import { paperOf, withNames } from './referenceUpdateRules.js';

/** What a program turned out to be. */
export interface Identity {
  /** The optimizer by its name in the list; missing where none is near. */
  readonly id?: string;
  /** As its paper has it, with the settings that the program was given or seems to have. */
  readonly paper?: OptimizerText;
  /** Its text changed until it makes the program's steps, which are the paper's where this is missing and `id` isn't. */
  readonly changed?: OptimizerText;
  /** Whether no text was found, although it should be this optimizer. */
  readonly isUnexplained?: boolean;
  /** How near the steps are: ROUNDING, or SINGLE where part of the program has seven digits. */
  readonly tolerance: number;
}

/** What is not looked for: settings that the program was told, and rates. */
type Given = Pick<OptimizerText, 'settings' | 'rates'>;

const textOf = (id: string, { settings, rates }: Given): OptimizerText => ({ ...paperOf(id, settings), rates });

/**
 * Finds which optimizer made the steps that were seen.
 *
 * @param settings     those that the program was told; others it may have chosen itself
 * @param as           which it should be
 * @param isScheduled  whether its rate is said to change. Else that is tried last: many faults look like a schedule.
 */
export function identify(
  seen: readonly ObservedRun[],
  settings: OptimizerText['settings'],
  as?: string,
  isScheduled = false,
): Identity {
  const scheduled = { settings: { lr: 1, ...settings }, rates: ratesRead(seen[LONG_RUN]) };
  if (isScheduled) return identifyWith(seen, scheduled, as);
  const plain = identifyWith(seen, { settings }, as);
  if (plain.id !== undefined && !plain.isUnexplained) return plain;
  const ids = as === undefined ? Object.keys(OPTIMIZERS) : [as];
  return recognizedAmong(ids, seen, scheduled) ?? treatedBefore(ids, seen, scheduled) ?? plain;
}

function recognizedAmong(ids: readonly string[], seen: readonly ObservedRun[], given: Given): Identity | undefined {
  const asPublished = ids.flatMap((id) => asUsual(id, seen, given) ?? []);
  const found = asPublished.length > 0 ? asPublished : ids.flatMap((id) => withOwnSettings(id, seen, given) ?? []);
  const [best] = found.toSorted((a, b) => strangeness(a) - strangeness(b));
  if (best?.tolerance !== SINGLE || strangeness(best) < 1) return best;
  // To Adam a gradient that is 65536 times as long is an eps that is no round number.
  const scaled = treatedBefore([best.id!], seen, given);
  return scaled?.tolerance === ROUNDING && strangeness(scaled) < strangeness(best) ? scaled : best;
}

function identifyWith(seen: readonly ObservedRun[], given: Given, as?: string): Identity {
  const recognized = (ids: readonly string[]): Identity | undefined => recognizedAmong(ids, seen, given);
  const others = Object.keys(OPTIMIZERS).filter((id) => id !== as);
  if (as === undefined)
    return (
      recognized(others) ??
      treatedBefore(others, seen, given) ??
      oneChangeAway(others, seen, given) ?? { tolerance: ROUNDING }
    );
  const known = recognized([as]) ?? recognized(others) ?? treatedBefore([as], seen, given);
  if (known) return known;
  const paper = textOf(as, given);
  const search = recovering(paper, seen);
  const next = (): Identity | undefined => changedTo(as, paper, search.next().value, seen, given);
  // Two changes of what it should be say more than one of something else, and that more than three.
  return (
    next() ??
    next() ??
    oneChangeAway(others, seen, given) ??
    next() ?? { id: as, paper, isUnexplained: true, tolerance: ROUNDING }
  );
}

/** What the number of a treatment may be, in what it usually is: from each the right one is looked for. */
const STARTS = [1, 0.5, 0.2, 0.05, 5];

/** An optimizer whose gradients are treated first, as training steps do, with a number that is found. */
function treatedBefore(ids: readonly string[], seen: readonly ObservedRun[], given: Given): Identity | undefined {
  for (const id of ids) {
    const paper = textOf(id, given);
    for (const text of treated(paper)) {
      const free = Object.keys(text.settings).filter((name) => !(name in given.settings));
      const added = free.find((name) => !(name in paper.settings));
      // Of one optimizer much can be tried.
      for (const start of added && ids.length === 1 ? STARTS : [1]) {
        const begun = added ? { ...text.settings, [added]: start * text.settings[added] } : text.settings;
        const found = fitted({ ...text, settings: begun }, free, seen);
        if (found) return changedTo(id, paper, found, seen, given);
      }
    }
  }
  return undefined;
}

/** An optimizer that makes these steps as its paper has it. */
function asUsual(id: string, seen: readonly ObservedRun[], given: Given): Identity | undefined {
  const paper = textOf(id, given);
  const tolerance = [ROUNDING, SINGLE].find((to) => makesSteps(paper, seen, to));
  return tolerance === undefined ? undefined : { id, paper, tolerance };
}

/** The same with other numbers for what the program was not told. */
function withOwnSettings(id: string, seen: readonly ObservedRun[], given: Given): Identity | undefined {
  const usual = textOf(id, given);
  const free = Object.keys(usual.settings).filter((name) => !(name in given.settings));
  const paper = fitted(usual, free, seen);
  return paper && { id, paper, tolerance: makesSteps(paper, seen, ROUNDING) ? ROUNDING : SINGLE };
}

/** Settings that are not as usual, then all there are: with beta = 0 the heavy ball is gradient descent. */
function strangeness({ id, paper }: Identity): number {
  const usual = OPTIMIZERS[id!].settings;
  const all = Object.entries(paper!.settings).filter(([name]) => name in usual);
  return all.filter(([name, value]) => name !== 'lr' && value !== usual[name]).length + all.length / 100;
}

/** What was found by changing a text. Settings that the program chose itself are no changes. */
function changedTo(
  id: string,
  paper: OptimizerText,
  changed: OptimizerText | undefined,
  seen: readonly ObservedRun[],
  given: Given,
): Identity | undefined {
  if (!changed) return undefined;
  const own = {
    ...paper,
    settings: { ...changed.settings, ...withNames(paper.settings, Object.keys(given.settings)) },
  };
  const tolerance = makesSteps(changed, seen, ROUNDING) ? ROUNDING : SINGLE;
  return changesOf(own, changed).length === 0 ? { id, paper: own, tolerance } : { id, paper: own, changed, tolerance };
}

/** The optimizer that needs the shortest change. */
function oneChangeAway(ids: readonly string[], seen: readonly ObservedRun[], given: Given): Identity | undefined {
  const found = ids.flatMap((id) => {
    const paper = textOf(id, given);
    return changedTo(id, paper, recovering(paper, seen).next().value, seen, given) ?? [];
  });
  const length = ({ paper, changed }: Identity): number =>
    changed ? changesOf(paper!, changed)[0].implementation.length : 0;
  return found.toSorted((a, b) => length(a) - length(b))[0];
}
