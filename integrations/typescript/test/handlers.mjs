// The handlers of ClientHandlersTest. The value of a record says what they do.
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Hadron, HadronError, HadronEvent, Later, Reject, Retry } from 'hadron-client';

const [kind, namespace, settings = ''] = process.argv.slice(2);
const { concurrency = 4, renewFor = 3600, lease = 60, grace = 120 } = JSON.parse(settings);
const seen = new Set();

/** @type {Record<string, unknown>} */
const wrong = { huge: 'x'.repeat(9 << 20), absent: null, malformed: new HadronEvent('x', { type: ' ' }), list: ['x'] };

/** @param {import('hadron-client').Message | import('hadron-client').Task} work */
async function handle(work) {
  const value = ('root' in work ? work.root : work).text();
  console.log(seen.has(value) ? 'again' : 'begun', value);
  // A record misbehaves only once.
  if (seen.has(value)) return { out: `second ${value}` };
  if (value !== 'hold always') seen.add(value);
  work.signal.addEventListener('abort', () => console.log('told'));
  while (value.startsWith('hold') && !existsSync('release')) {
    if ('root' in work && work.cancelling) {
      console.log('cancelling');
      break;
    }
    await sleep(20, undefined, { signal: work.signal });
  }
  if (value === 'throw') throw new Error('half a character: \ud83d');
  if (value === 'retry') throw new Retry('busy', { afterMs: 0 });
  if (value === 'later') throw new Later('429', { afterMs: -1 });
  if (value === 'reject') throw new Reject('no such card');
  while (value === 'block' && !existsSync('release')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  return { out: value in wrong ? wrong[value] : value };
}

const app = new Hadron(undefined, { timeoutMs: 120_000 });
const options = { concurrency: concurrency ?? undefined, renewForMs: 1000 * renewFor };
if (kind === 'stage') app.stage(`${namespace}/flow`, 'step', handle, options);
else app.consume(`${namespace}/readers`, handle, { leaseMs: 1000 * lease, ...options });
try {
  await app.run({ graceMs: 1000 * grace });
  console.log('= drained');
} catch (error) {
  if (!(error instanceof HadronError)) throw error;
  console.log('=', error.name, error.code, error.outcome);
}
