import { defineConfig } from 'vitest/config';

/** `npm run slurm`, `npm run kubernetes`: what needs a real cluster, and minutes. */
export default defineConfig({
  test: {
    include: ['test/cli/cluster/real*.ts'],
    testTimeout: 1_800_000,
    hookTimeout: 60_000,
    disableConsoleIntercept: true,
  },
});
