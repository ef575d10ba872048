/** Runs `Problem`, `at` and `withMethod` across the scenarios and the theorems of the handbook. */

import { expect, it } from 'vitest';
import { rateClaims } from '../../../src/engines/reproduce/plan/plan.ts';
import {
  BoundlabError,
  builtins,
  library,
  loadTheorem,
  Problem,
  reproduce,
  run,
  theorem,
  UnsupportedError,
} from '../../../src/index.ts';
import { textsOf } from '../../../src/model/problems/assumption.ts';
import { isOfFamily } from '../../../src/model/simulation/setup/hypotheses.ts';
import { oneIn } from '../../support/tiers.ts';

it.each(oneIn(4, builtins('scenarios'), ({ name }) => name))('accepts the listed scenario $name', ({ name }) => {
  const { axis } = library.scenarios[name];
  if (axis === 'objective') expect(Problem.fromScenario(name).dimension).toBeGreaterThan(0);
  else expect(() => Problem.fromScenario(name)).toThrow(`Give it as ${axis}`);
});

/** Returns no problem if none has the assumptions and the oracles that the theorem needs. */
function problemFor(id: string): Problem[] {
  try {
    const stated = library.theorems[id];
    const on = Problem.fromAssumptions(textsOf([...stated.assumptions, ...rateClaims(stated)[0].assumes]), { d: 8 });
    run(id, { on, steps: 31, runs: 1 });
    return [on];
  } catch (error) {
    if (error instanceof UnsupportedError) return [];
    throw error;
  }
}

const proved = Object.entries(library.theorems)
  .filter(([, stated]) => rateClaims(stated).some(({ proof }) => proof))
  .flatMap(([id]) => problemFor(id).map((on) => ({ id, on })));

it.each(oneIn(3, proved))('never exceeds the bound of $id for any value of a parameter', ({ id, on }) => {
  const stated = loadTheorem(id);
  // Few runs ever draw the replaced example.
  const options = { on, steps: 31, runs: stated.training ? 100 : 4 };
  const { rows, curves } = run(stated, options);
  expect(curves[0]).toMatchObject({ status: 'within bound' });
  for (const name of Object.keys(stated.parameters).filter((symbol) => !isOfFamily(stated, symbol)))
    for (const factor of [0.5, 3]) {
      const scaled = factor * Number(rows[0][name]);
      const isTrainingSize = stated.training && name === 'n';
      const value = isTrainingSize ? Math.ceil(scaled) : scaled;
      try {
        const changed = run(stated.at({ [name]: value }), options);
        expect(changed.rows[0][name]).toBeCloseTo(value, 8);
        expect(changed.curves[0].note ?? '').not.toContain('counterexample');
      } catch (error) {
        if (!(error instanceof BoundlabError && error.message.includes('no bound applies'))) throw error;
      }
    }
});

it('keeps a given value at every point of a planned sweep', () => {
  const { rows, curves } = reproduce(loadTheorem('gd/convex-last-iterate-exact').at({ eta: '1/(4*L)' }));
  expect(curves.map(({ role, status }) => [role, status])[0]).toEqual(['method', 'same rate']);
  expect(rows.filter(({ role }) => role === 'method').map(({ h }) => h)).toEqual(new Array(13).fill(0.25));
});

it('does not endorse a false theorem, on any problem', () => {
  const mine = theorem({ assumes: ['smooth(L)'], method: 'x+ = x - ∇f(x)/L', claim: 'gap <= L*D^2/(2*k)' });
  const on = Problem.fromAssumptions(['convex', 'smooth(L)', 'minimizer']);
  for (const options of [{}, { on }]) expect(reproduce(mine, options).curves[0].status).toBe('violated');
});
