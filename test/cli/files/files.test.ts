/** Tests that writing an output never replaces a symbolic link, a FIFO or a device. */
import { execFileSync, spawn } from 'node:child_process';
import { lstatSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { defaultOutputPath, expectWritable, writeOutput } from '../../../src/cli/files/files.ts';
import { FileError } from '../../../src/common/fileError.ts';
import { IS_POSIX } from '../../support/platform.ts';
import { emptyFolder } from '../boundlab.ts';

describe('defaultOutputPath', () => {
  it.runIf(IS_POSIX)('accepts a link to a folder only if the user gave it', () => {
    const folder = emptyFolder();
    const link = join(folder, 'link');
    symlinkSync(emptyFolder(), link);
    expect(defaultOutputPath(link, 'page.html')).toBe(join(link, 'page.html'));
    expect(() => defaultOutputPath(folder, 'link/page.html')).toThrow(FileError);
  });

  it.runIf(IS_POSIX)('rejects a dangling link', () => {
    const folder = emptyFolder();
    symlinkSync('missing', join(folder, 'link'));
    expect(() => defaultOutputPath(folder, 'link')).toThrow(FileError);
  });
});

describe('writeOutput', () => {
  it.runIf(IS_POSIX)('writes through a chain of symbolic links and keeps the permissions of the target', () => {
    const folder = emptyFolder();
    mkdirSync(join(folder, 'other'));
    writeFileSync(join(folder, 'target'), 'old', { mode: 0o600 });
    symlinkSync('../target', join(folder, 'other/second'));
    symlinkSync('other/second', join(folder, 'first'));
    expectWritable(join(folder, 'first'));
    writeOutput(join(folder, 'first'), 'new');
    for (const link of ['first', 'other/second']) expect(lstatSync(join(folder, link)).isSymbolicLink()).toBe(true);
    expect(readFileSync(join(folder, 'target'), 'utf8')).toBe('new');
    expect(statSync(join(folder, 'target')).mode & 0o777).toBe(0o600);
    expect(readdirSync(folder)).toEqual(['first', 'other', 'target']);
  });

  it.runIf(IS_POSIX)('creates the target of a dangling link', () => {
    const folder = emptyFolder();
    symlinkSync('target', join(folder, 'link'));
    writeOutput(join(folder, 'link'), 'new');
    expect(lstatSync(join(folder, 'link')).isSymbolicLink()).toBe(true);
    expect(readFileSync(join(folder, 'target'), 'utf8')).toBe('new');
  });

  it.runIf(IS_POSIX)('rejects a cycle of links', () => {
    const link = join(emptyFolder(), 'link');
    symlinkSync('link', link);
    expect(() => expectWritable(link)).toThrow(FileError);
    expect(() => writeOutput(link, 'new')).toThrow(FileError);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
  });

  it.runIf(IS_POSIX)('writes into a FIFO', async () => {
    const fifo = join(emptyFolder(), 'fifo');
    execFileSync('mkfifo', [fifo]);
    expectWritable(fifo);
    const reader = spawn('cat', [fifo]);
    writeOutput(fifo, 'new');
    expect(lstatSync(fifo).isFIFO()).toBe(true);
    expect(await text(reader.stdout)).toBe('new');
  });
});
