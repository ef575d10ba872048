/** Prints the results of checking a user's scenarios. */

import type { ScenarioResult } from '../../api/checkScenario.ts';
import { green, red, wrapped } from '../../output/format/table.ts';

export function scenarioReport(results: readonly ScenarioResult[], json = false): string {
  return results.map((result) => (json ? `${JSON.stringify(result)}\n` : `${formatResult(result)}\n\n`)).join('');
}

function formatResult({ scenario, title, properties, instances, theorems: ids }: ScenarioResult): string {
  const lines = properties.map(({ property, verdict, found, instance }) =>
    verdict === 'holds'
      ? `  ${green('✓')} ${property}`
      : `  ${red('✗')} ${property}: ${found}\n    The scenario declares a property that it does not have. Instance: ${JSON.stringify(instance)}`,
  );
  const where =
    ids.length > 0
      ? `${ids.length} theorem${ids.length === 1 ? ' is' : 's are'} tested on it: ${ids.join(', ')}`
      : 'No theorem is tested on it, because it does not satisfy all assumptions of any theorem.';
  return [`scenario ${scenario}: ${title} (${instances} instances)`, ...lines, wrapped(where, 116, '  ')].join('\n');
}
