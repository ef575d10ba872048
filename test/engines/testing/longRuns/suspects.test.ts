/** Tests what a race does with a suspect before it is confirmed. */
import { expect, it } from 'vitest';
import { WORK_PER_SECOND, withBudget } from '../../../../src/common/work.ts';
import { raceOnHorizons } from '../../../../src/engines/testing/longRuns/successiveHalving.ts';
import { effortOf } from '../../../../src/model/simulation/effort.ts';
import { stated } from '../../../support/stated.ts';

it('names a suspect as unconfirmed before it is tested', () => {
  const underTest = stated({
    assumes: ['convex', 'smooth(L)', 'minimizer'],
    method: 'x+ = x - ∇f(x)/L',
    claim: 'gap <= L*D^2/(k + 1)^2',
  });
  const events: (string | number)[] = [];
  withBudget(0.3 * WORK_PER_SECOND, () =>
    raceOnHorizons(underTest, underTest.theorem.claims, {
      seed: 1,
      effort: effortOf({ isNew: true }),
      pool: [],
      onUnconfirmed: (suspect) => events.push(suspect),
      onSuspect: (_, { parameters }) => events.push(parameters.T) > 0,
    }),
  );
  expect(events).toEqual([
    expect.stringMatching(/^measured\/bound is about \S+ after 256 iterations on /),
    expect.any(Number),
  ]);
});
