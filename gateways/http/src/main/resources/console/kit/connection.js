// The health of the connection to the node, as the requests show it.
import { Store } from './store.js';

const SLOW_MS = 2000;
const SILENT_MS = 10_000;

/** The time of the last answer while the node is lost, else null. */
export const lostSince = new Store(/** @type {number | null} */ (null));

/** The number of requests that have waited for more than two seconds. */
export const slowRequests = new Store(0);

/** The number of polls that show old data, because their last request failed. */
export const stalePolls = new Store(0);

let answeredAt = Date.now();

export function nodeAnswered() {
  answeredAt = Date.now();
  lostSince.set(null);
}

export function nodeLost() {
  lostSince.set(answeredAt);
}

/**
 * Shows a long wait. A frozen node keeps its connections open, so silence counts as a loss too.
 * @template T
 * @param {Promise<T>} answer
 */
export async function watch(answer) {
  let slow = false;
  const timer = setInterval(() => {
    if (!slow) slowRequests.set(slowRequests.value + 1);
    else if (Date.now() - answeredAt > SILENT_MS) nodeLost();
    slow = true;
  }, SLOW_MS);
  try {
    return await answer;
  } finally {
    clearInterval(timer);
    if (slow) slowRequests.set(slowRequests.value - 1);
  }
}
