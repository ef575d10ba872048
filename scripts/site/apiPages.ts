/** Generates the reference of the TypeScript API from the docstrings, with TypeDoc. */
import { fileURLToPath } from 'node:url';
import { Application, type DeclarationReflection, OptionDefaults, type TypeDocOptions } from 'typedoc';
import type { PluginOptions } from 'typedoc-plugin-markdown';

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url)).replaceAll('\\', '/');

const OPTIONS: TypeDocOptions & PluginOptions = {
  entryPoints: [pathOf('../../src/*.ts')],
  tsconfig: pathOf('tsconfig.json'),
  out: pathOf('../../docs/.vitepress/generated/api'),
  plugin: ['typedoc-plugin-markdown'],
  router: 'module',
  entryFileName: 'modules',
  readme: 'none',
  logLevel: 'Warn',
  // `npm run types` checks the types.
  skipErrorChecking: true,
  disableSources: true,
  excludeExternals: true,
  // The generator of the JSON Schemas reads this tag.
  blockTags: [...OptionDefaults.blockTags, '@nullable'],
  excludeTags: [...OptionDefaults.excludeTags, '@nullable'],
  groupOrder: ['Functions', 'Variables', 'Classes', 'Interfaces', 'Type Aliases'],
  hidePageHeader: true,
  hideBreadcrumbs: true,
  hidePageTitle: true,
  useCodeBlocks: true,
  sanitizeComments: true,
  parametersFormat: 'table',
  interfacePropertiesFormat: 'table',
  classPropertiesFormat: 'table',
  propertyMembersFormat: 'table',
  typeAliasPropertiesFormat: 'table',
  typeDeclarationFormat: 'table',
  tableColumnSettings: { hideModifiers: true, hideInherited: true, hideOverrides: true, hideSources: true },
  // TypeDoc's own check for docstrings would also apply to the members of inferred types.
  validation: { notDocumented: false, invalidLink: true, notExported: false },
};

/** A reference is a second export of a declaration that is documented elsewhere. */
const isDocumented = (exported: DeclarationReflection): boolean =>
  [exported, ...exported.getAllSignatures()].some((part) => part.hasComment()) || exported.isReference();

/** Writes one page for each entry point. Throws if an export has no docstring, or a docstring has a dead link. */
export async function writeApiPages(): Promise<void> {
  const typedoc = await Application.bootstrapWithPlugins(OPTIONS, []);
  typedoc.converter.addUnknownSymbolResolver(({ symbolReference }, { project }, commentPart, declaration) => {
    if (!commentPart) return undefined;
    const name = symbolReference?.path?.[0].path ?? '';
    // A docstring may name an export of the root, such as an error class, that its file does not import.
    if (project.getChildByName(['index', name])) return `index.md#${name.toLowerCase()}`;
    // A link to an internal declaration is for editors, and has no target here.
    return declaration && '#';
  });
  const project = await typedoc.convert();
  if (project) typedoc.validate(project);
  for (const entry of project?.children ?? [])
    for (const exported of entry.children ?? [])
      if (!isDocumented(exported)) typedoc.logger.error(`${exported.name} in src/${entry.name}.ts has no docstring`);
  if (!project || typedoc.logger.hasErrors() || typedoc.logger.hasWarnings())
    throw new Error('TypeDoc rejected the docstrings; see its messages above.');
  await typedoc.generateOutputs(project);
}
