/** Sends outputs to the cell of a Jupyter notebook with the TypeScript kernel tslab. */

import type { Control } from '../common/control.js';
import { BoundlabError } from '../common/errors.js';
import { escaped } from '../common/escaped.js';

/** The global object that tslab defines in a cell. The main module is bin/tslab, wherever that is installed. */
interface Kernel {
  /** The variables of the cells that have run. */
  readonly exports: object;
  readonly require: { readonly main: { require(id: '../dist/jupyter.js'): KernelModule } };
}

interface KernelModule {
  lastWriteDisplayData(message: object, isUpdate: boolean): void;
}

const findKernel = (): Kernel | undefined => Reflect.get(globalThis, '__tslab__');

/** Node.js prints an object by calling its method with this key. */
export const INSPECT = Symbol.for('nodejs.util.inspect.custom');

// In a notebook, the stack and the fields of an error would bury its message.
if (findKernel())
  Object.defineProperty(BoundlabError.prototype, INSPECT, { value: Error.prototype.toString, configurable: true });

// tslab rewrites a variable of an earlier cell to `exports.steps`, but not in `{ steps }`, which then looks for a
// global. So the global object inherits these variables.
if (findKernel()) Object.setPrototypeOf(Object.getPrototypeOf(globalThis), findKernel()!.exports);

/** Sends one output in several MIME types, of which a viewer shows the richest. tslab's `display` can send only one. */
export function display(where: string, data: Readonly<Record<string, unknown>>, id?: string, isUpdate = false): void {
  const kernel = findKernel();
  if (!kernel)
    throw new BoundlabError({
      where: `boundlab/notebook, ${where}`,
      problem: 'this works only in a Jupyter notebook with the TypeScript kernel tslab',
      advice: 'Outside a notebook, use `boundlab run ID --plot FILE`, or pass the figure to Plotly.',
    });
  const message = { data, metadata: {}, transient: { display_id: id } };
  kernel.require.main.require('../dist/jupyter.js').lastWriteDisplayData(message, isUpdate);
}

/** The milliseconds before the bar appears, and between its updates. */
const DELAY = 1000;
const INTERVAL = 200;

/** Shows a progress bar while a long computation runs in a notebook. BOUNDLAB_PROGRESS=0 turns it off. */
export function withProgressBar<T>(compute: (control?: Control) => T): T {
  if (!findKernel() || Reflect.get(globalThis, 'process').env.BOUNDLAB_PROGRESS === '0') return compute();
  const id = `boundlab-${Date.now()}`;
  let due = Date.now() + DELAY;
  let isShown = false;
  const onProgress: Control['onProgress'] = ({ message, fraction = 0 }) => {
    if (Date.now() < due) return;
    display('progress', { 'text/html': `<progress value="${fraction}"></progress> ${escaped(message)}` }, id, isShown);
    due = Date.now() + INTERVAL;
    isShown = true;
  };
  try {
    return compute({ onProgress });
  } finally {
    if (isShown) display('progress', { 'text/plain': '' }, id, true);
  }
}
