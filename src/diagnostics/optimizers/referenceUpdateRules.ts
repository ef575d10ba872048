/** Looks up known optimizers by name, and reads their update rules. */

import { known, under } from '../../common/suggestions.js';
import { readLines } from '../../language/untyped/lines.js';
import { read } from '../../language/untyped/parser.js';
import { replaced, type Tree } from '../../language/untyped/tree.js';
import type { Method } from '../../simulation/method.js';
import { OutsideError } from './error.js';
import { MATRIX_OPTIMIZERS } from './matrixOptimizers.js';
import type { OptimizerText, SetLine } from './openRun.js';
import { type HandbookMethod, type NamedOptimizer, OPTIMIZERS } from './optimizers.js';

/**
 * Returns the title, source and default hyperparameters of an optimizer on vectors or matrices.
 *
 * @throws OutsideError if the name is unknown.
 */
export function namedOptimizer(id: string): Pick<NamedOptimizer, 'title' | 'source' | 'settings'> {
  const optimizer = under(OPTIMIZERS, id) ?? under(MATRIX_OPTIMIZERS, id);
  if (optimizer) return optimizer;
  const names = Object.keys({ ...OPTIMIZERS, ...MATRIX_OPTIMIZERS });
  throw new OutsideError({ where: '--as', problem: `unknown optimizer "${id}"`, advice: known(id, names) });
}

/**
 * Returns the published rule of an optimizer on vectors.
 *
 * @param given - Values that replace the defaults. Names that the optimizer does not have are ignored.
 */
export function paperOf(id: string, given: OptimizerText['settings'] = {}): OptimizerText {
  const { steps, settings, title } = OPTIMIZERS[id];
  const lines = 'method' in steps ? renameParameters(steps) : readLines(steps, { where: title });
  return { lines: lines as SetLine[], settings: { ...settings, ...withNames(given, Object.keys(settings)) } };
}

/** Selects the hyperparameters with these names. */
export const withNames = (settings: OptimizerText['settings'], names: readonly string[]): OptimizerText['settings'] =>
  Object.fromEntries(Object.entries(settings).filter(([name]) => names.includes(name)));

/** Rewrites a library method with the parameter names of optimizers, and inlines the parameters that have formulas. */
function renameParameters({ method, letters: names, formulas = {} }: HandbookMethod): SetLine[] {
  const { lines, parameters } = method as Required<Method>;
  const inlined = new Map<string, Tree>();
  for (const [name, [, formula]] of Object.entries(parameters))
    if (formula !== name) inlined.set(name, read(formulas[name] ?? formula));
  const rename = (part: Tree): Tree | undefined => {
    const { is, args, name = '', mark = '' } = part;
    // A factor that is 1 by default would only clutter the printed rule.
    if (is === '*' && args[1].is === 'number' && args[1].name === '1') return args[0];
    if (is !== 'name') return undefined;
    // The parser reads the parameter d0 as d with the mark 0.
    const key = name + mark;
    return inlined.get(key) ?? (names[key] ? { ...part, name: names[key], mark: undefined } : undefined);
  };
  return (lines as SetLine[]).map((line) => ({ ...line, value: replaced(line.value, rename) }));
}
