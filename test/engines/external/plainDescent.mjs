/**
 * Gradient descent in a language of its own, whose rate a theorem sets.
 *
 * node plainDescent.mjs [single | short | hasty | drifts | prints | dies | hangs | forgets]
 */
import { createInterface } from 'node:readline';

const [, , also] = process.argv;
const kept = also === 'single' ? Math.fround : Number;
let x = [];
let lr = 0;

for await (const line of createInterface({ input: process.stdin })) {
  const [word, ...rest] = line.split(' ');
  const g = rest.map(Number);
  if (word === 'start') x = g.map(kept);
  if (word === 'set' && rest[0] === 'lr') lr = g[1] * (also === 'hasty' ? 1.9 : 1);
  if (word === 'step') x = x.map((xi, i) => kept(xi - lr * g[i] + (also === 'drifts' ? 1e-5 * Math.random() : 0)));
  if (also === 'prints') console.log('all is well');
  if (also === 'forgets' && word === 'start') x = x.slice(1);
  if (also === 'dies' && word === 'step') throw new Error('no memory left');
  if (also === 'hangs' && word === 'step') await new Promise((resolve) => setTimeout(resolve, 1e6));
  console.log(x.map((xi) => (also === 'short' ? xi.toPrecision(3) : xi)).join(' '));
}
