/** Vitest's global setup. Many tests run `dist`, so it builds what is stale before each run, also in watch mode. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    isBuilt: boolean;
  }
}

const BUILD = fileURLToPath(new URL('../build/build.mjs', import.meta.url));

export default function setup(project: TestProject): void {
  if (!project.isRootProject()) return;
  const build = (files: readonly string[]): void => {
    const needed = files.some((file) => /\.(slow|release|robust)\.ts$/.test(file)) ? 'tools package' : 'program';
    // `npm run update` sets this variable, since its slow tests need less.
    const targets = (process.env.BOUNDLAB_TARGETS ?? needed).split(' ');
    const { status } = spawnSync(process.execPath, [BUILD, ...targets], { stdio: ['ignore', 'inherit', 'inherit'] });
    // An error here would end the watch mode, so test/support/setup.ts throws it.
    project.provide('isBuilt', status === 0);
  };
  build(project.vitest.state.getPaths());
  project.onTestsRerun((specifications) => build(specifications.map(({ moduleId }) => moduleId)));
}
