import { Store } from '../../kit/store.js';

/** @import { TopicRow } from 'hadron-api' */
/** @typedef {TopicRow & {value: string | null, number: number, size: number}} Heard */

const MOST_ROWS = 500;
const MOST_CHARACTERS = 16 * 1024 * 1024;
const DRAW_MS = 250;

/** The newest messages of a subscription, bounded in number and size, and drawn in batches. */
export class HeardMessages {
  state = new Store({ rows: /** @type {Heard[]} */ ([]), total: 0, dropped: 0 });

  /** @type {Heard[]} */
  #rows = [];
  #size = 0;
  #total = 0;
  #dropped = 0;
  #timer = 0;

  /** @param {string} json */
  receive(json) {
    /** @type {Omit<Heard, 'number' | 'size'>} */
    const message = JSON.parse(json);
    this.#rows.push({ ...message, number: ++this.#total, size: json.length });
    this.#dropped += message.dropped;
    this.#size += json.length;
    while (this.#rows.length > MOST_ROWS || this.#size > MOST_CHARACTERS) {
      this.#size -= this.#rows.shift()?.size ?? 0;
    }
    if (this.#timer) return;
    this.#timer = setTimeout(() => {
      this.#timer = 0;
      this.state.set({ rows: this.#rows.toReversed(), total: this.#total, dropped: this.#dropped });
    }, DRAW_MS);
  }
}
