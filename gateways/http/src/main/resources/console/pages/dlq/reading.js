import { useEffect, useMemo } from 'preact/hooks';
import { request } from '../../kit/api.js';
import { useLoad } from '../../kit/poll.js';
import { PREVIEW } from '../messages/message.js';
import { lettersRoute } from './owner.js';

/**
 * @import { DeadLetterRow, LetterReasons, LetterReasonsCount } from 'hadron-api'
 * @import { Owner } from './owner.js'
 * @typedef {Omit<LetterReasonsCount, 'cause' | 'firstMs'>} Reason
 */

// After a scan, the node rests for this many times its duration.
const REST = 10;

/**
 * Repeats a scan of the letters only when their figures have changed, or at once when `version` has.
 * @template T
 * @param {Owner} owner
 * @param {string} version
 * @param {unknown[]} inputs
 * @param {(signal: AbortSignal) => Promise<T>} scan
 */
function useScan(owner, version, inputs, scan) {
  const figures = `${owner.records} ${owner.toRedrive}`;
  const last = useMemo(() => ({ figures, version, nextMs: 0, data: /** @type {T | null} */ (null) }), inputs);
  const loaded = useLoad(async (signal) => {
    const startMs = performance.now();
    const due = last.version !== version || (last.figures !== figures && startMs >= last.nextMs);
    if (last.data && !due) return last.data;
    const data = await scan(signal);
    Object.assign(last, { figures, version, data, nextMs: startMs + REST * (performance.now() - startMs) });
    return data;
  }, [last]);
  useEffect(() => {
    if (last.version !== version) loaded.reload();
  }, [version]);
  return loaded;
}

/**
 * Counts all letters by their reason, the most frequent first.
 * @param {Owner} owner
 * @param {number} changes the number of this page's actions
 */
export function useReasons(owner, changes) {
  return useScan(owner, `${changes}`, [], async (signal) => {
    /** @type {Map<string, Reason>} */
    const sums = new Map();
    let cursor = '';
    do {
      const query = { pipeline: owner.pipeline, cursor };
      const response = await request('GET', `${lettersRoute(owner)}/reasons`, { query, signal });
      for (const part of /** @type {LetterReasons} */ (await response.json()).reasons) {
        const { letters = 0, waiting = 0, lastMs = 0 } = sums.get(part.reason) ?? {};
        sums.set(part.reason, {
          reason: part.reason,
          letters: letters + part.letters,
          waiting: waiting + part.waiting,
          lastMs: Math.max(lastMs, part.lastMs),
        });
      }
      cursor = response.headers.get('Hadron-Cursor') ?? '';
    } while (cursor);
    return [...sums.values()].sort((a, b) => b.letters - a.letters);
  });
}

/**
 * Reads the oldest letters that match.
 * @param {Owner} owner
 * @param {number} changes the number of this page's actions
 * @param {{reason: string[], state: string}} filter
 * @param {number} wanted
 */
export function useLetters(owner, changes, filter, wanted) {
  return useScan(owner, `${changes} ${wanted}`, [JSON.stringify(filter)], async (signal) => {
    /** @type {DeadLetterRow[]} */
    const rows = [];
    let cursor = '';
    do {
      const page = { count: Math.min(wanted - rows.length, 500), ...PREVIEW, cursor };
      const query = { pipeline: owner.pipeline, ...filter, ...page };
      const response = await request('GET', lettersRoute(owner), { query, signal });
      rows.push(...(await response.json()));
      cursor = response.headers.get('Hadron-Cursor') ?? '';
    } while (cursor && rows.length < wanted);
    return { rows, more: Boolean(cursor) };
  });
}
