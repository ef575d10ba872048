import { known, under } from '../../common/suggestions.js';
import { readLines } from '../../language/untyped/lines.js';
import { read } from '../../language/untyped/parser.js';
import { replaced, type Tree } from '../../language/untyped/tree.js';
import type { Method } from '../../simulation/method.js';
import { OutsideError } from './error.js';
import type { OptimizerText, SetLine } from './openRun.js';
import { type HandbookMethod, type NamedOptimizer, OPTIMIZERS } from './optimizers.js';

/** @throws OutsideError for a name that is none of them */
export function namedOptimizer(id: string): NamedOptimizer {
  const found = under(OPTIMIZERS, id);
  if (found) return found;
  const names = Object.keys(OPTIMIZERS);
  throw new OutsideError({
    where: '--as',
    problem: `unknown optimizer "${id}"`,

    advice: known(id, names),
  });
}

/**
 * What the paper of an optimizer says, with its usual settings.
 *
 * @param given  other settings; what the optimizer has none of is left out
 */
export function paperOf(id: string, given: OptimizerText['settings'] = {}): OptimizerText {
  const { steps, settings, title } = namedOptimizer(id);
  const lines = 'method' in steps ? renamedLines(steps) : readLines(steps, { where: title });
  return { lines: lines as SetLine[], settings: { ...settings, ...withNames(given, Object.keys(settings)) } };
}

/** Those of some settings that have one of these names. */
export const withNames = (settings: OptimizerText['settings'], names: readonly string[]): OptimizerText['settings'] =>
  Object.fromEntries(Object.entries(settings).filter(([name]) => names.includes(name)));

/** The lines of a method with other letters, and with what it says of letters in their place. */
function renamedLines({ method, letters }: HandbookMethod): SetLine[] {
  const { lines, parameters } = method as Required<Method>;
  const said = Object.entries(parameters).flatMap(([letter, [, formula]]): [string, Tree][] =>
    formula === letter ? [] : [[letter, read(formula)]],
  );
  const meant: Record<string, Tree> = Object.fromEntries(said);
  const renamed = (part: Tree): Tree | undefined => {
    if (part.is !== 'name' || part.mark) return undefined;
    const { name = '' } = part;
    return meant[name] ?? (letters[name] ? { ...part, name: letters[name] } : undefined);
  };
  return (lines as SetLine[]).map((line) => ({ ...line, value: replaced(line.value, renamed) }));
}
