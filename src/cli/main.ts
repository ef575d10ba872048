#!/usr/bin/env node
import { optimizeLate } from '../api/node/jitFlags.js';
import { complain, main } from './program.js';
import { FileError, systemReason } from './usage.js';

optimizeLate();

// What a theorem's file, or the program, throws when nobody waits for it.
process.on('uncaughtException', (error) => process.exit(complain(error)));

// A reader that has seen enough (head, less) closes the pipe; a full disk behind stdout is an error like any other.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit();
  const facts = { where: 'stdout', problem: `cannot write the results: ${systemReason(error)}` };
  process.exit(complain(new FileError(facts)));
});

process.exitCode = await main(process.argv.slice(2), process);
