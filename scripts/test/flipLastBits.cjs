/**
 * Imitates the mathematical library of another processor, by flipping the last bit of results of exp, sin and so on.
 * With `--require` in NODE_OPTIONS, it also reaches child processes and threads.
 */
const FUNCTIONS = 'exp expm1 log log1p log2 log10 sin cos tan asin acos atan sinh cosh tanh'.split(' ');

/** One in this many results is flipped. ARM64 differs from x86-64 in up to one in 100. */
const PERIOD = Number(process.env.FLIP_PERIOD ?? 16);

const float = new Float64Array(1);
const words = new Int32Array(float.buffer);

for (const name of FUNCTIONS) {
  const original = Math[name];
  Math[name] = (x) => {
    float[0] = original(x);
    // Every library agrees on results such as log2(8) and sin(1e-20).
    const isExact = words[0] === 0 || float[0] === x;
    // Equal arguments must still give equal results.
    const hash = Math.imul(words[0] + 1, 0x9e3779b1) >>> 16;
    if (!isExact && hash % PERIOD === 0) words[0] ^= 1;
    return float[0];
  };
}
