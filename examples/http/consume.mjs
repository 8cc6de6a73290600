// Consumes orders as the group billing, and acks each after its work.
import { namespace, serve } from './hadron.mjs';

/**
 * @param {import('./hadron.mjs').Message} message
 * @returns {import('./hadron.mjs').Verdict}
 */
function bill(message) {
  const order = JSON.parse(message.value);
  console.log(`billed order ${order.id}`);
  return { ack: true };
}

await serve(`/groups/${namespace}/billing`, 10, bill);
