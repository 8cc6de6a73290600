// Ends a parked stage with the outcome that an operator has looked up.
import { useState } from 'preact/hooks';
import { Action } from '../../kit/action.js';
import { Check, Field, onValue, Segments } from '../../kit/controls.js';
import { CopyButton } from '../../kit/copy.js';
import { html } from '../../kit/html.js';
import { isJson } from '../../kit/json-tokens.js';
import { need } from '../../kit/rights.js';
import { Text } from '../../kit/text.js';
import { titleOf } from './orders.js';

/**
 * @import { InstanceHistory, InstanceStage, ResolveResult } from 'hadron-api'
 * @import { OutputSpec, StageSpec } from './model.js'
 */

const OUTCOMES = [{ value: 'done', label: 'It took effect' }, { value: 'rejected', label: 'It had no effect' }];

/** @param {{stage: InstanceStage}} props */
export function UnknownOutcome({ stage: { name, index, uncertain, idempotencyKey } }) {
  return uncertain && html`
    <div>
      <b>The outcome of ${index !== null && `item ${index} of `}${name} is unknown.</b>
      <p>It may have taken effect. Look it up by its idempotency key:</p>
      <div class="row">
        <${Text} mono multiline value=${idempotencyKey} />
        <${CopyButton} text=${idempotencyKey} label="Copy the idempotency key" />
      </div>
    </div>`;
}

/**
 * Values travel as strings, so that their digits stay as they were typed.
 * @param {OutputSpec[]} outputs
 * @param {Map<string, string>} texts
 */
function outputsJson(outputs, texts) {
  const given = outputs.filter(({ name, optional }) => !optional || texts.get(name));
  return JSON.stringify(Object.fromEntries(given.map(({ name, many }) => {
    const text = texts.get(name) ?? '';
    return [name, many ? text.split('\n').filter(Boolean).map((value) => ({ value })) : { value: text }];
  })));
}

/** @param {OutputSpec} output */
const hintOf = ({ many, optional }) =>
  [many && 'A list: one value on each line.', optional && 'Optional: an empty field leaves it out.']
    .filter(Boolean).join(' ');

/** @param {OutputSpec[]} outputs those of the newest revision; JSON can name the outputs of an older one */
function useOutputFields(outputs) {
  const [texts, setTexts] = useState(/** @type {Map<string, string>} */ (new Map()));
  const [raw, setRaw] = useState(/** @type {string | null} */ (null));
  const json = raw ?? outputsJson(outputs, texts);
  const lacking = raw === null && outputs.find(({ name, optional, many }) => !optional && !many && !texts.get(name));
  const malformed = !isJson(json) || !json.trim().startsWith('{');
  const fields = html`
    ${raw === null
      ? outputs.map((output) => html`
        <${Field} label="Output ${output.name}" hint=${hintOf(output)}>
          <textarea class="mono" rows="2" placeholder="Text or JSON" spellcheck=${false} value=${texts.get(output.name)}
            onInput=${onValue((text) => setTexts(new Map(texts).set(output.name, text)))} />
        <//>`)
      : html`
        <${Field} label="Outputs" hint=${'As a worker gives them: {"paid": {"value": "…", "key": "…", "type": "…"}}'}>
          <textarea class="mono" rows="6" spellcheck=${false} value=${raw} onInput=${onValue(setRaw)} />
        <//>`}
    <${Check} checked=${raw !== null} onChange=${(/** @type {boolean} */ on) => setRaw(on ? json : null)}>
      Write whole records as JSON
    <//>`;
  const invalid = (lacking && `Give the output ${lacking.name}.`) || (malformed && 'The outputs must be a JSON object.');
  return { json, fields, invalid };
}

/** @param {{instance: InstanceHistory, stage: InstanceStage, declared?: StageSpec, label: string}} props */
export function Resolve({ instance, stage, declared, label }) {
  const { pipeline, id } = instance;
  const { name, items } = stage;
  // There is no default: a wrong outcome ships an unpaid order, or forgets a charge.
  const [outcome, setOutcome] = useState('');
  const [reject, setReject] = useState('');
  const [index, setIndex] = useState(String(stage.index ?? ''));
  const outputs = useOutputFields(declared?.outputs ?? []);
  const done = outcome === 'done';
  const invalid = (items !== null && !/^\d+$/.test(index) && 'Give the index of the item.')
    || (!outcome && 'Choose the outcome.')
    || (done ? outputs.invalid : !reject.trim() && 'Give the reason.');
  const request = {
    method: 'POST',
    path: `/pipelines/${pipeline}/resolve`,
    query: { instance: id, stage: name, index },
    headers: { 'Content-Type': 'application/json' },
    body: done ? `{"outputs":${outputs.json}}` : JSON.stringify({ reject }),
  };
  const flags = [index && `--index=${index}`, done ? `--outputs=${outputs.json}` : `--reject=${reject}`];
  return html`
    <${Action} label=${label} icon="check" title="Resolve ${name} of ${titleOf(instance)}" confirm="Resolve"
      needs=${[need('manage', pipeline)]} invalid=${invalid} onOpen=${() => setOutcome('')} request=${request}
      command=${['pipeline', 'resolve', pipeline, id, name, ...flags]}
      done=${(/** @type {ResolveResult} */ { alreadyApplied }) =>
        (alreadyApplied ? `Nothing changed: ${name} was resolved before` : `Resolved ${name}`)}>
      <${UnknownOutcome} stage=${stage} />
      ${items !== null && html`
        <${Field} label="Item" hint="The history names the parked items.">
          <input type="number" min="0" max=${items - 1} value=${index} onInput=${onValue(setIndex)} />
        <//>`}
      <${Segments} label="Outcome" value=${outcome} options=${OUTCOMES} onChange=${setOutcome} />
      ${done && html`<p>It counts as done, and no worker runs it again.</p>${outputs.fields}`}
      ${outcome === 'rejected' && html`
        <p>It counts as rejected by its worker. Without an onFailure stage or a deadLetter stream, it stays parked.</p>
        <${Field} label="Reason"><input value=${reject} autocomplete="off" onInput=${onValue(setReject)} /><//>`}
    <//>`;
}
