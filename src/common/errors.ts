/** What an error sentence is made of. */
export interface ErrorFacts {
  readonly where: string;
  readonly expected: string;
  readonly received: string;
  readonly advice?: string;
}

/**
 * What went wrong, as facts first and a sentence second: `<where>: expected <what>, got <value>. <what to do>`.
 * Everything a user can cause ends here; the command line turns it into exit status 2.
 */
export class BoundlabError extends Error {
  readonly where: string;
  readonly expected: string;
  readonly received: string;
  readonly advice: string;

  constructor(facts: ErrorFacts) {
    const advice = facts.advice ?? '';
    const [where, received] = [facts.where, facts.received].map(quoted);
    super(inLine(`${where}: expected ${facts.expected}, got ${received}.${advice && ` ${advice}`}`));
    this.name = new.target.name;
    this.where = facts.where;
    this.expected = facts.expected;
    this.received = facts.received;
    this.advice = advice;
  }
}

/** Most letters that a sentence quotes. */
const QUOTED = 500;

const quoted = (text: string): string => (text.length > QUOTED ? `${text.slice(0, QUOTED)}...` : text);
const inLine = (text: string): string => text.replace(/\s*\n\s*/g, ' ');

/** A theorem, scenario or method that is not well formed. */
export class DefinitionError extends BoundlabError {}

/** Instance or parameter data that does not fit its shape. */
export class InstanceError extends BoundlabError {}

/** A scenario whose certified constant its own audit refutes: the scenario is wrong, not the theorem tried on it. */
export class ScenarioError extends BoundlabError {}

/** An interpretation can't express what a method asks of it; the sentence becomes the `why` of a stage. */
export class UnsupportedError extends Error {
  /** @param advice  what there is instead, which a `why` leaves out */
  constructor(
    readonly reason: string,
    advice?: string,
  ) {
    super(advice === undefined ? reason : `${reason}. ${advice}`);
    this.name = 'Refusal';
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
  const text = written(value);
  return text.length > 120 ? `${text.slice(0, 117)}...` : text;
}

function written(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  try {
    return JSON.stringify(value) ?? String(value);
  } catch {
    // Large whole numbers, circles, and what is nested too deeply.
    return typeof value === 'object' ? 'an object that can not be written down' : String(value);
  }
}

/** A problem does not bring what a method or measure asks of it: nothing is said of the method there. */
export class Lacking extends UnsupportedError {}

/** A function that only refuses: what an interpretation has in the place of something it can't do. */
export function refusing(reason: string): () => never {
  return () => {
    throw new UnsupportedError(reason);
  };
}
