/** Tests which links are extracted from the displays of a proof. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readPaper } from '../../../src/api/paper.js';

const tex = String.raw;
const STATEMENT = tex`% boundlab: assume convex, L-smooth
% boundlab: method x_{t+1} = x_t - \eta \nabla f(x_t)
\begin{theorem}\label{thm} If $0 < \eta \le 1/L$, then $f(x_{t+1}) \le f(x_t)$. \end{theorem}
`;

const statementsOf = (text: string) => readPaper('paper.tex', (path) => (path === 'paper.tex' ? text : undefined));

/** The proof starts in line 4, and its text in line 5. */
const linksOf = (proof: string) => statementsOf(`${STATEMENT}\\begin{proof}\n${proof}\n\\end{proof}`)[0].links;

const align = (...rows: string[]): string => `\\begin{align}${rows.join('\n')}\n\\end{align}`;

/** Returns each link as 'line: text', or with its status if it is not read. */
const summaryOf = (proof: string): string[] =>
  linksOf(proof).map(
    ({ line, text, status }) => `${line}: ${status === 'read' ? text.replaceAll(/[ $]/g, '') : status}`,
  );

describe('a display', () => {
  it.each<[string, string, string[]]>([
    ['a chain over several lines', '\\[ 2L\n = L + L\n \\le 3L. \\]', ['6: 2L=L+L', tex`7: L+L\le3L`]],
    ['rows that start with a relation', align(tex`2L &= L + L \\`, tex`&\le 3L`), ['5: 2L=L+L', tex`6: L+L\le3L`]],
    ['a row that continues a side', align(tex`2L &\le L \\`, tex`&\quad + L`), [tex`5: 2L\leL+L`]],
    ['a side on its own row', align(tex`& 2L \\`, tex`& \le 3L`), [tex`6: 2L\le3L`]],
    ['brackets over two rows', align(tex`2L &\le 2\big(L \\`, tex`& - 0\big)`), [tex`5: 2L\le2\big(L-0\big)`]],
    ['a second chain', align(tex`2L &\le 3L \\`, tex`-L &\le L`), [tex`5: 2L\le3L`, tex`6: -L\leL`]],
    ['a reason beside a row', align(tex`2L &\stackrel{(a)}{\le} 3L \quad\text{by (1)} \tag{2}`), [tex`5: 2L\le3L`]],
    ['a reference in a tag', align(tex`2L &\le 3L \tag{Lemma~\ref{lem:descent}}`), [tex`5: 2L\le3L`]],
    ['a relation inside brackets', tex`\[ \sum_{j=0}^{t} \eta \ge \eta \]`, [tex`5: \sum_{j=0}^{t}\eta\ge\eta`]],
  ])('with %s is split into its links', (_, proof, links) => expect(summaryOf(proof)).toEqual(links));

  it.each([
    ['a condition', tex`\[ t \le t^2 \quad \text{for all } t \ge 1 \]`],
    ['a condition in words', tex`\[ t \le t^2 \quad \text{for large iterations} \]`],
    ['a condition in a tag', tex`\[ t \le t^2 \tag{$t > 0$} \]`],
    ['a condition after a reason', align(tex`t &\le t^2 && \text{by (1), if it is large}`)],
    ['an undefined D', tex`\[ \|x_t - x^*\| \le D \]`],
    ['an implication', tex`\[ t \ge 1 \implies t \le t^2 \]`],
    ['two formulas', tex`\[ 2L \le 3L, \qquad L \le 2L \]`],
    ['a row that may be a factor', align(tex`2L &\le 3 \\`, tex`& L`)],
    ['a row that may start a chain', align(tex`2L &\le 3L \\`, tex`& -L \le L`)],
    ['a choice', tex`\[ \eta = 1/L \]`],
    ['an unspecified constant', tex`\[ f(x_t) - f^* = O(1/t) \]`],
  ])('with %s is not read', (_, proof) => {
    expect(new Set(linksOf(proof).map(({ status }) => status))).toEqual(new Set(['unread']));
  });

  it('is not read in a hidden part, or in a claim inside the proof', () => {
    expect(linksOf(tex`\iffalse \[ L \le 0 \] \fi \begin{claim} \[ L \le 0 \] \end{claim} $L \le 0$`)).toEqual([]);
  });

  it('has its other links read if one is not', () => {
    const links = linksOf(align(tex`2L &\le 3L \\`, tex`&\le \unknown \\`, tex`L &\le 2L`));
    expect(links.map(({ status }) => status)).toEqual(['read', 'unread', 'read']);
  });
});

describe('a comment', () => {
  const readingsOf = (proof: string) =>
    linksOf(proof).map((link) => (link.status === 'read' ? link.reading.join('\n') : link.status));
  const ROWS = [tex`2L &\le 3L \\`, tex`&\le 4L \\`, tex`&\le 5L`];

  it.each<[string, string, string[]]>([
    ['on the line of a row', align(...ROWS.with(1, `${ROWS[1]} % boundlab: ignore`)), ['read', 'skipped', 'read']],
    ['above a row', align(...ROWS.toSpliced(1, 0, '% boundlab: ignore')), ['read', 'skipped', 'read']],
    [
      'above a display',
      `% boundlab: ignore\n${align(...ROWS)}\\[ L \\le 2L \\]`,
      ['skipped', 'skipped', 'skipped', 'read'],
    ],
  ])('%s skips its links', (_, proof, statuses) =>
    expect(linksOf(proof).map(({ status }) => status)).toEqual(statuses),
  );

  it('adds a condition to one display, and a hypothesis to the rest of the proof', () => {
    const display = tex`\[ f(x_{t+1}) \le f(x_t) \]`;
    const [first, second, third] = readingsOf(
      [tex`% boundlab: when f(x_t) \ge 1`, display, tex`% boundlab: assume \mu-strongly convex`, display, display].join(
        '\n',
      ),
    );
    expect(first).toMatch(/assuming convex, smooth\(L\), eta.*\n.*when f\(x_t\) >= 1$/);
    expect(second).toMatch(/strongly-convex\(mu\).*\nf\(x_\{t \+ 1\}\) <= f\(x_t\)$/);
    expect(third).toBe(second);
  });

  it('is not needed for a definition, of which the latest applies', () => {
    const readings = readingsOf(tex`Let $a := 2L$. \[ a \le 3L =: b \] \[ a \coloneqq b \le 4L \] \[ a \ge b \]`);
    expect(readings.map((reading) => /where (.*)/.exec(reading)![1].split('; ').sort())).toEqual([
      ['a = 2*L'],
      ['a = b', 'b = 3*L'],
      ['a = b', 'b = 3*L'],
    ]);
  });

  it('is not needed to choose the step size for the later links', () => {
    const display = tex`\[ f(x_{t+1}) \le f(x_t) \]`;
    const [before, after] = readingsOf(tex`${display} Take $\eta := 1/L$. ${display}`);
    expect(before).not.toContain('eta = 1/L');
    expect(after).toContain('eta = 1/L');
  });
});

describe('a proof', () => {
  const PROOF = tex`\[ 2L \le 3L \] \end{proof}`;

  it.each([
    ['follows it', tex`\begin{proof} ${PROOF}`, 1],
    ['names it', tex`Text. \begin{proof}[Proof of Theorem~\ref{thm}] ${PROOF}`, 1],
    ['follows other text', tex`Text. \begin{proof} ${PROOF}`, 0],
    ['names another one', tex`\begin{proof}[Proof of \cref{other}] ${PROOF}`, 0],
  ])('that %s has links of the statement only if that is clear', (_, proof, count) => {
    expect(statementsOf(STATEMENT + proof)[0].links).toHaveLength(count);
  });

  it('is reported if it has comments but no statement', () => {
    const [, proof] = statementsOf(`${STATEMENT}Text. \\begin{proof}\n% boundlab: where c > 0\n${PROOF}`);
    expect(proof).toMatchObject({ label: 'proof', line: 4, status: 'unread' });
  });
});

describe('the theorem of a link', () => {
  const theoremsOf = (...lines: string[]) =>
    linksOf(lines.join('\n')).map((link) => (link.status === 'read' ? link.json : undefined));
  const DESCENT = tex`\[ f(x_{t+1}) \le f(x_t) \]`;
  const CHOICE = `% boundlab: when \\eta = 1/(3L)\n${DESCENT}`;
  const ALONE = tex`% boundlab: alone
% boundlab: where a, b \in \mathbb{R}^d
% boundlab: replace x_t => a
\[ \|x_t + b\| \le \|x_t\| + \|b\| \]`;

  it('is the same with any neighbors', () => {
    const displays = [DESCENT, CHOICE, ALONE, tex`\[ \mathbb{E}_t[f(x_{t+1})] \ge f^* \]`, tex`\[ L \le \unknown \]`];
    const alone = new Map(displays.map((display) => [display, theoremsOf(display)[0]]));
    const property = fc.property(fc.shuffledSubarray(displays), (some) => {
      expect(theoremsOf(...some)).toEqual(some.map((display) => alone.get(display)));
    });
    fc.assert(property, { numRuns: 10 });
  });

  it('has only its own hypotheses after "alone"', () => {
    expect(theoremsOf(ALONE)).toMatchObject([
      { assumes: [], method: undefined, claim: tex`$\|a+b\| \le \|a\|+\|b\|$` },
    ]);
  });

  it('defines a parameter that a condition sets, but not the counter', () => {
    const [choice, start] = theoremsOf(CHOICE, '% boundlab: when t = 0', DESCENT);
    expect(choice!.claim).not.toContain('when');
    expect(start!.claim).toContain('when');
  });

  it.each([tex`D = \|x_0 - x^*\|`, tex`\|x_0 - x^*\|^2 \le D^2`])('has the D of %s', (hypothesis) => {
    expect(theoremsOf(`% boundlab: where ${hypothesis}`, tex`\[ \|x_t - x^*\| \le D \]`)[0]).toBeDefined();
  });

  it('has whole symbols replaced, also inside braces', () => {
    const links = linksOf(`% boundlab: replace g => f\n${tex`\[ \frac{2g(x_t)}{2} \ge g^* \quad\text{using (1)} \]`}`);
    expect(links).toMatchObject([{ status: 'read', text: tex`$\frac{2f(x_t)}{2} \ge f^*$`, replacements: ['g => f'] }]);
  });
});
