import { useEffect, useState } from 'preact/hooks';
import { asApiError, get, path, request } from '../../kit/api.js';
import { sentence } from '../../kit/format.js';
import { notesOf } from '../../kit/notes.js';
import { missingRight, need } from '../../kit/rights.js';

/**
 * @typedef {import('hadron-api').ObjectRow} Source a stream or a pipeline
 * @typedef {{source: Source, rows: any[], gap: string}} Result `gap` says why there may be more rows
 * @typedef {{results: Result[], total?: number, ended?: boolean, error?: unknown, stop?: () => void}} Search
 */

const ROWS = 10;

// A search reads whole streams, so it leaves most of the node and of the browser's connections to others.
const AT_ONCE = 2;

/**
 * Looks for a key in all pipelines and streams of a namespace. The results come one by one.
 * @param {string} key '' = no search
 * @param {string} namespace '' = all
 * @param {number} round a change repeats the search
 */
export function useKeySearch(key, namespace, round) {
  const [search, setSearch] = useState(/** @type {Search} */ ({ results: [] }));
  useEffect(() => {
    const running = new AbortController();
    const report = (/** @type {Partial<Search>} */ news) => {
      if (!running.signal.aborted) setSearch((old) => ({ ...old, ...news }));
    };
    const stop = () => {
      report({ ended: true });
      running.abort();
    };
    setSearch({ results: [], stop });
    if (key) searchAll(key, namespace, running.signal, report).catch((error) => report({ error })).then(stop);
    return () => running.abort();
  }, [key, namespace, round]);
  return search;
}

/**
 * @param {string} key
 * @param {string} namespace
 * @param {AbortSignal} signal
 * @param {(news: Partial<Search>) => void} report
 */
async function searchAll(key, namespace, signal, report) {
  const lists = ['Pipeline', 'Stream'].map((kind) => get('/objects', { kind, namespace }, signal));
  /** @type {Source[]} */
  const sources = (await Promise.all(lists)).flat();
  report({ total: sources.length });
  /** @type {Result[]} */
  const results = [];
  const queue = sources.values();
  await Promise.all(Array.from({ length: AT_ONCE }, async () => {
    for (const source of queue) {
      signal.throwIfAborted();
      const found = await (source.kind === 'Stream' ? messages : instances)(source, key, signal)
        .catch((error) => ({ rows: [], gap: sentence(asApiError(error).message) }));
      results.push({ source, ...found });
      report({ results: [...results] });
    }
  }));
}

/** @param {Source} stream @param {string} key @param {AbortSignal} signal */
async function messages({ namespace, name }, key, signal) {
  const forbidden = missingRight([need('consume', `${namespace}/${name}`)]);
  if (forbidden) return { rows: [], gap: forbidden };
  const query = { key, last: ROWS, preview: 256, decode: true, cursor: 'none' };
  const response = await request('GET', path`/streams/${namespace}/${name}/records`, { query, signal });
  const has = (/** @type {string} */ header) => Number(response.headers.get(header)) > 0;
  const gaps = [
    has('Hadron-Remaining') && 'Older messages were not searched.',
    has('Hadron-Undecided') && 'Messages of open transactions were not searched.',
    has('Hadron-Undecoded') && 'Some keys could not be decoded.',
  ];
  return { rows: await response.json(), gap: gaps.filter(Boolean).join(' ') };
}

/** @param {Source} pipeline @param {string} key @param {AbortSignal} signal */
async function instances({ namespace, name }, key, signal) {
  const query = { key, newest: true, limit: ROWS + 1 };
  const response = await request('GET', path`/pipelines/${namespace}/${name}/instances`, { query, signal });
  const rows = await response.json();
  const gaps = [...notesOf(response), rows.length > ROWS && 'Older instances have this key too.'];
  return { rows: rows.slice(0, ROWS), gap: gaps.filter(Boolean).join(' ') };
}
