/**
 * The JSON format of a dual certificate, and its strict parser. A certificate has the semidefinite program (SDP) of a
 * worst case, over a Gram matrix G and free scalars, and rational multipliers that prove an upper bound on its value.
 */

import { isZero, type Rational, read, toNumber, written } from '../../../numerics/exact/rational.ts';
import type { ExactForm, ExactProgram } from '../../../numerics/sdp/exact/exactProgram.ts';
import type { DualProof } from './verify.ts';

/** The schema of a certificate as JSON. Fields may be added, but never renamed or removed. */
export const CERTIFICATE_SCHEMA = 'boundlab/certificate@1';

/** A linear form with its coefficients as text: '1/2', or '5404319552844595/2^53' for a float64 number. */
export interface SerializedForm {
  readonly constant: string;
  /** Each entry [i, j, value] with i <= j stands for value*G_ij. */
  readonly gram: readonly (readonly [number, number, string])[];
  readonly free: readonly (readonly [number, string])[];
}

/** How the value of the SDP relates to the left side of the claim. */
export type ProgramValue = 'left' | 'left squared' | 'minus left';

/** The worst case that a certificate is about. */
export interface CertificateStatement {
  readonly id: string;
  /** The index of the claim in its theorem. */
  readonly claim: number;
  readonly horizon: number;
  readonly symbols: Readonly<Record<string, number>>;
  readonly classes: readonly string[];
  /** The number of components of the objective. */
  readonly terms: number;
  /** Which subgradient the method receives if there are several. */
  readonly subgradient: string;
  /** The initial conditions. */
  readonly start: readonly string[];
  /**
   * The left side of the claim. If the right side depends on the run, it is the ratio or the difference of the sides.
   */
  readonly left: string;
  readonly bounds: ProgramValue;
}

/** An SDP, its dual multipliers, and the upper bound on its value that they prove. @experimental */
export interface Certificate extends CertificateStatement {
  readonly schema: typeof CERTIFICATE_SCHEMA;
  /** The certified inequality and its hypotheses, in words. */
  readonly description: string;
  readonly upper: string;
  readonly tolerance: string;
  readonly conventions: string;
  readonly program: {
    readonly order: number;
    readonly free: number;
    readonly maximize: SerializedForm;
    readonly constraints: readonly (SerializedForm & { readonly name: string; readonly is: '<=' | '=' })[];
  };
  /** One multiplier for each constraint, in the same order. */
  readonly multipliers: readonly string[];
}

const CONVENTIONS =
  'maximize the form over positive semidefinite G and free scalars, subject to form <= 0 or form = 0; a form is ' +
  'constant + sum of value * G_ij + sum of value * free_m; its coefficients may be off by tolerance times the largest ' +
  'of those of G in the form, constants by tolerance times themselves';

export function certificateOf(statement: CertificateStatement, program: ExactProgram, proof: DualProof): Certificate {
  const { order, free, objective, constraints } = program;
  return {
    schema: CERTIFICATE_SCHEMA,
    description: describeCertificate(statement, proof),
    ...statement,
    upper: written(proof.upper),
    tolerance: written(proof.tolerance),
    conventions: CONVENTIONS,
    multipliers: proof.multipliers.map(written),
    program: {
      order,
      free,
      maximize: serializeForm(objective),
      constraints: constraints.map(({ name, is, form }) => ({ name, is, ...serializeForm(form) })),
    },
  };
}

function serializeForm({ constant, gram, free }: ExactForm): SerializedForm {
  return {
    constant: written(constant),
    gram: gram.map(([i, j, value]) => [i, j, written(value)]),
    free: free.map(([index, value]) => [index, written(value)]),
  };
}

/** States what a certificate proves. The sentence is computed from the numbers, so verification covers it too. */
export function describeCertificate(
  { left, bounds, classes, horizon, symbols, id }: CertificateStatement,
  { upper, tolerance }: Pick<DualProof, 'upper' | 'tolerance'>,
): string {
  const rounded = isZero(tolerance) ? ', if steps and constants lead to the very coefficients of the program' : '';
  const given = Object.entries(symbols)
    .filter(([symbol]) => symbol !== 'T')
    .map(([symbol, value]) => `${symbol} = ${value}`);
  const claims: Record<ProgramValue, string> = {
    left: `${left} <= ${written(upper)}`,
    'left squared': `(${left})^2 <= ${written(upper)}`,
    'minus left': `${left} >= -(${written(upper)})`,
  };
  const about = { left: 1, 'left squared': 1, 'minus left': -1 }[bounds] * toNumber(upper);
  return (
    `${id}: after ${horizon} ${horizon === 1 ? 'step' : 'steps'} with ${given.join(', ')}, for all ${classes.join(' + ')}, ` +
    `${claims[bounds]} (about ${about.toPrecision(12)})${rounded}`
  );
}

/** A certificate file that cannot be parsed. The message names the field. */
export class MalformedCertificate extends Error {}

function malformed(what: string): never {
  throw new MalformedCertificate(what);
}

/** The size limits, which keep a forged file from exhausting the machine. */
const LIMITS = { characters: 2 ** 28, order: 1000, scalars: 10_000, constraints: 100_000, digits: 20_000 };

/**
 * Parses a certificate. Only the canonical form is accepted, up to white space: repeated, unknown or reordered fields
 * are rejected, so that no two parsers can disagree about a file.
 *
 * @throws {@link MalformedCertificate} with the name of the field.
 */
export function readCertificate(text: string): { certificate: Certificate; program: ExactProgram; proof: DualProof } {
  if (text.length > LIMITS.characters) malformed(`it has more than ${LIMITS.characters} characters`);
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    malformed(`it is not valid JSON (${(error as Error).message})`);
  }
  const all = record(data, 'the file');
  if (all.schema !== CERTIFICATE_SCHEMA) malformed(`its schema is not ${CERTIFICATE_SCHEMA}`);
  const { order, free, maximize, constraints } = record(all.program, 'program');
  const sizes = {
    order: count(order, 'program.order', LIMITS.order),
    free: count(free, 'program.free', LIMITS.scalars),
  };
  const program: ExactProgram = {
    ...sizes,
    objective: readForm(maximize, sizes, 'program.maximize'),
    constraints: list(constraints, 'program.constraints', LIMITS.constraints).map((item, k) => {
      const where = `program.constraints[${k}]`;
      const { name, is } = record(item, where);
      if (is !== '<=' && is !== '=') malformed(`${where}.is is neither "<=" nor "="`);
      return { name: string(name, `${where}.name`), is, form: readForm(item, sizes, where) };
    }),
  };
  const proof: DualProof = {
    upper: rational(all.upper, 'upper'),
    tolerance: rational(all.tolerance, 'tolerance'),
    multipliers: list(all.multipliers, 'multipliers').map((value, k) => rational(value, `multipliers[${k}]`)),
  };
  const certificate = {
    ...certificateOf(readStatement(all), program, proof),
    description: string(all.description, 'description'),
  };
  expectCanonical(text, JSON.stringify(certificate));
  return { program, proof, certificate };
}

function expectCanonical(text: string, expected: string): void {
  const found = text.replace(/"(?:[^"\\]|\\.)*"|\s+/g, (token) => (token.startsWith('"') ? token : ''));
  if (found === expected) return;
  let same = 0;
  while (found[same] === expected[same]) same++;
  const path = JSON.stringify(found.slice(Math.max(0, same - 20), same + 20));
  malformed(`an entry is repeated, unknown, out of order or not in canonical form, near ${path}`);
}

const READINGS: readonly ProgramValue[] = ['left', 'left squared', 'minus left'];

function readStatement(all: Readonly<Record<string, unknown>>): CertificateStatement {
  const bounds = READINGS.find((reading) => reading === all.bounds);
  const symbols = Object.entries(record(all.symbols, 'symbols')).map(([name, value]): [string, number] => {
    if (!/^[A-Za-z]\w*$/.test(name) || name in {}) malformed(`symbols has the name ${JSON.stringify(name)}`);
    if (typeof value !== 'number') malformed(`symbols.${name} is not a number`);
    return [name, value];
  });
  const horizon = count(all.horizon, 'horizon');
  if (Object.fromEntries(symbols).T !== horizon) malformed('symbols.T is not the horizon');
  return {
    id: string(all.id, 'id'),
    claim: count(all.claim, 'claim'),
    horizon,
    symbols: Object.fromEntries(symbols),
    classes: list(all.classes, 'classes').map((title, i) => string(title, `classes[${i}]`)),
    terms: count(all.terms, 'terms'),
    subgradient: string(all.subgradient, 'subgradient'),
    start: list(all.start, 'start').map((condition, i) => string(condition, `start[${i}]`)),
    left: string(all.left, 'left'),
    bounds: bounds ?? malformed(`bounds is none of ${READINGS.join(', ')}`),
  };
}

function readForm(item: unknown, sizes: { order: number; free: number }, where: string): ExactForm {
  const { constant, gram, free } = record(item, where);
  const below = (value: unknown, size: number, path: string): number => {
    const index = count(value, path);
    return index < size ? index : malformed(`${path} is ${index}, of ${size}`);
  };
  const seen = new Set<string>();
  const once = (name: string, path: string): void => {
    if (seen.has(name)) malformed(`${path} repeats an earlier unknown`);
    seen.add(name);
  };
  return {
    constant: rational(constant, `${where}.constant`),
    gram: list(gram, `${where}.gram`).map((entry, e) => {
      const path = `${where}.gram[${e}]`;
      const [row, column, value] = list(entry, path);
      const i = below(row, sizes.order, `${path}[0]`);
      const j = below(column, sizes.order, `${path}[1]`);
      if (i > j) malformed(`${path} is below the diagonal`);
      once(`${i},${j}`, path);
      return [i, j, rational(value, `${path}[2]`)] as const;
    }),
    free: list(free, `${where}.free`).map((entry, e) => {
      const path = `${where}.free[${e}]`;
      const [scalar, value] = list(entry, path);
      const index = below(scalar, sizes.free, `${path}[0]`);
      once(`${index}`, path);
      return [index, rational(value, `${path}[1]`)] as const;
    }),
  };
}

function record(value: unknown, where: string): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Record<string, unknown>)
    : malformed(`${where} is missing or not an object`);
}

function list(value: unknown, where: string, most = Number.POSITIVE_INFINITY): readonly unknown[] {
  if (!Array.isArray(value)) malformed(`${where} is missing or not a list`);
  return value.length <= most ? value : malformed(`${where} has ${value.length} entries, more than ${most}`);
}

/** Parses one line of text. */
function string(value: unknown, where: string): string {
  if (typeof value !== 'string') malformed(`${where} is missing or not a string`);
  return /[\p{C}\p{Zl}\p{Zp}]/u.test(value) ? malformed(`${where} has line breaks or hidden characters`) : value;
}

function count(value: unknown, where: string, most = Number.MAX_SAFE_INTEGER): number {
  if (!Number.isSafeInteger(value) || (value as number) < 0) malformed(`${where} is missing or not an integer`);
  return (value as number) <= most ? (value as number) : malformed(`${where} is ${value}, more than ${most}`);
}

function rational(value: unknown, where: string): Rational {
  if (typeof value === 'string' && value.length > LIMITS.digits)
    malformed(`${where} has more than ${LIMITS.digits} digits`);
  return read(value) ?? malformed(`${where} is missing or not a rational such as "1/2"`);
}
