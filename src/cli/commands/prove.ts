import { readFileSync } from 'node:fs';
import { UnsupportedError } from '../../common/errors.js';
import { cellOf } from '../../proofs/cell.js';
import { potentialText, proofLatex } from '../../proofs/formatProof.js';
import { pieceText, proofFile, proofText } from '../../proofs/proofFile.js';
import { claimText } from '../../simulation/describe.js';
import { subject } from '../../simulation/experiment.js';
import type { Claim, Proof, Theorem } from '../../simulation/theorem.js';
import { claimNumber } from '../../simulation/userTestCase.js';
import { writeWhole } from '../files.js';
import type { Telling } from '../inlineTheorem.js';
import { askLean, type LeanAnswer, leanText, writeLean } from '../lean.js';
import { open, select, selectOne } from '../loadTheoremFiles.js';
import type { Shard } from '../options.js';
import { proveAll } from '../proveAll.js';
import { type ProvedRecord, type ProvingRecord, provingOf } from '../proving.js';
import { stderr, stdout } from '../streams.js';
import { bold } from '../table.js';
import { EXIT, FileError, UsageError } from '../usage.js';

interface Options extends Telling {
  readonly claimIndex?: number;
  readonly write?: boolean;
  readonly latex?: boolean;
  /** Where the proof file goes; of several theorems, a folder. */
  readonly out?: string;
  /** Where the proof goes as a file for Lean. */
  readonly lean?: string;
  readonly workers: number;
  readonly shard?: Shard;
  /** Parts of the region, which then is covered by cells. */
  readonly subdivide?: number;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/**
 * Checks the proof of a claim, or looks for one: for every k, a region of parameters, and any dimension. Of several
 * theorems, or for a shard, every claim has its turn.
 */
export async function prove(args: string[], options: Options): Promise<number> {
  const { claimIndex: index = 0, write, latex, lean, out, json, quiet, shard, subdivide: cells, said } = options;
  const [argument] = args;
  const opened = await open(args, said);
  const own = write ? '--write' : latex ? '--latex' : lean ? '--lean' : undefined;
  if ((shard || cells) && own)
    throw new UsageError({
      where: own,
      expected: 'one proof by formulas',
      received: shard ? 'a part of many, by --shard' : 'one in cells, by --subdivide',
    });
  if (shard || cells || (!own && select(opened, [argument]).length > 1)) return proveAll(args, options);
  const { id, theorem } = selectOne(opened, argument);
  const claim = claimNumber(subject(id, theorem, opened.library), index);
  const report = (line: string): void => void (quiet || json || stderr().write(`  ${line}\n`));
  const outcome = provingOf(id, theorem, index, report);
  if (write && outcome.status === 'proved') {
    if ([outcome.proof].flat().some(({ region }) => cellOf(region).size > 0))
      throw new UsageError({
        where: '--write',
        expected: 'a proof by formulas',
        received: 'one in cells, which is all numbers',
        advice: 'Keep it in a file of its own with --out.',
      });
    const path = opened.calls.get(id)?.split('#')[0];
    if (!path || said)
      throw new UsageError({
        where: '--write',
        expected: 'the path of a theorem file',
        received: `"${argument}"`,
        advice: 'Give it in the place of the id.',
      });
    written(path, claim, outcome.proof);
  }
  if (out && 'proof' in outcome) {
    writeWhole(out, fileText({ id, theorem, index, says: claimText(claim) }, [outcome.proof].flat()));
  }
  const answer = lean && outcome.status === 'proved' ? checkedByLean(lean, outcome, theorem) : undefined;
  if (json) stdout().write(`${JSON.stringify({ ...outcome, ...(answer && { lean: answer }) })}\n`);
  else if (latex && 'proof' in outcome)
    stdout().write(`${proofLatex(theorem, claim, [outcome.proof].flat(), outcome.region)}\n`);
  else stdout().write(`${page(theorem, claim, outcome, !said)}\n`);
  if (lean && answer && !json) stdout().write(`  ${leanText(lean, answer)}\n`);
  if (answer?.status === 'refused') return EXIT.wrong;
  return outcome.status === 'proved' ? EXIT.asExpected : EXIT.inconclusive;
}

/** Writes the proof for Lean, and has it checked where there is one. */
function checkedByLean(path: string, { id, claim, proof }: ProvedRecord, theorem: Theorem): LeanAnswer {
  writeLean(path, id, theorem, claim, [proof].flat());
  return askLean(path);
}

/** Not all proofs fit into a file yet. */
function fileText(about: Parameters<typeof proofFile>[0], proofs: readonly Proof[]): string {
  try {
    return proofText(proofFile(about, proofs));
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    throw new UsageError({
      where: '--out',
      expected: 'a proof that a file can hold',
      received: error.reason,
    });
  }
}

/** @param hasFile  whether there is a file that could hold the proof */
function page(theorem: Theorem, claim: Claim, outcome: ProvingRecord, hasFile: boolean): string {
  const text = bold(claimText(claim));
  if (outcome.status === 'not found') return `${text}\nnot proved: ${outcome.why}`;
  const { region, solves, seconds } = outcome;
  const proofs = [outcome.proof].flat() as Proof[];
  if (cellOf(proofs[0].region).size > 0) return cellPage(text, proofs.length, outcome);
  const isWritten = 'written' in outcome;
  const invariants = proofs.flatMap(({ invariant }) => (invariant ? [potentialText(theorem, invariant)] : []));
  const potentials = proofs.flatMap((part) => potentialText(theorem, part) || []);
  return [
    text,
    `proved for ${region.join(', ')}, in any dimension`,
    ...[...new Set(invariants)].map((potential) => `  always at most 0: ${potential}`),
    ...[...new Set(potentials)].map((potential) => `  never increases: ${potential}`),
    isWritten
      ? `  the proof in the file, checked exactly in ${seconds.toFixed(2)} s`
      : `  found in ${seconds.toFixed(1)} s from ${solves} worst cases, and checked exactly`,
    ...(isWritten
      ? []
      : [`  ${hasFile ? '--write puts it into the theorem’s file, ' : ''}--latex writes the argument`]),
  ].join('\n');
}

/** What is shown where no formula is known. */
function cellPage(
  text: string,
  cells: number,
  { status, region, solves, seconds }: Extract<ProvingRecord, { region: readonly string[] }>,
): string {
  return [
    text,
    `proved for ${region.join(', ')}, in any dimension${status === 'proved' ? '' : '; not for the rest of its region'}`,
    `  no formula is known: ${cells === 1 ? 'one cell' : `${cells} cells`} with numbers of ${cells === 1 ? 'its' : 'their'} own`,
    `  found in ${seconds.toFixed(1)} s from ${solves} worst cases, and checked exactly; --out FILE keeps the proof`,
  ].join('\n');
}

/** Puts a proof behind the text of its claim. */
export function written(
  path: string,
  claim: Pick<Claim, 'left' | 'is' | 'right'>,
  proof: Proof | readonly Proof[],
): void {
  const told = source(Array.isArray(proof) ? proof.map(withPieces) : withPieces(proof as Proof));
  const text = readFileSync(path, 'utf8');
  const places = [...text.matchAll(/claim:\s*('[^'\n]*'|"[^"\n]*"),?/g)].filter(([, quoted]) => {
    const inside = quoted.slice(1, -1).replace(/ when .*$/, '');
    return inside === claimText(claim) || startsAlike(inside, claim);
  });
  const [place] = places;
  if (places.length !== 1)
    throw new FileError({
      where: path,
      expected: 'the text of the claim once',
      received: `${places.length} times`,
      advice: `Put it there by hand: proof: ${told}`,
    });
  const end = place.index + place[0].length;
  const comma = place[0].endsWith(',') ? '' : ',';
  writeWhole(path, `${text.slice(0, end)}${comma}\n  proof: ${told},${text.slice(end)}`);
}

/** A part of a proof as files say it: first where it holds, `region: { eta: '(0, 2/(L + mu)]' }`. */
function withPieces({ region, largest, ...rest }: Proof): object {
  const pieces = Object.entries(region ?? {}).map(([name, rule]) => [name, pieceText(rule)]);
  return { ...(region && { region: Object.fromEntries(pieces) }), ...(largest && { largest }), ...rest };
}

/** Short forms stand in the file where the claim has their meaning: then its left side must do. */
const startsAlike = (inside: string, { left, is }: Pick<Claim, 'left' | 'is'>): boolean =>
  inside.startsWith(`${left} ${is} `);

/** Widest line of a file. */
const WIDTH = 120;

/** A value as its own file would have it, on one line where it fits. */
function source(value: unknown, indent = '  '): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value).replaceAll('"', "'");
  const [open, close] = Array.isArray(value) ? ['[', ']'] : ['{ ', ' }'];
  const entries = (inner: string): string[] =>
    Object.entries(value).map(([name, one]) => {
      const key = /^[A-Za-z]\w*$/.test(name) ? name : `'${name}'`;
      return `${Array.isArray(value) ? '' : `${key}: `}${source(one, inner)}`;
    });
  const line = `${open}${entries('').join(', ')}${close}`;
  if (indent.length + 'proof: ,'.length + line.length <= WIDTH && !line.includes('\n')) return line;
  const inner = `${indent}  `;
  return [open.trim(), ...entries(inner).map((one) => `${inner}${one},`), `${indent}${close.trim()}`].join('\n');
}
