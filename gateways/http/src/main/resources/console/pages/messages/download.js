import { Action } from '../../kit/action.js';
import { request } from '../../kit/api.js';
import { saveFile } from '../../kit/download.js';
import { bytes, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { ADDRESSED, recordsRoute } from './message.js';

/**
 * @typedef {{stream: string, filter: import('./filters.js').Filter, partitions: number}} Choice
 */

// The file is in the browser's memory until it is complete.
const MOST_BYTES = 256 * 1024 * 1024;
const PAGE = 1000;

/**
 * Saves all matches, not only the listed ones.
 * @param {Choice} props
 */
export function DownloadMessages(props) {
  const { stream, filter } = props;
  const query = { from: 'first', ...filter };
  const flags = Object.entries(query).map(([name, value]) => `--${name}=${value}`);
  const all = Object.keys(filter).length ? 'all matches' : 'all messages';
  return html`
    <${Action} label="Download" icon="download" title="Download ${all} of ${stream}" confirm="Download ${all}"
      request=${{ method: 'GET', path: recordsRoute(stream), query: { ...query, ...ADDRESSED, count: PAGE } }}
      command=${['peek', stream, ...flags, '--count=1000000000', '-o', 'ndjson']}
      run=${download.bind(null, props)}
      done=${(/** @type {string} */ saved) => `Downloaded ${saved}`}>
      <p>The NDJSON file has one whole message on each line. Open transactions are left out.</p>
      <p class="muted">
        Publish it with <code>hadron pub --ndjson</code>. For more than ${bytes(MOST_BYTES)}, use the command.
      </p>
    <//>`;
}

/** @param {Choice} choice @param {(text: string) => void} progress @param {AbortSignal} signal */
async function download({ stream, filter, partitions }, progress, signal) {
  const parts = [];
  let saved = 0;
  let undecoded = 0;
  let size = 0;
  for (const partition of filter.partition ? [filter.partition] : Array(partitions).keys()) {
    let cursor = '';
    do {
      progress(`Read ${plural(saved, 'message')}, ${bytes(size)}`);
      const query = { from: 'first', ...filter, ...ADDRESSED, partition, count: PAGE, cursor };
      const response = await request('GET', recordsRoute(stream), { query, signal });
      /** @type {unknown[]} */
      const messages = await response.json();
      const part = new Blob(messages.map((message) => `${JSON.stringify(message)}\n`));
      parts.push(part);
      saved += messages.length;
      undecoded += Number(response.headers.get('Hadron-Undecoded'));
      size += part.size;
      if (size > MOST_BYTES) {
        throw new Error(`The file is larger than ${bytes(MOST_BYTES)}. Narrow the filter, or use the command.`);
      }
      const next = response.headers.get('Hadron-Cursor') ?? '';
      if (next && next === cursor && Number(response.headers.get('Hadron-Undecided'))) {
        throw new Error(`An open transaction holds up partition ${partition}. Try again when it has ended.`);
      }
      cursor = next;
    } while (cursor);
  }
  saveFile(`${stream.replace('/', '-')}.ndjson`, parts);
  return plural(saved, 'message') + (undecoded ? `; ${undecoded} more could not be decoded, and may match` : '');
}
