import { InstanceError, UnsupportedError } from '../../common/errors.js';
import { steps } from '../../common/pluralize.js';
import { type Certified, certify as certified } from '../../pep/certificate/certify.js';
import { verdictOf } from '../../pep/evidence.js';
import { knownSides } from '../../pep/exactness.js';
import type { Posed } from '../../pep/formulate.js';
import { toSdpa } from '../../pep/gram/sdpa.js';
import { answer, type WorstCase, type WorstCaseOptions } from '../../pep/worstCase.js';
import type { WorstFunction } from '../../pep/worstCaseFunction/worstFunction.js';
import { subject } from '../../simulation/experiment.js';
import { refusable } from '../../simulation/testRunner.js';
import { expectWritable, writeWhole } from '../files.js';
import type { Telling } from '../inlineTheorem.js';
import { open, selectOne } from '../loadTheoremFiles.js';
import { tellSolving } from '../solverProgress.js';
import { stdout } from '../streams.js';
import { columns, shortNumber } from '../table.js';
import { EXIT } from '../usage.js';
import { claimLine } from './verify.js';

interface Options extends Telling, WorstCaseOptions {
  readonly valueOnly?: boolean;
  readonly steps?: number;
  readonly tolerance?: number;
  readonly set?: Readonly<Record<string, number>>;
  readonly claimIndex?: number;
  readonly json?: boolean;
  /** `true` where no file is named. */
  readonly certify?: string | true;
  readonly export?: string;
  readonly quiet?: boolean;
}

/** What was asked for beside the worst case itself. */
interface Extras {
  readonly proof?: Certified;
  readonly certificateFile?: string;
  readonly exported?: Exported;
}

/** A program written for other solvers, and what they report as its optimum. */
interface Exported {
  readonly file: string;
  readonly optimum: string;
}

/** The exact worst case of a theorem over its class of functions, with a function that attains it. */
export async function worstCase(
  [argument, ...files]: string[],
  {
    steps: wanted,
    set,
    claimIndex: claim,
    json,
    certify,
    export: exportFile,
    quiet,
    said,
    valueOnly,
    tolerance: accuracy,
    lowDimension,
  }: Options,
): Promise<number> {
  const opened = await open([argument, ...files], said);
  const { id, theorem } = selectOne(opened, argument);
  const about = subject(id, theorem, opened.library);
  const certificateFile = certify === true ? `${id.replaceAll('/', '--')}.certificate.json` : certify;
  for (const file of [certificateFile, exportFile]) if (file !== undefined) expectWritable(file);
  const { watch, stop } = tellSolving(quiet);
  try {
    const now = (): number => performance.now();
    const options = { construct: !valueOnly, called: opened.calls.get(id), now, watch, accuracy, lowDimension };
    const { horizon, found } = firstPossible(wanted === undefined ? USUAL : [wanted], (horizon) => ({
      horizon,
      found: answer(about, { horizon, symbols: set, claim }, options),
    }));
    stop();
    const { posed } = found;
    const proof = certificateFile === undefined ? undefined : certified(about, found);
    const worst =
      proof?.status === 'verified'
        ? { ...found.worst, ...knownSides(found.worst, posed.left(proof.decimal)) }
        : found.worst;
    if (proof?.status === 'verified' && certificateFile !== undefined)
      writeWhole(certificateFile, `${JSON.stringify(proof.certificate)}\n`);
    if (exportFile !== undefined)
      writeWhole(exportFile, toSdpa(posed.sdp, `${id}, claim ${worst.claim}, ${horizon} steps`));
    const extras: Extras = {
      proof,
      certificateFile: proof?.status === 'verified' ? certificateFile : undefined,
      exported: exportFile === undefined ? undefined : { file: exportFile, optimum: optimumOf(posed) },
    };
    stdout().write(json ? `${JSON.stringify(jsonOf(worst, extras))}\n` : `${text(worst, extras)}\n`);
    if (worst.says === 'contradiction') return EXIT.wrong;
    if (proof && proof.status !== 'verified') return EXIT.inconclusive;
    const verdict = proof?.claim.proved ? 'holds' : verdictOf(worst);
    if (verdict === 'holds' || verdict === theorem.claims[worst.claim].expected) return EXIT.asExpected;
    return verdict === 'violated' ? EXIT.wrong : EXIT.inconclusive;
  } catch (error) {
    if (!(error instanceof UnsupportedError)) throw error;
    throw new InstanceError({
      where: `worst case of ${id}`,
      expected: 'a theorem that can be analysed exactly',
      received: `one that is not analysable exactly because ${error.message}`,
    });
  } finally {
    stop();
  }
}

/** Numbers of steps that are taken where none is asked for: in ten a method that draws at random has too many ways to go. */
const USUAL = [10, 5, 2, 1];

/** @throws Refusal if all are refused, with the reason of the first */
function firstPossible<T>(horizons: readonly number[], solve: (horizon: number) => T): T {
  let why: UnsupportedError | undefined;
  for (const horizon of horizons) {
    const found = refusable(() => solve(horizon));
    if (!(found instanceof UnsupportedError)) return found;
    why ??= found;
  }
  throw why!;
}

/** What other solvers report as the optimum of an exported program. */
function optimumOf({ least, squared }: Posed): string {
  return squared ? 'the square of the worst case' : least ? 'minus the worst case' : 'the worst case';
}

/** A worst case with what was asked for beside it. */
export interface WorstCaseOutput extends WorstCase {
  readonly certificate?: (Omit<Extract<Certified, { status: 'verified' }>, 'certificate'> | Unverified) & {
    /** Where the whole certificate was written. */
    readonly file?: string;
  };
  readonly export?: Exported;
}

type Unverified = Extract<Certified, { status: 'not verified' }>;

/** Without the program of the certificate, which is pages long. */
function jsonOf(worst: WorstCase, { proof, certificateFile, exported }: Extras): WorstCaseOutput {
  return {
    ...worst,
    ...(proof && { certificate: { ...withoutProgram(proof), file: certificateFile } }),
    ...(exported && { export: exported }),
  };
}

function withoutProgram(
  proof: Certified,
): Omit<Extract<Certified, { status: 'verified' }>, 'certificate'> | Unverified {
  if (proof.status !== 'verified') return proof;
  const { certificate: _, ...rest } = proof;
  return rest;
}

function text(worst: WorstCase, { proof, certificateFile, exported }: Extras): string {
  const { id, claim, horizon, symbols, value, lower, upper, bound, boundOverWorst, classes, status } = worst;
  const given = Object.entries(symbols)
    .filter(([symbol]) => symbol !== 'T')
    .map(([symbol, x]) => `${symbol} = ${shortNumber(x)}`);
  const { relaxed, reason, worstFunction, whyNoFunction, residuals, iterations, seconds, says } = worst;
  const milliseconds = (s: number): string => `${(1000 * s).toFixed(0)} ms`;
  return [
    `${id}, claim ${claim}, after ${steps(horizon)}, over ${classes.join(' + ')}`,
    ...(given.length > 0 ? [`with ${given.join(', ')}`] : []),
    '',
    ...(isResolved(worst)
      ? [`worst case    ${value}  ${status === 'solved' ? '' : `(${status})`}`.trimEnd()]
      : ['worst case    too small beside the numbers of its program to be told from 0']),
    standingLine(worst),
    ...(Number.isFinite(upper - lower) ? [`in between    [${lower}, ${upper}]`] : []),
    `bound         ${bound}`,
    ...(isResolved(worst) ? [`bound/worst   ${boundOverWorst}`] : []),
    ...(relaxed && says !== 'exact' ? [`upper bound only: ${relaxed}`] : []),
    ...(reason ? [reason] : []),
    ...(worstFunction ? functionLines(worstFunction) : []),
    ...(whyNoFunction ? [`no worst function: ${whyNoFunction}`] : []),
    ...(worst.lowDimension ? pointLines(worst.lowDimension) : []),
    `residuals ${shortNumber(residuals.primal)} primal, ${shortNumber(residuals.dual)} dual; ${iterations} iterations; ` +
      `${milliseconds(seconds.build)} to build, ${milliseconds(seconds.solve)} to solve`,
    ...(proof ? certifiedLines(proof, certificateFile) : []),
    ...(exported ? [`program written to ${exported.file}; the optimum of other solvers is ${exported.optimum}`] : []),
  ].join('\n');
}

/** Part of the largest of its kind below which a coordinate is not known. */
const NOISE = 1e-6;

/** Part of a value that its bracket may leave open. */
const RESOLVED = 1e-3;

/** Whether a value that the solver calls solved is more than rounding: it may lie far below the numbers of its program. */
function isResolved({ status, value, lower, upper }: WorstCase): boolean {
  const open = [upper - value, value - lower].filter(Number.isFinite).reduce((sum, part) => sum + part, 0);
  return status !== 'solved' || open <= RESOLVED * Math.abs(value);
}

/** What is known of the worst case, from both sides. */
function standingLine({ says, least, limit, boundedBy, worstFunction }: WorstCase): string {
  const by = boundedBy === 'certificate' ? 'a certificate in exact arithmetic' : "the solver's bracket, an estimate";
  const [most, exceeds] = least ? ['at least', 'falls below'] : ['at most', 'exceeds'];
  const lines: Record<WorstCase['says'], string> = {
    exact: `exact         a run attains what bounds it: ${by}`,
    'at most': `${most.padEnd(14)}${limit}, by ${by}; no run is known that attains it`,
    'at least': `${least ? 'at most ' : 'at least'}      ${worstFunction?.simulated}, which a run measures; nothing bounds it from the other side`,
    contradiction: `CONTRADICTION a run measures ${worstFunction?.simulated}, which ${exceeds} ${limit}, by ${by}: one of them is wrong, please report it`,
    unknown: 'unknown       neither a bound nor a run is known',
  };
  return lines[says];
}

/** What the method measures on the worst function, and the command that shows it. */
function functionLines({ dimension, simulated, scenario, replay }: WorstFunction): string[] {
  return [
    `worst function of dimension ${dimension} (${scenario}): the method, run on it, measures ${simulated}`,
    ...(replay === undefined ? [] : [`  ${replay}`]),
  ];
}

/** The points of a worst case as a table. */
function pointLines(found: NonNullable<WorstCase['lowDimension']>): string[] {
  if ('why' in found) return [`no points in few dimensions: ${found.why}`];
  const { dimension, start, points } = found;
  const largest = (numbers: readonly number[]): number => Math.max(...numbers.map(Math.abs));
  // What the solver leaves of a zero is shown as one.
  const shown = (numbers: readonly number[], size: number): string =>
    numbers.map((x) => shortNumber(Math.abs(x) < NOISE * size ? 0 : x)).join(', ');
  const length = largest([...start, ...points.flatMap(({ x }) => x)]);
  const slope = largest(points.flatMap(({ gradient }) => gradient));
  const height = largest(points.map(({ value = 0 }) => value));
  const rows = points.map(({ of, x, gradient, value }) => [
    `  ${of}`,
    shown(x, length),
    shown(gradient, slope),
    value === undefined ? '' : shown([value], height),
  ]);
  const fewest = dimension > 1 ? ', the fewest that were found' : '';
  return [
    `points of dimension ${dimension}${fewest}; x* is 0, and the start is ${shown(start, length)}`,
    columns(['  of', 'at', 'gradient or image', 'value'], rows, []),
  ];
}

function certifiedLines(proof: Certified, file: string | undefined): string[] {
  if (proof.status !== 'verified') return [`not verified in exact arithmetic: ${proof.why}`];
  const { upper, decimal, bounds, slack, tolerance, claim } = proof;
  const square =
    bounds === 'left squared' ? ' (of the square)' : bounds === 'minus left' ? ' (of minus the left side)' : '';
  const off =
    tolerance === '0' ? 'of the program as it is' : `of programs whose coefficients are up to ${tolerance} off`;
  return [
    `proved        at most ${shortened(upper)} = ${decimal}${square}, ${off}; ${shortNumber(slack)} above the value`,
    claimLine(claim),
    `certificate written to ${file}`,
  ];
}

/** A rational with the digits of its parts that a reader can take in. */
function shortened(rational: string): string {
  return rational
    .split('/')
    .map((part) => (part.length > 24 ? `${part.slice(0, 10)}...${part.slice(-6)}` : part))
    .join('/');
}
