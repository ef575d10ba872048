import { coverage as coverageOf } from '../../testing/coverage.js';
import { open } from '../loadTheoremFiles.js';
import { stdout } from '../streams.js';
import { bold, dim } from '../table.js';

/** For each assumption the scenarios that satisfy it and nothing it follows from. */
export async function coverage(_args: string[], { json }: { json?: boolean }): Promise<number> {
  const { library } = await open([]);
  const entries = coverageOf(library);
  if (json) {
    stdout().write(`${JSON.stringify(entries, null, 1)}\n`);
    return 0;
  }
  for (const { property, alone, withoutConvexity } of entries) {
    const warning = alone.length === 0 ? 'no scenario' : withoutConvexity.length === 0 ? 'convex scenarios only' : '';
    stdout().write(`${bold(property)}${warning && `  ${warning}`}\n${dim(`    ${alone.join(', ')}`)}\n`);
  }
  return 0;
}
