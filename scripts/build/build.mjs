/** `npm run build`: generates the sources, and bundles the program and the page in one process. */
await import('./generate.mjs');
await import('./kernels.mjs');
await import('./solver.mjs');
await import('./bundle.mjs');
await import('./page.mjs');
