import { Command, CommanderError } from 'commander';
import { COMMANDS } from './commandTable.js';
import type { SaidOptions } from './inlineTheorem.js';
import { BESIDE, withOptions } from './options.js';
import { faultOf, faultText } from './serializeError.js';
import { type ProgramStreams, stderr, stdout, writingTo } from './streams.js';
import { EXIT, isCodeFile, UsageError } from './usage.js';

declare const BOUNDLAB_VERSION: string;

/**
 * Runs the program as the command line does.
 *
 * @param args     what follows its name: ['check', 'gd/*']
 * @param streams  where it writes; `process` is one
 * @returns the exit status
 */
export function main(args: readonly string[], streams: ProgramStreams): Promise<number> {
  return writingTo(streams, async () => {
    let status: number = EXIT.asExpected;
    try {
      await program((exit) => {
        status = exit;
      }).parseAsync(args, { from: 'user' });
    } catch (error) {
      status = complain(error);
    }
    return status;
  });
}

function program(end: (status: number) => void): Command {
  const all = new Command('boundlab')
    .description('The theorems of optimization for deep learning as executable, falsifiable objects')
    .version(BOUNDLAB_VERSION)
    .helpCommand(false)
    .showSuggestionAfterError()
    .exitOverride()
    .configureOutput({ outputError: () => {}, writeOut: (text) => stdout().write(text) });
  for (const { usage, says, examples, details, options, reportsInferred, load } of COMMANDS) {
    const added = all.command(usage).description(says).exitOverride();
    if (details) added.addHelpText('after', `\n${details.join('\n')}`);
    added.addHelpText('after', `\nFor example:\n${examples.map((example) => `  boundlab ${example}\n`).join('')}`);
    refuseRepeated(withOptions(added, ...options));
    added.action(async (...given: unknown[]) => {
      const args = given
        .slice(0, -2)
        .flat()
        .filter((arg) => arg !== undefined) as string[];
      if (/ \[(files|theorems)\.\.\.\]$/.test(usage)) expectFiles(args.slice(1));
      expectCompanions(given.at(-2) as object);
      const asked = isSaid(given.at(-2) as SaidOptions)
        ? await (await import('./inlineTheorem.js')).withSaid(args, given.at(-2) as SaidOptions, reportsInferred)
        : undefined;
      const action = await load();
      end(await action(asked?.args ?? args, (asked?.options ?? given.at(-2)) as never));
    });
  }
  return all;
}

/** Whether options make a theorem of a method. */
const isSaid = ({ assume, parameters, claim }: SaidOptions): boolean =>
  assume !== undefined || parameters !== undefined || typeof claim === 'string';

/** An option that takes one value is given once: none is dropped without a word. */
function refuseRepeated(command: Command): void {
  for (const option of command.options.filter(({ required, variadic }) => required && !variadic)) {
    let first: string | undefined;
    command.on(`option:${option.name()}`, (value: string) => {
      if (first !== undefined)
        throw new UsageError({ where: `${option.long}`, expected: 'one value', received: `${first} and ${value}` });
      first = value;
    });
  }
}

function expectCompanions(options: object): void {
  for (const [name, other] of Object.entries(BESIDE))
    if (name in options && !(other in options))
      throw new UsageError({ where: `--${name}`, expected: `--${other} beside it`, received: 'it alone' });
}

function expectFiles(args: readonly string[]): void {
  const other = args.find((arg) => !isCodeFile(arg));
  if (other !== undefined)
    throw new UsageError({
      where: other,
      expected: 'a .ts or .js file, whose scenarios and assumptions join the theorem',
      received: 'another word behind it',
    });
}

/** Prints an error on stderr and returns the exit status, which is never that of a verdict. */
export function complain(error: unknown): number {
  if (error instanceof CommanderError) {
    if (error.exitCode === 0) return EXIT.asExpected;
    const [text, hint = ''] = error.message.replace(/^error: /, '').split('\n');
    const advice = hint.replace(/[()]/g, '').trim();
    if (error.code !== 'commander.help')
      stderr().write(`boundlab: ${text.replace(/\.$/, '')}.${advice && ` ${advice}`} See boundlab --help.\n`);
    return EXIT.usage;
  }
  const fault = faultOf(error);
  stderr().write(`${fault.stack === undefined ? fault.message : faultText('boundlab', fault)}\n`);
  return EXIT.usage;
}
