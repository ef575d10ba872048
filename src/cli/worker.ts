import { engines } from '../api/engines.js';
import { type CheckOptions, check as checkIn } from '../testing/check.js';
import { type Exploration, type ExploreOptions, explore } from '../testing/explore.js';
import type { Verdict } from '../testing/verdict.js';
import { calledOf, join, type OpenedLibrary, theoremOf } from './loadTheoremFiles.js';
import type { CellsAsked, CoveringRecord, ProvingRecord } from './proving.js';
import { faultOf, type WorkerFault } from './serializeError.js';
import type { UserFile } from './userFile.js';

export type TaskOutcome<T> = { readonly value: T } | { readonly fault: WorkerFault };

export interface WorkerTask<Options> {
  readonly id: string;
  readonly files: readonly UserFile[];
  readonly options: Options;
}

let latest: { readonly files: string; readonly opened: Promise<OpenedLibrary> } | undefined;

/** Every task of a command has the same files: they are loaded once. */
function openedOnce(files: readonly UserFile[]): Promise<OpenedLibrary> {
  const key = JSON.stringify(files);
  if (latest?.files !== key) latest = { files: key, opened: join(files) };
  return latest.opened;
}

/** @param task  `known` theorems of files are searched as briefly as those of the handbook */
export function check({
  id,
  files,
  options: { known = false, ...options },
}: WorkerTask<CheckOptions & { readonly known?: boolean }>): Promise<TaskOutcome<Verdict>> {
  return attempted(async () => {
    const opened = await openedOnce(files);
    const { library } = opened;
    const called = calledOf(opened, id);
    return checkIn(id, theoremOf(opened, id), library, {
      ...options,
      isNew: opened.calls.has(id) && !known,
      called,
      ...engines,
      now: () => performance.now(),
    });
  });
}

export function search({ id, files, options }: WorkerTask<ExploreOptions>): Promise<TaskOutcome<Exploration>> {
  return attempted(async () => {
    const opened = await openedOnce(files);
    return explore(id, theoremOf(opened, id), opened.library, { ...options, called: calledOf(opened, id) });
  });
}

export interface ProveOptions {
  readonly claim: number;
  /** Of the claim's region, where it is covered by cells. */
  readonly part?: CellsAsked;
}

export function prove({
  id,
  files,
  options,
}: WorkerTask<ProveOptions>): Promise<TaskOutcome<ProvingRecord | CoveringRecord>> {
  return attempted(async () => {
    const [opened, { coveringOf, provingOf }] = await Promise.all([openedOnce(files), import('./proving.js')]);
    const theorem = theoremOf(opened, id);
    const { claim, part } = options;
    return part ? coveringOf(id, theorem, claim, part) : provingOf(id, theorem, claim);
  });
}

async function attempted<T>(work: () => Promise<T>): Promise<TaskOutcome<T>> {
  try {
    return { value: await work() };
  } catch (error) {
    return { fault: faultOf(error) };
  }
}
