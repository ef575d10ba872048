import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { linearOnBox } from '../../../../scenarios/online/linear-on-box.ts';
import { literal } from '../../../../src/language/ir/build.ts';
import { gradientHistory } from '../../../../src/model/library/measures/gradients.ts';
import { regret } from '../../../../src/model/library/measures/regret.ts';
import { onlineAdaGrad } from '../../../../src/model/library/methods/adaptive.ts';
import { methodParameters } from '../../../../src/model/simulation/run/methodParameters.ts';
import { trajectory } from '../../../../src/model/simulation/run/trajectory.ts';
import { interpretFloat } from '../../../../src/model/simulation/setup/interpret.ts';
import { sharedArena } from '../../../../src/numerics/arena.ts';
import { seededStreams } from '../../../../src/numerics/random.ts';
import { floatField } from '../../../../src/numerics/spaces/float64.ts';
import { expectClose } from '../../../support/expectClose.ts';

describe('regret and gradientHistory', () => {
  it('agree with a direct simulation of AdaGrad on an interval', async () => {
    const slopes = fc.array(fc.integer({ min: -4, max: 4 }), { minLength: 1, maxLength: 6 });
    await fc.assert(
      fc.property(slopes, fc.double({ min: -1, max: 1, noNaN: true }), (given, start) => {
        const rounds = 12;
        const problem = linearOnBox.build({ radius: 1, slopes: given.map((slope) => [slope]), start: [start] });
        const plan = {
          method: onlineAdaGrad,
          parameters: methodParameters(onlineAdaGrad, { eta: literal(0.3) }, {}, floatField),
          measures: [regret, gradientHistory],
          at: [rounds],
          horizon: rounds,
          previous: false,
          roundingErrors: false,
        };
        const machine = interpretFloat({ problem }, sharedArena());
        const [measurements] = trajectory(plan, problem, {}, machine, seededStreams('test')).rows;

        let x = start;
        let paid = 0;
        let sum = 0;
        let squares = 0;
        for (let t = 0; t < rounds; t++) {
          const slope = given[t % given.length];
          paid += slope * x;
          sum += slope;
          squares += slope ** 2;
          if (slope !== 0) x = Math.min(1, Math.max(-1, x - (0.3 * slope) / Math.sqrt(squares)));
        }
        expectClose(floatField.toNumber(measurements.regret as never), paid + Math.abs(sum), { scale: 50 });
        expectClose(floatField.toNumber(measurements.Q as never), Math.sqrt(squares), { scale: 50 });
      }),
      { seed: 1 },
    );
  });
});
