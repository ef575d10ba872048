/**
 * Collects the lines of a Lean tactic proof, and proves each auxiliary statement only once. It also has small helpers
 * that print Lean syntax. `fact` is our faster variant of Lean's `have`.
 */

import { UnsupportedError } from '../../../common/errors.ts';

/** Stops the export of a claim that is proved, but uses something that the export does not translate. */
export function decline(reason: string): never {
  throw new UnsupportedError(reason);
}

/** Puts a term in parentheses if it has a space outside of all parentheses. */
export function atom(text: string): string {
  let depth = 0;
  for (const character of text) {
    if (character === ' ' && depth === 0) return `(${text})`;
    depth += Number(character === '(') - Number(character === ')');
  }
  return text;
}

/** Prints a function application. */
export const applied = (head: string, ...args: readonly string[]): string => [head, ...args.map(atom)].join(' ');

export const forAll = (names: readonly string[], body: string): string =>
  names.length > 0 ? `∀ ${names.join(' ')}, ${body}` : body;

export const indent = (lines: readonly string[]): string => lines.join('\n').replace(/^/gm, '  ');

/** Prints the tactics for one subgoal. */
export const bullet = (lines: readonly string[]): string => `·${indent(lines).slice(1)}`;

/** One block of tactics, with the names of the statements that it has proved. */
export class Script {
  readonly lines: string[] = [];
  private readonly names = new Map<string, string>();
  private readonly counter: { value: number };
  private readonly outer?: Script;

  /** @param outer - The enclosing block, whose statements are in scope. */
  constructor(outer?: Script) {
    this.outer = outer;
    this.counter = outer?.counter ?? { value: 0 };
  }

  /** Returns a new name. It ends in a prime, which keeps it apart from the names in the theorem. */
  fresh(prefix: string): string {
    return `${prefix}${++this.counter.value}'`;
  }

  private find(key: string): string | undefined {
    return this.names.get(key) ?? this.outer?.find(key);
  }

  /** Adds a statement, and returns its name. A proof that is a function is only computed if it is needed. */
  have(statement: string, proof: string | (() => string), key = statement): string {
    const existing = this.find(key);
    if (existing) return existing;
    const text = typeof proof === 'string' ? proof : proof();
    const name = this.fresh('h');
    this.lines.push(`fact ${name} : ${statement} := ${text}`);
    this.names.set(key, name);
    return name;
  }

  /** Adds an equation with which `algebra`, our tactic for identities, replaces a term by its value. */
  rewrite(term: string, value: string, proof: string | (() => string)): void {
    if (term !== value) this.have(`${term} ≡ ${value}`, proof, term);
  }

  /**
   * Takes apart an existential statement, and returns the names of its parts. `prefixes` has the first character of
   * each name.
   */
  obtain(prefixes: string, proof: string): string[] {
    const names = [...prefixes].map((prefix) => this.fresh(prefix));
    this.lines.push(`obtain ⟨${names.join(', ')}⟩ := ${proof}`);
    return names;
  }
}
