// The shop and the workers of the order workflow. The file "ledger" stands for the bank and the warehouse.
import assert from 'node:assert';
import { appendFileSync, existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Hadron, HadronError, HadronEvent, Reject } from 'hadron-client';

const app = new Hadron();

/** @type {(task: import('hadron-client').Task, amount: unknown) => HadronEvent} */
const book = (task, amount) => {
  appendFileSync('ledger', `${task.stage} ${task.idempotencyKey} ${task.root.key} ${amount}\n`);
  return new HadronEvent(amount, { key: task.root.key });
};

/** @type {(task: import('hadron-client').Task) => {total: number, items: number[], to: string, slow: boolean}} */
const orderOf = (task) => task.root.json();

/** @type {Record<string, Parameters<Hadron['stage']>[2]>} */
const stages = {
  fraud: (task) => (orderOf(task).total > 1000 ? { suspect: 'a large total' } : undefined),
  charge(task) {
    const { total, items, slow } = orderOf(task);
    return sleep(slow ? 5000 : 100, { paid: book(task, total), items });
  },
  pick: (task) => sleep(50, { picked: book(task, task.item?.json()) }),
  ship(task) {
    if (!orderOf(task).to) throw new Reject('the order has no address');
    return { label: book(task, task.inputLists['pick.picked']?.reduce((sum, item) => sum + Number(item.json()), 0)) };
  },
  refund(task) {
    assert(task.cause?.stage === 'ship' && !task.cause.uncertain);
    return { refunded: book(task, task.inputs['charge.paid']?.json()) };
  },
};

async function publish(type = '', key = '', value = {}) {
  try {
    await app.publish('shop/orders', value, { key, type });
    return 'STORED';
  } catch (error) {
    assert(error instanceof HadronError);
    return error.outcome;
  }
}

if (process.argv[2] === 'sell') {
  for (let n = 1; !existsSync('closed'); n++) {
    const items = [n % 100, n % 10 === 0 ? 2000 : 200];
    const order = { items, total: items.reduce((a, b) => a + b), to: n % 7 ? 'Oslo' : '', slow: n % 50 === 0 };
    console.log(`= order-${n}`, await publish('order.created', `order-${n}`, order));
    while (n % 10 === 0 && (await publish('order.approved', `order-${n}`)) !== 'STORED');
    await sleep(30);
  }
} else {
  for (const [name, handler] of Object.entries(stages)) app.stage('shop/fulfil', name, handler, { concurrency: 16 });
  await app.run({ graceMs: 120_000 });
}
