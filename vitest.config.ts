import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { OPTIMIZE_LATE } from './src/api/node/jitFlags.js';

/** Tests that change or measure the state of their process, and so need one of their own. */
const ISOLATED_UNIT = ['test/notebook.test.ts', 'test/numerics/arena.test.ts'];
const ISOLATED_SLOW = ['test/input/input.slow.ts'];

/** The longest files start first, in this order, so that no core waits for one of them at the end. */
const LONGEST = [
  'theorems.handbook',
  'proofs/attacks.handbook',
  'diagnostics/optimizers/recordings.slow',
  'web/page.slow',
  'cli/everyExample.slow',
  'testing/false.slow',
  'testing/true.slow',
  'cli/cluster/submit.slow',
  'scenarios.handbook',
  'cli/mcp/mcp.slow',
  'cli/commands/new.slow',
  'build/notebooks.slow',
  'testing/check.test',
].map((name) => `/test/${name}.ts`);

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification): number => {
      const found = LONGEST.findIndex((name) => moduleId.endsWith(name));
      return found < 0 ? LONGEST.length : found;
    };
    return (await super.sort(files)).toSorted((a, b) => place(a) - place(b));
  }
}

export default defineConfig({
  test: {
    setupFiles: ['test/support/setup.ts'],
    // Node's own loader reads the source: see sourceHooks.mjs.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    execArgv: [...OPTIMIZE_LATE, '--import', new URL('./src/build/fromSource.mjs', import.meta.url).href],
    // By default one core is left idle.
    maxWorkers: '100%',
    sequence: { sequencer: LongestFirst },
    // Machines may be busy.
    testTimeout: 120_000,
    hookTimeout: 60_000,
    // CONTRIBUTING.md describes the suites. Without isolation, a process loads the handbook once instead of once a file.
    projects: [
      { name: 'unit', include: ['test/**/*.test.ts'], exclude: ISOLATED_UNIT, isolate: false },
      { name: 'unit-isolated', include: ISOLATED_UNIT },
      { name: 'integration', include: ['test/**/*.integration.ts'], isolate: false },
      { name: 'handbook', include: ['test/**/*.handbook.ts'], isolate: false },
      { name: 'slow', include: ['test/**/*.slow.ts'], exclude: ISOLATED_SLOW, isolate: false },
      { name: 'slow-isolated', include: ISOLATED_SLOW },
      { name: 'nightly', include: ['test/**/*.nightly.ts'] },
    ].map((test) => ({ extends: true, test })),
  },
});
