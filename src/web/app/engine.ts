/** Runs boundlab in web workers, and provides hooks that send it requests. */

import { useEffect, useRef, useState } from 'preact/hooks';
import { Latest } from '../latest.js';
import type { AskAnswer, AskRequest, AskStage } from '../session/askProtocol.js';
import type { Failure, LiveAnswer, Ready, Reply, Request } from '../session/protocol.js';
import { engineScript } from './assets.js';

type WorkerRequest = Request | AskRequest;
type WorkerReply = Reply | AskAnswer;
type Unnumbered<T> = T extends WorkerRequest ? Omit<T, 'number'> : never;
/** A request before it is given its serial number, which the reply repeats. */
type Question = Unnumbered<WorkerRequest>;

/** The milliseconds after which a request fails and the worker is restarted. */
const TIMEOUT = 60_000;

/** A worker that answers only the newest request. Requests that arrive while it is busy replace each other. */
class Engine {
  private readonly latest = new Latest<WorkerRequest>((request) => void this.send(request));
  private worker: Worker | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private number = 0;
  /** Replies to requests before this number are discarded. */
  private first = 0;
  receive: (reply: WorkerReply) => void = () => {};

  ask(question: Question): void {
    this.number++;
    this.latest.offer({ ...question, number: this.number } as WorkerRequest);
  }

  /** Cancels the current request. An idle worker is kept, since starting one takes longer than most requests. */
  stop(): void {
    this.first = this.number + 1;
    if (!this.worker || !this.latest.isBusy) return;
    clearTimeout(this.timer);
    this.worker.terminate();
    this.worker = undefined;
    this.latest.done();
  }

  private async send(request: WorkerRequest): Promise<void> {
    try {
      this.worker ??= await this.started(await engineScript());
    } catch (error) {
      this.failed(request.number, (error as Error).message);
      return;
    }
    if (request.number < this.first) {
      this.latest.done();
      return;
    }
    this.timer = setTimeout(() => {
      this.worker?.terminate();
      this.worker = undefined;
      this.failed(request.number, `no answer after ${TIMEOUT / 1000} s`);
    }, TIMEOUT);
    this.worker.postMessage(request);
  }

  /** Resolves when the worker is ready, so that its startup does not count toward a request's timeout. */
  private started(script: string): Promise<Worker> {
    const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
    const worker = new Worker(url);
    return new Promise((done, fail) => {
      worker.onmessage = ({ data }: MessageEvent<WorkerReply | Ready>) => {
        if (data.kind !== 'ready') {
          this.answered(data);
          return;
        }
        // The URL is revoked only now, because a browser may read the script late.
        URL.revokeObjectURL(url);
        done(worker);
      };
      worker.onerror = ({ message }) => {
        fail(new Error(message));
        if (this.worker !== worker) return;
        this.worker = undefined;
        this.failed(this.number, message);
      };
    });
  }

  private failed(number: number, message: string): void {
    this.answered({ kind: 'failure', number, message, seconds: 0 });
  }

  private answered(reply: WorkerReply): void {
    clearTimeout(this.timer);
    if (reply.number >= this.first) this.receive(reply);
    this.latest.done();
  }
}

/**
 * The quick worker lives as long as the page and keeps its caches. The thorough worker answers and proves queries,
 * which is slow, and is terminated when the query changes.
 */
const quick = new Engine();
const thorough = new Engine();

function useListener(engine: Engine, receive: (reply: WorkerReply) => void): void {
  useEffect(() => {
    engine.receive = receive;
    return () => {
      if (engine.receive === receive) engine.receive = () => {};
    };
  }, []);
}

interface EngineState {
  readonly answer?: LiveAnswer;
  readonly failure?: Failure;
}

/** Returns the newest answer to a changing request. A failure is shown until the next answer. */
export function useEngine(question: Unnumbered<Request> | undefined): EngineState {
  const [state, setState] = useState<EngineState>({});
  const request = question && JSON.stringify(question);
  useListener(quick, (reply) => {
    if (reply.kind === 'answer') setState({ answer: reply });
    if (reply.kind === 'failure') setState((old) => ({ ...old, failure: reply }));
  });
  useEffect(() => {
    if (request) quick.ask(JSON.parse(request));
  }, [request]);
  return state;
}

/** The milliseconds without typing after which a query is answered. */
const DEBOUNCE = 250;

export interface QueryState {
  /** The results of the three stages: parsing, inference and proof search. */
  readonly read?: AskAnswer;
  readonly answer?: AskAnswer;
  readonly proof?: AskAnswer;
  readonly busy?: AskStage;
  readonly failure?: string;
}

/** Runs the stages of a query one after another. A change of the text cancels them. */
export function useQuery(text: string | undefined): QueryState {
  const [state, setState] = useState<QueryState>({});
  const current = useRef(text);
  current.current = text;
  const ask = (stage: AskStage): void =>
    (stage === 'read' ? quick : thorough).ask({ kind: 'ask', stage, text: current.current! });
  useListener(quick, (reply) => {
    if (reply.kind === 'ask') setState({ read: reply, busy: reply.error ? undefined : 'answer' });
    if (reply.kind === 'failure') setState({ failure: reply.message });
  });
  useListener(thorough, (reply) => {
    if (reply.kind === 'failure') setState((old) => ({ ...old, busy: undefined, failure: reply.message }));
    if (reply.kind !== 'ask') return;
    const needsProof = reply.stage === 'answer' && ['bound', 'sharp'].includes(reply.found?.summary ?? '');
    setState((old) => ({ ...old, [reply.stage]: reply, busy: needsProof ? 'proof' : undefined }));
    if (needsProof) ask('proof');
  });
  useEffect(() => {
    thorough.stop();
    setState({});
    if (text !== undefined) ask('read');
  }, [text]);
  const isUnderstood = state.read !== undefined && !state.read.error;
  useEffect(() => {
    if (!isUnderstood) return undefined;
    const timer = setTimeout(() => ask('answer'), DEBOUNCE);
    return () => clearTimeout(timer);
  }, [state.read?.number]);
  useEffect(() => () => thorough.stop(), []);
  return state;
}
