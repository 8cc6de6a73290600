// Creates the shop, and publishes three orders in one request.
import { readFile } from 'node:fs/promises';
import { Hadron, HadronEvent } from 'hadron-client';

const app = new Hadron();
await app.apply(await readFile(new URL('shop.yaml', import.meta.url), 'utf8'));

const orders = [1, 2, 3].map((id) => new HadronEvent({ id, cents: 100 * id }, { key: `c${id}` }));
for (const receipt of await app.publishBatch('orders', orders)) {
  console.log(`published at ${receipt.partition}/${receipt.offset}`);
}
