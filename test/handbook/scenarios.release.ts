/** Tests every scenario: its generator and its gradients. survey/scenarios.slow.ts audits its constants. */

import { describe, expect, it } from 'vitest';
import { fieldOf } from '../../src/model/problems/assumption.ts';
import { sample } from '../../src/model/problems/generators.ts';
import type { Objective, Problem } from '../../src/model/problems/problem.ts';
import { precise } from '../../src/numerics/arithmetic.ts';
import { plainKernels } from '../../src/numerics/kernels.ts';
import { stream } from '../../src/numerics/random.ts';
import type { Field, Scalar } from '../../src/numerics/spaces/space.ts';
import { auditFacts } from '../support/auditFacts.ts';
import { buildAlone } from '../support/buildAlone.ts';
import { library } from '../support/library.ts';

const DRAWS = 12;
const A = precise as unknown as Field;

auditFacts('implied');

describe.each(Object.keys(library.scenarios))('scenario %s', (name) => {
  const scenario = library.scenarios[name];
  const instances = Array.from({ length: DRAWS }, (_, seed) => sample(scenario.instance, seed + 1));

  it('generates valid instances that survive JSON', () => {
    for (const instance of instances) {
      scenario.instance.check(instance, name, {});
      expect(JSON.parse(JSON.stringify(instance))).toEqual(instance);
    }
  });

  it('has facts for every property it claims, and no other', () => {
    for (const instance of instances) {
      const { facts } = buildAlone(scenario, instance)[fieldOf(scenario.axis)]!;
      expect(Object.keys(facts).sort()).toEqual([...scenario.properties].sort());
    }
  });

  if (scenario.axis === 'objective')
    it('has gradients that agree with differences of its values in many digits', () => {
      for (const [draw, instance] of instances.slice(0, 4).entries()) {
        const built = scenario.build(instance) as Problem;
        for (const f of [built.objective, ...(built.components ?? []).slice(0, 3)])
          if (f) compareGradient(f, built, draw);
      }
    });
});

/** Float64 value and gradient against 60-digit values and central differences, at a random point off the kinks. */
function compareGradient(f: Objective, problem: Problem, draw: number): void {
  const random = stream('gradient', draw);
  const x = Float64Array.from(problem.start, (xi, i) => {
    const center = problem.minimizer?.[i] ?? 0;
    return center + (xi - center) * random.uniform() + 0.1 * random.normal();
  });
  const fast = f.float64(plainKernels);
  const gradient = new Float64Array(f.dim);
  fast.gradient(x, gradient);
  const size = Math.max(1e-3, ...gradient.map(Math.abs));
  const exact = f.inArithmetic?.(A);
  if (exact) {
    const point = Array.from(x, A.of);
    const value = A.toNumber(exact.value(point));
    expect(Math.abs(fast.value(x) - value)).toBeLessThanOrEqual(1e-9 * Math.max(1, Math.abs(value)));
    const step = A.of(2 ** -60);
    for (let i = 0; i < f.dim; i++) {
      const shifted = (sign: number): Scalar[] =>
        point.map((xj, j) => (j === i ? A.add(xj, A.mul(A.of(sign), step)) : xj));
      const slope = A.toNumber(A.div(A.sub(exact.value(shifted(1)), exact.value(shifted(-1))), A.mul(A.of(2), step)));
      expect(Math.abs(gradient[i] - slope), `coordinate ${i}`).toBeLessThanOrEqual(1e-8 * size);
    }
    return;
  }
  for (let i = 0; i < f.dim; i++) {
    const h = 1e-5 * Math.max(1, Math.abs(x[i]));
    const shifted = (sign: number): number => fast.value(x.map((xj, j) => (j === i ? xj + sign * h : xj)));
    const slope = (shifted(1) - shifted(-1)) / (2 * h);
    expect(Math.abs(gradient[i] - slope), `coordinate ${i}`).toBeLessThanOrEqual(
      1e-4 * size + 1e-6 * Math.abs(fast.value(x)),
    );
  }
}
