import { Select } from '../../kit/controls.js';
import { html } from '../../kit/html.js';
import { Icon } from '../../kit/icon.js';
import { jsonFields } from '../../kit/json-tokens.js';
import { useParam } from '../../kit/router.js';
import { Text, visible } from '../../kit/text.js';
import { Time } from '../../kit/time.js';
import { InlineValue } from '../../kit/value-view.js';
import { KEY_COLUMN, placeOf, VALUE_COLUMN } from './message.js';

/**
 * @import { Column } from '../../kit/table.js'
 * @import { Message } from './message.js'
 */

const SAMPLED_ROWS = 50;
const MOST_OFFERED = 100;
const MOST_CHOSEN = 6;

/** @type {WeakMap<Message, Map<string, string>>} */
const known = new WeakMap();

/** @param {Message} message */
function fieldsOf(message) {
  const fields = known.get(message) ?? jsonFields(message.value ?? '');
  known.set(message, fields);
  return fields;
}

/**
 * The address separates the names by commas, and escapes those inside a name.
 * @returns {[string[], (names: string[]) => void]}
 */
function useChosenFields() {
  const [text, set] = useParam('columns');
  return [
    text.split(',').filter(Boolean).map((name) => name.replace(/%2[5C]/g, decodeURIComponent)),
    (names) => set(names.map((name) => name.replace(/[%,]/g, encodeURIComponent)).join(',')),
  ];
}

/** @returns {Column<Message>[]} */
export function useMessageColumns() {
  const [chosen, choose] = useChosenFields();
  return [
    {
      title: 'Time',
      width: 204,
      cell: (message) => message.tooLarge && !message.timestamp
        ? '–'
        : html`<span class="mono muted"><${Time} value=${message.timestamp} millis /></span>`,
    },
    { title: 'Offset', width: 108, mono: true, cell: placeOf },
    KEY_COLUMN,
    ...chosen.map((name) => fieldColumn(name, () => choose(chosen.filter((other) => other !== name)))),
    ...(chosen.length > 2 ? [] : [{ ...VALUE_COLUMN, optional: chosen.length > 0 }]),
  ];
}

/**
 * @param {string} name
 * @param {() => void} remove
 * @returns {Column<Message>}
 */
function fieldColumn(name, remove) {
  return {
    title: html`
      <button type="button" title="Remove this column" onClick=${remove}>
        <span class="truncate"><${Text} value=${name} max=${60} /></span><${Icon} name="x" />
      </button>`,
    cell: (message) => {
      const value = fieldsOf(message).get(name) ?? null;
      return value === null && message.cut
        ? html`<span class="muted" title="The list has only the start of this value. Open the message.">…</span>`
        : html`<${InlineValue} value=${value} />`;
    },
  };
}

/** @param {{rows: Message[]}} props */
export function ColumnPicker({ rows }) {
  const [chosen, choose] = useChosenFields();
  const names = new Set(rows.slice(0, SAMPLED_ROWS).flatMap((row) => [...fieldsOf(row).keys()]));
  const offered = [...names].filter((name) => name && !chosen.includes(name)).slice(0, MOST_OFFERED).sort();
  const options = offered.map((name) => ({ value: name, label: visible(name.slice(0, 60)) }));
  return html`
    <${Select} class="messages-columns" label="Add a JSON field as a column" value=""
      title="Shows a field of JSON values as a column" disabled=${!options.length || chosen.length >= MOST_CHOSEN}
      options=${[{ value: '', label: 'Add column' }, ...options]}
      onChange=${(/** @type {string} */ name) => choose([...chosen, name])} />`;
}
