import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { apiUrl, asApiError, get } from './api.js';
import { pageVisible } from './browser.js';
import { stalePolls } from './connection.js';
import { Store, useStore } from './store.js';

/** @import { ApiError, Query } from './api.js' */

/**
 * @template [T=any]
 * @typedef {object} Loaded
 * @property {T | undefined} data the last answer; it outlasts a temporary failure
 * @property {ApiError | undefined} error
 * @property {boolean} loading true until the first answer or failure
 * @property {() => void} reload
 */

const EVERY_MS = 2000;
const refreshes = new Store(0);

/** Makes all polls ask again now. */
export function refresh() {
  refreshes.set(refreshes.value + 1);
}

/**
 * Repeats a GET while the page is visible.
 * @param {string | null} route null = ask nothing
 * @param {Query} [query]
 * @param {{everyMs?: number}} [options] 0 = ask once
 * @returns {Loaded}
 */
export function usePoll(route, query, options) {
  return useLoad(
    async (signal) => route === null ? undefined : get(route, query, signal),
    [route && apiUrl(route, query)],
    route === null ? { everyMs: 0 } : options,
  );
}

/**
 * Repeats any loading while the page is visible. New inputs drop the data of the old ones.
 * @template T
 * @param {(signal: AbortSignal) => Promise<T>} load
 * @param {unknown[]} inputs
 * @param {{everyMs?: number}} [options] 0 = load once
 * @returns {Loaded<T>}
 */
export function useLoad(load, inputs, { everyMs = EVERY_MS } = {}) {
  const latest = useRef(load);
  latest.current = load;
  const poll = useMemo(() => new Poll((signal) => latest.current(signal)), inputs);
  useLayoutEffect(() => poll.start(everyMs), [poll, everyMs]);
  const loaded = useStore(poll.state);

  const stale = loaded.error !== undefined && loaded.data !== undefined;
  useLayoutEffect(() => {
    if (!stale) return undefined;
    stalePolls.set(stalePolls.value + 1);
    return () => stalePolls.set(stalePolls.value - 1);
  }, [stale]);
  return loaded;
}

/** @param {ApiError} error */
export function isTemporary(error) {
  return error.status === 0 || error.status === 429 || error.status >= 500;
}

/**
 * The pause starts after each answer, so requests never pile up at a slow node.
 * @template T
 */
class Poll {
  #load;
  #running = new AbortController();
  #everyMs = 0;
  #timer = 0;
  #active = false;
  #due = false;

  /** @param {(signal: AbortSignal) => Promise<T>} load */
  constructor(load) {
    this.#load = load;
    /** @type {Loaded<T>} */
    const first = { data: undefined, error: undefined, loading: true, reload: () => this.#ask() };
    this.state = new Store(first);
  }

  /** @param {number} everyMs @returns {() => void} stops the poll */
  start(everyMs) {
    this.#everyMs = everyMs;
    this.#active = true;
    const subscriptions = [
      refreshes.subscribe(() => this.#ask()),
      pageVisible.subscribe(() => this.#due && this.#ask()),
    ];
    this.#ask();
    return () => {
      this.#active = false;
      this.#cancel();
      subscriptions.forEach((end) => end());
    };
  }

  #cancel() {
    clearTimeout(this.#timer);
    this.#running.abort();
  }

  async #ask() {
    this.#due = !pageVisible.value;
    if (this.#due || !this.#active) return;
    this.#cancel();
    this.#running = new AbortController();
    const { signal } = this.#running;
    const { data, error } = await this.#attempt(signal);
    if (signal.aborted) return;
    this.state.set({ ...this.state.value, data, error, loading: false });
    const pauseMs = error && isTemporary(error) ? EVERY_MS : this.#everyMs;
    if (pauseMs > 0) this.#timer = setTimeout(() => this.#ask(), pauseMs);
  }

  /** @param {AbortSignal} signal */
  async #attempt(signal) {
    try {
      return { data: await this.#load(signal) };
    } catch (thrown) {
      const error = asApiError(thrown);
      return { data: isTemporary(error) ? this.state.value.data : undefined, error };
    }
  }
}
