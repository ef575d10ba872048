/** Talks to the JSON-RPC server in this process. */
import { serveRequests } from '../../../src/cli/serve/server.ts';

export const request = (method: string, params: unknown): string =>
  JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });

/** Feeds lines to the server, and returns the lines that it writes. The methods must be synchronous. */
export function exchangeLines(lines: readonly string[]): string[] {
  const input = lines.values();
  const output: string[] = [];
  void serveRequests({ read: () => input.next().value, fill: () => {}, write: (line) => output.push(line) });
  return output;
}

/** Like {@link exchangeLines}, but parses the messages. */
export const exchange = (lines: readonly string[]) => exchangeLines(lines).map((line) => JSON.parse(line));
