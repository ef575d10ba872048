/**
 * Formats the given paths or all files, sorts imports, and wraps comments. If the tools are not installed, npm fetches
 * only the formatter, in the version of their lock file.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const { packages } = JSON.parse(readFileSync('scripts/tools/package-lock.json', 'utf8'));
const { version } = packages['node_modules/@biomejs/biome'];

const paths = process.argv.slice(2).join(' ');

const COMMANDS = [
  `npm exec --yes --package @biomejs/biome@${version} -- biome check --write --linter-enabled=false ${paths}`,
  'node scripts/lint/commentWidth.mjs --write',
];

for (const command of COMMANDS) {
  const { status } = spawnSync(command, { shell: true, stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
