/** Creates the memories and the instances of our WebAssembly modules. */

import { BoundlabError } from '../common/errors.ts';

export interface Memory {
  readonly buffer: ArrayBuffer;
}

/** The part of the API that is used here. The project is compiled without the types of browsers and of Node. */
declare const WebAssembly: {
  validate(bytes: Uint8Array): boolean;
  Memory: new (limits: { initial: number; maximum: number }) => Memory;
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { readonly exports: unknown };
};

/** The unit of a memory, in bytes. */
export const PAGE = 65536;

/** The requests that have failed. V8 collects all garbage several times before it refuses one. */
const refused = new Set<unknown>();

/** V8 reserves 8 GB of addresses around each memory, which a limit on virtual memory forbids. */
function reserve<T>(request: unknown, create: () => T): T {
  try {
    if (!refused.has(request)) return create();
  } catch (error) {
    if (!(error instanceof RangeError && /memory/i.test(error.message))) throw error;
    refused.add(request);
  }
  throw new BoundlabError({
    where: 'memory',
    problem: 'the system refuses the virtual memory that Node.js reserves for WebAssembly',
    advice: 'Remove the limit that `ulimit -v` shows, or set NODE_OPTIONS=--disable-wasm-trap-handler.',
  });
}

export const isSupported = (bytes: Uint8Array): boolean => WebAssembly.validate(bytes);

/** Returns a memory of zeros. Pages that are never touched cost nothing. */
export function createMemory(bytes: number): Memory {
  const pages = Math.ceil(bytes / PAGE);
  // Without a maximum, V8 reserves 4 GB to grow into, even with --disable-wasm-trap-handler.
  return reserve(bytes, () => new WebAssembly.Memory({ initial: pages, maximum: pages }));
}

const modules = new Map<string, object>();

function compile(code: Uint8Array | string): object {
  if (typeof code !== 'string') return new WebAssembly.Module(code);
  return modules.getOrInsertComputed(code, () => compile(Uint8Array.fromBase64(code)));
}

/**
 * Returns the exports of a new instance.
 *
 * @param code - The bytes of a module, or those of a stored module in base64, which is compiled only once.
 */
export const instantiate = <Exports>(code: Uint8Array | string, imports: object = {}): Exports =>
  reserve(code, () => new WebAssembly.Instance(compile(code), imports).exports as Exports);
