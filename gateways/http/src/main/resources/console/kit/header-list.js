import { html } from './html.js';
import { Text } from './text.js';
import { InlineValue } from './value-view.js';

/**
 * @import { HeaderValue, RecordRow } from 'hadron-api'
 * @typedef {Pick<RecordRow, 'headers' | 'headerOrder'>} WithHeaders
 * @typedef {import('./bytes.js').Content & {name: string}} Header
 */

// The number of characters that the values of all headers share.
const SHOWN = 16_000;

/**
 * Returns the headers of a message in their stored order.
 * @param {WithHeaders} message
 * @returns {Header[]}
 */
export function listHeaders({ headers, headerOrder }) {
  const values = new Map(Object.entries(headers).map(([name, value]) => [name, [value].flat()]));
  const names = headerOrder ?? [...values].flatMap(([name, all]) => all.map(() => name));
  return names.map((name) => {
    const value = values.get(name)?.shift() ?? null;
    return value === null || typeof value === 'string'
      ? { name, value }
      : { name, value: value.base64, encoding: 'base64' };
  });
}

/**
 * The inverse of {@link listHeaders}.
 * @param {Header[]} list
 * @returns {WithHeaders}
 */
export function headerFields(list) {
  /** @type {Map<string, HeaderValue[]>} */
  const values = new Map(list.map(({ name }) => [name, []]));
  for (const { name, value, encoding } of list) {
    values.get(name)?.push(encoding && value !== null ? { base64: value } : value);
  }
  return { headers: Object.fromEntries(values), headerOrder: list.map(({ name }) => name) };
}

/** @param {WithHeaders} props */
export function HeaderList(props) {
  const list = listHeaders(props);
  if (!list.length) return html`<p class="muted">No headers.</p>`;
  const max = Math.max(80, Math.floor(SHOWN / list.length));
  return html`
    <dl class="header-list">
      ${list.map(({ name, value, encoding }) => html`
        <div>
          <dt class="muted"><${Text} mono value=${name} /></dt>
          <dd><${InlineValue} value=${value} encoding=${encoding} max=${max} /></dd>
        </div>`)}
    </dl>`;
}
