/** Tests `check paper.tex` on three proofs: no true link is violated, and each planted slip is reported at its line. */

import { describe, expect, it } from 'vitest';
import type { StatementResult } from '../../../src/cli/commands/paper.js';
import { read } from '../../docs/pages.js';
import { boundlab, emptyFolder, jsonLines, writeText } from '../boundlab.js';

const tex = String.raw;

async function checkPaper(text: string, ...options: string[]) {
  const folder = emptyFolder();
  writeText(folder, 'paper.tex', text);
  return boundlab(['check', 'paper.tex', '--quick', '--quiet', ...options], folder);
}

const linksOf = async (text: string) => jsonLines<StatementResult>(await checkPaper(text, '--json'))[0].links!;

/** The line of a slip, the text that it replaces, and its own text. No slip changes the side of another false link. */
type Slip = readonly [line: number, right: string, wrong: string];

const PROOFS: Record<string, { readonly links: number; readonly slips: readonly Slip[] }> = {
  sgd: {
    links: 11,
    slips: [
      [22, tex`2L(f(x_t)`, tex`L(f(x_t)`],
      [28, tex`(1 - \eta\mu) r_t`, tex`(1 - 2\eta\mu) r_t`],
      [35, tex`+ \eta^2\sigma^2`, tex`+ \eta^2\sigma^2/2`],
      [40, tex`\frac{1}{\eta\mu}`, tex`\frac{1}{\eta L}`],
    ],
  },
  momentum: {
    links: 10,
    slips: [
      [26, tex`\beta (m_t - \nabla f(x_t))`, tex`\beta (m_t - \nabla f(x_{t-1}))`],
      [31, tex`(1 - \beta)^2 \sigma^2`, tex`(1 - \beta)^3 \sigma^2`],
      [37, tex`\frac{\beta^2}{1 - \beta}`, tex`\beta^2`],
      [46, tex`+ \frac{\eta}{2} \|u_t\|^2`, tex`+ \frac{\eta}{4} \|u_t\|^2`],
    ],
  },
  'local-sgd': {
    links: 9,
    slips: [
      [22, tex`+ \eta^2 \sigma^2`, tex`+ \eta^2 \sigma^2 / M`],
      [28, tex`\frac{2}{L} - \eta`, tex`\frac{2}{L}`],
      [34, tex`\nabla f_i(x_t)`, tex`\nabla f(x_t)`],
      [40, tex`\frac{\sigma^2}{M}`, tex`\frac{\sigma^2}{M H}`],
    ],
  },
};

function withSlips(text: string, slips: readonly Slip[]): string {
  const lines = text.split('\n');
  for (const [line, right, wrong] of slips) {
    expect(lines[line - 1]).toContain(right);
    lines[line - 1] = lines[line - 1].replace(right, wrong);
  }
  return lines.join('\n');
}

describe.each(Object.entries(PROOFS))('the proof for %s', { timeout: 300_000 }, (name, { links: count, slips }) => {
  const text = read(`test/cli/proofs/${name}.tex`);

  it('has no link that is violated or unread', async () => {
    expect((await linksOf(text)).map(({ verdict }) => verdict)).toEqual(new Array(count).fill('holds'));
  });

  it('has each planted slip reported at its line, with a counterexample', async () => {
    const failed = (await linksOf(withSlips(text, slips))).filter(({ verdict }) => verdict !== 'holds');
    expect(failed.map(({ line, verdict }) => [line, verdict])).toEqual(slips.map(([line]) => [line, 'violated']));
    expect(failed.every(({ counterexample }) => counterexample?.arithmetic !== undefined)).toBe(true);
  });
});

describe('the report on a proof', () => {
  const SGD = read('test/cli/proofs/sgd.tex');

  it('lists the hypotheses of a violated link, and fails', async () => {
    const { status, stdout } = await checkPaper(SGD.replace(/% boundlab: when.*/, ''));
    expect(stdout).toMatch(
      /paper.tex:38: proof of thm:sgd, link 10: violated\n.*\n.*Read as.*\n(.*\n)*.*assuming strongly-convex/,
    );
    expect(stdout).toContain('11 links: 10 passed, 1 violated');
    expect(status).toBe(1);
  });

  it('counts a link that cannot be read or run, and checks the others', async () => {
    const broken = withSlips(SGD, [
      [22, '2L', tex`2\unknown`],
      [40, tex`\frac{1}{\eta\mu}`, tex`\|x_{t/2}\|`],
    ]);
    const { status, stdout } = await checkPaper(broken);
    expect(stdout).toContain('11 links: 9 passed, 2 unread');
    expect(status).toBe(0);
  });
});

const CASES: { id: string; paper: string[]; links: string[]; status: number }[] = JSON.parse(
  read('test/cli/proofs/cases.json'),
);

describe('each link', { timeout: 120_000 }, () => {
  const paperWith = (...displays: string[]): string => tex`% boundlab: claim none
% boundlab: assume L-smooth, unbiased, bounded-variance(\sigma^2)
% boundlab: method g_t = \nabla f(x_t; \xi_t); x_{t+1} = x_t - g_t/L
\begin{lemma} \end{lemma} \begin{proof} ${displays.join('\n')} \end{proof}`;

  it.each(CASES)('gets its own verdict in the case $id', async ({ paper, links, status }) => {
    const ended = await checkPaper(paper.join('\n'), '--json');
    expect(jsonLines<StatementResult>(ended)[0].links!.map(({ verdict }) => verdict)).toEqual(links);
    expect(ended.status).toBe(status);
  });

  it('holds in the analysis of Adam, except for the telescoping step', async () => {
    const links = await linksOf(read('test/cli/proofs/adam.tex'));
    expect(links).toHaveLength(11);
    expect(links.filter(({ verdict }) => verdict !== 'holds')).toMatchObject([{ line: 26, verdict: 'violated' }]);
  });

  it('has the same test cases at every position, and reports its ratio and its zero terms', async () => {
    const display = tex`\[ \|x_{t+1}\| \le 2\|x_t\| + 3\|g_t\|/L + \|\mathbb{E}_t[g_t] - \nabla f(x_t)\|/L \]`;
    const [alone] = await linksOf(paperWith(display));
    const [, second] = await linksOf(paperWith(tex`\[ L \le 2L \]`, display));
    expect(alone.tightness).toBeCloseTo(0.5, 1);
    expect(second.tightness).toBe(alone.tightness);
    expect(alone.warnings).toEqual([tex`the term \|\mathbb{E}_t[g_t]-\nabla f(x_t)\|/L was 0 in every test`]);
  });
});
