/** Tests the line protocol of a program in any language. */

import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { plainProgram } from '../../../src/engines/external/program.ts';
import { connectSync } from '../../../src/engines/external/syncProcess.ts';

const DESCENT = `"${process.execPath}" "${fileURLToPath(new URL('plainDescent.mjs', import.meta.url))}"`;

function takeStep(command: string, seconds = 30) {
  const program = plainProgram(command, { seconds });
  return program.follow([{ start: [1, -2], settings: { lr: 0.5 }, gradients: [[1, 2]] }]).finally(program.close);
}

describe('a program in any language', () => {
  it('may print other output between its weights', async () => {
    expect(await takeStep(`${DESCENT} prints`)).toEqual([[[0.5, -3]]]);
  });

  it.each([
    ['dies', /ended with status 1 before it returned the weights\. It printed: .*no memory left/],
    ['forgets', /must answer "start 1 -2" with 2 weights, but it printed "-2"/],
  ])('that %s gets a clear error', async (fault, message) => {
    await expect(takeStep(`${DESCENT} ${fault}`)).rejects.toThrow(message);
  });

  it('that hangs is reported after its time limit', async () => {
    await expect(takeStep(`${DESCENT} hangs`, 1)).rejects.toThrow('no weights within 1 s');
  });

  it('does not answer with the weights of an interrupted request', () => {
    const follow = connectSync({ program: `sleep 0.5; ${DESCENT}` }, { seconds: 30 });
    const stepFrom = (x: number) => follow([{ start: [x], settings: { lr: 0.5 }, gradients: [[1]] }]);
    expect(() => runInNewContext('stepFrom(1)', { stepFrom }, { timeout: 100 })).toThrow('timed out');
    expect(stepFrom(7)).toEqual([[[6.5]]]);
  });

  it('that does not exist is reported at once', async () => {
    await expect(takeStep('./no-such-program')).rejects.toThrow(/not found|status 127/);
  });
});
