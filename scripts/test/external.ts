/** `npm run test:external -- NAME [ARGUMENT...]`: runs a check that needs another program. */
import { spawnSync } from 'node:child_process';

/** For each check, the targets of the build that it needs, and its command. */
const CHECKS: Readonly<Record<string, { build: string; command: string }>> = {
  package: { build: 'tools package', command: 'node scripts/test/package.ts' },
  python: { build: 'package', command: 'bash scripts/test/python.sh' },
  notebooks: { build: 'tools package', command: 'node scripts/test/notebooks.ts' },
  lean: { build: 'sources', command: 'node -C boundlab-source scripts/results/lean.ts' },
  slurm: { build: 'index', command: 'vitest run --config test/cli/cluster/real.config.ts realSlurm' },
  pytorch: { build: 'package', command: 'bash scripts/test/pytorch.sh' },
  wine: { build: 'sources', command: 'bash scripts/test/wine.sh' },
};

const [name, ...args] = process.argv.slice(2);
if (!Object.hasOwn(CHECKS, name)) {
  console.error(`usage: npm run test:external -- ${Object.keys(CHECKS).join('|')}`);
  process.exit(2);
}

const { build, command } = CHECKS[name];
const script = `npm run -s build ${build} && ${command} "$@"`;
const { status, error } = spawnSync('sh', ['-c', script, name, ...args], { stdio: 'inherit' });
if (error) throw error;
process.exitCode = status ?? 1;
