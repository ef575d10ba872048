/** Prints the results of checking a user's scenarios. */

import type { ScenarioResult } from '../api/checkScenario.js';
import { green, red, wrapped } from './table.js';

export function auditReport(audits: readonly ScenarioResult[], json = false): string {
  return audits.map((audit) => (json ? `${JSON.stringify(audit)}\n` : `${text(audit)}\n\n`)).join('');
}

function text({ scenario, title, properties, instances, theorems: ids }: ScenarioResult): string {
  const lines = properties.map(({ property, verdict, found, instance }) =>
    verdict === 'holds'
      ? `  ${green('✓')} ${property}`
      : `  ${red('✗')} ${property}: ${found}\n    The scenario is at fault. Instance: ${JSON.stringify(instance)}`,
  );
  const where =
    ids.length > 0
      ? `${ids.length} theorem${ids.length === 1 ? ' is' : 's are'} tested on it: ${ids.join(', ')}`
      : 'No theorem is tested on it, because it does not satisfy all assumptions of any theorem.';
  return [`scenario ${scenario}: ${title} (${instances} instances)`, ...lines, wrapped(where, 116, '  ')].join('\n');
}
