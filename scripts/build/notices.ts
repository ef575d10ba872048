/**
 * Generates the licenses of the bundled packages, which are the last section of THIRD_PARTY_NOTICES.md. It needs a
 * build. With --print, it prints the file instead of writing it.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { recordedPackages } from './bundledPackages.ts';

const NOTICES = 'THIRD_PARTY_NOTICES.md';
const MARKER = '<!-- The rest is generated: npm run update -- reference -->';
const FENCE = '```';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (...path: string[]) => readFileSync(join(root, ...path), 'utf8');
const readManifest = (folder: string) => JSON.parse(read(folder, 'package.json'));

/**
 * Returns the packages that are in no metafile: the prebuilt bundles in the wheel, and the runtime of the SDP solver.
 */
function prebuiltPackages() {
  const insideMathjs = Object.keys(readManifest('node_modules/mathjs').dependencies);
  return ['mathjs', ...insideMathjs, 'ml-matrix', 'assemblyscript'].map((name) => `node_modules/${name}`);
}

/** Returns the license and notice files of a package. Without any, it uses the author and license of its manifest. */
function readLicense(folder: string): string {
  const files = readdirSync(join(root, folder)).filter((name) => /^(licen[cs]e|copying|notice)/i.test(name));
  const texts = files.sort().map((name) => read(folder, name));
  if (texts.length > 0) return texts.join('\n');
  const { author, license } = readManifest(folder);
  if (license !== 'MIT' || !author) throw new Error(`${folder} has no license file`);
  const [mitTerms] = /Permission is hereby granted.*/s.exec(read('LICENSE'))!;
  return `There is no license file. The manifest declares the MIT License.\nAuthor: ${author.name ?? author}\n\n${mitTerms}`;
}

function formatSection(names: Iterable<string>, text: string): string {
  const trimmed = text.replaceAll(/[ \t\r]+$/gm, '').trim();
  return `### ${[...names].join(', ')}\n\n${FENCE}text\n${trimmed}\n${FENCE}`;
}

const namesByLicense = new Map<string, Set<string>>();
for (const folder of [...recordedPackages(), ...prebuiltPackages()].sort()) {
  const license = readLicense(folder);
  namesByLicense.getOrInsertComputed(license, () => new Set()).add(`\`${readManifest(folder).name}\``);
}

const [handwritten] = read(NOTICES).split(MARKER);
const sections = [...namesByLicense].map(([license, names]) => formatSection(names, license));
const notices = `${handwritten}${MARKER}\n\n${sections.join('\n\n')}\n`;
if (process.argv.includes('--print')) process.stdout.write(notices);
else writeFileSync(join(root, NOTICES), notices);
