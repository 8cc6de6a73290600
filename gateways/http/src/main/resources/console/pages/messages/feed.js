import { asApiError, request } from '../../kit/api.js';
import { Store } from '../../kit/store.js';
import { ADDRESSED, placeOf, PREVIEW, recordsRoute } from './message.js';

/**
 * @import { ApiError, Query } from '../../kit/api.js'
 * @import { Message } from './message.js'
 *
 * @typedef {object} FeedState
 * @property {Message[]} [rows] newest first; absent until the first answer
 * @property {boolean} reading
 * @property {number} scanned the records that the node has looked at
 * @property {number} remaining the offsets that it has not looked at
 * @property {number} undecided the records of open transactions that were left out
 * @property {number} expired the offsets that retention removed during the reading
 * @property {number} undecoded the records that were searched only as bytes
 * @property {string} older the cursor of the next page; '' = none
 * @property {string} newer the cursor from which to follow; '' = following is not possible now
 * @property {boolean} [trimmed] old rows have made room, so `older` no longer joins the list
 * @property {boolean} [sampling] the stream is too fast to be followed message by message
 * @property {ApiError} [error]
 */

const PAGE = 50;
const MOST_FOLLOWED_ROWS = 1000;
const MOST_IN_ONE_DRAW = 200;
const DRAW_MS = 250;
const SAMPLE_MS = 2000;

/** The messages of a stream that match a filter. Reading adds older ones, and following adds newer ones. */
export class MessageFeed {
  /** @type {Store<FeedState>} */
  state = new Store(/** @type {FeedState} */ ({
    reading: true, scanned: 0, remaining: 0, undecided: 0, expired: 0, undecoded: 0, older: '', newer: '',
  }));

  #route;
  #filter;
  #reading = new AbortController();
  /** @type {Message[]} */
  #arrived = [];
  #lastId = '';
  #following = false;
  #drawTimer = 0;
  #sampleTimer = 0;

  /** @param {string} stream @param {Query} filter */
  constructor(stream, filter) {
    this.#route = recordsRoute(stream);
    this.#filter = filter;
  }

  /** Replaces the rows by the newest ones. */
  readNewest() {
    this.#update({ newer: '' });
    return this.#read(PAGE, true);
  }

  readOlder() {
    const { rows, trimmed } = this.state.value;
    return !rows || trimmed ? this.#read((rows?.length ?? 0) + PAGE, true) : this.#read(PAGE, false);
  }

  stopReading() {
    this.#reading.abort();
    this.#update({ reading: false });
  }

  close() {
    this.#reading.abort();
    clearTimeout(this.#drawTimer);
    clearTimeout(this.#sampleTimer);
  }

  /** @param {boolean} on */
  setFollowing(on) {
    const { newer, sampling } = this.state.value;
    this.#following = on;
    clearTimeout(this.#sampleTimer);
    if (on && sampling) void this.#sample();
    if (on) return;
    if (sampling) this.stopReading();
    this.#draw();
    if (newer && this.#lastId) this.#update({ newer: this.#lastId });
  }

  /**
   * Takes a followed message. Messages are drawn in batches.
   * @param {string} json
   * @param {string} id
   */
  receive(json, id) {
    if (!this.#following || !this.state.value.newer) return;
    this.#lastId = id;
    this.#drawTimer ||= setTimeout(() => this.#draw(), DRAW_MS);
    if (this.#arrived.push(JSON.parse(json)) <= MOST_IN_ONE_DRAW) return;

    // Nobody can read at this speed. Ending the event stream spares the node and the browser.
    this.#arrived = [];
    this.#update({ newer: '', sampling: true });
    this.#later(() => this.#sample());
  }

  /** Jumps to the newest messages, and tries to follow from there. */
  async #sample() {
    await this.readNewest();
    if (!this.#following || this.#reading.signal.aborted) return;
    if (this.state.value.newer) this.#later(() => this.#update({ sampling: false }));
    else this.#later(() => this.#sample());
  }

  /** @param {() => unknown} action */
  #later(action) {
    clearTimeout(this.#sampleTimer);
    this.#sampleTimer = setTimeout(action, SAMPLE_MS);
  }

  #draw() {
    clearTimeout(this.#drawTimer);
    this.#drawTimer = 0;
    if (!this.#arrived.length) return;
    const { rows = [], trimmed, scanned } = this.state.value;
    const all = distinct([...newestFirst(this.#arrived.splice(0)), ...rows]);
    const most = Math.max(MOST_FOLLOWED_ROWS, rows.length);
    this.#update({
      rows: all.slice(0, most),
      trimmed: trimmed || all.length > most,
      scanned: scanned + all.length - rows.length,
    });
  }

  /**
   * The node answers a long search in parts, so this asks until it has enough.
   * @param {number} wanted
   * @param {boolean} fromNewest
   */
  async #read(wanted, fromNewest) {
    this.#reading.abort();
    this.#reading = new AbortController();
    const { signal } = this.#reading;
    this.#update({ reading: true, error: undefined });
    try {
      let missing = wanted;
      for (let first = fromNewest; first || (missing > 0 && this.state.value.older); first = false) {
        const cursor = first ? '' : this.state.value.older;
        const query = { last: Math.min(missing, 10 * PAGE), ...PREVIEW, ...ADDRESSED, cursor, ...this.#filter };
        const response = await request('GET', this.#route, { query, signal });
        /** @type {Message[]} */
        const found = await response.json();
        signal.throwIfAborted();
        if (first) this.#restart(response.headers);
        this.#append(found, response.headers);
        missing -= found.length;
      }
      this.#update({ reading: false });
    } catch (error) {
      if (!signal.aborted) this.#update({ reading: false, error: asApiError(error) });
    }
  }

  /** @param {Headers} headers */
  #restart(headers) {
    this.#arrived = [];
    this.#lastId = '';
    const newer = headers.get('Hadron-Follow') ?? '';
    this.#update({ rows: [], scanned: 0, undecided: 0, expired: 0, undecoded: 0, trimmed: false, newer });
  }

  /** @param {Message[]} found @param {Headers} headers */
  #append(found, headers) {
    const { rows = [], scanned, undecided, expired, undecoded } = this.state.value;
    this.#update({
      rows: distinct([...rows, ...found.toReversed()]),
      older: headers.get('Hadron-Cursor') ?? '',
      remaining: Number(headers.get('Hadron-Remaining')),
      scanned: scanned + Number(headers.get('Hadron-Scanned')),
      expired: expired + Number(headers.get('Hadron-Expired')),
      undecoded: undecoded + Number(headers.get('Hadron-Undecoded')),
      undecided: Math.max(undecided, Number(headers.get('Hadron-Undecided'))),
    });
  }

  /** @param {Partial<FeedState>} changes */
  #update(changes) {
    this.state.set({ ...this.state.value, ...changes });
  }
}

/**
 * After a pause, messages arrive partition by partition. This merges them by time. Publishers can set any
 * time, so each partition keeps its own order.
 * @param {Message[]} arrived
 */
function newestFirst(arrived) {
  /** @type {Map<number, number>} */
  const latest = new Map();
  const ranked = arrived.map((message) => {
    const time = Math.max(latest.get(message.partition) ?? 0, message.timestamp || 0);
    latest.set(message.partition, time);
    return { message, time };
  });
  return ranked.sort((a, b) => a.time - b.time).map(({ message }) => message).reverse();
}

/**
 * A transaction that commits meanwhile brings its records both by reading and by following.
 * @param {Message[]} messages
 */
function distinct(messages) {
  return [...new Map(messages.map((message) => [placeOf(message), message])).values()];
}
