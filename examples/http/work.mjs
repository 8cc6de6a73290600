// Works on the stage charge of the pipeline fulfil.
import { Hadron, Reject } from 'hadron-client';

const app = new Hadron();

app.stage('fulfil', 'charge', (task) => {
  /** @type {{id: number, cents: number}} */
  const order = task.root.json();
  if (order.cents <= 0) throw new Reject('nothing to charge');
  // All attempts have the same idempotency key, so a payment service can charge once.
  const payment = { order: order.id, reference: task.idempotencyKey };
  console.log(`charged order ${order.id}`);
  return { paid: payment };
});

await app.run();
