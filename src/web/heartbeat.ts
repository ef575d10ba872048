/**
 * Tells an open page whether its survey is still running. A page from a file cannot fetch anything, but it can load a
 * script. So the command keeps writing the time into a script beside the page, and deletes it after the final page.
 */

export const HEARTBEAT_MS = 1000;

export const heartbeatPath = (page: string): string => `${page}.running.js`;

export const heartbeatScript = (): string => `document.currentScript.dataset.time = ${Date.now()};\n`;
