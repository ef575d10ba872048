/** Writes the folder of `report --site`. A list of checksums in the folder tells its files from those of the user. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { FileError } from '../../common/fileError.ts';
import { checksum } from '../files/checksums.ts';
import { defaultOutputPath, expectReplaceable, expectWritable, writeOutput } from '../files/files.ts';

const lineOf = (name: string, content: string | Uint8Array): string => `${checksum(content)} ${name}`;

export class SiteFolder {
  private readonly listFile: string;
  /** One line for each version of each file that boundlab has written here. */
  private readonly lines: Set<string>;
  private readonly folder: string;

  /** @throws FileError if the folder is neither empty nor an unchanged website of boundlab */
  constructor(folder: string) {
    this.folder = folder;
    this.listFile = defaultOutputPath(folder, '.boundlab-site');
    expectWritable(defaultOutputPath(folder, 'index.html'));
    this.lines = new Set(existsSync(this.listFile) ? readFileSync(this.listFile, 'utf8').split(/\r?\n/) : []);
    if (this.lines.size === 0 && readdirSync(folder).some((name) => !name.startsWith('.')))
      throw new FileError({
        where: `--site ${folder}`,
        problem: 'the folder contains files that boundlab did not write',
        advice: 'Choose a new folder.',
      });
    for (const line of this.lines) this.expectUnchanged(line.slice(line.indexOf(' ') + 1));
  }

  /** Writes the files, or none if one would replace a file of the user. Returns their total size. */
  write(files: readonly (readonly [name: string, content: string | Uint8Array])[]): number {
    for (const [name] of files) this.expectUnchanged(name);
    for (const [name, content] of files) this.lines.add(lineOf(name, content));
    // The list comes first, so that an interrupted command can be repeated.
    writeOutput(this.listFile, [...this.lines].join('\n'));
    for (const [name, content] of files) writeOutput(defaultOutputPath(this.folder, name), content);
    return files.reduce((size, [, content]) => size + content.length, 0);
  }

  private expectUnchanged(name: string): void {
    expectReplaceable(defaultOutputPath(this.folder, name), (content) => this.lines.has(lineOf(name, content)));
  }
}
