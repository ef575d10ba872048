import type { MethodText } from '../../simulation/method.js';
import type { Rules } from './theoremSpec.js';

/** Names for what a method asks for: of a step, and of anything else. */
const STEPS = ['eta', 'alpha', 'gamma', 'tau'];
const OTHERS = ['beta', 'theta', 'lambda', 'omega'];

/** ? for one value of all steps, ?_k for one of each. */
const ASKED = /\?(?:_k|_\{k\})?/;

/**
 * Gives each ? in the lines of a method a letter, which the theorem then asks for: 'x+ = x - ?_k*∇f(x)' is
 * 'x+ = x - eta*∇f(x)' with eta: '?_k'.
 */
export function namedAsked<M extends MethodText | undefined>(
  method: M,
  parameters: Rules = {},
): { readonly method: M; readonly parameters: Rules } {
  if (typeof method !== 'string' && !Array.isArray(method)) return { method, parameters };
  const lines = [method].flat() as string[];
  const asked: Record<string, string> = {};
  const isFree = (letter: string): boolean =>
    !(letter in parameters) && !(letter in asked) && !lines.some((line) => new RegExp(`\\b${letter}\\b`).test(line));
  for (const [i] of lines.entries())
    for (let found = ASKED.exec(lines[i]); found; found = ASKED.exec(lines[i])) {
      const rest = lines[i].slice(found.index + found[0].length);
      const letter = (/^\s*\*\s*(∇|\\nabla|g\b)/.test(rest) ? STEPS : OTHERS).find(isFree)!;
      asked[letter] = found[0] === '?' ? '?' : '?_k';
      lines[i] = `${lines[i].slice(0, found.index)}${letter}${rest}`;
    }
  return { method: (typeof method === 'string' ? lines[0] : lines) as M, parameters: { ...parameters, ...asked } };
}
