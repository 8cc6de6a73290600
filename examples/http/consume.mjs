// Consumes orders as the group billing.
import { Hadron } from 'hadron-client';

const app = new Hadron();

app.consume('billing', (message) => {
  /** @type {{id: number}} */
  const order = message.json();
  console.log(`billed order ${order.id}`);
});

await app.run();
