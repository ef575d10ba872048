import { builtinRegistry } from '../api/builtinRegistry.js';
import { AskedQuestions } from '../api/interactive/ask.js';
import type { AskAnswer, AskRequest } from '../api/interactive/askProtocol.js';
import type { Ready, Reply, Request } from '../api/interactive/protocol.js';
import { Session } from '../api/interactive/session.js';
import { askedStatement } from '../api/report/queryStatement.js';

/** The part of a worker's global scope used here; the engine is compiled without the types of browsers. */
interface WorkerScope {
  onmessage: ((event: { readonly data: Request | AskRequest }) => void) | null;
  postMessage(reply: Reply | AskAnswer | Ready): void;
  readonly performance: { now(): number };
}

const scope = globalThis as unknown as WorkerScope;
const session = new Session(builtinRegistry, () => scope.performance.now() / 1000);
const questions = new AskedQuestions(builtinRegistry, askedStatement);

scope.onmessage = ({ data }) => scope.postMessage('kind' in data ? questions.answer(data) : session.answer(data));
scope.postMessage({ kind: 'ready' });
