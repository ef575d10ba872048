/** `npm run build [TARGET...]`: builds the given targets of targets.ts, by default the program. */
import '../../src/cli/requireNode.mjs';

// An old Node.js could parse neither the targets nor a top-level await.
import('./targets.ts').then(({ build, TARGETS }) => {
  const names = process.argv.slice(2);
  if (!names.every((name) => Object.hasOwn(TARGETS, name))) {
    console.error(`usage: npm run build [${Object.keys(TARGETS).join('|')}]...`);
    process.exit(2);
  }
  return build(names.length > 0 ? names : ['program']);
});
