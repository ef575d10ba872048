import { fieldOf } from '../../src/model/problems/assumption.ts';
import { sample } from '../../src/model/problems/generators.ts';
import type { Problem } from '../../src/model/problems/problem.ts';
import type { ProblemSetup } from '../../src/model/problems/problemSetup.ts';
import type { Scenario } from '../../src/model/problems/scenario.ts';
import { satisfiesAll } from '../../src/model/simulation/setup/registry.ts';
import { library } from './library.ts';

/** Returns a problem that has the properties that a noise, a network or a compressor needs. */
function host({ needs }: Scenario): Problem {
  const wanted = needs.length > 0 ? needs : ['quadratic'];
  const [, found] = Object.entries(library.scenarios).find(
    ([, scenario]) => scenario.axis === 'objective' && satisfiesAll(library, scenario, wanted),
  )!;
  return found.build(sample(found.instance, 5)) as Problem;
}

export function buildAlone(scenario: Scenario, instance: unknown): ProblemSetup {
  const problem = scenario.axis === 'objective' ? undefined : host(scenario);
  return { problem, [fieldOf(scenario.axis)]: scenario.build(instance, problem) };
}
