/**
 * What commands print with `--json`, and what files of boundlab hold. Each type here becomes a JSON Schema of the package, so
 * that types and schemas can not disagree: WorstCaseJson is `boundlab/schemas/worst-case.json`.
 */
import type { Verdict } from '../core/verdict.js';
import type { Coverage } from '../judge/coverage.js';
import type { Replay } from '../judge/replay.js';
import type { ProofFile } from '../proof/checker/read.js';
import type { Answer } from '../questions/answer.js';
import type { ScenarioAudit } from '../trial/audit.js';
import type { RunRow, RunTable } from '../views/run.js';
import type { Certificate } from '../worstCase/certificate/certificate.js';
import type { Rechecked } from '../worstCase/certificate/recheck.js';
import type { CheckError } from './checkReport.js';
import type { CounterexampleFile } from './counterexampleFile.js';
import type { LeanAnswer } from './lean.js';
import type { ListEntry } from './listEntry.js';
import type { OptimizerOutput } from './optimizer.js';
import type { ProvingRecord } from './proving.js';
import type { RateOutput } from './rate.js';
import type { ScheduleOutput } from './schedule.js';
import type { SearchOutput } from './search.js';
import type { Shown } from './show.js';
import type { VerifiedProof } from './verifyProof.js';
import type { LanguageWord } from './words.js';
import type { WorstCaseOutput } from './worstCase.js';

/** A line of `check --json` and `merge --json`. */
export type CheckJson = Verdict | CheckError | ScenarioAudit;
/** `list --json`: one array. */
export type ListJson = readonly ListEntry[];
/** `coverage --json`: one array. */
export type CoverageJson = readonly Coverage[];
/** `show --json` */
export type ShowJson = Shown;
/** `search --json` */
export type SearchJson = SearchOutput;
/** `run --json` */
export type RunJson = Omit<RunTable, 'rows'> & { readonly rows: readonly SpelledOut<RunRow>[] };
/** `replay --json` */
export type ReplayJson = Replay;
/** `worst-case --json` */
export type WorstCaseJson = WorstCaseOutput;
/** A line of `prove --json`; with `--lean` what Lean says. */
export type ProveJson = ProvingRecord & { readonly lean?: LeanAnswer };
/** A line of `ask --json`. */
export type AskJson = Answer;
/** `rate --json` */
export type RateJson = RateOutput;
/** A line of `schedule --json`. */
export type ScheduleJson = ScheduleOutput;
/** A line of `optimizer --json`. */
export type OptimizerJson = OptimizerOutput;
/** A line of `words --json`. */
export type WordsJson = LanguageWord;
/** `verify-certificate --json` */
export type VerifyCertificateJson = Rechecked | VerifiedProof;
/** The file of `worst-case --certify`. */
export type CertificateJson = Certificate;
/** The file that `check` saves and `replay` reads. */
export type CounterexampleJson = CounterexampleFile;
/** The file of `prove --out`. */
export type ProofJson = ProofFile;

/** JSON has no infinity and no NaN; runs that diverge have, in words. */
type SpelledOut<T> = T extends number
  ? number | 'Infinity' | '-Infinity' | 'NaN'
  : T extends object
    ? { readonly [K in keyof T]: SpelledOut<T[K]> }
    : T;
