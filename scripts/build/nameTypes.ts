/** Writes the names of the built library as union types, with which TypeScript checks and completes a user's texts. */
import { fileURLToPath } from 'node:url';
import { writeIfChanged } from './stamps.ts';

const built = new URL('../../dist/index.js', import.meta.url);
const { builtins, library }: typeof import('../../src/index.ts') = await import(built.href);

const namesOf = (kind: string) => builtins(kind).map(({ name }) => name);
const union = (names: readonly string[]) => names.map((name) => `  | '${name}'`).join('\n');

// Formulas refer to a measure by its symbol.
const measures = namesOf('measures');
const repeated = measures.find((name, i) => measures.indexOf(name) !== i);
if (repeated) throw new Error(`src/model/library/measures: two measures have the symbol "${repeated}". Rename one.`);

writeIfChanged(
  fileURLToPath(new URL('../../src/language/check/names.generated.ts', import.meta.url)),
  `/** Names of assumptions. */
export type Property =
${union(Object.keys(library.assumptions))};
/** Assumptions with constants, with the symbols that the handbook uses. */
export type Standard =
${union(namesOf('assumptions').filter((name) => name.includes('(')))};
/** Works of the bibliography. */
export type Key =
${union(Object.keys(library.works))};
/** The id of a theorem of the handbook. */
export type TheoremId =
${union(Object.keys(library.theorems))};
/** The name of a built-in scenario. Those of the products are computed. */
export type ScenarioName =
${union(Object.keys(library.scenarios).filter((name) => !name.startsWith('products/')))}
  | \`products/\${string}\`;
/** The symbol of a built-in measure. */
export type MeasureName =
${union(measures)};
`,
);
