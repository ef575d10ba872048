/** The `prepare` script: builds the program and its type declarations at the same time, and then the Python types from both. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';

const STAGES = [
  ['npm run -s generate'],
  [
    'npm run -s build && node dist/cli/writeIndex.js',
    'node node_modules/typescript-native/bin/tsc -p scripts/build/tsconfig.types.json --singleThreaded && node scripts/build/schemas.mjs',
  ],
  ['node scripts/build/pythonTypes.mjs'],
];

const run = async (command) => (await once(spawn(command, { shell: true, stdio: 'inherit' }), 'close'))[0] ?? 1;

for (const commands of STAGES) {
  const failure = (await Promise.all(commands.map(run))).find((status) => status !== 0);
  if (failure) process.exit(failure);
}
