import { useState } from 'preact/hooks';
import { Button } from '../../kit/controls.js';
import { count, sentence } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notes } from '../../kit/notes.js';
import { objectHref } from '../../kit/router.js';
import { Notice, State } from '../../kit/state.js';
import { Text } from '../../kit/text.js';

/** @import { ChangeReport, ChangeRow } from 'hadron-api' */

const FIRST_CHANGES = 100;

/** @type {Record<string, {tone: string, icon: string}>} */
const ACTIONS = {
  create: { tone: 'good', icon: 'plus' },
  change: { tone: 'warning', icon: 'pencil' },
  replace: { tone: 'bad', icon: 'repeat' },
  delete: { tone: 'bad', icon: 'trash-2' },
};

/**
 * Returns the problems that need an edit. A loss of data needs the object's name typed instead.
 * @param {ChangeReport} [plan]
 */
export const obstacles = (plan) => plan?.problems.filter(({ code }) => code !== 'DATA_LOSS_NOT_ALLOWED') ?? [];

/** @param {ChangeReport} [plan] */
export const realChanges = (plan) => plan?.changes.filter(({ action }) => action !== 'none') ?? [];

/** @param {ChangeReport} plan */
export function summaryOf({ applied, summary }) {
  const parts = Object.entries(summary)
    .filter(([action, objects]) => action in ACTIONS && objects > 0)
    .map(([action, objects]) => `${count(objects)} ${applied ? `${action}d` : `to ${action}`}`);
  return [...parts, ...summary.none > 0 ? [`${count(summary.none)} unchanged`] : []].join(', ');
}

/** @param {{change: ChangeRow, applied: boolean}} props */
function Difference({ change: { action, object, kind, losesData, loss, fields, warnings }, applied }) {
  const link = objectHref(kind, object.slice(kind.length + 1));
  return html`
    <li class="stack tight">
      <div class="row">
        <${State} ...${ACTIONS[action]}>${sentence(applied ? `${action}d` : action)}<//>
        <span class="mono truncate">${applied ? html`<a href=${link}>${object}</a>` : object}</span>
      </div>
      ${fields.length > 0 && html`
        <div class="plan-fields mono">
          ${fields.map(({ field, from, to }) => html`
            ${from && html`<del class="bad"><${Text} value="${field}: ${from}" max=${Infinity} /></del>`}
            ${to && html`<ins class="good"><${Text} value="${field}: ${to}" max=${Infinity} /></ins>`}`)}
        </div>`}
      ${losesData && html`<${Notice} tone="bad" icon="triangle-alert" title="Loses data">${sentence(loss)}<//>`}
      <${Notes} notes=${warnings?.map(sentence)} />
    </li>`;
}

/** @param {{plan: ChangeReport, onLine: (line: number) => void}} props */
export function PlanView({ plan, onLine }) {
  const [shown, setShown] = useState(FIRST_CHANGES);
  const problems = obstacles(plan);
  const changes = realChanges(plan).sort((a, b) => Number(b.losesData) - Number(a.losesData));
  const standing = plan.changes.filter(({ action }) => action === 'none')
    .flatMap(({ object, warnings = [] }) => warnings.map((warning) => `${object}: ${warning}`));
  if (problems.length + changes.length === 0) {
    return html`
      <${Notice} tone="good">Nothing to change: the cluster matches these documents.<//>
      <${Notes} notes=${standing} />`;
  }
  return html`
    ${problems.map(({ line, message, advice }) => html`
      <${Notice} tone="bad" title=${html`<${Text} multiline value=${sentence(message)} />`}
        action=${line > 0 && html`<${Button} small onClick=${() => onLine(line)}>Line ${line}<//>`}>
        <${Text} multiline value=${sentence(advice)} />
      <//>`)}
    <${Notes} notes=${standing} />
    ${changes.length > 0 && html`
      <ul class="plan stack" aria-label="Changes">
        ${changes.slice(0, shown).map((change) => html`
          <${Difference} key=${change.object} change=${change} applied=${plan.applied} />`)}
      </ul>`}
    ${changes.length > shown && html`
      <${Button} onClick=${() => setShown(Infinity)}>Show all ${count(changes.length)} changes<//>`}`;
}
