// The records that the stages of an instance got and gave.
import { useEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { bytes, count, sentence } from '../../kit/format.js';
import { HeaderList } from '../../kit/header-list.js';
import { html } from '../../kit/html.js';
import { Drawer } from '../../kit/overlay.js';
import { Card, Facts, Section } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { hrefWith, useParam } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { InlineValue, ValueView } from '../../kit/value-view.js';
import { KeyOf } from '../messages/message.js';
import { ownerOf } from './flow.js';

/**
 * @import { InstanceHistory, InstanceStage, InstanceValue } from 'hadron-api'
 * @typedef {import('../../kit/poll.js').Loaded<Required<InstanceHistory>>} LoadedValues
 */

export const ROOT = 'root';
const FEW = 5;
const MORE = 200;

/** @param {InstanceValue} value */
const labelOf = ({ name, index }) => (index == null ? name : `${name}[${index}]`);

/**
 * Values can be megabytes, so they are read again only when the instance has moved on.
 * @param {InstanceHistory | undefined} instance undefined = read nothing
 * @returns {LoadedValues}
 */
export function useValues(instance) {
  const route = instance ? `/pipelines/${instance.pipeline}/instances/${instance.id}` : null;
  const loaded = usePoll(route, { values: true }, { everyMs: 0 });
  const stages = instance?.stages.map(({ outputs, itemsDone, round }) => [outputs, itemsDone, round]);
  const progress = instance && JSON.stringify([instance.run, stages]);
  const seen = useRef(progress);
  const { reload } = loaded;
  useEffect(() => {
    if (seen.current && seen.current !== progress) reload();
    seen.current = progress;
  }, [progress, reload]);
  return loaded;
}

/** @param {{value: InstanceValue, title?: string}} props */
export function ValueBody({ value, title }) {
  const { record, cut, missing = '' } = value;
  if (!record) return html`<p class="muted"><${Text} value=${sentence(missing)} /></p>`;
  return html`
    ${cut && html`<${Notice}>The record has ${bytes(value.bytes)}. Only its start is shown, copied and saved.<//>`}
    <${ValueView} value=${record.value} encoding=${record.valueEncoding} name=${labelOf(value)} title=${title} />`;
}

/** @param {{value: InstanceValue, onClose: () => void}} props */
function ValueDrawer({ value, onClose }) {
  const { record } = value;
  return html`
    <${Drawer} title=${labelOf(value)} onClose=${onClose}>
      ${record && html`<${Facts} items=${[['Key', html`<${KeyOf} message=${record} />`]]} />`}
      <${Section} title="Value"><${ValueBody} value=${value} title="Value of ${labelOf(value)}" /><//>
      ${record && html`
        <${Section} title="Headers"><${HeaderList} headers=${record.headers} headerOrder=${record.headerOrder} /><//>`}
    <//>`;
}

/** @param {InstanceValue} value */
function valueLine(value) {
  const { record, missing } = value;
  const name = html`<span class="step-value-name truncate">${labelOf(value)} </span>`;
  if (!record) return html`<div class="step-value muted">${name}<${Text} value=${missing} /></div>`;
  return html`
    <a class="step-value" href=${hrefWith({ value: labelOf(value) })}>
      ${name}<span class="truncate"><${InlineValue} value=${record.value} encoding=${record.valueEncoding} /></span>
    </a>`;
}

/** @param {{records: InstanceValue[]}} props those of one name, which may be a long list */
function Records({ records }) {
  const [shown, setShown] = useState(FEW);
  return html`
    ${records.slice(0, shown).map(valueLine)}
    ${records.length > shown && html`
      <${Button} small kind="ghost" onClick=${() => setShown(shown + MORE)}>Show more of ${count(records.length)}<//>`}`;
}

/** @param {InstanceStage} stage */
const hasBegun = ({ state, attempts, itemsDone }) =>
  attempts + itemsDone > 0 || !['PENDING', 'SKIPPED', 'STOPPED'].includes(state);

/**
 * The output that began this round is an input now, and no output of the round.
 * @param {InstanceHistory} instance
 * @param {string} value
 */
function isOfRoundBefore({ stages, timeline }, value) {
  const owner = stages.find(({ name }) => name === ownerOf(value));
  return timeline.some(({ kind, stage }) => kind === 'ROUND' && stage === owner?.name)
    && !owner?.outputs.some(({ name }) => value === `${owner.name}.${name}`);
}

/** @param {{instance: InstanceHistory, values: InstanceValue[]}} props */
function Steps({ instance, values }) {
  const { stages } = instance;
  const byName = Map.groupBy(values, ({ name }) => name);
  const emptyLists = stages.flatMap((stage) =>
    stage.outputs.filter((output) => output.count === 0).map((output) => `${stage.name}.${output.name}`));
  const given = [...byName.keys(), ...emptyLists].filter((name) => name !== ROOT && !isOfRoundBefore(instance, name));
  const outputs = Map.groupBy(given, ownerOf);
  const lacking = (/** @type {string} */ name) =>
    [{ name, missing: emptyLists.includes(name) ? 'an empty list' : 'absent' }];

  /** @param {string} title @param {InstanceStage} stage @param {string[]} names */
  const side = (title, stage, names) => html`
    <div role="group" aria-label="${title} of ${stage.name}">
      <span class="label">${title}</span>
      <div>
        ${[...new Set(names)].map((name) => html`<${Records} key=${name} records=${byName.get(name) ?? lacking(name)} />`)}
        ${names.length === 0 && html`<div class="step-value muted">none</div>`}
      </div>
    </div>`;

  const begun = stages.filter(hasBegun);
  if (begun.length === 0) return html`<p class="card-body muted">No stage has run.</p>`;
  return begun.map((stage) => html`
    <div key=${stage.name} class="step live">
      <h3 class="truncate" title=${stage.name}>${stage.name}</h3>
      ${side('Inputs', stage, [ROOT, ...stage.inputs])}
      ${side('Outputs', stage, outputs.get(stage.name) ?? [])}
      ${stage.itemsDone < Number(stage.items) && outputs.has(stage.name) && html`
        <p class="label">Only done items have outputs, so the numbers of outputs and items may differ.</p>`}
    </div>`);
}

/** @param {{instance: InstanceHistory, loaded: LoadedValues}} props */
export function StepValues({ instance, loaded }) {
  const [chosen, choose] = useParam('value');
  const values = loaded.data?.values;
  const open = values?.find((value) => labelOf(value) === chosen);
  return html`
    <${Card} flush title="Inputs and outputs">
      <${Await} of=${loaded}>${() => html`<${Steps} instance=${instance} values=${values} />`}<//>
    <//>
    ${open && html`<${ValueDrawer} value=${open} onClose=${() => choose('')} />`}`;
}
