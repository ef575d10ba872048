/**
 * Speaks for PyTorch and Optax where there are none: node standIn.mjs "torch.optim.AdamW(params, lr=lr)"
 *
 * It answers as src/diagnostics/optimizers/adapter.py does, for Adam, AdamW, Lion and half a cosine.
 */
import { createInterface } from 'node:readline';

const [, , expression] = process.argv;
const decay = /AdamW/.test(expression) ? 0.01 : 0;
const runs = new Map();

function adam(run, g) {
  run.t++;
  for (const i of g.keys()) {
    run.m[i] = 0.9 * run.m[i] + 0.1 * g[i];
    run.v[i] = 0.999 * run.v[i] + 0.001 * g[i] ** 2;
    const root = Math.sqrt(run.v[i] / (1 - 0.999 ** run.t)) + 1e-8;
    run.x[i] = (1 - run.lr * decay) * run.x[i] - (run.lr * run.m[i]) / (1 - 0.9 ** run.t) / root;
  }
}

function lion(run, g) {
  for (const i of g.keys()) {
    run.x[i] -= run.lr * Math.sign(0.9 * run.m[i] + 0.1 * g[i]);
    run.m[i] = 0.99 * run.m[i] + 0.01 * g[i];
  }
}

function answer({ run, start, settings, saved, gradients = [], lr, steps, precision, optionsOf }) {
  if (optionsOf !== undefined) return { unsupported: true };
  if (steps) return [Array.from({ length: steps }, (_, k) => ((lr ?? 1) * (1 + Math.cos((Math.PI * k) / steps))) / 2)];
  if (run === undefined) return { library: 'a stand-in 1' };
  if (start) runs.set(run, { x: [...start], m: start.map(() => 0), v: start.map(() => 0), t: 0, lr: settings.lr });
  if (saved !== undefined) runs.set(run, structuredClone(runs.get(saved)));
  const now = runs.get(run);
  if (lr) now.lr = lr;
  return gradients.map((g) => {
    (/lion/i.test(expression) ? lion : adam)(now, g);
    return now.x.map(precision === 'float32' ? Math.fround : Number);
  });
}

for await (const line of createInterface({ input: process.stdin }))
  console.log(JSON.stringify(answer(JSON.parse(line))));
