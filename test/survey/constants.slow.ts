/**
 * Tests the constants of the scenarios from both sides. A constant that is too tight fails the audit, which here runs
 * at the ends of the ranges. One that is too loose passes every audit and every theorem, so the snapshot lists the
 * constants of one instance, and marks those that the audit finds attained.
 *
 * Accept a change with `npm run update -- reference`.
 */

import { describe, expect, it } from 'vitest';
import { InstanceError } from '../../src/common/errors.ts';
import { fieldOf } from '../../src/model/problems/assumption.ts';
import { type InstanceGenerator, type Sizes, sample } from '../../src/model/problems/generators.ts';
import type { Problem } from '../../src/model/problems/problem.ts';
import type { ProblemSetup } from '../../src/model/problems/problemSetup.ts';
import type { Scenario } from '../../src/model/problems/scenario.ts';
import { testAssumption } from '../../src/model/simulation/cases/validateScenario.ts';
import { stream } from '../../src/numerics/random.ts';
import { buildAlone } from '../support/buildAlone.ts';
import { library } from '../support/library.ts';

type Generator = InstanceGenerator<unknown>;

/** A constant counts as attained if the audit refutes one that is tighter by this factor. */
const TIGHTER = 1.05;
/** Three entries tell a maximum from a mean and from a sum, and are cheap to audit. */
const LENGTH = 3;
/** An integer is often a dimension, which sets the cost of an audit. */
const MAX_INTEGER = 16;
const ATTEMPTS = 20;

/** Builds data in which each number is at the next position of its range: 0 is the lower end, and 1 the upper. */
function dataAt({ form }: Generator, nextPosition: () => number, sizes: Sizes = {}): unknown {
  switch (form.kind) {
    case 'choice':
      return form.options[Math.round(nextPosition() * (form.options.length - 1))];
    case 'number': {
      const { min, isInteger, scale } = form;
      const max = isInteger ? Math.min(form.max, Math.max(min, MAX_INTEGER)) : form.max;
      const t = nextPosition();
      const value = scale === 'log' ? min ** (1 - t) * max ** t : (1 - t) * min + t * max;
      return isInteger ? Math.round(value) : value;
    }
    case 'list':
      return Array.from({ length: sizes[form.size] }, () => dataAt(form.item, nextPosition, sizes));
    case 'record': {
      const lengths = { ...sizes };
      for (const [name, [min, max]] of Object.entries(form.sizes)) lengths[name] = Math.max(min, Math.min(max, LENGTH));
      const fields = Object.entries(form.fields);
      return Object.fromEntries(fields.map(([name, field]) => [name, dataAt(field, nextPosition, lengths)]));
    }
  }
}

/** Returns a random instance if the scenario's conditions exclude those at the positions. */
function instanceAt(generator: Generator, nextPosition: () => number): unknown {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++)
    try {
      const instance = dataAt(generator, nextPosition);
      generator.check(instance, 'instance', {});
      return instance;
    } catch (error) {
      if (!(error instanceof InstanceError)) throw error;
    }
  return sample(generator, 1);
}

/** In one dimension, every compressor would keep all coordinates, and a variance would equal that of a coordinate. */
function buildWithHost(scenario: Scenario, instance: unknown): ProblemSetup {
  if (scenario.axis === 'objective' || scenario.needs.length > 0) return buildAlone(scenario, instance);
  const spectrum = [1, 2, 3, 4, 5, 6, 7];
  const objective = library.scenarios['strongly-convex/quadratic'].build({ spectrum, start: spectrum }) as Problem;
  return { problem: objective, [fieldOf(scenario.axis)]: scenario.build(instance, objective) };
}

function findViolation(setup: ProblemSetup, fact: string, values: readonly number[]): string | undefined {
  const [property, target = ''] = fact.split('@');
  return testAssumption(library.assumptions[property], setup, values, stream('constants', fact), target);
}

const format = (value: number): number => Number(value.toPrecision(5));

function describeFact(setup: ProblemSetup, fact: string, values: readonly number[]): string[] {
  const { constants = [] } = library.assumptions[fact.split('@')[0]];
  return constants.map(({ symbol, is }, i) => {
    const tighter = values.with(i, is === 'lower' ? values[i] * TIGHTER : values[i] / TIGHTER);
    const isAttained = is !== 'exact' && tighter[i] !== values[i] && findViolation(setup, fact, tighter);
    return `${fact} ${symbol} = ${format(values[i])}${isAttained ? ' (attained)' : ''}`;
  });
}

describe.each(Object.entries(library.scenarios))('%s', (name, scenario) => {
  // The two corners are opposite, so each number visits both ends of its range.
  it.each([1, -1])('has valid constants in the corner %i of its ranges', (side) => {
    const random = stream('corner', name);
    const instance = instanceAt(scenario.instance, () => Number(random.sign() === side));
    const setup = buildAlone(scenario, instance);
    for (const [fact, values] of Object.entries(setup[fieldOf(scenario.axis)]!.facts))
      if (values.length > 0)
        expect(findViolation(setup, fact, values), `${fact} on ${JSON.stringify(instance)}`).toBeUndefined();
  });

  it('keeps its constants', () => {
    const random = stream('interior', name);
    const instance = instanceAt(scenario.instance, () => 0.2 + 0.6 * random.uniform());
    const setup = buildWithHost(scenario, instance);
    const { facts, extraConstants = {} } = setup[fieldOf(scenario.axis)]!;
    const ofFacts = Object.entries(facts).flatMap(([fact, values]) => describeFact(setup, fact, values));
    const others = Object.entries(extraConstants).map(([symbol, value]) => `${symbol} = ${format(value)}`);
    expect([...ofFacts, ...others].join(', ')).toMatchSnapshot();
  });
});
