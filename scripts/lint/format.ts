/** Formats the given paths or all files, sorts imports, and wraps comments. */
import { spawnSync } from 'node:child_process';

const paths = process.argv.slice(2).join(' ');

const COMMANDS = [
  `npx biome check --write --linter-enabled=false ${paths}`,
  'node scripts/lint/commentWidth.ts --write',
];

for (const command of COMMANDS) {
  const { status } = spawnSync(command, { shell: true, stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
