/**
 * Generates the lists of files (*.generated.ts), so that adding a definition only requires adding its file. It reads no
 * TypeScript: the modules that import a list select the definitions among the exports.
 *
 * It also embeds the version, the bibliography, the Lean prelude and the derivations.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readBibliography } from './bibliography.ts';
import { listScenarioFiles, listTheoremIds, modulesIn, withoutExtension } from './definitionFiles.ts';
import { writeIfChanged } from './stamps.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const writeLines = (path: string, lines: readonly string[]) =>
  writeIfChanged(join(root, path), `${lines.join('\n')}\n`);
const specifier = (file: string) => `'./${file}'`;

function writeExports(path: string, files: readonly string[]): void {
  writeLines(
    path,
    files.map((file) => `export * from ${specifier(file)};`),
  );
}

/** Writes a table of modules. `entry` gets a file and the name of its import, and returns its line in the table. */
function writeTable(
  path: string,
  files: readonly string[],
  declaration: string,
  entry: (file: string, module: string) => string,
): void {
  writeLines(path, [
    ...files.map((file, i) => `import * as file${i} from ${specifier(file)};`),
    `${declaration} = {`,
    ...files.map((file, i) => `  ${entry(file, `file${i}`)},`),
    '};',
  ]);
}

const writeModules = (path: string, files: readonly string[]) =>
  writeTable(path, files, 'export const files: Record<string, object>', (file, module) => `'${file}': ${module}`);

const THEOREM_FILES = "const files: Record<string, () => import('boundlab/define').TheoremDefinition>";
writeTable(
  'theorems/files.generated.ts',
  listTheoremIds().map((id) => `${id}.ts`),
  `export ${THEOREM_FILES}`,
  (file, module) => `'${withoutExtension(file)}': () => ${module}.default`,
);
// A TypeScript project with ".stub" in `moduleSuffixes` reads this file instead, and so skips all theorems.
writeLines('theorems/files.generated.stub.ts', [`export declare ${THEOREM_FILES};`]);

writeTable(
  'scenarios/survey/index.generated.ts',
  modulesIn('scenarios/survey'),
  `import type { SurveyRow } from '../../src/model/reader/fields/surveyRow.ts';
export const surveyRows: Readonly<Record<string, SurveyRow>>`,
  (file, module) => `'${withoutExtension(file)}': ${module}.default as never`,
);
writeModules('scenarios/files.generated.ts', listScenarioFiles());
writeExports('scenarios/exports.generated.ts', listScenarioFiles());
writeModules('src/model/library/assumptions/files.generated.ts', modulesIn('src/model/library/assumptions'));
for (const folder of ['src/model/problems/oracles', 'src/model/library/methods', 'src/model/library/measures'])
  writeExports(`${folder}/index.generated.ts`, modulesIn(folder));

const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
writeLines('src/common/version.generated.ts', [`export const VERSION: string = '${version}';`]);

const works = readBibliography(join(root, 'theorems', 'references.bib'));
writeIfChanged(
  join(root, 'theorems', 'bibliography.generated.ts'),
  `import type { Work } from '../src/model/definitions/reference.ts';\n\n/** The works that theorems cite, by key. As JSON they are read faster than as code. */\nexport const works: Readonly<Record<string, Work>> = JSON.parse(${JSON.stringify(JSON.stringify(works))});\n`,
);
const modules = Object.fromEntries(
  readdirSync(join(root, 'src/engines/proofs/lean/Boundlab')).map((file) => [
    file.replace('.lean', ''),
    readFileSync(join(root, 'src/engines/proofs/lean/Boundlab', file), 'utf8'),
  ]),
);
writeIfChanged(
  join(root, 'src/engines/proofs/lean/prelude.generated.ts'),
  `/** The texts of the modules in Boundlab/, for code that cannot read files. */\nexport const SOURCES: Readonly<Record<string, string>> = ${JSON.stringify(modules)};\n`,
);

const derivations = Object.fromEntries(
  ['theorems/derivations/derivations.md', 'theorems/derivations/line-searches.md'].map((path) => [
    path,
    readFileSync(join(root, path), 'utf8'),
  ]),
);
writeIfChanged(
  join(root, 'src/web/data/derivations.generated.ts'),
  `/** The pages of derivations, by their paths. */\nexport const DERIVATIONS: Readonly<Record<string, string>> = ${JSON.stringify(derivations)};\n`,
);
