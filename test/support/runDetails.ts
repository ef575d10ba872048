/** Runs a property, and returns what fast-check found instead of throwing it. */

import * as fc from 'fast-check';

export async function runDetails<T>(
  property: fc.Property<T>,
  options: fc.Parameters<T> = {},
): Promise<fc.RunDetails<T>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<T>>();
  const plugins = [...(options.plugins ?? []), () => ({ onAllRunsComplete: resolve })];
  await fc.assert(property, { ...options, plugins, noDefaultPlugins: true });
  return promise;
}
