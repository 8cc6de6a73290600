// The requests that plan, apply and delete.
import { Action } from '../../kit/action.js';
import { ApiError, send } from '../../kit/api.js';
import { sentence } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notes } from '../../kit/notes.js';
import { needToApply, needToChange } from '../../kit/rights.js';
import { setParams } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { obstacles, realChanges, summaryOf } from './plan.js';

/**
 * @import { ChangeReport } from 'hadron-api'
 * @typedef {{text: string, namespace: string, takeOver: boolean}} Draft
 */

/**
 * @param {'plan' | 'apply'} verb
 * @param {Draft} draft
 * @param {string[]} [allowDataLoss]
 */
export function callOf(verb, { text, namespace, takeOver }, allowDataLoss = []) {
  const query = { namespace, takeOver, allowDataLoss };
  const losses = allowDataLoss.map((object) => `--allow-data-loss=${object}`);
  return {
    request: { method: 'POST', path: `/${verb}`, query, headers: { 'Content-Type': 'application/yaml' }, body: text },
    command: [verb, '-f', '-', namespace && `--namespace=${namespace}`, takeOver && '--take-over', ...losses],
    stdin: text,
  };
}

/** @param {Draft} draft @param {AbortSignal} [signal] @returns {Promise<ChangeReport>} */
export const askPlan = (draft, signal) => send('POST', '/plan', { ...callOf('plan', draft).request, signal });

/**
 * Leaves out the warnings, whose counts change with the traffic.
 * @param {ChangeReport} plan
 */
const essence = (plan) =>
  JSON.stringify(realChanges(plan).map(({ action, object, fields }) => [action, object, fields]));

/**
 * A shown plan may be hours old, and must not make a change that its reader has not seen.
 * @param {ChangeReport | undefined} shown
 * @param {ChangeReport} fresh
 */
export function requireSamePlan(shown, fresh, advice = 'plan again') {
  if (shown && essence(shown) === essence(fresh)) return;
  throw new ApiError(409, { error: { code: 'CONFLICT', message: 'the objects have changed since this plan', advice } });
}

/** @param {ChangeReport} [plan] */
export function whyNotApply(plan) {
  if (!plan || plan.applied) return 'Plan first.';
  if (obstacles(plan).length > 0) return 'Correct the problems, then plan again.';
  return realChanges(plan).length === 0 ? 'There is nothing to change.' : '';
}

/** @param {{draft: Draft, plan?: ChangeReport, onApplied: (result: ChangeReport) => void}} props `plan` is that of this draft */
export function Apply({ draft, plan, onApplied }) {
  const changes = realChanges(plan);
  const losses = changes.filter((change) => change.losesData);
  const call = callOf('apply', draft, losses.map(({ object }) => object));

  /** @param {unknown} _progress @param {AbortSignal} signal */
  async function apply(_progress, signal) {
    requireSamePlan(plan, await askPlan(draft, signal));
    return send('POST', '/apply', call.request);
  }

  return html`
    <${Action} small label="Apply" icon="check" kind="primary" title="Apply the plan?" ...${call} run=${apply}
      needs=${[needToApply()]} unavailable=${whyNotApply(plan)}
      typeName=${losses.map(({ kind, object }) => object.slice(kind.length + 1)).join(' ')}
      done=${(/** @type {ChangeReport} */ result) => `Applied: ${summaryOf(result)}`} onDone=${onApplied}>
      <p><b>${plan && summaryOf(plan)}.</b> Either all changes take effect, or none.</p>
      ${losses.map(({ object, loss }) => html`
        <${Notice} tone="bad" icon="triangle-alert" title="${object} loses data">${sentence(loss)}<//>`)}
      <${Notes} notes=${changes.flatMap(({ warnings = [] }) => warnings).map(sentence)} />
    <//>`;
}

/** @type {Record<string, string | undefined>} */
const LOSSES = {
  Stream: 'All its records are deleted.',
  Group: 'Its position, and its unfinished and delayed messages, are dropped.',
  Pipeline: 'Its open instances and its history are dropped.',
  Connector: 'Its position and its parked work are dropped.',
  Job: 'Its tasks are interrupted, and its results are deleted.',
  Plugin: 'All its versions are deleted.',
  Issuer: 'Its tokens and sessions stop working.',
};

/** @param {{object: string}} props `KIND/NAMESPACE/NAME` or `KIND/NAME` */
export function Delete({ object }) {
  const [kind, ...parts] = object.split('/');
  const name = parts.join('/');
  return html`
    <${Action} small label="Delete" icon="trash-2" kind="ghost" title="Delete ${object}?" typeName=${name}
      needs=${[needToChange(kind, name)]}
      request=${{ method: 'POST', path: '/delete', query: { object, allowDataLoss: true } }}
      command=${['delete', object, '--allow-data-loss']}
      done=${() => `Deleted ${object}`} onDone=${() => setParams({ object: null })}>
      <p>${LOSSES[kind]} An object that is in use cannot be deleted.</p>
    <//>`;
}
