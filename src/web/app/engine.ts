import { useEffect, useRef, useState } from 'preact/hooks';
import type { AskAnswer, AskRequest, AskStage } from '../../api/interactive/askProtocol.js';
import type { Failure, LiveAnswer, Ready, Reply, Request } from '../../api/interactive/protocol.js';
import { Latest } from '../latest.js';
import { engineScript } from './assets.js';

type Asked = Request | AskRequest;
type Answered = Reply | AskAnswer;
type Unnumbered<T> = T extends Asked ? Omit<T, 'number'> : never;
type Question = Unnumbered<Asked>;

/** Milliseconds after which a point counts as too slow for a live page; the worker is started anew. */
const PATIENCE = 60_000;

/** The engine in a worker of its own, asked for the newest point only: while it computes, points in between are dropped. */
class Engine {
  private readonly latest = new Latest<Asked>((asked) => void this.send(asked));
  private worker: Worker | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private number = 0;
  /** Answers to questions before this one are wanted no more. */
  private first = 0;
  receive: (answered: Answered) => void = () => {};

  ask(question: Question): void {
    this.number++;
    this.latest.offer({ ...question, number: this.number } as Asked);
  }

  /** Ends what is computed; the next question starts anew. An engine that rests is kept: its start takes longer than most answers. */
  stop(): void {
    this.first = this.number + 1;
    if (!this.worker || !this.latest.isBusy) return;
    clearTimeout(this.timer);
    this.worker.terminate();
    this.worker = undefined;
    this.latest.done();
  }

  private async send(asked: Asked): Promise<void> {
    try {
      this.worker ??= await this.started(await engineScript());
    } catch (error) {
      this.failed(asked.number, (error as Error).message);
      return;
    }
    if (asked.number < this.first) {
      this.latest.done();
      return;
    }
    this.timer = setTimeout(() => {
      this.worker?.terminate();
      this.worker = undefined;
      this.failed(asked.number, `no answer after ${PATIENCE / 1000} s`);
    }, PATIENCE);
    this.worker.postMessage(asked);
  }

  /** Resolves once the engine has started: how long that takes is no fault of a question. */
  private started(script: string): Promise<Worker> {
    const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
    const worker = new Worker(url);
    return new Promise((done, fail) => {
      worker.onmessage = ({ data }: MessageEvent<Answered | Ready>) => {
        if (data.kind !== 'ready') {
          this.answered(data);
          return;
        }
        // Not before: browsers may read the script only now.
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

  private answered(answered: Answered): void {
    clearTimeout(this.timer);
    if (answered.number >= this.first) this.receive(answered);
    this.latest.done();
  }
}

/** One for the page: what it learned of a theorem stays. Another for what takes seconds, and is given up when asked anew. */
const quick = new Engine();
const thorough = new Engine();

function useListener(engine: Engine, receive: (answered: Answered) => void): void {
  useEffect(() => {
    engine.receive = receive;
    return () => {
      if (engine.receive === receive) engine.receive = () => {};
    };
  }, []);
}

interface Shown {
  readonly answer?: LiveAnswer;
  readonly failure?: Failure;
}

/** The newest answer to a question that keeps changing; a failure stays until the next answer. Nothing is asked without one. */
export function useEngine(question: Unnumbered<Request> | undefined): Shown {
  const [shown, show] = useState<Shown>({});
  const asked = question && JSON.stringify(question);
  useListener(quick, (answered) => {
    if (answered.kind === 'answer') show({ answer: answered });
    if (answered.kind === 'failure') show((old) => ({ ...old, failure: answered }));
  });
  useEffect(() => {
    if (asked) quick.ask(JSON.parse(asked));
  }, [asked]);
  return shown;
}

/** Milliseconds without a change before a question is answered. */
const PAUSE = 250;

export interface AskedNow {
  /** What was understood; then the answer, and what came of the search for a proof. */
  readonly read?: AskAnswer;
  readonly answer?: AskAnswer;
  readonly proof?: AskAnswer;
  readonly busy?: AskStage;
  readonly failure?: string;
}

/** What is found of a question of mathematics; new typing ends the old work. Nothing is asked without a text. */
export function useAsked(text: string | undefined): AskedNow {
  const [now, setNow] = useState<AskedNow>({});
  const current = useRef(text);
  current.current = text;
  const ask = (stage: AskStage): void =>
    (stage === 'read' ? quick : thorough).ask({ kind: 'ask', stage, text: current.current! });
  useListener(quick, (answered) => {
    if (answered.kind === 'ask') setNow({ read: answered, busy: answered.trouble ? undefined : 'answer' });
    if (answered.kind === 'failure') setNow({ failure: answered.message });
  });
  useListener(thorough, (answered) => {
    if (answered.kind === 'failure') setNow((old) => ({ ...old, busy: undefined, failure: answered.message }));
    if (answered.kind !== 'ask') return;
    const isNext = answered.stage === 'answer' && ['bound', 'sharp'].includes(answered.found?.says ?? '');
    setNow((old) => ({ ...old, [answered.stage]: answered, busy: isNext ? 'proof' : undefined }));
    if (isNext) ask('proof');
  });
  useEffect(() => {
    thorough.stop();
    setNow({});
    if (text !== undefined) ask('read');
  }, [text]);
  const isUnderstood = now.read !== undefined && !now.read.trouble;
  useEffect(() => {
    if (!isUnderstood) return undefined;
    const timer = setTimeout(() => ask('answer'), PAUSE);
    return () => clearTimeout(timer);
  }, [now.read?.number]);
  useEffect(() => () => thorough.stop(), []);
  return now;
}
