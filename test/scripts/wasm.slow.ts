/** Tests that the committed WebAssembly is what its sources compile to. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it.each(['kernels', 'assemblyScript'])('has the current WebAssembly of %s', async (name) => {
  const script = await import(`../../scripts/build/${name}.ts`);
  for (const { target, source } of script.modules ?? [script])
    expect(readFileSync(target, 'utf8') === source, 'run npm run build wasm').toBe(true);
});
