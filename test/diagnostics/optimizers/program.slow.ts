import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { examine } from '../../../src/diagnostics/optimizers/examine.js';
import { plainProgram } from '../../../src/diagnostics/optimizers/program.js';

const ADAM = fileURLToPath(new URL('plainAdam.mjs', import.meta.url));

async function asked(also: string, seconds = 30) {
  const optimizer = `"${process.execPath}" "${ADAM}" ${also}`;
  const program = plainProgram(optimizer, { seconds });
  try {
    return (await examine(program, { optimizer, as: 'adam', settings: {} })).verdict;
  } finally {
    program.close();
  }
}

describe('a program in any language', () => {
  it('is identified, and its hyperparameters are inferred', async () => {
    const verdict = await asked('');
    expect(verdict).toMatchObject({
      verdict: 'same',
      identifiedAs: 'adam',
      settings: { lr: 0.002, beta1: 0.9 },
      nonDefaultSettings: ['lr'],
    });
  });

  it('may print other output', async () => {
    expect(await asked('prints')).toMatchObject({ verdict: 'same', identifiedAs: 'adam' });
  });

  it('may keep its weights in single precision', async () => {
    expect(await asked('single')).toMatchObject({
      verdict: 'same',
      identifiedAs: 'adam',
      isFloat32: true,
      nonDefaultSettings: ['lr'],
    });
  });

  it('that prints six digits is asked to print all', async () => {
    expect((await asked('short')).diagnostics).toEqual([expect.stringContaining('it prints only 6 digits')]);
  });

  it('that is not deterministic is not compared with a reference', async () => {
    const verdict = await asked('drifts');
    expect(verdict).toMatchObject({ verdict: 'differs', diagnostics: [expect.stringContaining('repeating a run')] });
    expect(verdict.identifiedAs).toBeUndefined();
  });

  it.each([
    ['dies', /ended with status 1 before it returned the weights\. It printed: .*no memory left for moments/],
    ['hangs', /no weights within 2 s/],
    ['forgets', /must answer "start 1 -2" with 2 weights, but it printed "-2"/],
  ])('that %s gets a clear error', async (also, sentence) => {
    await expect(asked(also, 2)).rejects.toThrow(sentence);
  });

  it('receives the shape of a matrix after its weights', async () => {
    // This program reports the shape in its two weights.
    const script = 'r=0; c=0; while read a b v; do case $b in rows) r=$v;; columns) c=$v;; esac; echo $r $c; done';
    const program = plainProgram(script, { seconds: 30 });
    const weights = await program.run([{ start: [0, 0], shape: [2, 1], gradients: [[1, 1]] }]).finally(program.close);
    expect(weights).toEqual([[[2, 1]]]);
  });

  it('that does not exist is reported at once', async () => {
    const program = plainProgram('./no-such-program', { seconds: 30 });
    await expect(program.run([{ start: [1], gradients: [[1]] }])).rejects.toThrow(/not found|status 127/);
  });
});
