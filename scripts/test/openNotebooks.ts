/** `npm run notebooks`: looks for Jupyter, and only then builds the package and installs Deno. */
import { spawnSync } from 'node:child_process';
import { build } from '../build/targets.ts';

const needed = process.argv.includes('--install-kernel') ? ['kernelspec'] : ['lab', 'notebook'];
const app = needed.find((name) => spawnSync('jupyter', [name, '--version']).status === 0);
if (!app) {
  console.error(
    'notebooks: Jupyter was not found. Install it with: pip install jupyterlab plotly numpy pandas matplotlib',
  );
  process.exit(2);
}
await build(['package']);
process.argv.push('--open', app);
await import('./notebooks.ts');
