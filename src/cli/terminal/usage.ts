/** Defines the exit statuses and the errors of the command line. */

import { BoundlabError } from '../../common/errors.ts';

/** An invalid argument or option. */
export class UsageError extends BoundlabError {}

/** Tests whether an argument names a TypeScript or JavaScript file. */
export const isCodeFile = (argument: string): boolean => /\.[mc]?[jt]s$/.test(argument);

/** Tests whether an argument names a file that can hold a theorem: code, or the theorem's JSON form. */
export const isTheoremFile = (argument: string): boolean => isCodeFile(argument) || argument.endsWith('.json');

export const EXIT = { passed: 0, failed: 1, usage: 2, inconclusive: 3, SIGINT: 130, SIGTERM: 143 } as const;

export const EXIT_BY_OUTCOME = { holds: EXIT.passed, violated: EXIT.failed, inconclusive: EXIT.inconclusive };

/** Commander quotes an argument of any length. */
const LONGEST_PROBLEM = 300;

/** Words an error of commander, whose second line may be a suggestion in parentheses, like our own. */
export function asUsageError({ message }: Error): UsageError {
  const [text, hint = ''] = message.replace(/^error: /, '').split('\n');
  const advice = `${hint.replace(/[()]/g, '').trim()} See boundlab --help.`.trim();
  const problem = text.length > LONGEST_PROBLEM ? `${text.slice(0, LONGEST_PROBLEM)}...` : text.replace(/\.$/, '');
  return new UsageError({ where: 'boundlab', problem, advice });
}
