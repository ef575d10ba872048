/** A command whose work falls into parts, and what joins them: all that a scheduler needs to know. */
export interface ClusterJob {
  /** Name in queues: 'boundlab-check'. */
  readonly name: string;
  /** How the program is called: ['boundlab'], or Node with the path of the program. */
  readonly program: readonly string[];
  /** The command with its arguments, without what makes it one part of many. */
  readonly command: readonly string[];
  /** Files of the user that the command speaks of. */
  readonly files: readonly string[];
  /** Folder that all machines see, where commands run. */
  readonly place: string;
  /** Where results are kept, seen from there. */
  readonly results: string;
  /** How many parts there are, and the numbers of those that are not done, counted from 1. */
  readonly parts: number;
  readonly waiting: readonly number[];
  readonly needs: Needs;
}

/** What each part may use. */
export interface Needs {
  readonly cpus: number;
  /** As the scheduler writes it: 4G for Slurm, 4Gi for Kubernetes. */
  readonly memory?: string;
  /** Parts that run at the same time, at most. */
  readonly atOnce?: number;
}

const PLAIN = /^[\w@%+=:,./-]+$/;

/** Words as a shell reads them back. */
export function shellLine(words: readonly string[]): string {
  return words.map((word) => (PLAIN.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`)).join(' ');
}

/**
 * One part, as a line of shell. Verdicts that are not as expected (status 1), or inconclusive (3), are results: the part is done.
 *
 * @param number  what the shell fills in with the number of the part, counted from 1
 */
export function partLine({ program, command, results, parts, needs }: ClusterJob, number: string): string {
  const own = ['--out', results, '--workers', String(needs.cpus), '--quiet'];
  return `${shellLine([...program, ...command, ...own])} --shard "${number}/${parts}" || case $? in 1 | 3) ;; *) exit 1 ;; esac`;
}

/** Joins the parts: everything as lines of JSON in results.jsonl, the same bytes for any number of parts, and a report. */
export function mergeLines({ program, results, files }: ClusterJob): string[] {
  const merge = [...program, 'cluster', 'merge', results, ...files];
  return [
    `${shellLine([...merge, '--json', '--no-timings'])} > ${shellLine([`${results}/results.jsonl`])}`,
    shellLine(merge),
  ];
}
