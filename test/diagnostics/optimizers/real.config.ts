import { defineConfig } from 'vitest/config';

/**
 * `npm run test:external -- optimizers` runs the tests that need PyTorch, Optax, timm and pytest. BOUNDLAB_PYTHON names the Python.
 */
export default defineConfig({
  test: {
    include: ['test/diagnostics/optimizers/real.ts'],
    testTimeout: 600_000,
    env: { PYTHONDONTWRITEBYTECODE: '1' },
  },
});
