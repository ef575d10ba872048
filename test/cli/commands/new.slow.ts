/** Tests that the templates of `boundlab new` pass the check and the type checker. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { inReleaseSuite } from '../../support/tiers.ts';
import { boundlab, emptyFolder, writeText } from '../boundlab.ts';

describe('boundlab new', () => {
  it('never overwrites a file', async () => {
    const folder = emptyFolder();
    writeText(folder, 'my-bound.ts', 'mine');
    expect(await boundlab(['new', 'theorem', 'my-bound'], folder)).toMatchObject({
      status: 2,
      stderr:
        './my-bound.ts: error: the file already exists\n  hint: Nothing was overwritten. Choose another name or path.\n',
    });
    expect(readFileSync(join(folder, 'my-bound.ts'), 'utf8')).toBe('mine');
  });
});

inReleaseSuite(() => {
  const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

  describe('boundlab new', () => {
    it('writes a theorem that passes the check unchanged', async () => {
      const folder = emptyFolder();
      expect(await boundlab(['new', 'theorem', 'mine/my-bound'], folder)).toMatchObject({
        status: 0,
        stdout: 'Wrote ./mine/my-bound.ts. Next: boundlab check ./mine/my-bound.ts\n',
      });
      const { status, stdout } = await boundlab(['check', './mine/my-bound.ts'], folder);
      expect(status).toBe(0);
      expect(stdout).toMatch(/^PROVED {2}mine\/my-bound\.ts\n.*Mutants +3 of 3 killed.*Ablations +1 of 1 /s);
    });

    it('writes a scenario whose declared properties hold', async () => {
      const folder = emptyFolder();
      await boundlab(['new', 'scenario', 'steep-valley', 'own/valley.ts'], folder);
      const { status, stdout } = await boundlab(['check', 'own/valley.ts'], folder);
      expect(status).toBe(0);
      expect(stdout).toMatch(/^scenario steep-valley: .*\n {2}✓ strongly-convex\n {2}✓ smooth\n/);
      expect(stdout).toMatch(/\d+ theorems are tested on it: .*gd\/pl-linear/s);
    });

    it.each([
      ['method', 'PROVED'],
      ['assumption', 'HOLDS'],
    ])('writes a custom %s with a theorem that passes the check unchanged', async (kind, verdict) => {
      const folder = emptyFolder();
      await boundlab(['new', kind, 'my-own'], folder);
      const { status, stdout } = await boundlab(['check', './my-own.ts'], folder);
      expect(stdout.split(' ')[0]).toBe(verdict);
      expect(stdout).toMatch(/^\w+ {2}my-own\.ts\s.*\(PEP\)\n {2}Mutants +(\d) of \1 killed/s);
      expect(status).toBe(0);
    });

    it('fails the check if the assumption is made stronger than its scenarios', async () => {
      const folder = emptyFolder();
      await boundlab(['new', 'assumption', 'my-own'], folder);
      const text = readFileSync(join(folder, 'my-own.ts'), 'utf8');
      writeText(folder, 'my-own.ts', text.replace('|∇f(x) - ∇f(y)|^2/(2*M)', '|∇f(x) - ∇f(y)|^2/M'));
      const { status, stdout } = await boundlab(['check', './my-own.ts'], folder);
      expect(stdout.replace(/\s+/g, ' ')).toMatch(
        /^CHECK FAILED .* the PEP does not model the theorem correctly.*: a run of 1 steps on .* is not feasible for the PEP/,
      );
      expect(status).toBe(1);
    });

    it('writes files that typecheck for a user who installed the package', async () => {
      const folder = emptyFolder();
      await boundlab(['new', 'theorem', 'my-bound'], folder);
      await boundlab(['new', 'scenario', 'my-valley'], folder);
      await boundlab(['new', 'method', 'my-step'], folder);
      await boundlab(['new', 'assumption', 'my-class'], folder);
      writeText(
        folder,
        'my.test.ts',
        "import 'boundlab/vitest';\nimport { expect } from 'vitest';\nimport mine from './my-bound.js';\nexpect(mine).toBeTight(0.9, { seed: 2 });\n",
      );
      writeText(folder, 'package.json', '{ "type": "module" }');
      const compilerOptions = { strict: true, module: 'NodeNext', target: 'ES2022', noEmit: true, types: [] };
      writeText(folder, 'tsconfig.json', JSON.stringify({ compilerOptions, include: ['*.ts'] }));
      mkdirSync(join(folder, 'node_modules'));
      symlinkSync(ROOT, join(folder, 'node_modules', 'boundlab'));
      for (const name of ['vitest', '@vitest'])
        symlinkSync(join(ROOT, 'node_modules', name), join(folder, 'node_modules', name));
      const tsc = join(ROOT, 'node_modules', 'typescript', 'bin', 'tsc');
      expect(() => execFileSync(process.execPath, [tsc, '-p', folder], { encoding: 'utf8' })).not.toThrow();
    });
  });
});
