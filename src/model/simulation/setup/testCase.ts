/** Defines a test case: the instances of a problem's parts, and the values of the parameters. It is plain JSON. */

import type { DeclaredCase } from '../../definitions/theorem.ts';
import { AXES, type Axis } from '../../problems/assumption.ts';
import { type Library, nameOf } from './registry.ts';

/**
 * An instance as plain JSON: the data of a scenario for each axis, the theorem's own data, and changed constants.
 */
export interface ComposedInstance {
  readonly objective?: NamedInstance;
  readonly noise?: NamedInstance;
  readonly network?: NamedInstance;
  readonly compressor?: NamedInstance;
  /** The theorem's own variables, such as `{ x: [1, -2] }` for a claim about all vectors x. */
  readonly own?: unknown;
  /** A constant that is added to the objective and to each of its components. */
  readonly offset?: number;
  /** An initial point in place of that of the objective's scenario. */
  readonly initialPoint?: readonly number[];
  /** The factor by which a declared constant is looser than the true one, such as `{ smooth: 1.3 }`. */
  readonly slack?: Readonly<Record<string, number>>;
  /**
   * The arbitrary points of the theorem, such as a comparator, minus the initial point. By default each run draws them.
   */
  readonly pointOffsets?: readonly (readonly number[])[];
  /** Set within a search, which fits the constants of a free-form problem on a coarse grid. */
  readonly isScreening?: boolean;
  /** Values that override constants, for an ablation. */
  readonly overrides?: Readonly<Record<string, number>>;
}
/** The name of a scenario, and the data of one of its instances. */
export interface NamedInstance {
  readonly scenario: string;
  readonly instance: unknown;
  /** Set if the data is outside the range that the scenario generates. The constants are then validated before use. */
  readonly beyond?: true;
}

/**
 * A problem instance with values for the theorem's parameters, among them the number of iterations T. It has one
 * scenario instance for each axis, such as the objective and the noise. It is plain JSON, so it can be generated,
 * shrunk and saved.
 */
export interface TestCase {
  readonly instance: ComposedInstance;
  /** The values of the free parameters, and of computed ones that are overridden. */
  readonly parameters: Readonly<Record<string, number>>;
}

/** Names the scenarios of an instance, such as 'convex/huber + noise/gaussian'. */
export function scenarioLabel(instance: ComposedInstance): string {
  const names = AXES.map((axis) => instance[axis]?.scenario).filter((name) => name !== undefined);
  return names.length > 0 ? names.join(' + ') : 'own instance';
}

/** Converts a test case from a theorem file to plain JSON. */
export function composeInstance(library: Library, declaredCase: DeclaredCase): ComposedInstance {
  const namedPart = (axis: Axis): Partial<ComposedInstance> => {
    const component = declaredCase[axis];
    return component ? { [axis]: { scenario: nameOf(library, component.scenario), instance: component.instance } } : {};
  };
  return {
    ...Object.assign({}, ...AXES.map(namedPart)),
    ...(declaredCase.data === undefined ? {} : { own: declaredCase.data }),
    ...(declaredCase.overrides ? { overrides: declaredCase.overrides } : {}),
  };
}
