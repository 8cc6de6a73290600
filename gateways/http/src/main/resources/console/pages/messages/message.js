import { get, path } from '../../kit/api.js';
import { HeaderList } from '../../kit/header-list.js';
import { html } from '../../kit/html.js';
import { Section } from '../../kit/page.js';
import { objectHref } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { InlineValue, ValueView } from '../../kit/value-view.js';

/**
 * @import { RecordPreview } from 'hadron-api'
 * @typedef {Omit<RecordPreview, 'value'> & {value: string | null, stored?: Message}} Message
 *   the console asks for no JSON values; `stored` has the bytes of a decoded message
 * @typedef {Omit<Message, 'stream' | 'partition' | 'offset' | 'term' | 'attempt'>} Contents
 */

/** Lists ask for the start of each value. */
export const PREVIEW = { preview: 2048, decode: true };

/** The console also shows the messages that are for one group or pipeline, which readers skip. */
export const ADDRESSED = { addressed: true };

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
 * @returns {Promise<Message | null>}
 */
export async function readMessage(stream, place, signal, decode = true) {
  if (!/^\d+\/\d+$/.test(place)) throw new Error(`${place} names no message; write PARTITION/OFFSET, as in 0/42`);
  const [partition, from] = place.split('/').map(Number);
  /** @type {Message[]} */
  const found = await get(recordsRoute(stream), { partition, from, count: 1, decode, ...ADDRESSED }, signal);
  const message = found.find(({ offset }) => offset === from) ?? null;
  if (!message?.keySchema && !message?.valueSchema) return message;
  const stored = await readMessage(stream, place, signal, false);
  return stored && { ...message, stored };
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
      : html`
        ${message.addressee && html`
          <span class="value-tag" title="Readers and other groups skip this message">
            only for <${Text} value=${message.addressee} max=${40} />
          </span>`}
        ${message.valueSchema?.error && html`
          <span class="value-tag" title=${message.valueSchema.error}>not decoded</span>`}
        <${InlineValue} value=${message.value} encoding=${message.valueEncoding} />`,
};

/** @param {{message: Contents}} props */
export function KeyOf({ message: { key, keyEncoding } }) {
  return html`<${InlineValue} value=${key} encoding=${keyEncoding} max=${2000} />`;
}

/** @param {{message: Contents, file: string}} props */
export function ValueAndHeaders({ message, file }) {
  const { value, valueEncoding, headers, headerOrder, keySchema, valueSchema, stored } = message;
  return html`
    ${Object.entries({ key: keySchema, value: valueSchema }).map(([part, schema]) => schema?.error && html`
      <${Notice} tone="warning" title="The ${part} is not decoded">Schema ${schema.id}: ${schema.error}<//>`)}
    <${Section} title="Value" actions=${valueSchema?.format && html`
      <span class="label">${valueSchema.format}, schema ${valueSchema.id}</span>`}>
      <${ValueView} value=${value} encoding=${valueEncoding} name=${file} />
    <//>
    ${valueSchema?.format && stored && html`
      <${Section} title="Stored bytes">
        <${ValueView} title="Stored bytes" value=${stored.value} encoding=${stored.valueEncoding} name=${file} />
      <//>`}
    <${Section} title="Headers"><${HeaderList} headers=${headers} headerOrder=${headerOrder} /><//>`;
}
