import { Check } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Drawer } from '../../kit/overlay.js';
import { Facts } from '../../kit/page.js';
import { useLoad } from '../../kit/poll.js';
import { hrefWith, setParams, useParam } from '../../kit/router.js';
import { Notice, State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Text, visible } from '../../kit/text.js';
import { Ago, Time } from '../../kit/time.js';
import { toast } from '../../kit/toast.js';
import {
  KEY_COLUMN, KeyOf, MessageLink, placeOf, readMessage, VALUE_COLUMN, ValueAndHeaders,
} from '../messages/message.js';
import { ReasonText } from './reasons.js';

/**
 * @import { DeadLetterRow } from 'hadron-api'
 * @import { Children } from '../../kit/html.js'
 * @import { Message } from '../messages/message.js'
 * @typedef {DeadLetterRow & {keptBecause?: string}} Row
 */

// The names of a selection travel in the address of its request.
const MOST_SELECTED = 500;

/**
 * Returns the selected letters. A letter that is sent or no longer listed has no check box, so it is left out.
 * @param {Row[]} [rows]
 * @returns {[string[], (letters: string[]) => void]}
 */
export function useSelection(rows = []) {
  const [text, set] = useParam('selected');
  const named = new Set(text.split(','));
  return [
    rows.filter(({ letter, state }) => state !== 'sent' && named.has(letter)).map(placeOf),
    (letters) => {
      if (letters.length > MOST_SELECTED) {
        toast(`A selection holds ${MOST_SELECTED} letters. For more, redrive a reason or all.`, { tone: 'warning' });
      }
      set(letters.slice(0, MOST_SELECTED).join(','));
    },
  ];
}

/** @param {Row} letter */
function LetterState({ state, keptBecause }) {
  if (state === 'sent') return html`<${State} tone="good">Sent<//>`;
  if (keptBecause) return html`<${State} tone="warning" title=${visible(keptBecause)}>Kept<//>`;
  return state === 'waiting' ? html`<${State} icon="inbox">Not sent<//>` : html`<${State}>Unknown<//>`;
}

/**
 * Further properties go to the table.
 * @param {{rows?: Row[], action: (letter: string) => Children}} props
 */
export function LetterTable({ rows, action, ...rest }) {
  const [selection, select] = useSelection(rows);
  const unsent = (rows ?? []).filter(({ state }) => state !== 'sent').map(placeOf);
  /** @param {string} label @param {string[]} letters */
  const box = (label, letters) => {
    const others = selection.filter((letter) => !letters.includes(letter));
    return html`
      <${Check} label=${label} disabled=${!letters.length}
        checked=${letters.length > 0 && letters.slice(0, MOST_SELECTED).every((letter) => selection.includes(letter))}
        onChange=${(/** @type {boolean} */ on) => select(on ? [...others, ...letters] : others)} />`;
  };
  /** @type {import('../../kit/table.js').Column<Row>[]} */
  const columns = [
    {
      title: box('Select the listed letters', unsent),
      width: 44,
      cell: ({ letter, state }) => state !== 'sent' && box(`Select ${letter}`, [letter]),
    },
    { title: 'Letter', width: 84, mono: true, cell: placeOf },
    { title: 'State', width: 120, cell: LetterState },
    KEY_COLUMN,
    { title: 'Reason', cell: ({ reason }) => html`<${ReasonText} reason=${reason} />` },
    { ...VALUE_COLUMN, width: 160, optional: true },
    { title: 'Time', width: 96, optional: true, cell: (row) => html`<${Ago} value=${row.timestamp} />` },
    {
      title: html`<span class="sr-only">Action</span>`,
      numeric: true,
      width: 124,
      cell: ({ letter, state }) => state !== 'sent' && action(letter),
    },
  ];
  return html`
    <${Table} label="Letters" columns=${columns} rows=${rows} rowKey=${placeOf} ...${rest}
      href=${(/** @type {Row} */ { letter }) => hrefWith({ letter })} />`;
}

/** @param {{stream: string, place: string, row?: Row, action: Children}} props `row` is absent if not listed */
export function LetterDrawer({ stream, place, row, action }) {
  const whole = useLoad((signal) => readMessage(stream, place, signal), [stream, place], { everyMs: 0 });
  return html`
    <${Drawer} title=${html`Dead letter <${Text} value=${place} max=${40} />`} subtitle=${stream}
      actions=${row?.state !== 'sent' && action} onClose=${() => setParams({ letter: null })}>
      ${row && html`<${LetterFacts} letter=${row} />`}
      <${Await} of=${whole}>${(/** @type {Message | null} */ message) => message
        ? html`<${ValueAndHeaders} message=${message} file="letter-${place.replace('/', '-')}" />`
        : html`<${Notice}>This letter no longer exists.<//>`}<//>
    <//>`;
}

/** @param {{letter: Row}} props */
function LetterFacts({ letter }) {
  const { origin, keptBecause, stage, cause, attempts } = letter;
  return html`
    <${Facts} items=${[
      ['State', LetterState(letter)],
      keptBecause && ['Kept because', html`<${Text} value=${keptBecause} />`],
      ['Reason', html`<${ReasonText} multiline reason=${letter.reason} max=${4000} />`],
      ['Cause', html`
        <${Text} value=${cause.toLowerCase()} />${attempts >= 0 && `, after ${plural(attempts, 'attempt')}`}`],
      stage && ['Stage', html`<${Text} value=${stage} />`],
      ['Key', html`<${KeyOf} message=${letter} />`],
      ['Time', html`<${Time} value=${letter.timestamp} millis />`],
      origin.offset >= 0 && ['Original', html`
        <${MessageLink} ...${origin}>${`${origin.stream}/${placeOf(origin)}`}<//>`],
    ]} />`;
}
