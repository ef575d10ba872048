/** The entry point of the sandboxed process, which answers one tool call and exits. Only it parses a client's formulas. */
import { readFileSync, writeSync } from 'node:fs';
import { BoundlabError, UnsupportedError } from '../../common/errors.js';
import { serializeError } from '../serializeError.js';
import { runTool } from './answers/index.js';
import type { SandboxMessage, ToolCall } from './protocol.js';

const STDIN = 0;
const STDOUT = 1;

/**
 * The maximum number of characters in a message. A longer one would not fit into the pipe's buffer or an assistant's
 * context.
 */
const MAX_LENGTH = 50_000;

function send(line: SandboxMessage): void {
  const text = JSON.stringify(line);
  if (text.length > MAX_LENGTH)
    send({ error: `the answer has ${text.length} characters, more than the limit of ${MAX_LENGTH}` });
  else writeSync(STDOUT, `${text}\n`);
}

const call: ToolCall = JSON.parse(readFileSync(STDIN, 'utf8'));
try {
  send({ answer: runTool(call, { onProgress: ({ message }) => send({ progress: message }) }) });
} catch (error) {
  if (error instanceof BoundlabError || error instanceof UnsupportedError) send({ error: error.message });
  else send({ error: serializeError(error).message });
}
