import { describe, expect, it } from 'vitest';
import { pose } from '../../../../src/engines/pep/formulate.ts';
import { worstCase } from '../../../../src/engines/pep/worstCase.ts';
import { proximalGradient } from '../../../../src/model/library/methods/gradientSteps.ts';
import { theorem } from '../../../../src/model/reader/theorem.ts';
import { theoremUnderTest } from '../../../../src/model/simulation/setup/theoremUnderTest.ts';
import { library } from '../../../support/library.ts';
import { CASES } from '../cases.ts';

const composite = (claim: string) =>
  theoremUnderTest(
    'test',
    theorem({
      title: 'proximal gradient',
      method: proximalGradient,
      parameters: { eta: '1/L' },
      assumes: ['convex', 'smooth(L)', 'composite'],
      claim,
      mutants: { '0': 'nothing' },
    }),
    library,
  );

describe('tiltable', () => {
  it('omits the gradient at x* if the method and the gap are invariant under a linear tilt', () => {
    // x_0 - x*, and a gradient of f and a subgradient of h for each of two steps, and that of f at the end.
    const underTest = composite('gap <= L*D^2/(4*k)');
    expect(pose(underTest, { horizon: 2 }).sdp.order).toBe(6);
    expect(Math.abs(worstCase(underTest, { horizon: 2 }).value / (1 / 8) - 1)).toBeLessThan(1e-6);
  });

  it('keeps it where the gradient of f alone is measured', () => {
    const underTest = composite('gradSquared <= L^2*D^2');
    const { functions, position } = pose(underTest, { horizon: 1 });
    const [{ g }] = functions.f!.points;
    expect(position.has(g.findIndex((coefficient) => coefficient !== 0))).toBe(true);
  });

  it('keeps it for sampled components, whose steps are not invariant', () => {
    const { underTest, symbols } = CASES.find(({ name }) =>
      name.startsWith('one step of SGD on 2 functions, variance'),
    )!;
    const { functions, position } = pose(underTest, { horizon: 1, symbols });
    const [{ g }] = functions.components[0].points;
    expect(position.has(g.findIndex((coefficient) => coefficient !== 0))).toBe(true);
  });
});
