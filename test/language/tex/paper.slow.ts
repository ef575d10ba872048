/** Tests which hypotheses, methods and claims are extracted from the LaTeX source of a paper. */

import { describe, expect, it } from 'vitest';
import { readPaper } from '../../../src/api/paper.js';
import { type TheoremJson, theoremFromJson } from '../../../src/model/reader/json.js';

const tex = String.raw;
const STEP = tex`x_{t+1} = x_t - \nabla f(x_t)/L`;
const BOUND = tex`f(x_t) \le f(x_0)`;
const ASSUME = '% boundlab: assume L-smooth\n';
const METHOD = `% boundlab: method ${STEP}\n`;

const environment = (name: string, body: string): string => `\\begin{${name}}${body}\n\\end{${name}}\n`;
const theorem = (body = `$${BOUND}$`, annotations = ASSUME + METHOD): string =>
  annotations + environment('theorem', body);

function statementsOf(body: string, preamble = '', files: Record<string, string> = {}) {
  const paper = `${preamble}\n${environment('document', `\n${body}`)}`;
  return readPaper('paper.tex', (path) => (path === 'paper.tex' ? paper : files[path]));
}

/** Spaces mean nothing in a formula. */
const withoutSpaces = (fields: object): object => JSON.parse(JSON.stringify(fields).replaceAll(' ', ''));

const claimsOf = ({ claim, claims = {} }: TheoremJson) =>
  claim ? [claim] : Object.values(claims).map((named) => named.claim);

/** Returns the fields of the first statement, or why it cannot be read. */
function fieldsOf(...paper: Parameters<typeof statementsOf>) {
  const [first] = statementsOf(...paper);
  if (first.status === 'read') return withoutSpaces({ ...first.json, claim: claimsOf(first.json) });
  return first.status === 'unread' && 'problem' in first.error ? first.error.problem : first.status;
}

const expectFields = (found: unknown, expected: object): void => expect(found).toMatchObject(withoutSpaces(expected));

describe('a macro', () => {
  it.each([
    [tex`\newcommand{\obj}{f}`, tex`\obj(x_t)`],
    [tex`\newcommand*\at[2]{#1(x_#2)}`, tex`\at{f}{t}`],
    [tex`\newcommand{\at}[2][f]{#1(x_#2)}`, tex`\at{t}`],
    [tex`\newcommand{\at}[2][g]{#1(x_#2)}`, tex`\at[f]{t}`],
    [tex`\newcommand{\obj}{g}\renewcommand{\obj}{f}`, tex`\obj(x_t)`],
    [tex`\newcommand{\obj}{f}\providecommand{\obj}{g}`, tex`\obj(x_t)`],
    [tex`\providecommand{\obj}{f}`, tex`\obj(x_t)`],
    [tex`\def\at#1#2{#1(x_#2)}`, tex`\at{f}{t}`],
    [tex`\def\old{f}\let\obj=\old\def\old{g}`, tex`\obj(x_t)`],
    [tex`\def\point{x_t}\def\value{f(\point)}`, tex`\value`],
    [tex`\iffalse\def\obj{g}\else\def\obj{f}\fi`, tex`\obj(x_t)`],
    [tex`\def\obj{f}\iffalse\def\obj{g}\fi`, tex`\obj(x_t)`],
  ])('of %s makes %s the value of the iterate', (preamble, value) =>
    expectFields(fieldsOf(theorem(tex`$${value} \le f(x_0)$`), preamble), { claim: [`$${BOUND}$`] }),
  );

  it.each([
    [tex`\DeclareMathOperator{\lo}{log}`, tex`\lo(2)`, tex`\operatorname{log}(2)`],
    [tex`\DeclarePairedDelimiter{\len}{\lVert}{\rVert}`, tex`\len*{x_0}`, tex`\lVert x_0 \rVert`],
    [tex`\let\lo\log`, tex`\lo(2)`, tex`\log(2)`],
    [tex`\def\lo{\log}`, tex`\lo{}L`, tex`\log{}L`],
  ])('of %s expands %s', (preamble, written, expanded) =>
    expectFields(fieldsOf(theorem(`$${BOUND} + ${written}$`), preamble), {
      claim: [`$${BOUND} + ${expanded}$`],
    }),
  );

  it.each([
    [tex`\def\obj(#1){f(#1)}`, tex`the command \obj is not supported`],
    [tex`\def\obj{\obj}`, tex`the macro \obj expands without end`],
    [tex`\def\obj{{\obj}}`, tex`the macro \obj expands without end`],
  ])('of %s is reported', (preamble, problem) =>
    expect(fieldsOf(theorem(tex`$\obj(x_t) \le f(x_0)$`), preamble)).toBe(problem),
  );

  it('is expanded in an assumption', () =>
    expectFields(
      fieldsOf(theorem(undefined, tex`% boundlab: assume smooth(\lips)${'\n'}${METHOD}`), tex`\def\lips{L}`),
      {
        assumes: ['smooth(L)'],
      },
    ));
});

describe('a paper', () => {
  const labelsOf = (...paper: Parameters<typeof statementsOf>): string[] =>
    statementsOf(...paper).map(({ label, status }) => `${label}: ${status}`);
  const annotated = (name: string, head = ''): string => ASSUME + METHOD + environment(name, `${head} $${BOUND}$`);

  it.each<[string, string, string, string[]]>([
    [
      'numbers each kind',
      annotated('lemma') + theorem() + annotated('lemma'),
      '',
      ['lemma 1: read', 'theorem 1: read', 'lemma 2: read'],
    ],
    ['uses a label', annotated('theorem', tex`\label{thm:a}`), '', ['thm:a: read']],
    ['knows its own environments', annotated('thm'), tex`\newtheorem{thm}[equation]{Theorem}`, ['thm 1: read']],
    ['knows those of thmtools', environment('t', ''), tex`\declaretheorem[name=Lemma]{t}`, ['t 1: not-annotated']],
    ['names them after themselves', environment('lemma', ''), tex`\declaretheorem{lemma}`, ['lemma 1: not-annotated']],
    ['reads a restatable statement', annotated('restatable', '[Rate]{lemma}{rate}'), '', ['lemma 1: read']],
    [
      'reads a remark only if it is annotated',
      environment('rem', '') + annotated('rem'),
      tex`\newtheorem{rem}{Remark}`,
      ['rem 1: read'],
    ],
    ['claims no assumption', annotated('assumption'), '', []],
    ['skips comments', environment('comment', theorem()) + tex`\iffalse ${theorem()}\fi`, '', []],
    [
      'forgets annotations after some text',
      `${ASSUME}Text.\n${theorem(undefined, '')}`,
      '',
      ['theorem 1: not-annotated'],
    ],
    ['applies those of the preamble', theorem(undefined, ''), ASSUME + METHOD, ['theorem 1: read']],
    [
      'leaves out an ignored statement',
      theorem(undefined, '% boundlab: ignore\n'),
      ASSUME + METHOD,
      ['theorem 1: not-annotated'],
    ],
  ])('%s', (_, body, preamble, labels) => expect(labelsOf(body, preamble)).toEqual(labels));

  it('follows included files and local packages, and skips those of the installation', () => {
    const files = { 'main.tex': theorem(tex`$\obj(x_t) \le f(x_0)$`), 'own.sty': tex`\def\obj{f}` };
    for (const name of ['main', 'main.tex'])
      expect(statementsOf(`\\input{${name}}`, tex`\usepackage[a]{amsmath, own}\input{glyphs}`, files)).toMatchObject([
        { file: 'main.tex', line: 3, status: 'read' },
      ]);
  });

  it('may lack a preamble', () =>
    expect(readPaper('part.tex', () => theorem())).toMatchObject([{ line: 3, status: 'read' }]));

  it.each([
    [tex`\input{missing}`, 'paper.tex:3: the file missing.tex does not exist'],
    [tex`\include{paper}`, 'paper.tex:3: paper.tex includes itself'],
  ])('with %s is rejected', (body, message) => expect(() => statementsOf(body)).toThrow(message));

  it('must exist', () => expect(() => readPaper('a.tex', () => undefined)).toThrow('the file a.tex does not exist'));
});

describe('a statement', () => {
  const WEAKER = tex`f(x_t) \le f(x_0) + 1`;
  const note = (text: string): string => `${ASSUME}${METHOD}% boundlab: ${text}\n`;

  it.each<[string, string, object]>([
    [
      'takes conditions from the text',
      theorem(tex`Let $f$ be smooth and $c, b > 0$. Then $${BOUND} + b c$.`),
      { where: ['$c, b > 0$'] },
    ],
    ['skips a signature', theorem(tex`Let $f \colon \mathbb{R}^d \to \mathbb{R}$. Then $${BOUND}$.`), { where: [] }],
    ['skips a relation in a subscript', theorem(tex`For $\{x_t\}_{t \ge 0}$ we have $${BOUND}$.`), { where: [] }],
    [
      'skips footnotes and proofs',
      theorem(tex`$${BOUND}$\footnote{$L = 1$}${environment('proof', '$L = 2$')}`),
      { where: [] },
    ],
    [
      'claims the displayed bound',
      theorem(tex`\[ ${BOUND} + R \] if $\|x_0 - x^*\| \le R$.`),
      { claim: [`$${BOUND} + R$`], where: [tex`$\|x_0 - x^*\| \le R$`] },
    ],
    [
      'separates a definition from the bound',
      theorem(tex`\[ ${BOUND} + c, \quad c = 2 \]`),
      { claim: [`$${BOUND} + c$`], where: ['$c = 2$'] },
    ],
    [
      'claims a bound on a defined quantity',
      theorem(tex`Let $V_t = f(x_t) - f(x_0)$. Then $V_t \le 0$.`),
      { claim: [tex`$V_t \le 0$`] },
    ],
    [
      'does not claim a definition',
      theorem(tex`$F(x_t) \le F(x_0)$, where $F(x) = 2 f(x)$.`),
      { claim: [tex`$F(x_t) \le F(x_0)$`] },
    ],
    ['claims an order', theorem(tex`Let $e_t = f(x_t) - f^*$. Then $e_t = O(1/t)$.`), { claim: ['$e_t = O(1/t)$'] }],
    ['prefers an annotated claim', theorem(undefined, note(`claim ${WEAKER}`)), { claim: [`$${WEAKER}$`], where: [] }],
    ['accepts a claim in ASCII', theorem('', note('claim gap <= L')), { claim: ['gap <= L'] }],
    [
      'splits an annotated claim',
      theorem('', note('claim f(x_t) <= f(x_0) + c, c = 1')),
      { claim: ['f(x_t) <= f(x_0) + c'], where: ['c = 1'] },
    ],
    [
      'ignores a formula',
      theorem(`$${BOUND}$, so $${WEAKER}$`, note(`ignore ${WEAKER}`)),
      { claim: [`$${BOUND}$`], where: [] },
    ],
    [
      'assumes a formula',
      theorem(undefined, note(tex`assume convex, \|\nabla f(x)\| \le G`)),
      { assumes: ['L-smooth', 'convex', tex`$\|\nabla f(x)\| \le G$`] },
    ],
    [
      'uses a method of the library',
      theorem(undefined, `${ASSUME}% boundlab: method gradientDescent with eta = 1/L\n`),
      { method: 'gradientDescent', where: ['eta = 1/L'] },
    ],
  ])('%s', (_, body, fields) => expectFields(fieldsOf(body), fields));

  it('is a lemma after "method none", which replaces the method of the preamble', () =>
    expect(statementsOf(theorem(tex`$f(x) \ge f^*$`, '% boundlab: method none\n'), ASSUME + METHOD)).toMatchObject([
      { json: { method: undefined, assumes: ['L-smooth'] } },
    ]));

  const HALF = tex`y_t = x_t - \nabla f(x_t)/L`;
  const FULL = 'x_{t+1} = y_t';
  it.each([
    [environment('equation', tex`\label{a} ${STEP}`), 'a', tex`$\label{a} ${STEP}$`],
    [
      environment('align', tex`${HALF} \label{a} \\ ${FULL} \label{b}`),
      'a,b',
      tex`$${HALF} \label{a}$${'\n'}$${FULL} \label{b}$`,
    ],
    [environment('align', tex`${HALF} \\ ${FULL} \label{a}`), 'a', tex`$${HALF} \\ ${FULL} \label{a}$`],
    [environment('subequations', tex`\label{a}\[${HALF}\]\[${FULL}\]`), 'a', tex`$${HALF}\\${FULL}\\$`],
    [
      environment('equation', environment('aligned', tex`${STEP}\label{a}`)),
      'a',
      tex`$\begin{aligned}${STEP}\label{a} \end{aligned}$`,
    ],
  ])('takes its method from %s', (display, labels, method) =>
    expectFields(fieldsOf(display + theorem(undefined, `${ASSUME}% boundlab: method \\eqref{${labels}}\n`)), {
      method,
    }),
  );

  const assuming = (annotations: string): string =>
    annotations +
    environment('assumption', tex`\label{a} $L \le 2$`) +
    theorem(undefined, `${METHOD}% boundlab: assume \\ref{a}, \\ref{a}\n`);

  it('takes the annotations and formulas of an assumption that it refers to, once', () =>
    expectFields(fieldsOf(assuming(ASSUME)), { assumes: ['L-smooth'], where: [tex`$L \le 2$`] }));

  it.each([
    [assuming(''), 'the assumption a has no annotation'],
    [theorem(undefined, note('asume convex')), '"asume" is not an annotation'],
    [theorem(undefined, note('hypothesis convex')), '"hypothesis" is not an annotation'],
    [theorem(undefined, note(tex`where \eqref{b}`)), 'the paper has no label b'],
    [theorem(tex`Let $L \le 2(1 + c)$.`), 'no formula of the statement is a claim'],
  ])('is not read: %s', (body, problem) => expect(fieldsOf(body)).toBe(problem));
});

describe('an algorithm', () => {
  const fieldsWith = (lines: string) =>
    fieldsOf(
      environment('algorithm', tex`\caption{Descent with $L = 7$\label{a}}${environment('algorithmic', lines)}`) +
        theorem(undefined, `${ASSUME}% boundlab: method \\ref{a}\n`),
    );

  it.each([
    [tex`\REQUIRE $L \le 2$ \FOR{$t = 0, \dots, T$} \STATE $${STEP}$ \ENDFOR`, tex`$t = 0, \dots, T$${'\n'}$${STEP}$`],
    [tex`\For{$t = 0$ \KwTo $T$}{$${STEP}$ \tcp{$L = 1$}} \Return $L \le 2$`, tex`$t = 0, \dots, T$${'\n'}$${STEP}$`],
    [tex`\While{$t < 9$} \State $${STEP}$ \EndWhile \Ensure $L \le 2$`, `$${STEP}$`],
  ])('gives its loop as the method, and its other formulas as hypotheses: %s', (lines, method) =>
    expectFields(fieldsWith(lines), { method, where: [tex`$L \le 2$`] }),
  );

  it.each([
    [tex`Sample $i_t \in [n]$ uniformly at random`, tex`$i_t \sim [n]$`],
    [tex`{Pick an index $i_t \in [n]$ \emph{uniformly}.} \Comment{one example}`, tex`$i_t \sim [n]$`],
    [tex`Choose $i_t \in [n]$`, tex`$i_t \in [n]$`],
  ])('tells a uniform draw from an arbitrary choice: %s', (step, line) => {
    const update = tex`$x_{t+1} = x_t - \nabla f_{i_t}(x_t)/L$`;
    const fields = fieldsWith(tex`\While{} \State ${step} \State ${update} \EndWhile`);
    expectFields(fields, { method: `${line}\n${update}` });
  });

  it.each([
    tex`Sample $i_t \in [n]$`,
    tex`Sample $i_t \in [n]$ non-uniformly`,
    tex`Sample $i_t \in [n]$ uniformly without replacement`,
    tex`Choose $i_t \in [n]$ with probability $p_i$`,
  ])('does not guess a distribution: %s', (step) =>
    expect(fieldsWith(tex`\While{} \State ${step} \State $${STEP}$ \EndWhile`)).toContain('distribution is in words'),
  );

  it.each([
    [tex`\For{$t \ge 0$} \If{$t > 1$} \State $${STEP}$ \EndIf \EndFor`, 'a branch'],
    [tex`\State $${STEP}$`, 'no loop, or more than one'],
    [tex`\For{$t \ge 0$} \For{$i \ge 0$} \EndFor \EndFor`, 'no loop, or more than one'],
    [tex`\Fn{main}{\For{$t \ge 0$}{$${STEP}$}}`, 'its loop inside another command'],
  ])('is rejected: %s', (lines, problem) => expect(fieldsWith(lines)).toBe(`the algorithm has ${problem}`));
});

function readingOf(body: string): readonly string[] {
  const [first] = statementsOf(body);
  if (first.status !== 'read') throw new Error(JSON.stringify(first));
  return theoremFromJson(first.json).reading();
}

describe('a display', () => {
  const ALIGNED = tex`f(x_t) &\le f(x_0) \nonumber\\ &\quad + L T^2. \label{rate}`;
  const CENTERED = tex`f(x_t) &\le& f(x_0) \\ && + L T^2.`;

  it.each([
    ...['equation', 'equation*', 'displaymath', 'dmath', 'gather'].map((name) => [name, `${BOUND} + L T^2.`]),
    ...['align', 'align*', 'flalign'].map((name) => [name, ALIGNED]),
    ...['alignat', 'alignat*', 'xalignat', 'xxalignat'].map((name) => [name, `{2}${ALIGNED}`]),
    ['eqnarray', CENTERED],
    ['eqnarray*', tex`\lefteqn{f(x_t)} \\ &\le& f(x_0) + L T^2`],
    ['IEEEeqnarray', `{rCl}${CENTERED}`],
    ['multline', tex`f(x_t) \displaybreak[0]\\ \shoveleft{\le f(x_0)} \\[2pt] + L T^2`],
    ['subequations', environment('align', ALIGNED)],
    ['equation', environment('split', ALIGNED)],
    ['equation', environment('aligned', `[t]${ALIGNED}`)],
    ['equation', environment('alignedat', `{2}${ALIGNED}`)],
    ['equation', environment('gathered', tex`${BOUND} \\ + L T^2`)],
  ])('%s with %s has its claim', (name, body) =>
    expect(readingOf(theorem(environment(name, body))).slice(2)).toEqual(['f(x_t) <= f(x_0) + L*T^2']),
  );

  it('has one formula in each pair of columns', () => {
    const columns = environment('align', tex`f(x_t) &\le f(x_0) & \|x_t - x^*\| &\le L`);
    expect(readingOf(theorem(columns)).slice(2)).toEqual(['f(x_t) <= f(x_0)', '|x_t - x*| <= L']);
  });

  it('keeps a hypothesis in the text between its rows', () => {
    const rows = environment('align', tex`f(x_t) &\le c R \intertext{for $c \ge 2$ and} R &= f(x_0)`);
    expect(readingOf(theorem(rows)).join('\n')).toMatch(/c in \[2, inf\).*R = f\(x_0\)/s);
  });
});

it.each([
  [['convex', tex`\|\nabla f(x) - \nabla f(y)\| \le L\,\|x - y\|`]],
  [[tex`f(y) \ge f(x) + \langle \nabla f(x), y - x\rangle`, 'L-smooth']],
  [[tex`\|\nabla f(x) - \nabla f(y)\| \le L\|x - y\|, \forall x, y`, 'convex']],
  [[tex`\|\nabla f(x) - \nabla f(y)\| \le L\|x - y\| \quad \forall x, y \in \mathbb{R}^d`, 'convex']],
  [['f(y) >= f(x) + <∇f(x), y - x> for all x, y', 'smooth(L)']],
])('reads the assumptions %j in one comment as in several', (assumptions) => {
  const read = (lists: readonly string[]) =>
    readingOf(theorem(undefined, lists.map((list) => `% boundlab: assume ${list}\n`).join('') + METHOD));
  expect(read([assumptions.join(', ')])).toEqual(read(assumptions));
  expect(read(assumptions)[1]).toMatch(/convex, smooth\(L\)|smooth\(L\), convex/);
});

it('finds an update rule inside the statement', () => {
  expect(readingOf(theorem(tex`Let $${STEP}$. Then \[${BOUND}\]`, ASSUME))).toEqual(readingOf(theorem()));
  const twoSequences = tex`Let $x_{t+1} = y_t - \nabla f(y_t)/L$ and $y_t = 2x_t - x_{t-1}$. Then \[${BOUND}\]`;
  expect(readingOf(theorem(twoSequences, ASSUME))[0]).toMatch(/^x_\{-1\} = x_0; y_t = .*; x_\{t \+ 1\} = /);
});

it("computes a step size after the algorithm's gradient if it sums that gradient", () => {
  const method = tex`% boundlab: method g_t = \nabla f(x_t), \quad x_{t+1} = x_t - \eta_t g_t`;
  const body = tex`Let $\eta_t = 1/\sqrt{1 + \sum_{s=0}^t \|g_s\|^2}$. Then \[${BOUND}\]`;
  expect(readingOf(theorem(body, `${ASSUME}${method}\n`))[0]).toMatch(/g_t = .*; eta_t = .*; x_/);
});

it.each(['% boundlab assume convex', '%% Boundlab: assume convex', '  % boundlab : assume convex'])(
  'refuses the comment "%s" above and inside a statement',
  (comment) => {
    expect(() => statementsOf(theorem(undefined, `${comment}\n`))).toThrow(/paper.tex:3: .*start with "boundlab:"/);
    expect(() => statementsOf(theorem(`\\[${BOUND}\n${comment}\n\\]`))).toThrow(/paper.tex:6: /);
  },
);
