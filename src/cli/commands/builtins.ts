/** The `builtins` command: prints the built-in names with their descriptions. */

import {
  BUILTIN_KINDS,
  type Builtin,
  builtinKeywords,
  builtins as findBuiltins,
  scenarioCoverage,
} from '../../api/builtins.ts';
import { maxOf } from '../../common/arrays.ts';
import { shellWord } from '../../common/shell.ts';
import { didYouMean } from '../../common/suggestions.ts';
import { bold, dim, wrapped } from '../../output/format/table.ts';
import { stdout } from '../terminal/streams.ts';
import { UsageError } from '../terminal/usage.ts';
import { findInHandbook } from '../theorems/handbook.ts';

/** An example of how a theorem uses each kind of name. */
const USE: Readonly<Record<Builtin['kind'], string>> = {
  assumptions: "assumes: ['convex', 'smooth(L)']",
  methods: "method: gradientDescent({ eta: 'h/L' }), imported from 'boundlab/methods'",
  measures: "claim: 'gap <= ...'; gap0 is its initial value, and gap_{k-1} its value one step earlier",
  scenarios: "on(quadratic({ ... }), { eta: 0.1, T: 10 }), imported from 'boundlab/scenarios'",
  schedules:
    "method: gradientDescent({ eta: cosineDecay('c*D/G', { warmup: 0.1 }) }), imported from 'boundlab/methods'",
  functions: "claim: 'gap <= D*G/sqrt(k + 1)'",
  symbols: 'predefined symbols; declare any other symbol in the field `symbols`',
};

export async function builtins(
  query: string[],
  { json, scenarios }: { json?: boolean; scenarios?: boolean },
): Promise<number> {
  if (scenarios) return printCoverage(query, json);
  const keywords = query.join(' ');
  const found = findBuiltins(keywords);
  if (found.length === 0)
    throw new UsageError({
      where: `boundlab builtins ${keywords}`,
      problem: 'no built-in name or description matches',
      advice:
        findInHandbook(keywords).length > 0
          ? `Some theorems mention it: boundlab list ${shellWord(keywords)}.`
          : `${didYouMean(keywords, builtinKeywords())}boundlab builtins lists all.`,
    });
  if (json) stdout().write(`${found.map((builtin) => JSON.stringify(builtin)).join('\n')}\n`);
  else
    stdout().write(
      `${BUILTIN_KINDS.flatMap((kind) => {
        const rows = found.filter((builtin) => builtin.kind === kind);
        return rows.length > 0 ? [section(kind, rows)] : [];
      }).join('\n\n')}\n`,
    );
  return 0;
}

/** Prints, for each assumption, the scenarios that satisfy it and no stronger assumption. */
function printCoverage(query: readonly string[], json = false): number {
  if (query.length > 0)
    throw new UsageError({
      where: '--scenarios',
      problem: `this flag cannot be combined with a query ("${query.join(' ')}")`,
    });
  for (const entry of scenarioCoverage()) {
    const { property, alone, withoutConvexity } = entry;
    const warning = alone.length === 0 ? 'no scenario' : withoutConvexity.length === 0 ? 'convex scenarios only' : '';
    const text = `${bold(property)}${warning && `  ${warning}`}\n${dim(`    ${alone.join(', ')}`)}`;
    stdout().write(`${json ? JSON.stringify(entry) : text}\n`);
  }
  return 0;
}

const WIDTH = 116;
/** A longer name gets a separate line. */
const COLUMN = 30;

function section(kind: Builtin['kind'], rows: readonly Builtin[]): string {
  const width = Math.min(COLUMN, maxOf(rows.map(({ name }) => name.length)));
  const lines = rows.map(({ name, description, unit }) => {
    const text = `${description}${unit && unit !== '1' ? ` [${unit}]` : ''}`
      .split('\n')
      .map((line) => wrapped(line.trim(), WIDTH, ' '.repeat(width + 4)))
      .join('\n');
    return name.length > width ? `  ${name}\n${text}` : `  ${name.padEnd(width + 2)}${text.trimStart()}`;
  });
  return `${bold(kind)}  ${USE[kind]}\n${lines.join('\n')}`;
}
