// Server-sent events, read with fetch: EventSource hides the reason of a refusal, and ids without data.
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { ApiError, apiUrl, asApiError, request } from './api.js';
import { pageVisible } from './browser.js';
import { isTemporary } from './poll.js';
import { useStore } from './store.js';

/** @typedef {{state: 'off' | 'connecting' | 'open' | 'failed', error?: ApiError}} Status */

const RETRY_MS = 2000;

// The node sends a comment every 15 seconds.
const SILENT_MS = 45_000;

// A browser has six connections to a node for all its tabs, so a page holds only one stream.
let closeCurrent = () => {};

/**
 * Follows an event stream while the page is visible, and resumes after its last id.
 * @param {string | null} route null = off
 * @param {import('./api.js').Query | undefined} query
 * @param {(data: string, id: string) => void} onEvent
 * @returns {Status}
 */
export function useEvents(route, query, onEvent) {
  const [status, setStatus] = useState(/** @type {Status} */ ({ state: 'off' }));
  const visible = useStore(pageVisible);
  const position = useMemo(() => ({ id: '' }), [route && apiUrl(route, query)]);
  const handler = useRef(onEvent);
  handler.current = onEvent;

  useEffect(() => {
    if (route === null || !visible) return undefined;
    const running = new AbortController();
    const { signal } = running;

    const connect = async () => {
      if (signal.aborted) return;
      let error;
      try {
        const headers = { Accept: 'text/event-stream', ...(position.id && { 'Last-Event-ID': position.id }) };
        let open = false;
        for await (const event of events(await request('GET', route, { query, headers, signal }))) {
          if (signal.aborted) return;
          if (event.event === 'failure') throw new ApiError(-1, JSON.parse(event.data ?? ''));
          if (!open) setStatus({ state: 'open' });
          open = true;
          position.id = event.id ?? position.id;
          if (event.data && !event.event) handler.current(event.data, position.id);
        }
      } catch (thrown) {
        error = asApiError(thrown);
      }
      if (signal.aborted) return;
      const again = !error || isTemporary(error);
      setStatus({ state: again ? 'connecting' : 'failed', error });
      if (again) setTimeout(connect, RETRY_MS);
    };

    closeCurrent();
    closeCurrent = () => running.abort();
    signal.addEventListener('abort', () => setStatus({ state: 'off' }));
    setStatus({ state: 'connecting' });
    connect();
    return () => running.abort();
  }, [position, visible]);
  return status;
}

/**
 * Yields the fields of each event, until the connection ends, breaks or falls silent.
 * @param {Response} response
 * @returns {AsyncGenerator<{id?: string, event?: string, data?: string}>}
 */
async function* events({ body }) {
  if (!body) return;
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  const close = () => reader.cancel().catch(() => {});
  let rest = '';
  try {
    for (;;) {
      const watchdog = setTimeout(close, SILENT_MS);
      const chunk = await reader.read().catch(() => null);
      clearTimeout(watchdog);
      if (!chunk || chunk.done) return;
      const blocks = (rest + chunk.value).split('\n\n');
      rest = blocks.pop() ?? '';
      yield* blocks.map((block) => Object.fromEntries(block.split('\n').map(field)));
    }
  } finally {
    close();
  }
}

/** @param {string} line */
function field(line) {
  const colon = line.indexOf(':');
  return [line.slice(0, colon), line.slice(colon + 1).trimStart()];
}
