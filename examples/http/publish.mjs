// Publishes three orders in one request.
import { namespace, post } from './hadron.mjs';

const lines = [1, 2, 3].map((id) => JSON.stringify({ key: `c${id}`, value: { id, cents: 100 * id } }));

// A repeated request may store its records twice.
/** @type {{partition: number, offset: number}[]} */
const receipts = await post(`/streams/${namespace}/orders/records`, lines.join('\n'), 'application/x-ndjson');
for (const receipt of receipts) {
  console.log(`published at ${receipt.partition}/${receipt.offset}`);
}
