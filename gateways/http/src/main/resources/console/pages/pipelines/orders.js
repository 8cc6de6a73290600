// The actions on a pipeline and its instances.
import { useState } from 'preact/hooks';
import { Action } from '../../kit/action.js';
import { Check, Field, Select } from '../../kit/controls.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Facts } from '../../kit/page.js';
import { either, need } from '../../kit/rights.js';
import { Text, visible } from '../../kit/text.js';
import { canOnlyBeCancelled, parkedStages } from './model.js';

/**
 * @import { CancelResult, InstanceHistory, RetryResult } from 'hadron-api'
 * @typedef {{name: string, stage?: string, reason?: string, amount?: number, unavailable?: string}} Selection
 */

const FOR_OPERATORS = ['retry', 'pause', 'resume'];
const MAX_KEY_LENGTH = 48;

/**
 * People know an instance by its key. An id alone, such as 0/9, reads as a count.
 * @param {InstanceHistory} instance
 */
export const titleOf = ({ key, id }) => (key && key.length <= MAX_KEY_LENGTH ? visible(key) : `instance ${id}`);

/**
 * Returns the rights, the request and the command of one order, so that the three cannot differ.
 * @param {string} verb
 * @param {string} name
 * @param {{instance?: string, parked?: boolean, stage?: string, reason?: string, from?: string,
 *   latest?: boolean, abandon?: boolean}} [query]
 */
function order(verb, name, query = {}) {
  const { instance, ...options } = query;
  const flags = Object.entries(options).map(([flag, value]) => value && `--${flag}${value === true ? '' : `=${value}`}`);
  const manage = need('manage', name);
  return {
    needs: [FOR_OPERATORS.includes(verb) ? either(manage, need('cluster: operate')) : manage],
    request: { method: 'POST', path: `/pipelines/${name}/${verb}`, query },
    command: ['pipeline', verb, name, instance, ...flags, verb === 'cancel' && '--yes'],
  };
}

/**
 * @param {string} label
 * @returns {[boolean, import('../../kit/html.js').Children]} the choice, and its check box
 */
function useCheck(label) {
  const [checked, setChecked] = useState(false);
  return [checked, html`<${Check} checked=${checked} onChange=${setChecked}>${label}<//>`];
}

const useAbandon = () => useCheck('Abandon: end at once, and undo nothing');

/**
 * @param {InstanceHistory} instance
 * @param {number} [revision] of the pipeline
 * @returns {ReturnType<typeof useCheck>}
 */
function useLatest(instance, revision = instance.revision) {
  const choice = useCheck(`Use the latest revision, ${revision}, in place of ${instance.revision}`);
  return revision > instance.revision ? choice : [false, null];
}

/**
 * The keys close an open dialog when the state changes, so that it never confirms the opposite.
 * @param {{name: string, paused: boolean}} props
 */
export function PauseOrResume({ name, paused }) {
  return paused
    ? html`
      <${Action} key="resume" label="Resume" icon="play" kind="primary" title="Resume ${name}?"
        ...${order('resume', name)} done=${() => `Resumed ${name}`}>
        <p>Instances start again, and workers get tasks.</p>
      <//>`
    : html`
      <${Action} key="pause" label="Pause" icon="pause" title="Pause ${name}?"
        ...${order('pause', name)} done=${() => `Paused ${name}`}>
        <p>No instance starts, and workers get no tasks. Running attempts may finish.</p>
      <//>`;
}

/** @param {Selection} selection */
function matches({ name, stage, reason, amount }) {
  return html`
    <${Facts} items=${[
      ['Pipeline', name],
      ['Parked at', stage || 'any stage'],
      ['Reason', reason ? html`<${Text} mono multiline value=${reason} />` : 'any'],
      ['Instances', amount === undefined ? 'all that match' : `all that match, ${count(amount)} at present`],
    ]} />`;
}

/** @param {Selection & {label: string, kind?: string}} props */
export function RetryParked({ label, kind, ...selection }) {
  const { name, stage, reason, unavailable } = selection;
  const [latest, choice] = useCheck('Use the latest revision; instances that it does not fit stay parked');
  return html`
    <${Action} small label=${label} kind=${kind} icon="rotate-ccw" title="Retry the parked instances?"
      confirm="Retry" unavailable=${unavailable} ...${order('retry', name, { parked: true, stage, reason, latest })}
      done=${(/** @type {RetryResult} */ { retried }) => `Retried ${plural(retried, 'instance')}`}>
      <p>The parked stages get all their attempts again. Stages that are done do not run again.</p>
      ${matches(selection)}
      ${choice}
    <//>`;
}

/** @param {Selection} selection */
export function CancelParked(selection) {
  const { name, stage, reason, unavailable } = selection;
  const [abandon, choice] = useAbandon();
  return html`
    <${Action} small label="Cancel all" icon="ban" title="Cancel the parked instances?" typeName=${name}
      unavailable=${unavailable} ...${order('cancel', name, { parked: true, stage, reason, abandon })}
      done=${(/** @type {CancelResult} */ { cancelled }) => `Cancelled ${plural(cancelled, 'instance')}`}>
      <p>Their remaining stages never run.${!abandon && ' Their onFailure stages undo the finished work.'}</p>
      ${matches(selection)}
      ${choice}
    <//>`;
}

/** @param {{instance: InstanceHistory, revision?: number}} props */
export function Retry({ instance, revision }) {
  const { pipeline, id } = instance;
  const at = parkedStages(instance).map(({ name }) => name).join(', ');
  const [latest, choice] = useLatest(instance, revision);
  return html`
    <${Action} label="Retry" icon="rotate-ccw" kind="primary" title="Retry ${titleOf(instance)}?"
      unavailable=${canOnlyBeCancelled(instance) ? 'Its event is too large, so it can only be cancelled.' : ''}
      ...${order('retry', pipeline, { instance: id, latest })} done=${() => `Retried ${titleOf(instance)}`}>
      <p>It begins again at <b>${at}</b>, with all attempts. Stages and items that are done do not run again.</p>
      ${choice}
    <//>`;
}

/** @param {{instance: InstanceHistory}} props */
export function Cancel({ instance }) {
  const { pipeline, id, cancelling } = instance;
  const [abandon, choice] = useAbandon();
  const doubtful = instance.stages.filter(({ uncertain }) => uncertain).map(({ name }) => name);
  const verb = cancelling ? 'Abandon' : 'Cancel';
  // The key closes the dialog if someone else cancels first, since the dialog then offers only to abandon.
  return html`
    <${Action} key=${cancelling} label="${verb} instance" icon="ban" title="${verb} ${titleOf(instance)}?" typeName=${id}
      ...${order('cancel', pipeline, { instance: id, abandon: abandon || cancelling })}
      done=${() => `Cancelled ${titleOf(instance)}`}>
      <p>Its remaining stages do not run.${!abandon && !cancelling && ' Its onFailure stages undo the finished work.'}</p>
      ${doubtful.length > 0 && html`
        <p><b>${doubtful.join(', ')} may have taken effect.</b> Only a compensation undoes it.</p>`}
      ${cancelling ? html`<p><b>Its compensation stops too.</b></p>` : choice}
    <//>`;
}

/** @param {{instance: InstanceHistory, revision?: number}} props */
export function Rerun({ instance, revision }) {
  const { pipeline, id, stages } = instance;
  const [latest, choice] = useLatest(instance, revision);
  // By default no finished work is repeated, unless a compensation may have undone it.
  const undone = instance.cancelling || stages.some(({ state }) => state === 'FAILED');
  const unfinished = stages.find(({ state }) => state !== 'DONE' && state !== 'SKIPPED');
  const [from, setFrom] = useState(unfinished && !undone ? unfinished.name : '');
  const options = [
    { value: '', label: 'All stages' },
    ...stages.map(({ name }) => ({ value: name, label: `From ${name} on` })),
  ];
  return html`
    <${Action} label="Rerun" icon="repeat" title="Run ${titleOf(instance)} again?"
      unavailable=${canOnlyBeCancelled(instance) ? 'Its event was too large to be kept.' : ''}
      ...${order('rerun', pipeline, { instance: id, from, latest })} done=${() => `Started ${titleOf(instance)} again`}>
      <p>The stages write their outputs again. The idempotency key is new, so other systems repeat their work.</p>
      <${Field} label="Stages" hint="Stages that were never done run in any case.">
        <${Select} label="Stages" value=${from} options=${options} onChange=${setFrom} />
      <//>
      ${choice}
    <//>`;
}
