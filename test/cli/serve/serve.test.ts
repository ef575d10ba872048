/** Tests the JSON-RPC protocol of `boundlab serve`. test/python tests the server as a process. */
import { describe, expect, it } from 'vitest';
import { exchange, exchangeLines, request } from './serveClient.ts';

const GD = 'gd/convex-last-iterate-exact';
const mine = { assumes: ['convex'], method: 'x+ = x - grad f(x)/L', claim: 'gap <= ?' };

describe('serve', () => {
  it('answers each malformed message with its error code, and goes on', () => {
    const lines = ['{', '3', request('nothing', {}), request('bound', []), request('bound', { theorem: 7 })];
    const responses = exchange([
      ...lines,
      '',
      '{"method": "bound"}',
      request('problem', { problem: { scenario: 'convex/huber' } }),
    ]);
    expect(responses.map(({ error }) => error?.code)).toEqual([-32700, -32600, -32601, -32602, -32602, undefined]);
  });

  it('reports the kind and the parts of an input error', () => {
    const [{ error }] = exchange([request('check', { theorem: GD, sead: 1 })]);
    expect(error.data).toMatchObject({ kind: 'DefinitionError', advice: expect.stringContaining('seed') });
  });

  it('tags numbers that JSON lacks, and decodes vectors', () => {
    const k = { $vector: Buffer.from(Float64Array.of(0, 1).buffer).toString('base64') };
    const [{ result }] = exchange([request('bound', { theorem: GD, claimIndex: 1, symbols: { L: 1, D: 1, h: 1, k } })]);
    expect(result.data.values).toEqual([{ $float: 'NaN' }, 0.5]);
  });

  it('sends progress before the result, and solves the PEP of a claim with ?', () => {
    const messages = exchange([request('worstCase', { theorem: mine, steps: 2 })]);
    expect(messages[0]).toMatchObject({ method: 'progress', params: { id: 1 } });
    const { data, text } = messages.at(-1).result;
    expect(data).toMatchObject({ value: expect.closeTo(0.1, 7), query: true, outcome: 'passed' });
    expect(text).toMatch(/^SOLVED/);
    expect(text).not.toContain('Claimed bound');
  });

  it('constructs a worst-case function only to refute a bound, if that is requested', () => {
    const solve = (claim: string) =>
      exchange([request('worstCase', { theorem: { ...mine, claim }, steps: 1, valueOnly: 'unless violated' })]).at(-1)
        .result.data;
    expect(solve('gap <= L*D^2/6')).not.toHaveProperty('worstFunction');
    expect(solve('gap <= L*D^2/7')).toMatchObject({ verdict: 'violated' });
  });

  it('calls back into the client, and ends the request if the callback fails', () => {
    const problem = { evaluate: { $callback: 5 }, options: { start: [3] } };
    const evaluate = request('evaluate', { problem, oracle: 'value', x: [3] });
    const [call, success] = exchange([evaluate, '{"id": "callback-1", "result": [9, [6]]}']);
    expect(call).toMatchObject({ id: 'callback-1', method: 'callback', params: { handle: 5 } });
    expect(success.result.data).toBe(9);
    const [, failure] = exchange([evaluate, '{"id": "callback-1", "error": {"message": "NameError"}}']);
    expect(failure).toMatchObject({ id: 1, error: { code: -32000, message: 'NameError' } });
  });

  it('answers the short form of an oracle call with the same gradient, or with an error response', () => {
    const base64 = (x: number[]): string => Buffer.from(Float64Array.from(x).buffer).toString('base64');
    const x = [1, 2, 3, 4, 5, 6];
    const [, long, short, invalid] = exchangeLines([
      request('compareIterates', { solver: { $callback: 0 }, reference: 'x+ = x - g(x)' }),
      request('callback', { handle: 0, args: [x] }),
      `0 ${base64(x)}`,
      `99 ${base64(x)}`,
    ]);
    expect(short).toBe(base64(JSON.parse(long).result));
    expect(JSON.parse(invalid)).toMatchObject({ id: null, error: { code: -32602 } });
  });
});

it('rejects an assumption next to `original`, instead of ignoring it', () => {
  const theorem = { original: 'gd/pl-linear', method: 'gradientDescent', assumes: ['convex'] };
  expect(exchange([request('statement', { theorem })])[0].error.message).toContain(
    'only "method" and "claim" can be given',
  );
});
