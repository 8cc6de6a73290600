// The events that a person sends to a pipeline: a trigger, or the one that an instance awaits.
import { useId, useState } from 'preact/hooks';
import { Action } from '../../kit/action.js';
import { toBytes } from '../../kit/bytes.js';
import { Field, onValue } from '../../kit/controls.js';
import { newId } from '../../kit/event-id.js';
import { html } from '../../kit/html.js';
import { covers, need } from '../../kit/rights.js';
import { setParams } from '../../kit/router.js';
import { operand } from '../../kit/shell.js';
import { visible } from '../../kit/text.js';
import { publication } from '../messages/draft.js';
import { KeyOf, placeOf } from '../messages/message.js';
import { nameOf, NO_FILTERS, parkedStages } from './model.js';
import { titleOf } from './orders.js';

/** @import { InstanceHistory, PipelineSpec, PipelineStatus, ReceiptRow, RunResult } from 'hadron-api' */

/** The node cuts a key at 256 bytes, and a character has up to four. */
const UNCUT_KEY_BYTES = 252;

/** @param {string} type */
const isPattern = (type) => /(^|\.)[*>](\.|$)/.test(type);

/**
 * The fields for the type and the value of an event.
 * @param {string[]} types names or patterns, of which the type must match one; none = any
 */
function useEventFields(types) {
  // Of an approval and a refusal, neither may be the default.
  const [typed, setType] = useState(/** @type {string | null} */ (null));
  const type = typed ?? (types.length === 1 && !isPattern(types[0]) ? types[0] : '');
  const [value, setValue] = useState('{}');
  const list = useId();
  const fits = types.length === 0 || (type && !isPattern(type) && types.some((each) => covers(each, type)));
  const fields = html`
    <${Field} label="Type">
      <input class="mono" list=${list} value=${type} autocomplete="off" spellcheck=${false} onInput=${onValue(setType)} />
    <//>
    <datalist id=${list}>${types.map((each) => html`<option value=${each} />`)}</datalist>
    <${Field} label="Value">
      <textarea class="mono" rows="6" value=${value} spellcheck=${false} onInput=${onValue(setValue)} />
    <//>`;
  return { type, value, fields, invalid: fits ? '' : `The type must match ${visible(types.join(' or '))}.` };
}

/** @param {{pipeline: PipelineStatus, spec: PipelineSpec}} props */
export function StartInstance({ pipeline, spec: { triggers = [], unique } }) {
  const name = nameOf(pipeline);
  const [key, setKey] = useState('');
  const { type, value, fields, invalid } = useEventFields(triggers);
  return html`
    <${Action} label="Start instance" icon="play" title="Start an instance of ${name}" confirm="Start"
      needs=${[need('publish', pipeline.input)]} invalid=${invalid}
      request=${{ method: 'POST', path: `/pipelines/${name}/run`, query: { key, type }, body: value }}
      command=${['pipeline', 'run', name, key && `--key=${key}`, type && `--type=${type}`, operand(value)]}
      done=${(/** @type {RunResult} */ { id }) => `Published as ${pipeline.input}/${id}`}
      onDone=${() => setParams({ ...NO_FILTERS, key, tab: null })}>
      <p>This publishes an event to ${pipeline.input}. Its other groups and pipelines get the event too.</p>
      ${pipeline.paused && html`<p><b>The instance starts when the pipeline is resumed.</b></p>`}
      ${unique === 'key' && html`<p>It starts nothing if its key has an open instance.</p>`}
      <${Field} label="Key" hint="Searches and awaited events find the instance by its key.">
        <input class="mono" value=${key} autocomplete="off" spellcheck=${false} onInput=${onValue(setKey)} />
      <//>
      ${fields}
    <//>`;
}

/**
 * An event may be too large to be shown. Its instance has the key as text, which is exact unless it is cut or binary.
 * @param {InstanceHistory} instance
 */
const wholeKey = ({ key }) => (key && toBytes(key).length <= UNCUT_KEY_BYTES && !key.includes('\ufffd') ? key : null);

/**
 * @param {{instance: InstanceHistory, input: string, types: string[],
 *   root?: import('../messages/message.js').Contents}} props `root` has the exact key, which may be long or binary
 */
export function SendEvent({ instance, input, types, root }) {
  const { type, value, fields, invalid } = useEventFields(types);
  // A second press after an unknown outcome repeats the id, so the instance counts the event once.
  const [id, setId] = useState('');
  const attributes = { specversion: '1.0', source: '/console', id, type };
  const headers = Object.entries(attributes).map(([name, text]) => ({ name: `ce_${name}`, value: text }));
  const keyed = root ?? { key: wholeKey(instance), keyEncoding: undefined };
  const key = { value: keyed.key, encoding: keyed.keyEncoding };
  const obstacle = instance.key
    ? 'Its whole key cannot be read here. Send the event with hadron pub.'
    : 'The instance has no key, so no event can reach it.';
  return html`
    <${Action} label="Send event" icon="send" title="Send an event to ${titleOf(instance)}" confirm="Send"
      needs=${[need('publish', input), need('consume', input)]} unavailable=${key.value === null ? obstacle : ''}
      invalid=${invalid} onOpen=${() => setId(newId())} ...${publication(input, { key, value: { value }, headers })}
      done=${(/** @type {ReceiptRow[]} */ [receipt]) => `Sent as ${input}/${placeOf(receipt)}`}>
      <p>
        This publishes to ${input} with the key <${KeyOf} message=${keyed} />. Other instances of that key get the event too.
      </p>
      ${parkedStages(instance).some(({ awaits }) => awaits.length > 0) && html`
        <p><b>Press Retry afterwards:</b> a parked wait takes the event only then.</p>`}
      ${fields}
    <//>`;
}
