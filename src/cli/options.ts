import { availableParallelism } from 'node:os';
import { type Command, Option } from 'commander';
import { shown } from '../common/errors.js';
import { LEVELS, type Level } from '../simulation/effort.js';
import { UsageError } from './usage.js';

/** One part of several, counted from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

function rejected(flag: string, expected: string, received: string, advice = ''): UsageError {
  return new UsageError({ where: flag, expected, received, advice });
}

function whole(flag: string, least: number, most = Number.MAX_SAFE_INTEGER): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d/.test(text) && Number.isInteger(value) && value >= least && value <= most) return value;
    const range = most < Number.MAX_SAFE_INTEGER ? `from ${least} to ${most}` : `>= ${least}`;
    throw rejected(flag, `a whole number ${range}`, shown(text));
  };
}

function positive(flag: string, most = Number.POSITIVE_INFINITY): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (text.trim() && value > 0 && value < most) return value;
    throw rejected(
      flag,
      most < Number.POSITIVE_INFINITY ? `a number between 0 and ${most}` : 'a number > 0',
      shown(text),
    );
  };
}

function part(flag: string): (text: string) => number {
  return positive(flag, 1);
}

function level(text: string): Level {
  if (Object.hasOwn(LEVELS, text)) return text as Level;
  throw rejected('--level', Object.keys(LEVELS).join(', '), shown(text));
}

function shard(text: string): Shard {
  const [, index, count] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (index >= 1 && index <= count) return { index, count };
  throw rejected('--shard', 'I/N with 1 <= I <= N, such as 1/4', shown(text));
}

function json(flag: string): (text: string) => unknown {
  return (text) => {
    try {
      return JSON.parse(text);
    } catch (error) {
      throw rejected(
        flag,
        'JSON',
        `${shown(text)} (${(error as Error).message})`,
        'Quote it for the shell: \'{"h":1}\'.',
      );
    }
  };
}

/** 'eta=0.5', once or several times. */
function assignments<T>(
  flag: string,
  expected: string,
  read: (text: string) => T | undefined,
): (text: string) => Record<string, T> {
  const all: Record<string, T> = {};
  return (text) => {
    const [, name, written = ''] = /^([A-Za-z]\w*)\s*=(.+)$/.exec(text) ?? [];
    const value = written.trim() ? read(written.trim()) : undefined;
    if (value === undefined) throw rejected(flag, expected, shown(text));
    if (Object.hasOwn(all, name)) throw rejected(flag, `one value of ${name}`, `${all[name]} and ${written}`);
    all[name] = value;
    return all;
  };
}

const finite = (text: string): number | undefined => (Number.isFinite(Number(text)) ? Number(text) : undefined);

/** '0', or what is claimed of a method: 'gap <= L*D^2/2'. */
const claimed = (text: string): string | number => (/[<>=≤≥\\]|->|→/.test(text) ? text : whole('--claim', 0)(text));

const option = <T>(flags: string, says: string, parse: (text: string) => T): Option =>
  new Option(flags, says).argParser(parse);

/** Every option by its name; a command takes those it needs. */
export const OPTIONS = {
  json: () => new Option('--json', 'Print one line of JSON for each result'),
  seed: () => option('--seed <n>', 'Use this random seed', whole('--seed', 0)).default(1),
  fresh: () =>
    option('--fresh <n>', 'Repeat with n random seeds and list the unexpected results', whole('--fresh', 1)).conflicts([
      'seed',
      'seeds',
      'out',
      'json',
      'junit',
    ]),
  seeds: () =>
    option(
      '--seeds <n>',
      'Repeat with n consecutive seeds, starting at --seed, and list the unexpected results',
      whole('--seeds', 1),
    ).conflicts(['json', 'junit']),
  level: () =>
    option('--level <level>', 'Set the effort: quick, full (adds certificates) or deep', level).default('quick'),
  runs: () => option('--runs <n>', 'Limit the number of sampled runs', whole('--runs', 1)),
  workers: () =>
    option('--workers <n>', 'Use n threads', whole('--workers', 1)).default(availableParallelism(), 'all cores'),
  oneThread: () =>
    option('--workers <n>', 'taken as by check, without effect: one point is one thread', whole('--workers', 1)),
  cells: () =>
    option(
      '--cells <n>',
      'cover the region by cells, where no formula is known: in so many parts, which shards share',
      whole('--cells', 1),
    ),
  rounds: () => option('--shard <i/n>', 'only every n-th round, from the i-th on', shard),
  shard: () => option('--shard <i/n>', 'Do only the i-th of n parts of the work', shard),
  out: () =>
    new Option(
      '--out <dir>',
      'Save results and counterexamples in this folder; the same command resumes an interrupted run',
    ),
  proof: () =>
    new Option('--out <file>', 'write the proof as a file that verify-certificate checks; of several, a folder'),
  page: () => new Option('--out <file>', 'the page').default('handbook.html'),
  site: () => new Option('--site <dir>', 'pages for a web server, in the place of one file').conflicts(['out']),
  url: () => new Option('--url <address>', 'with --site: where it will stand; adds a site map'),
  timeless: () => new Option('--timeless', 'With --json, set all timings to 0 so that the output is reproducible'),
  junit: () => new Option('--junit <file>', 'Write a JUnit report'),
  known: () => new Option('--known', 'Skip the long counterexample search that theorems outside the handbook get'),
  falseAlarm: () =>
    option(
      '--false-alarm <p>',
      'Limit the probability that the statistical tests reject any true claim (default: 1e-6)',
      positive('--false-alarm', 1),
    ),
  counts: () => new Option('--counts', 'only how much is known of how many, as a table').conflicts(['json']),
  survey: () =>
    new Option('--survey <work>', 'list the theorems for a survey: wang2025 or sun2019').conflicts(['counts']),
  verbose: () =>
    new Option('--verbose', 'Print one row per theorem in the summary of more than 3 theorems').conflicts(['json']),
  quiet: () => new Option('--quiet', 'Do not print progress'),
  noProgress: () => new Option('--quiet', 'taken as by check, without effect: there is no progress to tell'),
  noAlarm: () =>
    option(
      '--false-alarm <p>',
      'taken as by check, without effect: nothing is judged by samples',
      positive('--false-alarm', 1),
    ),
  budget: () => option('--budget <seconds>', 'search for so long', positive('--budget')).conflicts(['out', 'runs']),
  instance: () => option('--instance <json>', 'the instance', json('--instance')),
  params: () => option('--params <json>', 'values of the parameters', json('--params')),
  scenario: () => new Option('--scenario <name>', 'one of the scenarios that fit'),
  horizon: () => option('--horizon <n>', 'steps', whole('--horizon', 0)),
  claim: () => option('--claim <i>', 'index of the claim', whole('--claim', 0)),
  claimed: () =>
    option('--claim <claim>', 'index of the claim; after a method, what is claimed: "gap <= L*D^2/2"', claimed),
  claimOfMethod: () =>
    new Option('--claim <claim>', 'State the claim about an update rule, as in "f(x) - f* <= L*D^2/2"'),
  assume: () =>
    new Option('--assume <properties...>', 'State the assumptions for an update rule, as in convex "|∇f(x)| <= G"'),
  parameters: () =>
    option(
      '--parameters <name=range...>',
      'Give parameter ranges for an update rule, as in "eta=(0, 1/L]"',
      assignments('--parameters', 'NAME=RANGE, such as "eta=(0, 1/L]"', (text) => text),
    ),
  set: () =>
    option(
      '--set <name=value...>',
      'values of constants and parameters',
      assignments('--set', 'NAME=VALUE with a number, such as eta=0.5', finite),
    ),
  plot: () => new Option('--plot <file>', 'draw the claims: a page (.html) or a picture (.png, .svg)'),
  parquet: () => new Option('--parquet <file>', 'write every row of every run as Parquet'),
  certify: () => new Option('--certify [file]', 'prove it in exact arithmetic, and write the certificate'),
  accuracy: () =>
    option('--accuracy <part>', 'how wide the bracket may be, 1e-10 to 1e-4; else 1e-8', part('--accuracy')),
  valueOnly: () => new Option('--value-only', 'make no worst function'),
  lowDimension: () => new Option('--low-dimension', 'look for a worst case in few dimensions, and print its points'),
  export: () => new Option('--export <file>', 'write the program for other solvers (.dat-s)'),
  setOrAsk: () =>
    option(
      '--set <name=value...>',
      'values of constants and parameters; ? for the best one',
      assignments('--set', 'NAME=VALUE with a number or a ?, such as eta=0.5', (text) =>
        text === '?' ? text : finite(text),
      ),
    ),
  steps: () =>
    option(
      '--steps <n>',
      'length of a named schedule (default: 1000), or of the run, where its log does not say it',
      whole('--steps', 1, 1e7),
    ),
  column: () => new Option('--column <name>', 'which rates of a log to judge: their name, or part of it'),
  warmup: () => option('--warmup <part>', 'part of the run with rising rates', part('--warmup')),
  cooldown: () =>
    option('--cooldown <part>', 'part of the run that wsd decays over (default: 0.2)', part('--cooldown')),
  floor: () => option('--floor <part>', 'part of the peak that a decay ends at', part('--floor')),
  power: () => option('--power <p>', 'of polynomial decay (default: 2)', positive('--power')),
  drawn: () => new Option('--plot <file>', 'draw the schedule: a page (.html) or a picture (.png, .svg)'),
  longest: () =>
    option(
      '--steps <n>',
      'the most steps of a schedule (default: 5), or of several constants (8)',
      whole('--steps', 1),
    ),
  worstCases: () => new Option('--out <dir>', 'keep each worst case there as it comes; the same command resumes'),
  unproved: () => new Option('--no-proof', 'do not look for a proof of what is found'),
  writeAnswer: () => new Option('--write', "put what is found, and its proof, into the theorem's file"),
  write: () => new Option('--write', "put the proof into the theorem's file"),
  latex: () => new Option('--latex', 'write the whole argument for a paper'),
  lean: () => new Option('--lean <file>', 'write the proof for Lean, which checks it down to the definitions'),
  shards: () => option('--shards <n>', 'parts that run side by side', whole('--shards', 1)).makeOptionMandatory(),
  kept: () =>
    new Option('--out <dir>', 'folder for the results, which all machines see (default: boundlab-check, ...)'),
  cpus: () => option('--cpus <n>', 'of each part', whole('--cpus', 1)).default(1),
  partMemory: () => new Option('--memory <size>', 'of each part, such as 4G'),
  atOnce: () => option('--at-once <n>', 'parts that run at the same time, at most', whole('--at-once', 1)),
  partition: () => new Option('--partition <name>', 'of the Slurm cluster'),
  time: () => new Option('--time <limit>', 'longest time of a part, as Slurm writes it: 30, 2:00:00'),
  wait: () => new Option('--wait', 'stay until all is done, then report'),
  dryRun: () => new Option('--dry-run', 'print what would be submitted'),
  kubernetes: () => new Option('--kubernetes', 'as indexed Jobs, by kubectl'),
  image: () => new Option('--image <name>', 'container image for Kubernetes, with boundlab in its path'),
  volume: () => new Option('--volume <claim>', 'persistent volume claim with your files, for Kubernetes'),
  seconds: () => option('--seconds <n>', 'most time for one answer', positive('--seconds')).default(120),
  as: () => new Option('--as <name>', 'the optimizer that it should be, such as adam'),
  program: () =>
    new Option('--program <command>', 'a program in any language, which reads "start 1 -2" and "step 0.3 0.1"'),
  python: () => new Option('--python <path>', 'the Python that has the library; else BOUNDLAB_PYTHON, or python3'),
  schedule: () =>
    new Option(
      '--schedule <expression>',
      'the scheduler whose rates it should have: "torch.optim.lr_scheduler.LinearLR(optimizer)"',
    ),
  record: () => new Option('--record <file>', 'add what it did to a file'),
  recorded: () => new Option('--recorded <file>', 'judge what is in such a file, without the optimizers'),
  memory: () => option('--memory <mb>', 'most memory for one answer', whole('--memory', 200)).default(1000),
  outside: () => new Option('--outside', 'also where the theorem does not speak'),
} as const;

/** Options that say how another one is to be done, which must stand beside them. */
export const BESIDE: Readonly<Record<string, string>> = { timeless: 'json' };

export type OptionName = keyof typeof OPTIONS;

export function withOptions(command: Command, ...names: OptionName[]): Command {
  for (const name of names) command.addOption(OPTIONS[name]());
  return command;
}
