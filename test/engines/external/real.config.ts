import { defineConfig } from 'vitest/config';

/**
 * `npm run test:external -- pytorch` runs the tests that need PyTorch and Optax. BOUNDLAB_PYTHON names the Python.
 */
export default defineConfig({
  test: {
    include: ['test/engines/external/real.ts'],
    testTimeout: 600_000,
    env: { PYTHONDONTWRITEBYTECODE: '1' },
  },
});
