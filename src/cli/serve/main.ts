/** The server as the Python package starts it: `node serve.js CLIENT_PID`. The wheel contains the npm packages that it needs. */
import { optimizeLate } from '../../api/node/jitFlags.js';
import { serveStandardStreams } from './stdio.js';

optimizeLate();
await serveStandardStreams(Number(process.argv[2] ?? process.ppid));
