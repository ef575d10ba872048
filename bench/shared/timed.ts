/** Measures one run of the built command line. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const MAIN = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));

/** Returns the wall-clock time and the peak memory of a command. */
export function timed(args: string[], cwd?: string): string[] {
  const report = "process.on('exit', () => process.stderr.write('\\nrss ' + process.resourceUsage().maxRSS + '\\n'))";
  const from = performance.now();
  const { stderr, status } = spawnSync(
    'node',
    ['--import', `data:text/javascript,${encodeURIComponent(report)}`, MAIN, ...args],
    {
      cwd,
      encoding: 'utf8',
    },
  );
  const seconds = (performance.now() - from) / 1000;
  const rss = Number(/rss (\d+)/.exec(stderr)?.[1] ?? Number.NaN) / 1024;
  return [`boundlab ${args.join(' ')}`, seconds.toFixed(2), rss.toFixed(0), String(status)];
}
