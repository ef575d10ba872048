/** Tests the TypeScript projects as an editor finds them. */
import { dirname } from 'node:path';
import { globSync } from 'tinyglobby';
import ts from 'typescript';
import { expect, it } from 'vitest';

const ignore = ['**/{node_modules,dist,.git}', 'docs/.vitepress/{cache,.temp}'];
const findFiles = (pattern: string): string[] => globSync(pattern, { absolute: true, dot: true, ignore });

function listMembers(project: string): Set<string> {
  const { config } = ts.readConfigFile(project, ts.sys.readFile);
  return new Set(ts.parseJsonConfigFileContent(config, ts.sys, dirname(project)).fileNames);
}

it('has each TypeScript file in its nearest tsconfig.json', () => {
  const members = new Map(findFiles('**/tsconfig.json').map((project) => [project, listMembers(project)]));
  // The README's commands write a user's own files into the root folder.
  const files = [...findFiles('*/**/*.{ts,tsx,mts}'), ...findFiles('*.config.ts')];
  const isMember = (file: string) => members.get(ts.findConfigFile(dirname(file), ts.sys.fileExists)!)!.has(file);
  expect(files).not.toEqual([]);
  expect(files.filter((file) => !isMember(file))).toEqual([]);
});
