/** Compiles the copy of every claim, and the whole bibliography, with pdfLaTeX and BibTeX. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { allClaims } from '../../../src/model/definitions/theorem.ts';
import { theoremLatex } from '../../../src/output/statement/latex.ts';
import { library } from '../../support/library.ts';
import { allNames, theoremNamed } from './statements.ts';

const hasLatex = spawnSync('pdflatex', ['--version']).status === 0;
if (!hasLatex) console.warn('The copies are not compiled, because pdflatex is not installed.');

it.runIf(hasLatex)('compiles all copies and their bibliography', { timeout: 600_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'boundlab-latex-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const copies = allNames
    .map(theoremNamed)
    .flatMap((theorem) => allClaims(theorem).map((claim) => theoremLatex({ theorem, library }, claim)));
  const preamble = String.raw`\documentclass{article}\usepackage{amsmath,amssymb}\newtheorem{theorem}{Theorem}\begin{document}`;
  const ending = String.raw`\nocite{*}\bibliographystyle{plain}\bibliography{works}\end{document}`;
  writeFileSync(join(folder, 'all.tex'), [preamble, ...copies, ending].join('\n\n'));
  writeFileSync(
    join(folder, 'works.bib'),
    Object.values(library.works)
      .map(({ bibtex }) => bibtex)
      .join('\n\n'),
  );
  const latex = ['pdflatex', '-interaction=nonstopmode', '-no-shell-escape', 'all'];
  for (const [program, ...args] of [latex, ['bibtex', 'all'], latex]) {
    const { status, stdout } = spawnSync(program, args, { cwd: folder, encoding: 'utf8', maxBuffer: 1e8 });
    expect(stdout.match(/^(! |I couldn't|I was expecting).*(\n.*){0,4}/gm)).toBeNull();
    expect(status).toBe(0);
  }
  expect(readFileSync(join(folder, 'all.log'), 'utf8')).not.toContain('Missing character');
  expect(copies.filter((copy) => copy.includes('[U+'))).toEqual([]);
  expect(readFileSync(join(folder, 'all.bbl'), 'utf8').match(/\\bibitem/g)).toHaveLength(
    Object.keys(library.works).length,
  );
});
