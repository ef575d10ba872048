/** The entry points of the package that have no access to files, processes or the network. */
import * as define from '../../define.ts';
import * as functions from '../../functions.ts';
import * as root from '../../index.ts';
import * as internal from '../../internal.ts';
import * as math from '../../math.ts';
import * as methods from '../../methods.ts';
import * as scenarios from '../../scenarios.ts';

export const PURE_MODULES = new Map<string, object>([
  ['boundlab', root],
  ['boundlab/define', define],
  ['boundlab/methods', methods],
  ['boundlab/scenarios', scenarios],
  ['boundlab/math', math],
  ['boundlab/functions', functions],
  ['boundlab/internal', internal],
]);
