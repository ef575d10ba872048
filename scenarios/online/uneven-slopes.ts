/** Online losses whose coordinates have very different scales. */

import { scenario } from 'boundlab/define';
import { generatedAs, integer, record, type ScenarioProblem } from 'boundlab/functions';
import { dimension, spread, weightsOf } from '../large/shared/sizes.ts';
import { linearOnBox } from './linear-on-box.ts';

/**
 * Linear losses on `[-1, 1]^d`, from the corner (1, ..., 1). The slope of coordinate i is `1.125/i` and `-0.875/i` in
 * turn, so no single step size suits all coordinates.
 * @experimental
 */
export const unevenSlopes = scenario({
  title: 'Linear losses with uneven scales',
  formula: 'the losses 1.125*sum_i x_i/i and -0.875*sum_i x_i/i alternate, for |x_i| <= 1',
  satisfies: linearOnBox.satisfies,
  experimentOnly: true,
  instance: record({ d: generatedAs(integer(1, 4), integer(1, 100_000)) }),
  build: ({ d }) => alternatingLosses(Array.from({ length: d }, (_, i) => 1 / (i + 1))),
});

/** Like {@link unevenSlopes}, with scales that fall geometrically from 1 by the factor `spread`. @experimental */
export const logSpacedSlopes = scenario({
  title: 'Linear losses with log-spaced scales',
  formula:
    'the losses 1.125*sum_i c_i*x_i and -0.875*sum_i c_i*x_i alternate, for |x_i| <= 1; c_i log-spaced in [1/spread, 1]',
  satisfies: linearOnBox.satisfies,
  experimentOnly: true,
  instance: record({ d: dimension, spread }),
  build: ({ d, spread }) => alternatingLosses(weightsOf(d, spread)),
});

function alternatingLosses(scales: readonly number[]): ScenarioProblem {
  // In single precision, the sums of the slopes are exact.
  const slopes = [1.125, -0.875].map((factor) => scales.map((scale) => factor * Math.fround(scale)));
  return linearOnBox.build({ radius: 1, slopes, start: scales.map(() => 1) });
}
