/** Tests the tools of the MCP server, and attacks its sandbox and resource limits. */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import type { CallToolResult } from '@modelcontextprotocol/sdk/types.js';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sandboxFlags } from '../../../src/cli/mcp/callInSandbox.js';
import { TOOLS } from '../../../src/cli/mcp/tools.js';
import { emptyFolder, MAIN, writeText } from '../boundlab.js';

/** Long enough for a busy machine. */
const LONG_TIMEOUT = { timeout: 300_000 };

/** Starts a server and connects a client to it. */
async function connect(...flags: string[]): Promise<Client> {
  const client = new Client({ name: 'assistant', version: '1' });
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [MAIN, 'mcp', ...flags] }));
  return client;
}

async function call(client: Client, name: string, given: object, options = {}): Promise<CallToolResult> {
  const request = { name, arguments: { ...given } };
  return (await client.callTool(request, undefined, { ...LONG_TIMEOUT, ...options })) as CallToolResult;
}

const textOf = ({ content: [first] }: CallToolResult): string => (first.type === 'text' ? first.text : '');

/** Returns the example theorem of the tool description with another claim. */
const EXAMPLE = {
  assumes: ['convex', 'smooth(L)', 'minimizer'],
  method: 'x+ = x - eta*∇f(x)',
  parameters: { eta: '(0, 1/L]' },
  claim: 'gap <= D^2 / (2*eta*k) when k >= 1',
  mutants: { 'L*D^2 / (k + 1)^2': 'an accelerated rate' },
};
const claiming = (claim: string): object => ({ ...EXAMPLE, claim, mutants: undefined });

/** A PEP whose semidefinite program has 40,000 constraints. */
const HUGE_PEP = {
  theorem: { assumes: ['convex'], method: 'y = x - ∇f(x)/L; x+ = x - ∇f(y)/L', claim: 'gap <= L*D^2' },
  steps: 100,
};

describe('boundlab mcp', () => {
  let client: Client;
  beforeAll(async () => {
    client = await connect('--timeout', '300');
  }, 120_000);
  afterAll(() => client.close());

  it('lists each tool with its description and input schema', async () => {
    const { tools } = await client.listTools();
    expect(tools.map(({ name }) => name)).toEqual(Object.keys(TOOLS));
    for (const { description, inputSchema } of tools) {
      expect(description!.length).toBeGreaterThan(100);
      expect(inputSchema.type).toBe('object');
    }
  });

  it('passes a true claim that declares no mutant', LONG_TIMEOUT, async () => {
    const theorem = { parameters: { a: '[0, 1]' }, claim: 'a^2 <= a' };
    expect((await call(client, 'check', { theorem })).structuredContent).toMatchObject({ verdict: 'holds' });
  });

  it('refutes a false bound, with a counterexample and a command that reproduces it', LONG_TIMEOUT, async () => {
    // 'After k steps of gradient descent the gap is at most L D^2/(k + 1)^2.'
    const theorem = claiming('gap <= L*D^2 / (k + 1)^2');
    const { structuredContent } = await call(client, 'check', { theorem });
    expect(structuredContent).toMatchObject({ verdict: 'violated', claims: [{ verdict: 'violated' }] });
    const { measured, bound, replay } = structuredContent!.counterexample as Record<string, string>;
    expect(Number(measured)).toBeGreaterThan(Number(bound));
    const folder = emptyFolder();
    writeText(folder, 'my-bound.json', JSON.stringify(theorem));
    const line = replay.replace(/^boundlab/, `'${process.execPath}' '${MAIN}'`);
    const again = spawnSync('bash', ['--norc', '-c', line], { cwd: folder, encoding: 'utf8' });
    expect(again.status).toBe(0);
    const [left, right] = again.stdout.trim().split(/\s+/).slice(-3).map(Number);
    expect(left / Number(measured)).toBeCloseTo(1, 3);
    expect(right / Number(bound)).toBeCloseTo(1, 3);
  });

  it('infers and proves a bound for a ?', LONG_TIMEOUT, async () => {
    const { structuredContent } = await call(client, 'ask', { theorem: claiming('gradNorm <= ?') });
    const [answer] = structuredContent!.answers as readonly object[];
    expect(answer).toMatchObject({ status: 'proved', result: 'gradNorm <= L*D/(k*L*eta + 1)' });
  });

  it('proves the example in the description of `check`', LONG_TIMEOUT, async () => {
    const reports: number[] = [];
    const onprogress = ({ progress }: { progress: number }): void => void reports.push(progress);
    const { structuredContent } = await call(client, 'check', { theorem: EXAMPLE }, { onprogress });
    expect(structuredContent).toMatchObject({
      verdict: 'holds',
      stages: { mutation: 'holds', worstCase: 'holds' },
    });
    expect(structuredContent!.explanation).toMatch(/^PROVED .*a Lyapunov function was found/s);
    expect(reports).toEqual([...reports].sort((a, b) => a - b));
  });

  it.each([
    ['gap <= L*R^2 / k', /"R" is not defined.*formulas.md#claims/, true],
    ['gap <= D^2 / k', /different units: F for "gap"/, false],
  ])('explains the error in %s', LONG_TIMEOUT, async (claim, message, isError) => {
    const answer = await call(client, 'check', { theorem: claiming(claim) });
    expect(answer.isError ?? false).toBe(isError);
    expect(textOf(answer).replaceAll('\\"', '"')).toMatch(message);
  });

  it('reads a claim as a paper writes it', LONG_TIMEOUT, async () => {
    const claims = ['gap <= L*D^2 / k^2', 'f(x_k) - f* ≤ L‖x_0 - x*‖²/k²'];
    const answers = await Promise.all(claims.map((claim) => call(client, 'check', { theorem: claiming(claim) })));
    for (const answer of answers)
      expect(answer.structuredContent, textOf(answer)).toMatchObject({ verdict: 'violated' });
  });

  it('answers find, state, worst_case, prove and schedule', LONG_TIMEOUT, async () => {
    const found = await call(client, 'find', { words: 'gradient descent', setting: ['strongly-convex', 'smooth'] });
    const ids = (found.structuredContent!.theorems as { id: string }[]).map(({ id }) => id);
    expect(ids.length).toBeGreaterThan(3);
    const theorem = 'gd/convex-last-iterate-exact';
    const answers = await Promise.all([
      call(client, 'state', { theorem }),
      call(client, 'worst_case', { theorem, steps: 2 }),
      call(client, 'prove', { theorem }),
      call(client, 'schedule', { name: 'linear' }),
    ]);
    const [state, worst, proof, schedule] = answers.map(({ structuredContent }) => structuredContent!);
    expect(state).toMatchObject({ id: theorem, check: { verdict: 'holds' } });
    expect(worst).toMatchObject({ exactness: 'exact', boundOverWorst: expect.closeTo(1, 6) });
    expect(proof).toMatchObject({ status: 'proved', latex: expect.stringContaining('\\') });
    expect(schedule.factor).toBeCloseTo(1, 9);
    for (const answer of answers) expect(textOf(answer).length).toBeLessThan(8000);
  });

  describe('a hostile call', () => {
    const folder = mkdtempSync(join(tmpdir(), 'boundlab-mcp-'));
    afterAll(() => rmSync(folder, { recursive: true }));
    const secret = join(folder, 'secret.json');
    const created = join(folder, 'created');
    writeFileSync(secret, JSON.stringify({ ...EXAMPLE, title: 'FILE-MARKER' }));
    const code = `require('fs').writeFileSync('${created}', '')`;

    it.each<[string, string, object, string]>([
      ['source code', 'check', { theorem: code }, 'no theorem with the id'],
      ['a path', 'check', { theorem: secret }, 'no theorem with the id'],
      ['code in a claim', 'check', { theorem: claiming(`gap <= ${code}`) }, 'claim'],
      ['a function of mathjs', 'check', { theorem: claiming('gap <= evaluate(1)') }, 'evaluate'],
      ['an inclusion in LaTeX', 'check', { theorem: claiming(`gap \\le \\input{${secret}}`) }, 'input'],
      [
        'a program as the method',
        'check',
        { theorem: { ...EXAMPLE, method: { program: `touch ${created}` } } },
        'unknown field',
      ],
      [
        'an inherited method',
        'check',
        { theorem: { ...EXAMPLE, method: { name: 'constructor' } } },
        'no built-in method',
      ],
      [
        'a field for code',
        'check',
        { theorem: { ...EXAMPLE, experiment: { observe: code } } },
        'only in a TypeScript file',
      ],
      [
        'a change of a prototype',
        'check',
        { theorem: { ...EXAMPLE, notation: JSON.parse('{"__proto__": {}}') } },
        'unknown field',
      ],
      [
        'a long theorem',
        'check',
        { theorem: { ...EXAMPLE, notes: 'long'.repeat(20_000) } },
        'more than 50000 characters',
      ],
      ['a method of `serve`', 'optimizer', { source: { program: `touch ${created}` } }, 'not found'],
      ['a file as a schedule', 'schedule', { name: secret }, 'Invalid'],
    ])('with %s is rejected', LONG_TIMEOUT, async (_, tool, args, message) => {
      const answer = await call(client, tool, args);
      expect(answer.isError).toBe(true);
      expect(textOf(answer)).toContain(message);
      expect(textOf(answer)).not.toContain('FILE-MARKER');
      expect(existsSync(created)).toBe(false);
    });

    it.each([
      ['reading a file', `require('fs').readFileSync('${secret}')`, 'ERR_ACCESS_DENIED'],
      ['writing a file', code, 'ERR_ACCESS_DENIED'],
      ['starting a program', `require('child_process').execSync('touch ${created}')`, 'ERR_ACCESS_DENIED'],
      ['eval', "eval('1')", 'EvalError'],
      ['changing a prototype', 'Object.prototype.polluted = 1', 'TypeError'],
    ])('that took over its process would fail at %s', (_, script, error) => {
      const flags = sandboxFlags({ seconds: 10, megabytes: 200 });
      const attempt = `'use strict'; try { ${script} } catch (error) { console.log(error.code ?? error.name) }`;
      expect(spawnSync(process.execPath, [...flags, '-e', attempt], { encoding: 'utf8' }).stdout).toContain(error);
    });
  });

  it('kills cancelled calls, so that later calls can run', LONG_TIMEOUT, async () => {
    const cancelled = Array.from({ length: 20 }, () => {
      const { signal, ...stop } = abortable();
      const request = call(client, 'worst_case', HUGE_PEP, { signal });
      setTimeout(stop.abort, 500);
      return request;
    });
    for (const { status } of await Promise.allSettled(cancelled)) expect(status).toBe('rejected');
    expect((await call(client, 'find', { words: 'adam' })).isError).toBeFalsy();
  });
});

function abortable(): { signal: AbortSignal; abort: () => void } {
  const controller = new AbortController();
  return { signal: controller.signal, abort: () => controller.abort() };
}

const LONG_ANSWER = { theorem: { claim: 'a <= 1', ['long'.repeat(12_490)]: 1 } };

describe('the resource limits of a tool call', () => {
  it.each([
    ['time', ['--timeout', '3', '--memory', '4000'], HUGE_PEP, 'it took longer than 3 s'],
    ['memory', ['--timeout', '300', '--memory', '200'], HUGE_PEP, 'memory'],
    ['length', [], LONG_ANSWER, 'long'],
  ])('stop a call that exhausts the %s', LONG_TIMEOUT, async (_, flags, args, message) => {
    const client = await connect(...flags);
    try {
      const answer = await call(client, 'worst_case', args);
      expect(answer.isError).toBe(true);
      expect(textOf(answer)).toContain(message);
      expect(textOf(answer).length).toBeLessThan(50_000);
    } finally {
      await client.close();
    }
  });
});
