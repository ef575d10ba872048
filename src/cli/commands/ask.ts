/** The command `ask`: infers a formula for each `?` of a theorem, and can write it into the file. */
import { type AskOptions, type AskResult, hasUnknowns, ask as infer } from '../../api/ask.ts';
import { explainAnswer } from '../../output/format/answer.ts';
import { insertAnswer, insertProof } from '../../output/format/theoremSource.ts';
import type { InlineOptions } from '../arguments/inlineTheorem.ts';
import { editSource } from '../files/files.ts';
import { ResultLog } from '../files/resultLog.ts';
import { fingerprintOf } from '../files/results.ts';
import { stderr, stdout } from '../terminal/streams.ts';
import { EXIT, UsageError } from '../terminal/usage.ts';
import { loadWorkspace } from '../theorems/loadTheoremFiles.ts';
import {
  printReport,
  progressLines,
  requirePep,
  type SelectedTheorem,
  selectTheorem,
} from '../theorems/singleTheorem.ts';

interface Options extends InlineOptions, AskOptions {
  readonly write?: boolean;
  /** Set by `check`, for which a theorem with a `?` is inconclusive. */
  readonly isCheck?: boolean;
  /** A folder that stores the solved worst cases. */
  readonly out?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export async function ask([argument, ...files]: string[], options: Options): Promise<number> {
  const { write, out, set, quiet, inline } = options;
  const workspace = await loadWorkspace([argument, ...files], inline);
  const selected = selectTheorem(workspace, argument);
  if (write && !(selected.path && hasUnknowns(selected.theorem, set)))
    throw new UsageError({
      where: '--write',
      problem: `"${argument}" is not a .ts or .js file`,
      advice: 'Pass the path of a theorem file that contains a ?, or remove --write.',
    });
  const source = out === undefined ? undefined : fingerprintOf(workspace.inputs);
  const cache = source?.isComplete ? new ResultLog(out!, [source.hash, selected.id, set]) : undefined;
  if (cache?.size && !quiet) stderr().write(`Resuming: ${cache.size} results are in ${out}.\n`);
  const answers = printAnswers(selected, { ...options, cache });
  if (write) for (const answer of answers) writeAnswer(selected, answer);
  const outcomes = answers.map(({ outcome }) => outcome);
  return EXIT[(['failed', 'inconclusive'] as const).find((bad) => outcomes.includes(bad)) ?? 'passed'];
}

/** Answers the queries of a theorem and prints the answers. */
export function printAnswers(selected: SelectedTheorem, options: Options): AskResult[] {
  const { claimIndex, set, steps, proof, cache, write, json, isCheck } = options;
  const query = { claimIndex, set, steps, proof, cache };
  const answers = requirePep(selected, () => infer(selected, query, progressLines(options)));
  for (const [i, answer] of answers.entries()) {
    if (json) stdout().write(`${JSON.stringify(isCheck ? { ...answer, passed: false } : answer)}\n`);
    else
      printReport(
        `${i > 0 ? '\n' : ''}${explainAnswer(answer, selected.style)}`,
        notes(answer, !write && !!selected.path),
      );
  }
  return answers;
}

function notes({ published, checked, bound }: AskResult, isWritable: boolean): string[] {
  const replay = published?.counterexample?.replay ?? checked?.attained?.replay;
  return [
    ...(replay ? [`Reproduce:  ${replay}`] : []),
    ...(isWritable && bound !== undefined && !published
      ? ['Hint: --write puts the formula, and its proof if there is one, into the file.']
      : []),
  ];
}

function writeAnswer({ path, theorem }: SelectedTheorem, answer: AskResult): void {
  if (path === undefined || answer.result === undefined) return;
  editSource(path, (source) => insertAnswer(path, source, answer));
  const { proof, bound } = answer;
  if (!proof || bound === undefined) return;
  const claim = { ...theorem.claims[answer.claim], right: theorem.parse(bound) };
  editSource(path, (source) => insertProof(path, source, claim, proof));
}
