/** The command `prove`: checks or searches for proofs, exports them, and computes the best linear rate. */
import { bestRate } from '../../api/bestRate.ts';
import { checkWithLean, explainLeanAnswer, type LeanAnswer } from '../../api/node/lean.ts';
import { type ProveResult, prove as proveClaim } from '../../api/prove.ts';
import type { Shard } from '../../api/tasks.ts';
import { InstanceError, UnsupportedError } from '../../common/errors.ts';
import { explainBestRate, explainProof } from '../../output/format/proof.ts';
import { insertProof } from '../../output/format/theoremSource.ts';
import type { InlineOptions } from '../arguments/inlineTheorem.ts';
import { withChecksumLine } from '../files/checksums.ts';
import { editSource, expectWritable, writeOutput } from '../files/files.ts';
import { proveAll } from '../tasks/proveAll.ts';
import { stdout } from '../terminal/streams.ts';
import { EXIT, UsageError } from '../terminal/usage.ts';
import { loadWorkspace, select } from '../theorems/loadTheoremFiles.ts';
import { printReport, progressLines, type SelectedTheorem, selectTheorem } from '../theorems/singleTheorem.ts';

interface Options extends InlineOptions {
  readonly claimIndex?: number;
  readonly write?: boolean;
  readonly latex?: boolean;
  /** The proof file. */
  readonly certify?: string;
  /** A folder that stores one result for each claim. */
  readonly out?: string;
  /** The file for the Lean export. */
  readonly lean?: string;
  readonly standalone?: boolean;
  readonly bestRate?: boolean;
  readonly set?: Readonly<Record<string, number | string>>;
  readonly workers: number;
  readonly shard?: Shard;
  readonly timeLimit?: number;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** The result with the name of the proof file and Lean's answer instead of the contents of the files. */
export interface ProveOutput extends Omit<ProveResult, 'files'> {
  readonly outputFile?: string;
  readonly lean?: LeanAnswer;
}

export async function prove(args: string[], options: Options): Promise<number> {
  const { write, latex, lean, certify, shard, out, inline } = options;
  const [argument] = args;
  if (options.standalone && !lean)
    throw new UsageError({ where: '--standalone', problem: 'this flag requires --lean FILE' });
  const workspace = await loadWorkspace(args, inline);
  if (options.bestRate) return printBestRate(selectTheorem(workspace, argument), options);
  if (options.set)
    throw new UsageError({
      where: '--set',
      problem: '--set requires --best-rate',
      advice: 'A proof covers the whole parameter range of the theorem.',
    });
  const exportFlag = write ? '--write' : latex ? '--latex' : lean ? '--lean' : certify ? '--certify' : undefined;
  const manyFlag = shard ? '--shard' : out ? '--out' : undefined;
  if (manyFlag && exportFlag)
    throw new UsageError({
      where: exportFlag,
      problem: `this flag needs a single proof, so it cannot be combined with ${manyFlag}`,
    });
  if (manyFlag || (!exportFlag && select(workspace, [argument]).length > 1)) return proveAll(args, options);
  const selected = selectTheorem(workspace, argument);
  const isOfOneClaim = exportFlag || options.claimIndex !== undefined;
  const hasSeveral = selected.theorem.claims.filter(({ expected }) => expected === 'holds').length > 1;
  return hasSeveral && !isOfOneClaim ? proveAll(args, options) : proveOne(selected, options);
}

function proveOne(selected: SelectedTheorem, options: Options): number {
  const { claimIndex, timeLimit, write, latex, lean, standalone, certify, json } = options;
  if (write && !selected.path)
    throw new UsageError({
      where: '--write',
      problem: `"${selected.style.name}" is not a .ts or .js file`,
      advice: 'Pass the path of a theorem file, or save the proof with --certify FILE.',
    });
  for (const file of [certify, lean]) if (file !== undefined) expectWritable(file);
  const request = {
    claimIndex,
    timeLimit,
    latex: latex && !json,
    lean: lean !== undefined,
    standalone,
    proofFile: certify !== undefined,
  };
  const { files = {}, ...result } = proveClaim(selected, request, progressLines(options));
  if (write && result.status === 'proved' && !result.fromTheorem) writeProof(selected, result);
  if (files.proof) writeOutput(certify!, files.proof);
  if (files.lean) writeOutput(lean!, withChecksumLine(files.lean, 'lean'));
  const answer = files.lean ? checkWithLean(files.lean, progressLines(options)) : undefined;
  const passed = result.passed && answer?.status !== 'refused';
  const output: ProveOutput = { ...result, passed, outputFile: files.proof && certify, lean: answer };
  const leanNotes = output.lean ? explainLeanAnswer(lean!, output.lean, standalone, result.leanRestriction) : [];
  if (json) stdout().write(`${JSON.stringify(output)}\n`);
  else if (files.latex) printReport(files.latex, leanNotes);
  else printReport(explainProof(result, selected.style), [...leanNotes, ...notes(output, selected, options)]);
  if (output.lean?.status === 'refused') return EXIT.failed;
  return passed ? EXIT.passed : EXIT.inconclusive;
}

function notes(
  { status, fromTheorem, outputFile }: ProveOutput,
  { path }: SelectedTheorem,
  { write }: Options,
): string[] {
  if (outputFile) return [`Wrote the proof to ${outputFile}`];
  if (status === 'not found' || fromTheorem) return [];
  if (write && status === 'proved') return [`Wrote the proof into ${path}`];
  return [`Hint: --latex prints the complete proof${path ? ', and --write adds it to the file' : ''}.`];
}

function writeProof({ path, theorem }: SelectedTheorem, { claim, proof }: ProveResult): void {
  editSource(path!, (source) => insertProof(path!, source, theorem.claims[claim], proof!));
}

function printBestRate(selected: SelectedTheorem, { set, json }: Options): number {
  try {
    const result = bestRate(selected, { set });
    printReport(json ? JSON.stringify(result) : explainBestRate(result, selected.style));
    return EXIT.passed;
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    throw new InstanceError({
      where: `best rate of ${selected.id}`,
      problem: `no Lyapunov function contracts in every iteration: ${error.reason}`,
      advice: 'Give the values as in --set L=4 mu=1 eta=0.25.',
    });
  }
}
