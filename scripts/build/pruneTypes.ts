/** Deletes the declarations that no entry point of the package reaches. Only the schemas needed them. */
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listFiles } from './stamps.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const entries = Object.values<{ types?: string }>(exports).flatMap(({ types }) => types ?? []);
const command = ['node_modules/typescript-native/bin/tsc', '--ignoreConfig', '--listFilesOnly', '--module', 'nodenext'];
const listed = execFileSync(process.execPath, [...command, ...entries], { cwd: root, encoding: 'utf8' });
const reached = new Set(listed.split('\n').map((path) => resolve(root, path.trim())));
for (const file of listFiles(root, ['dist/types'])) if (!reached.has(resolve(root, file))) rmSync(join(root, file));
