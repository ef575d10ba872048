/**
 * An optimizer in a language of its own, as far as boundlab can tell: Adam, or one that does something else besides.
 *
 * node plainAdam.mjs [prints | dies | hangs | forgets | drifts | single | short]
 */
import { createInterface } from 'node:readline';

const [, , also] = process.argv;
let [x, m, v, t] = [[], [], [], 0];

for await (const line of createInterface({ input: process.stdin })) {
  const [word, ...numbers] = line.split(' ');
  const g = numbers.map(Number);
  if (word === 'start') [x, m, v, t] = [g, g.map(() => 0), g.map(() => 0), 0];
  else {
    t++;
    for (const i of x.keys()) {
      m[i] = 0.9 * m[i] + 0.1 * g[i];
      v[i] = 0.999 * v[i] + 0.001 * g[i] ** 2;
      x[i] -= (0.002 * m[i]) / (1 - 0.9 ** t) / (Math.sqrt(v[i] / (1 - 0.999 ** t)) + 1e-8);
      if (also === 'single') x[i] = Math.fround(x[i]);
      if (also === 'drifts') x[i] += 1e-5 * Math.random();
    }
    if (also === 'prints') console.log(`step ${t}, all is well`);
    if (also === 'dies' && t === 3) throw new Error('no memory left for moments');
    if (also === 'hangs' && t === 3) await new Promise((resolve) => setTimeout(resolve, 1e6));
  }
  const said = also === 'short' ? x.map((xi) => xi.toPrecision(6)) : x;
  console.log(said.slice(also === 'forgets' ? 1 : 0).join(' '));
}
