import { Finder } from '../../api/catalog/finder.js';
import { indexed } from '../../api/catalog/indexed.js';
import { plainText } from '../../api/catalog/plainText.js';
import { library } from '../../api/handbook.js';
import { didYouMean } from '../../common/suggestions.js';
import { SHAPES } from '../../diagnostics/schedules/shapes.js';
import { functions } from '../../language/check/functions.js';
import { letterOf, letters } from '../../language/check/symbolTable.js';
import * as math from '../../math.js';
import * as measures from '../../measures.js';
import * as methods from '../../methods.js';
import type { Scenario } from '../../problems/scenario.js';
import * as scenarioExports from '../../scenarios.js';
import { matrixWords } from '../../simulation/dense/matrixFunctions.js';
import type { Measure } from '../../simulation/measure.js';
import type { Method } from '../../simulation/method.js';
import { coverage } from '../../testing/coverage.js';
import { findInHandbook } from '../handbook.js';
import { stdout } from '../streams.js';
import { bold, dim, wrapped } from '../table.js';
import { UsageError } from '../usage.js';

/** A word of the language. */
export interface LanguageWord {
  readonly kind: (typeof KINDS)[number];
  /** As a theorem writes it. */
  readonly word: string;
  readonly means: string;
  /** Unit over F (function value) and X (length), where it has one. */
  readonly unit?: string;
}

const KINDS = ['assumptions', 'methods', 'measures', 'scenarios', 'schedules', 'symbols', 'functions'] as const;

/** Where each kind of word stands in a theorem. */
const USE: Readonly<Record<LanguageWord['kind'], string>> = {
  assumptions: "assumes: ['convex', 'smooth(L)']",
  methods: "method: gradientDescent({ eta: 'h/L' }), imported from 'boundlab/methods'",
  measures: "claim: 'gap <= ...'; gap0 is its value at the start, gapPrev that one step before",
  scenarios: "on(quadratic({ ... }), { eta: 0.1, T: 10 }), imported from 'boundlab/scenarios'",
  schedules:
    "method: gradientDescent({ eta: cosineDecay('c*D/G', { warmup: 0.1 }) }), imported from 'boundlab/methods'",
  functions: "claim: 'gap <= D*G/sqrt(k + 1)'",
  symbols: 'letters that formulas know without a word; others need one in symbols',
};

/** The words that a theorem can be written in, with their meaning. */
export async function builtins(
  query: string[],
  { json, scenarios }: { json?: boolean; scenarios?: boolean },
): Promise<number> {
  if (scenarios) return printCoverage(query, json);
  const asked = query.join(' ');
  const ofKind = all().filter(({ kind }) => asked === '' || kind === asked);
  const found = ofKind.length > 0 ? ofKind : speakingOf(asked);
  if (found.length === 0)
    throw new UsageError({
      where: `boundlab builtins ${asked}`,
      expected: 'a word of the language',
      received: 'one that is in no name or meaning',
      advice:
        findInHandbook(asked).length > 0
          ? `Theorems speak of it: boundlab list "${asked}".`
          : `${didYouMean(asked, vocabulary())}boundlab builtins lists all.`,
    });
  if (json) stdout().write(`${found.map((word) => JSON.stringify(word)).join('\n')}\n`);
  else
    stdout().write(
      `${KINDS.flatMap((kind) => {
        const rows = found.filter((word) => word.kind === kind);
        return rows.length > 0 ? [section(kind, rows)] : [];
      }).join('\n\n')}\n`,
    );
  return 0;
}

/** Prints, for each assumption, the scenarios that satisfy it and no stronger assumption. */
function printCoverage(query: readonly string[], json = false): number {
  if (query.length > 0) throw new UsageError({ where: '--scenarios', expected: 'no name', received: query.join(' ') });
  for (const entry of coverage(library)) {
    const { property, alone, withoutConvexity } = entry;
    const warning = alone.length === 0 ? 'no scenario' : withoutConvexity.length === 0 ? 'convex scenarios only' : '';
    const text = `${bold(property)}${warning && `  ${warning}`}\n${dim(`    ${alone.join(', ')}`)}`;
    stdout().write(`${json ? JSON.stringify(entry) : text}\n`);
  }
  return 0;
}

/** Words whose name or meaning has all that is asked, the best first. */
function speakingOf(asked: string): LanguageWord[] {
  const words = new Map(all().map((word) => [`${word.kind} ${word.word}`, word]));
  const finder = new Finder([...words].map(([id, { word, means }]) => indexed({ id, title: word, says: means })));
  return finder.find(asked, { whole: true }).map((id) => words.get(id)!);
}

/** Single words of all names and meanings, in lower case. */
function vocabulary(): string[] {
  const text = all()
    .map(({ word, means }) => `${word} ${means}`)
    .join(' ');
  return [...new Set(plainText(text).match(/[a-z]{4,}/g))];
}

const WIDTH = 116;
/** Longer words stand on a line of their own. */
const COLUMN = 30;

function section(kind: LanguageWord['kind'], rows: readonly LanguageWord[]): string {
  const width = Math.min(COLUMN, Math.max(...rows.map(({ word }) => word.length)));
  const lines = rows.map(({ word, means, unit }) => {
    const text = wrapped(`${means}${unit && unit !== '1' ? ` [${unit}]` : ''}`, WIDTH, ' '.repeat(width + 4));
    return word.length > width ? `  ${word}\n${text}` : `  ${word.padEnd(width + 2)}${text.trimStart()}`;
  });
  return `${bold(kind)}  ${USE[kind]}\n${lines.join('\n')}`;
}

function all(): LanguageWord[] {
  const assumptions = Object.entries(library.assumptions).map(
    ([property, { constants = [], definition }]): LanguageWord => ({
      kind: 'assumptions',
      word: constants.length > 0 ? `${property}(${constants.map(({ symbol }) => symbol).join(', ')})` : property,
      means: definition,
    }),
  );
  const leaves = Object.entries({ ...scenarioExports, ...math, ...measures, ...methods }).flatMap(
    ([name, leaf]): LanguageWord[] => {
      const { axis, satisfies, title } = leaf as unknown as Scenario;
      const { symbol, dimension } = leaf as unknown as Measure;
      const { parameters, init } = leaf as unknown as Method;
      if (axis && satisfies) return [{ kind: 'scenarios', word: name, means: `${title}: ${satisfies.join(', ')}` }];
      if (symbol && dimension) return [{ kind: 'measures', word: symbol, means: title, unit: dimension }];
      if (!init || !parameters) return [];
      const takes = Object.entries(parameters).map(([parameter, [, letter]]) => `${parameter} = ${letter}`);
      return [{ kind: 'methods', word: name, means: takes.length > 0 ? `${title}: ${takes.join(', ')}` : title }];
    },
  );
  const symbols = Object.entries(letters).map(([word, text]): LanguageWord => {
    const { words: means, unit } = letterOf(text);
    return { kind: 'symbols', word, means, unit };
  });
  const schedules = Object.values(SHAPES).map(
    ({ word, says }): LanguageWord => ({ kind: 'schedules', word, means: says }),
  );
  const called = Object.entries({ ...functions, ...matrixWords }).map(
    ([word, { means }]): LanguageWord => ({ kind: 'functions', word, means }),
  );
  return [...assumptions, ...leaves, ...schedules, ...symbols, ...called];
}
