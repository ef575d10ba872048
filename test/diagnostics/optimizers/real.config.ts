import { defineConfig } from 'vitest/config';

/** `npm run optimizers:real`: what needs PyTorch, Optax, timm and pytest in the Python that BOUNDLAB_PYTHON names. */
export default defineConfig({
  test: {
    include: ['test/diagnostics/optimizers/real.ts'],
    testTimeout: 600_000,
    env: { PYTHONDONTWRITEBYTECODE: '1' },
  },
});
