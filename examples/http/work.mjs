// Works on the stage charge of the pipeline fulfil.
import { namespace, serve } from './hadron.mjs';

/**
 * @param {import('./hadron.mjs').Task} task
 * @returns {import('./hadron.mjs').Verdict}
 */
function charge(task) {
  const order = JSON.parse(task.root.value);
  if (order.cents <= 0) return { reject: 'nothing to charge' };
  // All attempts have the same idempotency key, so a payment service can charge once.
  const payment = { order: order.id, reference: task.idempotencyKey };
  console.log(`charged order ${order.id}`);
  return { outputs: { paid: { key: task.root.key, value: payment } } };
}

await serve(`/pipelines/${namespace}/fulfil/stages/charge`, 1, charge);
