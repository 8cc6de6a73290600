// Plays the calls of ClientCallsTest: a command on each line in, its result on a line out.
import { createInterface } from 'node:readline';
import { Hadron, HadronError, HadronEvent, Message, Task } from 'hadron-client';

const app = new Hadron(undefined, { timeoutMs: 1000 * Number(process.argv[2]) });
const range = (count = '') => [...Array(Number(count)).keys()];

/** @param {import('hadron-client').StoredRecord} record */
const copyOf = ({ value, key, headers, timestamp }) => new HadronEvent(value, { key, headers, timestamp });

async function read(stream = '', start = 'first') {
  const records = [];
  for await (const record of app.read(stream, { start })) records.push(record);
  return records;
}

async function call(command = '', target = '', text = '') {
  switch (command) {
    case 'apply':
      await app.apply(text, { namespace: target });
      return 'applied';
    case 'publish':
      return (await app.publish(target, text)).offset;
    case 'begin':
      void app.publish(target, text);
      return 'begun';
    case 'batch':
      return (await app.publishBatch(target, range(text), { atomic: true })).length;
    case 'burst':
      return (await Promise.all(range(text).map((n) => app.publish(target, n)))).length;
    case 'sum':
      return (await read(target, text)).reduce((sum, record) => sum + Number(record.json()), 0);
    case 'copy':
      return (await app.publishBatch(text, (await read(target)).map(copyOf))).length;
    case 'rewrite':
      return (await app.publish(text, (await read(target))[0]?.json(), { type: 'order.copied' })).offset;
    case 'id':
      return Number((await app.publish(target, 'x', { id: BigInt(text) })).duplicate);
    case 'distinct': {
      const records = await read(target, text);
      return `${new Set(records.map((x) => x.recordId)).size} ${new Set(records.map((x) => x.workId)).size}`;
    }
    case 'typed': {
      const own = new Hadron(undefined, { encoder: (value) => (value instanceof Set ? [...value].sort() : undefined) });
      return (await own.publish(target, { at: new Date('2027-01-02T03:04:05Z'), tags: new Set(['b', 'a']) })).offset;
    }
    case 'start': {
      const { id, state, outputs } = await app.start(target, { cents: 5 }, { key: 'k', waitMs: 1000 * Number(text) });
      const texts = Object.entries(outputs).map(([name, x]) => `${name}=${Array.isArray(x) ? '' : x?.text()}`);
      return [id, state, ...texts].join(' ');
    }
    case 'show':
      return (await app.show(target, text)).state;
    case 'cancel':
      await app.cancel(target, text);
      return 'cancelled';
    case 'abandon':
      await app.cancel(target, text, { abandon: true });
      return 'abandoned';
    case 'retry':
      await app.retry(target, text);
      return 'retried';
    case 'unit': {
      const task = Task.of(new HadronEvent({ n: 1 }, { key: target }), { inputs: { 'a.one': text, 'a.many': [2, 3] } });
      const { n } = /** @type {{ n: number }} */ (task.root.json());
      const parts = [task.root.key, n, task.inputs['a.one']?.text(), task.inputLists['a.many']?.length];
      return [...parts, Message.of(text, 4).attempt, task.stopping.aborted, app.alive].join(' ');
    }
    case 'round':
      return `${Task.of(text).round} ${Task.of(text, { round: Number(target) }).round}`;
    case 'cancelling':
      return `${Task.of(text).cancelling} ${Task.of(text, { cancelling: true }).cancelling}`;
    case 'unfit':
      if (text === 'date') return app.publish(target, { at: new Date('tomorrow') });
      return app.publish(target, text === 'nan' ? { total: NaN } : new Error(text));
    case 'misspell':
      // @ts-expect-error Plain JavaScript has no such check.
      return app.publish(target, text, { kye: 'k' });
  }
  throw new Error(command);
}

for await (const line of createInterface({ input: process.stdin })) {
  const [command, target, ...words] = line.split(' ');
  try {
    console.log(`= ${await call(command, target, words.join(' '))}`);
  } catch (error) {
    if (error instanceof HadronError) {
      const details = [...error.problems.map((problem) => problem.line), ...error.receipts.map((x) => (x ? 1 : 0))];
      console.log(['=', error.name, error.code, error.outcome, ...details].join(' '));
    } else if (error instanceof TypeError || error instanceof RangeError) console.log('= refused');
    else throw error;
  }
}
