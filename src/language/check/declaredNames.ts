/** Checks that the names declared in `parameters` and `where` are the ones that formulas will refer to. */
import { DefinitionError } from '../../common/errors.js';
import { read } from '../syntax/parser.js';
import { functions } from './functions.js';
import type { Rules, TheoremSpec } from './theoremSpec.js';

/** Built-in names that take precedence over a declaration. */
const CONSTANTS = ['pi', 'Infinity'];
/** The same in a theorem about a method. */
const OF_METHODS = ['k', 'x'];

/**
 * @param at - Describes the location of a field, for errors.
 * @throws DefinitionError if formulas would read a declared name as something else.
 */
export function expectDeclarable(
  { method, experiment, parameters = {}, where = {} }: TheoremSpec<Rules>,
  at: (field: string) => string,
): void {
  const isOfData = !method && !experiment;
  for (const [field, names] of Object.entries({ parameters, where }))
    for (const name of Object.keys(names)) {
      const reject = (expected: string, advice: string): never => {
        throw new DefinitionError({ where: at(`${field}.${name}`), expected, received: `"${name}"`, advice });
      };
      const [symbol] = name.split('(');
      const isBuiltIn = CONSTANTS.includes(name) || name in Object.prototype || (method && OF_METHODS.includes(name));
      if (isBuiltIn || (symbol !== name && Object.hasOwn(functions, symbol)))
        reject('a name that is not built in', `Rename it, for example to ${symbol}1.`);
      // In a theorem about data `where` defines entries, and checks its keys itself.
      if (field === 'where' && isOfData) continue;
      if (field === 'where' && Object.hasOwn(parameters, name))
        reject('a name that is not also a parameter', 'Remove or rename one of them.');
      if (!/[_₀-₉]/.test(name)) continue;
      const parsed = read(name, { where: at(field) });
      const isPlain = parsed.is === 'name' && !parsed.mark && !parsed.index;
      reject(
        'a name without a subscript',
        isPlain ? `Declare it as ${parsed.name}; formulas may still write ${name}.` : 'Leave the subscript out.',
      );
    }
}
