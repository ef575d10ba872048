/** Shows progress on stderr: as a bar on a terminal, and as separate lines elsewhere. */

import { stderr } from './streams.ts';

export interface Progress {
  /** Counts a finished task. Without a message, it gets no line. */
  done(message: string): void;
  /** Reports during a task that blocks the thread, of which `fraction` is finished. */
  during(message: string, fraction: number): void;
  /** Prints a permanent line above the bar. */
  note(line: string): void;
  /** Erases the bar until its next update, so that a result can be printed. */
  clear(): void;
  /** Removes the bar. */
  stop(): void;
}

const WIDTH = 24;
/** Up to this many tasks get a line each. More get a line for each tenth of the work. */
const MAX_LINES = 20;
/** Within a task, a line follows after this many milliseconds. */
const LINE_INTERVAL = 10_000;
/** After this many milliseconds without a line, the next finished task gets one. */
const MAX_SILENCE = 60_000;

export function showProgress(total: number, quiet: boolean): Progress {
  if (quiet || total === 0)
    return { done: () => {}, during: () => {}, note: () => {}, clear: () => {}, stop: () => {} };
  return stderr().isTTY ? bar(total) : lines(total);
}

const percent = (fraction: number): string => `${Math.floor(100 * fraction)}%`;

function lines(total: number): Progress {
  let count = 0;
  let due = performance.now() + LINE_INTERVAL;
  let printedAt = performance.now();
  const print = (message: string): void => {
    printedAt = performance.now();
    stderr().write(`[${count}/${total}] ${message}\n`);
  };
  return {
    done(message) {
      count++;
      due = performance.now() + LINE_INTERVAL;
      const isDue = total <= MAX_LINES || count === 1 || count === total || count % Math.ceil(total / 10) === 0;
      const isOverdue = performance.now() - printedAt >= MAX_SILENCE;
      if ((isDue || isOverdue) && message) print(message);
    },
    during(message, fraction) {
      if (performance.now() < due) return;
      due = performance.now() + LINE_INTERVAL;
      print(`${message}${fraction > 0 ? ` (${percent(fraction)})` : ''}`);
    },
    note: (line) => stderr().write(`${line}\n`),
    clear: () => {},
    stop: () => {},
  };
}

function bar(total: number): Progress {
  const started = performance.now();
  let count = 0;
  let last = '';
  let hasStopped = false;
  let drawnAt = started;
  let fraction = 0;
  const draw = (): void => {
    drawnAt = performance.now();
    const full = Math.round((WIDTH * (count + fraction)) / total);
    const seconds = Math.round((performance.now() - started) / 1000);
    const share = total === 1 ? percent(count + fraction) : `${count}/${total}`;
    const text = `${'█'.repeat(full)}${'░'.repeat(WIDTH - full)} ${share}  ${seconds} s  ${last}`;
    stderr().write(`\r\u001b[K${text.slice(0, (stderr().columns ?? 80) - 1)}`);
  };
  draw();
  const timer = setInterval(draw, 500);
  return {
    done(message) {
      count++;
      fraction = 0;
      last = message;
      draw();
    },
    during(message, finished) {
      last = message;
      fraction = finished;
      if (performance.now() - drawnAt > 100) draw();
    },
    note(line) {
      stderr().write(`\r\u001b[K${line}\n`);
      if (!hasStopped) draw();
    },
    clear: () => stderr().write('\r\u001b[K'),
    stop() {
      hasStopped = true;
      clearInterval(timer);
      stderr().write('\r\u001b[K');
    },
  };
}
