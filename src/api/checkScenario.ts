/** Tests whether a user's scenario has the properties that it declares. */

import { auditScenario, type ScenarioAudit } from '../model/simulation/cases/validateScenario.ts';
import { candidates, type Library } from '../model/simulation/setup/registry.ts';

export interface ScenarioResult extends ScenarioAudit {
  /** The ids of the theorems that are tested on the scenario. */
  readonly theorems: readonly string[];
  /** Whether the command would exit with 0 for this result. */
  readonly passed: boolean;
}

/**
 * Checks each declared property of a scenario on random instances.
 *
 * @param name - The name of the scenario in `library`.
 */
export function checkScenario(name: string, library: Library, { seed }: { readonly seed: number }): ScenarioResult {
  const audit = auditScenario(name, library, { seed });
  const theorems = Object.entries(library.theorems)
    .filter(([id, theorem]) =>
      candidates(library, theorem, `theorem ${id}`).some(({ scenarios }) =>
        scenarios.some(([other]) => other === name),
      ),
    )
    .map(([id]) => id);
  return { ...audit, theorems, passed: audit.verdict !== 'violated' };
}
