import { useState } from 'preact/hooks';
import { ActionDialog } from '../../kit/action-dialog.js';
import { send } from '../../kit/api.js';
import { Button, Check, Field, onValue } from '../../kit/controls.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Facts } from '../../kit/page.js';
import { either, need } from '../../kit/rights.js';
import { objectHref } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { InlineValue } from '../../kit/value-view.js';
import { keepsOwn, lettersRoute, ownerWord } from './owner.js';
import { ReasonText } from './reasons.js';

/**
 * @import { DeadLetterRow, RedriveResult } from 'hadron-api'
 * @import { Owner } from './owner.js'
 * @typedef {{letter?: string[], reason?: string[]}} Choice without letters and a reason, all are sent
 * @typedef {Pick<RedriveResult, 'redriven' | 'kept' | 'sentLetters' | 'keptLetters'>} Result
 */

const MOST_NAMED = 20;
const LONGEST_NAME = 100;

/** @param {Owner} owner @param {string} target */
export function redriveNeeds(owner, target) {
  if (keepsOwn(owner)) {
    const group = `${owner.namespace}/${owner.name}`;
    return [either(need('groups', group), need('manage', group)), need('publish', target), need('consume', target)];
  }
  // The group that remembers the redrives. Only the node knows how it shortens a long name.
  const memory = `${owner.pipeline ? 'redrive-pipeline' : 'redrive'}.${owner.name}`;
  return [
    need('consume', owner.stream),
    need('groups', memory.length > LONGEST_NAME ? '' : `${owner.namespace}/${memory}`),
    either(need('publish', target), owner.pipeline ? need('manage', `${owner.namespace}/${owner.name}`) : []),
    need('consume', target),
  ];
}

/**
 * @param {{owner: Owner, source: string, choice: Choice, waiting?: number, onPart: (part: Result) => void,
 *   rows?: DeadLetterRow[], onClose: () => void}} props
 */
export function RedriveDialog({ owner, source, choice, rows = [], waiting, onPart, onClose }) {
  const { letter = [], reason = [] } = choice;
  const [other, setOther] = useState('');
  const [everyone, setEveryone] = useState(false);
  const to = other && (other.includes('/') ? other : `${owner.namespace}/${other}`);
  const route = `${lettersRoute(owner)}/redrive`;
  const reopens = owner.pipeline && !to;
  const allGroups = everyone && !to && !reopens;
  const query = { pipeline: owner.pipeline, letter, reason, to, allGroups };

  /** @param {(text: string) => void} progress @param {AbortSignal} signal */
  async function run(progress, signal) {
    /** @type {Result} */
    const total = { redriven: 0, kept: 0, sentLetters: [], keptLetters: [] };
    // A request is never aborted: its answer names the letters that it has sent.
    for (let cursor = ''; ; signal.throwIfAborted()) {
      /** @type {RedriveResult} */
      const part = await send('POST', route, { query: { ...query, cursor } });
      total.redriven += part.redriven;
      total.kept += part.kept;
      total.sentLetters.push(...part.sentLetters);
      total.keptLetters.push(...part.keptLetters);
      onPart(part);
      if (!part.more) return total;
      cursor = part.cursor ?? '';
      progress(`${summary(total)} so far`);
    }
  }

  const chosen = letter.length ? plural(letter.length, 'letter') : 'all unsent letters';
  const destination = reopens
    ? { kind: 'Pipeline', target: `${owner.namespace}/${owner.name}` }
    : { kind: 'Stream', target: to || source };
  const effect = reopens
    ? 'Without one, the instances go on with their idempotency keys. Below feature level 13, new instances start.'
    : to || allGroups
      ? `All groups, pipelines and readers of ${to || source || 'the stream'} get the messages.`
      : `Only the group ${owner.name} gets the messages. From feature level 20 on, readers skip them.`;
  const keyed = rows.filter((row) => row.key && letter.includes(row.letter));
  return html`
    <${ActionDialog} label="Redrive" title="Redrive ${chosen}${reason.length ? ' with this reason' : ''}?"
      needs=${redriveNeeds(owner, to || source)} request=${{ method: 'POST', path: route, query }} run=${run}
      command=${['dlq', 'redrive', ownerWord(owner), ...letter.map((place) => `--letter=${place}`),
        ...reason.map((text) => `--reason=${text}`), to && `--to=${to}`, allGroups && '--all-groups']}
      done=${summary} onClose=${onClose}
      result=${(/** @type {Result} */ total) => html`<${Outcome} ...${total} ...${destination} />`}>
      <${Facts} items=${[
        keyed.length > 0 && [keyed.length > 1 ? 'Keys' : 'Key', html`<${Keys} letters=${keyed} />`],
        letter.length
          ? ['Partition/offset', html`<span class="mono">${named(letter, letter.length)}</span>`]
          : ['Letters', `${count(waiting)} now, listed here or not`],
        reason.length > 0 && ['Reason', html`<${ReasonText} reason=${reason[0]} />`],
      ]} />
      <${Field} label="Send to another stream (optional)" hint=${effect}>
        <input placeholder=${source} value=${other} onInput=${onValue((text) => setOther(text.trim()))} />
      <//>
      ${!to && !reopens && html`
        <${Check} checked=${everyone} onChange=${setEveryone}>Other groups and pipelines get them again too<//>`}
    <//>`;
}

/** @param {{letters: DeadLetterRow[]}} props */
function Keys({ letters }) {
  const keys = letters.slice(0, MOST_NAMED).map(({ key, keyEncoding }, index) => html`
    ${index > 0 && ', '}<${InlineValue} value=${key} encoding=${keyEncoding} max=${60} />`);
  return html`${keys}${letters.length > MOST_NAMED && ', …'}`;
}

/** @param {Result} result */
function summary({ redriven, kept }) {
  return `Sent ${plural(redriven, 'letter')}${kept ? `, kept ${count(kept)}` : ''}`;
}

/** @param {string[]} letters @param {number} total */
function named(letters, total) {
  const rest = total > MOST_NAMED ? ` and ${count(total - MOST_NAMED)} more` : '';
  return letters.slice(0, MOST_NAMED).join(', ') + rest;
}

/** @param {Result & {kind: string, target: string}} props */
function Outcome({ redriven, kept, sentLetters, keptLetters, kind, target }) {
  const reasons = [...Map.groupBy(keptLetters, ({ reason }) => reason)].slice(0, MOST_NAMED);
  return html`
    ${redriven > 0 && html`
      <${Notice} tone="good" title="Sent ${plural(redriven, 'letter')} to ${target}"
        action=${html`<${Button} small href=${objectHref(kind, target)}>Open the ${kind.toLowerCase()}<//>`}>
        <p>From partition/offset <span class="mono">${named(sentLetters, redriven)}</span></p>
        <p>A message that fails again comes back as a new letter.</p>
      <//>`}
    ${kept > 0 && html`
      <${Notice} tone="warning" title="Kept ${plural(kept, 'letter')} for a later redrive">
        ${reasons.map(([reason, all]) => html`
          <p>
            <span class="mono">${named(all.map(({ letter }) => letter), all.length)}: </span>
            <${Text} value=${reason} />
          </p>`)}
      <//>`}
    ${!redriven && !kept && html`
      <${Notice} title="Nothing was sent">The letters were sent before, or no longer exist.<//>`}`;
}
