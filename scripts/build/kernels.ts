/**
 * Generates the WebAssembly SIMD kernels for vector operations, as the source of `src/numerics/simd.wasm.ts`.
 *
 * Each kernel processes 8 float64 values at a time, and then the remaining 4, 2 and 1. It uses no fused or relaxed
 * instructions, so the result is bitwise identical on every machine. `plainKernels`, the JavaScript fallback, sums in
 * the same order.
 */
import { fileURLToPath } from 'node:url';

export const target = fileURLToPath(new URL('../../src/numerics/simd.wasm.ts', import.meta.url));

const get = (name: string) => `(local.get $${name})`;
const add = (a: string, b: string) => `(f64x2.add ${a} ${b})`;
const mul = (a: string, b: string) => `(f64x2.mul ${a} ${b})`;

interface Access {
  load(pointer: string): string;
  store(value: string): string;
}

/** Loads and stores two float64 values at a byte offset. `single` does the same for one value. */
const pair = (at: number): Access => ({
  load: (name) => `(v128.load offset=${at} ${get(name)})`,
  store: (value) => `(v128.store offset=${at} ${get('x')} ${value})`,
});
const single: Access = {
  load: (name) => `(v128.load64_zero ${get(name)})`,
  store: (value) => `(v128.store64_lane 0 ${get('x')} ${value})`,
};

/**
 * Returns the code of a loop over n values at each pointer. It overwrites n and the pointers.
 *
 * @param body - `(access, i)` returns the code for the i-th pair of values in a block.
 */
function vectorLoop(pointers: string[], body: (access: Access, i: number) => string): string {
  const block = (count: number) => `
    ${Array.from({ length: count / 2 }, (_, i) => body(pair(16 * i), i)).join('\n')}
    ${pointers.map((name) => `(local.set $${name} (i32.add ${get(name)} (i32.const ${8 * count})))`).join('\n')}`;
  const rest = (count: number) => `(if (i32.and ${get('n')} (i32.const ${count})) (then ${block(count)}))`;
  return `
  (if (i32.ge_u ${get('n')} (i32.const 8)) (then (loop $next
    ${block(8)}
    (br_if $next (i32.ge_u (local.tee $n (i32.sub ${get('n')} (i32.const 8))) (i32.const 8))))))
  ${rest(4)}
  ${rest(2)}
  (if (i32.and ${get('n')} (i32.const 1)) (then ${body(single, 0)}))`;
}

/** Defines the kernel x_j = value(x_j, y_j) for j < n. A scalar `a` is broadcast to both lanes of the local `aa`. */
const elementwise = (name: string, pointers: string[], scalars: string[], value: (...entries: string[]) => string) => `
(func $${name} (export "${name}") ${pointers.map((p) => `(param $${p} i32)`).join(' ')}
    ${scalars.map((s) => `(param $${s} f64)`).join(' ')} (param $n i32)
    ${scalars.map((s) => `(local $${s}${s} v128)`).join(' ')}
  ${scalars.map((s) => `(local.set $${s}${s} (f64x2.splat ${get(s)}))`).join('\n')}
  ${vectorLoop(pointers, ({ load, store }) => store(value(...pointers.map(load))))})`;

const sums = ['s', 't', 'u', 'v'];
const sumLocals = sums.map((s) => `(local $${s} v128)`).join(' ');
/** The inner product of the n values at $x and $y. The four partial sums must be 0 initially. */
const innerProduct = `
  ${vectorLoop(['x', 'y'], ({ load }, i) => `(local.set $${sums[i]} ${add(get(sums[i]), mul(load('x'), load('y')))})`)}
  (local.set $s ${add(add(get('s'), get('t')), add(get('u'), get('v')))})
  (f64.add (f64x2.extract_lane 0 ${get('s')}) (f64x2.extract_lane 1 ${get('s')}))`;
const dot = `
(func $dot (export "dot") (param $x i32) (param $y i32) (param $n i32) (result f64) ${sumLocals} ${innerProduct})`;

/**
 * Defines a kernel that runs `body` for each row of an m x n matrix. $a points to the row, and $c to its entry of a
 * vector.
 */
const eachRow = (name: string, body: string) => `
(func (export "${name}") (param $x i32) (param $a i32) (param $c i32) (param $m i32) (param $n i32)
  (if ${get('m')} (then (loop $next
    ${body}
    (local.set $a (i32.add ${get('a')} (i32.shl ${get('n')} (i32.const 3))))
    (local.set $c (i32.add ${get('c')} (i32.const 8)))
    (br_if $next (local.tee $m (i32.sub ${get('m')} (i32.const 1))))))))`;

const text = `(module
(memory (import "" "memory") 1)
${dot}
${elementwise('scale', ['x'], ['a'], (x) => mul(get('aa'), x))}
${elementwise('addScaled', ['x', 'y'], ['a'], (x, y) => add(x, mul(get('aa'), y)))}
${elementwise('setScaled', ['x', 'y'], ['a'], (_, y) => mul(get('aa'), y))}
${elementwise('mix', ['x', 'y'], ['a', 'b'], (x, y) => add(mul(get('aa'), x), mul(get('bb'), y)))}
${eachRow('products', `(f64.store ${get('c')} (call $dot ${get('a')} ${get('x')} ${get('n')}))`)}
${eachRow('addCombination', `(call $addScaled ${get('x')} ${get('a')} (f64.load ${get('c')}) ${get('n')})`)}
)`;

/** Iterations of a method on sampled rows of a matrix. See `SampledSteps` in src/numerics/sampledSteps.ts. */
const sampledSteps = `(module
(import "" "memory" (memory 1))
(import "" "update" (func $update (param i32 i32)))
(import "" "slope" (func $slope (param f64) (result f64)))
(func (export "run") (param $point i32) (param $dim i32) (param $rows i32) (param $terms i32) (param $isSquare i32)
    (param $block i32) (param $gradient i32) (param $indices i32) (param $count i32)
    (local $x i32) (local $y i32) (local $n i32) (local $i i32) (local $term i32) (local $a f64) ${sumLocals}
  (loop $step
    (local.set $i (i32.load ${get('indices')}))
    (local.set $term (i32.add ${get('terms')} (i32.shl ${get('i')} (i32.const 4))))
    (local.set $y (i32.add ${get('rows')} (i32.shl (i32.mul ${get('i')} ${get('dim')}) (i32.const 3))))
    (i32.store ${get('gradient')} ${get('y')})
    (local.set $x ${get('point')})
    (local.set $n ${get('dim')})
    ${sums.map((s) => `(local.set $${s} (v128.const i64x2 0 0))`).join(' ')}
    ${innerProduct}
    (local.set $a (f64.sub (f64.load ${get('term')})))
    (if (i32.eqz ${get('isSquare')}) (then (local.set $a (call $slope ${get('a')}))))
    (f64.store offset=8 ${get('gradient')} (f64.mul (f64.load offset=8 ${get('term')}) ${get('a')}))
    (call $update ${get('block')} ${get('dim')})
    (local.set $indices (i32.add ${get('indices')} (i32.const 4)))
    (br_if $step (local.tee $count (i32.sub ${get('count')} (i32.const 1)))))))`;

// The cast hides the package from TypeScript, since it may not be installed.
const { default: assembler } = await import('wabt' as string);
const wabt = await assembler();

function declaration(name: string, wat: string): string {
  const module = wabt.parseWat(`${name}.wat`, wat, { simd: true });
  const bytes = module.toBinary({}).buffer;
  module.destroy();
  return `export const ${name}: Uint8Array = Uint8Array.from([${bytes.join(', ')}]);`;
}

export const source = `/** The SIMD kernels of scripts/build/kernels.ts. \`npm run build wasm\` writes this file. */
${declaration('simd', text)}
${declaration('sampledSteps', sampledSteps)}
`;
