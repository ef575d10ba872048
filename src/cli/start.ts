/** Sets up the process of the `boundlab` executable, and runs its command. */

import module from 'node:module';
import { setV8Flags } from '../api/node/jitFlags.ts';
import { FileError, systemReason } from '../common/fileError.ts';
import { main, reportError } from './program.ts';
import { exit, interceptExit } from './terminal/exit.ts';
import { EXIT } from './terminal/usage.ts';

setV8Flags();
// Node keeps the compiled code of the modules that are imported later.
module.enableCompileCache();
interceptExit(reportError);

// An error can be thrown outside any command, for example by a timer in a user's file.
process.on('uncaughtException', (error) => exit(reportError(error)));

// EPIPE means that a reader such as `head` has closed the pipe. The command goes on, since its files and its exit
// status are still due. A full disk is an error, unless only the progress is lost.
process.stderr.on('error', () => {});
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') return;
  const facts = { where: 'stdout', problem: `cannot write the results: ${systemReason(error)}` };
  exit(reportError(new FileError(facts)));
});

// The status is not 0 if a promise of a user's code never settles, so that the command has no result.
process.exitCode = EXIT.usage;
process.exitCode = await main(process.argv.slice(2), process);
