/**
 * The `prepare` script. A clone needs only the program, but a project that installs boundlab from Git needs the
 * package.
 */
import '../../src/cli/requireNode.mjs';
import { realpathSync } from 'node:fs';

const { build, ROOT } = await import('./targets.ts');
const project = process.env.npm_config_local_prefix ?? ROOT;
await build([realpathSync(project) === ROOT ? 'program' : 'package']);
