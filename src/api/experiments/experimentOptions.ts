/** The options with which the experiment of one theorem runs. */

import type { ModelName } from '../../engines/reproduce/dataProblem.js';
import type { DemoSpec } from '../../model/reader/demoSpec.js';
import type { DataWithLoss } from '../data.js';
import type { UserDefinitions } from '../handbook.js';

/** The options of `reproduce`. */
export interface DemoOptions extends UserDefinitions {
  /** Selects one of the theorem's experiments. Default 0. */
  readonly demoIndex?: number;
  /** A problem and a sweep of your own, in place of those of the theorem. */
  readonly demo?: DemoSpec;
  /** The seed of the noise. The problem does not depend on it. Default 1. */
  readonly seed?: number;
  /** The number of independent runs at each point, if the method is random. Default: as declared, or 4, and 16 if the slope is then too uncertain. */
  readonly runs?: number;
  /** Trains on 'fashion-mnist' instead, or a linear model on the user's data. The exponent is then reported, but not tested. */
  readonly data?: string | DataWithLoss;
  /** With 'fashion-mnist': multinomial logistic regression, or a network of about 10,000 weights. Default 'logistic'. */
  readonly model?: ModelName;
}
