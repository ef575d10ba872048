/** The entry points of the package that have no access to files, processes or the network. */
import * as functions from '../functions.js';
import * as root from '../index.js';
import * as math from '../math.js';
import * as measures from '../measures.js';
import * as methods from '../methods.js';
import * as scenarios from '../scenarios.js';
import * as theorems from '../theorems.js';

export const PURE_MODULES = new Map<string, object>([
  ['boundlab', root],
  ['boundlab/methods', methods],
  ['boundlab/measures', measures],
  ['boundlab/scenarios', scenarios],
  ['boundlab/math', math],
  ['boundlab/functions', functions],
  ['boundlab/theorems', theorems],
]);
