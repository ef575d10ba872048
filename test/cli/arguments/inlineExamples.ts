/** Collects the theorems that the documentation and `--help` state on the command line. */

import { COMMANDS } from '../../../src/cli/commandTable.ts';
import type { TheoremJson } from '../../../src/model/reader/json.ts';
import { library } from '../../support/library.ts';
import { PAGES, splitWords } from '../examples.ts';

export interface InlineExample {
  /** The arguments that state the theorem. */
  readonly args: readonly string[];
  readonly json: TheoremJson;
}

const STATING_FLAGS = ['--assume', '--where', '--range', '--claim', '--strict'];

/** It does not use the code of the command line, so that the two can be compared. */
function parseExample(command: string): InlineExample {
  const values: Record<string, string[]> = { '': [] };
  let flag = '';
  for (const word of splitWords(command).slice(1)) {
    if (word.startsWith('--')) flag = word;
    values[flag] ??= [];
    if (word !== flag) values[flag].push(word);
  }
  const ranges = values['--range']?.map((entry) => entry.split(/=(.*)/, 2));
  const json = {
    method: values[''][0],
    assumes: values['--assume'],
    where: values['--where'],
    parameters: ranges && Object.fromEntries(ranges),
    claim: values['--claim'][0],
    strict: values['--strict'] && true,
  };
  const flags = STATING_FLAGS.flatMap((name) => (values[name] ? [name, ...values[name]] : []));
  return { args: [...values[''], ...flags], json: JSON.parse(JSON.stringify(json)) };
}

const COMMAND = /(?:^(?:\$ )?(?:npm run -s |npx )?|`)boundlab (?:-- )?((?: '[^']*'| "[^"]*"|[^#`\n])+)/gm;

const commands = [
  ...COMMANDS.flatMap(({ examples }) => examples),
  ...PAGES.flatMap((page) => [...page.replaceAll(' \\\n', ' ').matchAll(COMMAND)].map(([, text]) => text)),
];
const examples = commands
  .filter((command) => command.includes(' --claim '))
  .map(parseExample)
  // Only the command line takes an id in place of a method.
  .filter(({ args }) => !Object.hasOwn(library.theorems, args[0]));

export const INLINE_EXAMPLES = [...new Map(examples.map((example) => [String(example.args), example])).values()];
