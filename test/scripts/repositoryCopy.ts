/** A copy of the repository, for tests that edit its files. */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import type { Ended } from '../cli/boundlab.ts';

const NOT_COPIED =
  /^(\.(?!gitignore$).*|node_modules|dist|report|release|docs\/(\.vitepress|reference\/(api|schemas\.md)))$/;

export class RepositoryCopy {
  folder = '';

  constructor() {
    beforeAll(() => this.fill());
    afterAll(() => rmSync(this.folder, { recursive: true }));
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8');
  }

  write(path: string, text: string): void {
    writeFileSync(join(this.folder, path), text);
  }

  run(command: string): Ended {
    return spawnSync(command, { cwd: this.folder, shell: true, encoding: 'utf8' });
  }

  /** Runs a command that must succeed, and returns its output. */
  expectSuccess(command: string): string {
    const { status, stdout, stderr } = this.run(command);
    expect(status, `${command}\n${stdout}\n${stderr}`).toBe(0);
    return stdout;
  }

  private fill(): void {
    this.folder = realpathSync(mkdtempSync(join(tmpdir(), 'boundlab größe (1) ')));
    const filter = (path: string): boolean => !NOT_COPIED.test(path);
    for (const name of readdirSync('.')) cpSync(name, join(this.folder, name), { recursive: true, filter });
    // The packages are shared, but not the cache with the stamps of the build.
    mkdirSync(join(this.folder, 'node_modules'));
    const packages = readdirSync('node_modules').filter((name) => !name.startsWith('.') && name !== 'boundlab');
    for (const path of ['.bin', ...packages].map((name) => `node_modules/${name}`))
      symlinkSync(resolve(path), join(this.folder, path));
  }
}
