/**
 * The server as the Python package starts it: `node serve.js CLIENT_PID`. The wheel contains the npm packages that it
 * needs.
 */
import { setV8Flags } from '../../api/node/jitFlags.ts';
import { serveStandardStreams } from './stdio.ts';

setV8Flags();
await serveStandardStreams(Number(process.argv[2] ?? process.ppid));
