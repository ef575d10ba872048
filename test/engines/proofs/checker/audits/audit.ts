/**
 * Attacks a rule of the checker with false theorems, each with the proof that a careless version of the rule accepts.
 */

import { expect, it } from 'vitest';
import { type Spec, verdict } from '../../verdicts.ts';

/** @param control - A true theorem with the same proof, which shows that the rule applies at all. */
export function audit(control: Spec, falseTheorems: Readonly<Record<string, Spec>>): void {
  it('accepts the true theorem', () => expect(verdict(control)).toBe('proved'));
  it.each(Object.entries(falseTheorems))('rejects %s', (_, spec) => expect(verdict(spec)).not.toBe('proved'));
}
