/** The errors that invalid input causes, and their text. */

/** An error is a structured value first, and a sentence second. */
export type ErrorFacts = {
  /** The file and line, such as 'my-bound.ts:4', if they are known. */
  readonly location?: string;
  /** The argument, field or object that is wrong. */
  readonly where: string;
  /** The offending text. */
  readonly source?: string;
  /** What to do about it. */
  readonly advice?: string;
} & (
  | { /** What is wrong, as a sentence without a full stop. */ readonly problem: string }
  /** For a value of the wrong type or range, and for a syntax error. */
  | { readonly expected: string; readonly received: string }
);

/** The base class of all errors that invalid input causes. The command line prints them, and exits with status 2. */
export class BoundlabError extends Error {
  readonly location?: string;
  readonly where: string;
  readonly problem: string;
  readonly source?: string;
  readonly advice: string;

  constructor(facts: ErrorFacts) {
    const { location, where, source, advice = '' } = facts;
    const problem = inLine(
      'problem' in facts
        ? abridge(facts.problem, MAX_PROBLEM)
        : `expected ${facts.expected}, got ${abridge(facts.received)}`,
    );
    const context = [location ?? [], abridge(where)].flat().join(', ');
    super(inLine(`${context}: ${problem}${source ? ` in "${abridge(source)}"` : ''}.${advice && ` ${advice}`}`));
    this.name = new.target.name;
    this.location = location;
    this.where = where;
    this.problem = problem;
    this.source = source;
    this.advice = advice;
  }
}

/** Formats an error for a terminal: `file:line: error: problem`, then the offending text, then the hint. */
export function formatError({ location, where, problem, source, advice }: BoundlabError): string {
  const headline = location
    ? `${location}: error: ${abridge(where)}: ${problem}`
    : `${abridge(where)}: error: ${problem}`;
  return [inLine(headline), source && `    ${inLine(abridge(source))}`, advice && `  hint: ${inLine(advice)}`]
    .filter(Boolean)
    .join('\n');
}

/** The most characters of the input that a message quotes. */
const MAX_QUOTED = 500;

/** The most characters of the description of a problem, which may quote input of any length. */
const MAX_PROBLEM = 2000;

const abridge = (text: string, limit = MAX_QUOTED): string =>
  text.length > limit ? `${text.slice(0, limit)}...` : text;
const inLine = (text: string): string => text.replace(/\s*\n\s*/g, ' ');

/** A theorem, scenario or method that is not well formed. */
export class DefinitionError extends BoundlabError {}

/** Instance or parameter data that does not fit its shape. */
export class InstanceError extends BoundlabError {}

/** A scenario whose certified constant its own audit refutes: the scenario is wrong, not the theorem tried on it. */
export class ScenarioError extends BoundlabError {}

/** A back end cannot express a method or claim. In a verdict, `reason` says why the stage does not apply. */
export class UnsupportedError extends Error {
  /** @param advice  an alternative, which is added to the message but not to `reason` */
  constructor(
    readonly reason: string,
    advice?: string,
  ) {
    super(advice === undefined ? reason : `${reason}. ${advice}`);
    this.name = 'UnsupportedError';
  }
}

/** Makes an error that will be caught, thousands of times, without its stack: that takes longer than what failed. */
export function expectedly<E extends Error>(make: () => E): E {
  const limited = Error as { stackTraceLimit?: number };
  const { stackTraceLimit } = limited;
  limited.stackTraceLimit = 0;
  try {
    return make();
  } finally {
    limited.stackTraceLimit = stackTraceLimit;
  }
}

/** Any value as a short piece of an error message. */
export function shown(value: unknown): string {
  const text = stringify(value);
  return text.length > 120 ? `${text.slice(0, 117)}...` : text;
}

function stringify(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  try {
    return JSON.stringify(value) ?? String(value);
  } catch {
    // BigInt values, cycles, and very deep nesting.
    return typeof value === 'object' ? 'an object that cannot be printed' : String(value);
  }
}

/** A problem lacks an oracle that the method or a measure needs, so the theorem is not tested on it. */
export class Lacking extends UnsupportedError {}

/** Returns a function that always throws, for an operation that a back end does not support. */
export function refusing(reason: string): () => never {
  return () => {
    throw new UnsupportedError(reason);
  };
}
