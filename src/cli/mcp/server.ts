/** Builds the Model Context Protocol (MCP) server, through which AI assistants use boundlab. */

import { availableParallelism } from 'node:os';
import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js';
import type { RequestHandlerExtra } from '@modelcontextprotocol/sdk/shared/protocol.js';
import type { CallToolResult, ServerNotification, ServerRequest } from '@modelcontextprotocol/sdk/types.js';
import { callInSandbox, type Limits } from './callInSandbox.js';
import type { Tool, ToolCall } from './protocol.js';
import { Semaphore } from './semaphore.js';
import { TOOLS } from './tools.js';

type Extra = RequestHandlerExtra<ServerRequest, ServerNotification>;

const INSTRUCTIONS =
  'boundlab tests, solves and proves convergence theorems of optimization, and has a handbook of known results. ' +
  'Before you state a bound, look it up with `find` or test it with `check`. Before you call it tight, use `worst_case`. ' +
  'Call a claim proved only if a tool reports that it is: "holds" means that no counterexample was found.';

/** Creates a server that runs each tool call in a separate process. */
export function mcpServer(version: string, limits: Limits): McpServer {
  const server = new McpServer({ name: 'boundlab', version }, { instructions: INSTRUCTIONS });
  const semaphore = new Semaphore(availableParallelism());
  for (const [tool, { title, description, input }] of Object.entries(TOOLS))
    server.registerTool(
      tool,
      { title, description, inputSchema: input, annotations: { readOnlyHint: true, openWorldHint: false } },
      (given: Readonly<Record<string, unknown>>, extra: Extra) => {
        const heartbeat = startHeartbeat(extra, limits);
        return semaphore
          .run(() => {
            const call = { tool: tool as Tool, args: given } as ToolCall;
            return callInSandbox(call, { ...limits, signal: extra.signal, report: heartbeat.report });
          })
          .then(
            (outcome) => ('answer' in outcome ? result(outcome.answer) : failure(outcome.error)),
            (error) => failure(String(error)),
          )
          .finally(heartbeat.stop);
      },
    );
  return server;
}

function result(answer: Readonly<Record<string, unknown>>): CallToolResult {
  return { structuredContent: answer, content: [{ type: 'text', text: JSON.stringify(answer) }] };
}

function failure(message: string): CallToolResult {
  return { isError: true, content: [{ type: 'text', text: message }] };
}

/**
 * Sends a progress notification every second if the client asked for them, because many clients time out on a silent
 * server.
 */
function startHeartbeat(
  { _meta, sendNotification }: Extra,
  { seconds }: Limits,
): { report: (line: string) => void; stop: () => void } {
  const progressToken = _meta?.progressToken;
  if (progressToken === undefined) return { report: () => {}, stop: () => {} };
  const started = performance.now();
  let message = 'Working';
  const send = (): void => {
    const progress = (performance.now() - started) / 1000;
    const params = { progressToken, progress, total: Math.max(seconds, progress), message };
    sendNotification({ method: 'notifications/progress', params }).catch(() => {});
  };
  const timer = setInterval(send, 1000);
  return {
    report(line) {
      message = line;
      send();
    },
    stop: () => clearInterval(timer),
  };
}
