/** The notice on the early page of a survey, which loads the final page when the run ends. */

import { useEffect, useState } from 'preact/hooks';
import { HEARTBEAT_MS, heartbeatPath } from '../../heartbeat.js';
import { reloadInPlace } from '../scrollRestoration.js';

/** The command writes no heartbeat while it builds a page, which is slow on a busy machine. */
const MAX_SILENCE_MS = 60_000;

/** Returns the time of the last heartbeat, or NaN if its file is gone. */
async function readHeartbeat(): Promise<number> {
  const script = document.createElement('script');
  script.src = `${heartbeatPath(location.pathname)}?${Date.now()}`;
  await new Promise((resolve) => {
    for (const name of ['load', 'error']) script.addEventListener(name, resolve);
    document.head.append(script);
  });
  script.remove();
  return Number(script.dataset.time);
}

export function RunNotice() {
  const [hasStopped, setStopped] = useState(false);
  useEffect(() => {
    // A copy of the early page has no heartbeat and no successor, and must not reload forever.
    let expectsFinalPage = !history.state?.isReloaded;
    const timer = setInterval(async () => {
      const time = await readHeartbeat();
      expectsFinalPage ||= time > 0;
      setStopped(!expectsFinalPage || Date.now() - time > MAX_SILENCE_MS);
      if (time > 0 || !expectsFinalPage) return;
      clearInterval(timer);
      reloadInPlace();
    }, HEARTBEAT_MS);
    return () => clearInterval(timer);
  }, []);
  return (
    <p class={hasStopped ? 'warning run-notice' : 'warning run-notice is-running'} role="status">
      {hasStopped
        ? 'This run is incomplete: it stopped before its tests had ended. Run the survey again.'
        : 'The tests and experiments are still running. This page updates itself when they end.'}
    </p>
  );
}
