import type { ListEntry } from '../../../api/catalog/listEntry.js';
import { library } from '../../../api/handbook.js';
import { requirement } from '../../../problems/assumption.js';
import { closureOfNames } from '../../../problems/facts.js';
import { knownAssumption, rules } from '../../../simulation/registry.js';
import { handbook, handbookFinder } from '../../handbook.js';
import type { Questions } from '../protocol.js';

/** Every problem of the handbook has these, or a theorem says what it does without. */
const GRANTED = ['minimizer', 'bounded-below'];

/** Theorems by words, by what holds in a setting, or by both; the nearest where the words find none. */
export function find({ words = '', setting, limit }: Questions['find']): Readonly<Record<string, unknown>> {
  const entries = new Map(handbook().theorems.map((entry) => [entry.id, entry]));
  const asked = words.trim();
  const named = asked === '' ? [...entries.keys()] : handbookFinder().find(asked);
  const answers = named.length > 0 ? named : handbookFinder().nearest(asked);
  const listed = answers.map((id) => entries.get(id)!);
  const found = setting && setting.length > 0 ? applying(listed, setting) : listed;
  return {
    found: named.length === 0 ? 0 : found.length,
    ...(named.length === 0 ? { hint: 'No theorem speaks of this; these are the nearest.' } : {}),
    theorems: found.slice(0, limit).map(({ id, title, summary = title, assumptions, claims, expected }) => ({
      ...{ id, summary },
      assumes: assumptions,
      claims: claims.slice(0, 3).map(({ text }) => text),
      ...(expected === 'violated' ? { erratum: 'a claim that is published, or told, and false' } : {}),
    })),
  };
}

/** Theorems whose assumptions all follow from those of a setting; first those that use most of it. */
function applying(entries: readonly ListEntry[], setting: readonly string[]): ListEntry[] {
  const given = setting.map((text) => {
    const parsed = requirement(text);
    knownAssumption(library, parsed, 'setting');
    return parsed.fact;
  });
  const known = closureOfNames([...given, ...GRANTED], rules(library));
  return entries
    .map((entry) => {
      const needed = entry.assumptions.map((text) => requirement(text).fact);
      return { entry, needed, used: needed.filter((fact) => given.includes(fact)).length };
    })
    .filter(({ needed, used }) => used > 0 && needed.every((fact) => known.has(fact)))
    .sort((a, b) => b.used - a.used)
    .map(({ entry }) => entry);
}
