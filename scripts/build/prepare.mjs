/**
 * The `prepare` script. A clone needs only the program, but a project that installs boundlab from Git needs the
 * package.
 */
import { realpathSync } from 'node:fs';
import { build, ROOT } from './targets.mjs';

const project = process.env.npm_config_local_prefix ?? ROOT;
await build([realpathSync(project) === ROOT ? 'program' : 'package']);
