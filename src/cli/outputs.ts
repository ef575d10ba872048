/**
 * What commands print with `--json`, and what files of boundlab hold. Each type here becomes a JSON Schema of the package, so
 * that types and schemas can not disagree: WorstCaseJson is `boundlab/schemas/worst-case.json`.
 */

import type { AskResult } from '../api/ask.js';
import type { BestRateResult } from '../api/bestRate.js';
import type { Builtin } from '../api/builtins.js';
import type { ListEntry } from '../api/catalog/listEntry.js';
import type { ScenarioResult } from '../api/checkScenario.js';
import type { OptimizerResult } from '../api/optimizer.js';
import type { Reproduction } from '../api/reproduce.js';
import type { RunRow, RunTable } from '../api/run.js';
import type { ScheduleResult } from '../api/schedule.js';
import type { TheoremDescription } from '../api/show.js';
import type { VerificationResult } from '../api/verify.js';
import type { Certificate } from '../pep/certificate/certificate.js';
import type { ProofFile } from '../proofs/checker/read.js';
import type { Coverage } from '../testing/coverage.js';
import type { Replay } from '../testing/replay.js';
import type { Verdict } from '../testing/verdict.js';
import type { CheckError } from './checkReport.js';
import type { NewOutput } from './commands/new.js';
import type { ProveOutput } from './commands/prove.js';
import type { ReportOutput } from './commands/report.js';
import type { SearchOutput } from './commands/search.js';
import type { WorstCaseOutput } from './commands/worstCase.js';
import type { CounterexampleFile } from './counterexampleFile.js';

/** A line of `check --json` and `cluster merge --json`. */
export type CheckJson = Verdict | CheckError | ScenarioResult;
/** A line of `list --json`. */
export type ListJson = ListEntry;
/** `show --json` */
export type ShowJson = TheoremDescription;
/** `check --evaluations --json` */
export type SearchJson = SearchOutput;
/** `run --json` */
export type RunJson = Omit<RunTable, 'rows'> & { readonly rows: readonly SpelledOut<RunRow>[] };
/** A line of `reproduce --json`. */
export type ReproduceJson = Reproduction;
/** `replay --json` */
export type ReplayJson = Replay;
/** `worst-case --json` */
export type WorstCaseJson = WorstCaseOutput;
/** A line of `prove --json`; with `--lean` what Lean says. */
export type ProveJson = ProveOutput;
/** A line of `ask --json`. */
export type AskJson = AskResult;
/** `prove --best-rate --json` */
export type RateJson = BestRateResult;
/** A line of `schedule --json`. */
export type ScheduleJson = ScheduleResult;
/** A line of `optimizer --json`. */
export type OptimizerJson = OptimizerResult;
/** A line of `builtins --json`, or of `builtins --scenarios --json`. */
export type BuiltinsJson = Builtin | Coverage;
/** `verify --json` */
export type VerifyJson = VerificationResult;
/** `new --json` */
export type NewJson = NewOutput;
/** `report --json` */
export type ReportJson = ReportOutput;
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
