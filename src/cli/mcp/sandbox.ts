/**
 * Answers one question in a process of its own, which `ask` starts. Texts from outside are loaded here and nowhere else. One
 * that tampers with the leaves of the handbook, which it imports, deceives whoever asked about it, and nobody else.
 */
import { readFileSync, writeSync } from 'node:fs';
import { BoundlabError, UnsupportedError } from '../../common/errors.js';
import { faultOf } from '../serializeError.js';
import { answerTo } from './answers/index.js';
import { confine } from './confine.js';
import type { ProcessLine, ToolQuestion } from './protocol.js';

const STDIN = 0;
const STDOUT = 1;

/** In characters: more does not fit into a pipe at once, nor into a conversation. */
const LONGEST = 50_000;

function say(line: ProcessLine): void {
  const text = JSON.stringify(line);
  if (text.length > LONGEST)
    say({ error: `the answer has ${text.length} characters, more than the limit of ${LONGEST}` });
  else writeSync(STDOUT, `${text}\n`);
}

const question: ToolQuestion = JSON.parse(readFileSync(STDIN, 'utf8'));
confine();
try {
  say({ answer: await answerTo(question, { onProgress: ({ message }) => say({ progress: message }) }) });
} catch (error) {
  if (error instanceof BoundlabError || error instanceof UnsupportedError) say({ error: error.message });
  else say({ error: faultOf(error).message });
}
