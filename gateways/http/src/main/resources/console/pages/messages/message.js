import { get, path } from '../../kit/api.js';
import { HeaderList } from '../../kit/header-list.js';
import { html } from '../../kit/html.js';
import { Section } from '../../kit/page.js';
import { objectHref } from '../../kit/router.js';
import { Text } from '../../kit/text.js';
import { InlineValue, ValueView } from '../../kit/value-view.js';

/**
 * @import { RecordPreview } from 'hadron-api'
 * @typedef {Omit<RecordPreview, 'value'> & {value: string | null}} Message the console asks for no JSON values
 * @typedef {Omit<Message, 'stream' | 'partition' | 'offset' | 'term' | 'attempt'>} Contents
 */

/** Lists ask for this many bytes of each value. */
export const PREVIEW_BYTES = 2048;

/** @param {{partition: number, offset: number}} message */
export function placeOf({ partition, offset }) {
  return `${partition}/${offset}`;
}

/** @param {string} stream */
export function recordsRoute(stream) {
  const [namespace, name] = stream.split('/');
  return path`/streams/${namespace}/${name}/records`;
}

/**
 * Reads one whole message. Returns null if its offset holds none.
 * @param {string} stream
 * @param {string} place `PARTITION/OFFSET`
 * @param {AbortSignal} signal
 */
export async function readMessage(stream, place, signal) {
  if (!/^\d+\/\d+$/.test(place)) throw new Error(`${place} names no message; write PARTITION/OFFSET, as in 0/42`);
  const [partition, from] = place.split('/').map(Number);
  /** @type {Message[]} */
  const found = await get(recordsRoute(stream), { partition, from, count: 1 }, signal);
  return found.find(({ offset }) => offset === from) ?? null;
}

/** @param {Contents} message @param {string} name */
export function lastHeader(message, name) {
  const value = [message.headers[name]].flat().at(-1);
  return typeof value === 'string' ? value : '';
}

/** @param {{stream: string, partition: number, offset: number, why?: boolean, children?: string}} props */
export function MessageLink({ stream, why, children, ...place }) {
  const message = placeOf(place);
  return html`
    <a href=${objectHref('Stream', stream, { message, why })}><${Text} mono value=${children ?? message} /></a>`;
}

/** @type {import('../../kit/table.js').Column<Contents>} */
export const KEY_COLUMN = {
  title: 'Key',
  width: 148,
  cell: (message) => html`<${InlineValue} value=${message.key} encoding=${message.keyEncoding} />`,
};

/** @type {import('../../kit/table.js').Column<Contents>} */
export const VALUE_COLUMN = {
  title: 'Value',
  cell: (message) => message.tooLarge
    ? html`<span class="muted">Larger than 8 MiB: read it with hadron peek</span>`
    : message.value === null && message.key !== null && !lastHeader(message, 'hadron-dl-truncated')
      ? html`<span class="muted">tombstone</span>`
      : html`<${InlineValue} value=${message.value} encoding=${message.valueEncoding} />`,
};

/** @param {{message: Contents}} props */
export function KeyOf({ message: { key, keyEncoding } }) {
  return html`<${InlineValue} value=${key} encoding=${keyEncoding} max=${2000} />`;
}

/** @param {{message: Contents, file: string}} props */
export function ValueAndHeaders({ message: { value, valueEncoding, headers, headerOrder }, file }) {
  return html`
    <${Section} title="Value"><${ValueView} value=${value} encoding=${valueEncoding} name=${file} /><//>
    <${Section} title="Headers"><${HeaderList} headers=${headers} headerOrder=${headerOrder} /><//>`;
}
