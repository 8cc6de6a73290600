import { useRef, useState } from 'preact/hooks';
import { Action, GuardedButton } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Button, Segments } from '../../kit/controls.js';
import { Await, Empty } from '../../kit/empty.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { fullName } from '../../kit/lists.js';
import { Page, Toolbar } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { href, objectHref, useParam } from '../../kit/router.js';
import { commandLine } from '../../kit/shell.js';
import { Notice } from '../../kit/state.js';
import { Text, visible } from '../../kit/text.js';
import { LetterDrawer, LetterTable, useSelection } from './letter-table.js';
import { keepsOwn, lettersRoute, ownerKind, ownerOf, ownerWord } from './owner.js';
import { useLetters, useReasons } from './reading.js';
import { chooseReason, Reasons, useChosenReason } from './reasons.js';
import { RedriveDialog, redriveNeeds } from './redrive.js';

/**
 * @import { DeadLetterQueue, GroupSpec, PipelineSpec, PurgeResult } from 'hadron-api'
 * @import { Owner } from './owner.js'
 * @import { Choice, Result } from './redrive.js'
 */

const PAGE = 100;
const STATES = [
  { value: '', label: 'All' },
  { value: 'waiting', label: 'Not sent' },
  { value: 'sent', label: 'Sent' },
];

/** @param {{namespace: string, name: string}} props */
export default function LettersPage({ namespace, name }) {
  const [pipeline] = useParam('pipeline');
  /** @type {import('../../kit/poll.js').Loaded<DeadLetterQueue[]>} */
  const owners = usePoll('/dlq', { namespace });
  /** @type {Owner[]} */
  const all = owners.data?.map(ownerOf) ?? [];
  const owner = all.find((one) => one.name === name && (one.pipeline || !pipeline));
  const forbidden = missingRight(owner && !keepsOwn(owner) ? [need('consume', owner.stream)] : []);
  const title = html`Dead letters of <${Text} value=${name} />`;
  if (owner && !forbidden) {
    return html`<${Letters} key=${ownerWord(owner) + owner.stream} owner=${owner} title=${title} />`;
  }
  return html`
    <${Page} title=${title}>
      <${Await} of=${owners}>${() => owner
        ? html`<${Notice} icon="lock" title="${plural(owner.toRedrive, 'letter')} to redrive">${forbidden}<//>`
        : html`
          <${Empty} text="No group or pipeline of this name has a dead-letter stream that you can see."
            action=${html`<${Button} href=${href('/dlq')}>Show all dead letters<//>`}
            command="hadron dlq list" />`}<//>
    <//>`;
}

/** @param {{owner: Owner, title: import('../../kit/html.js').Children}} props */
function Letters({ owner, title }) {
  const reason = useChosenReason();
  const [state, setState] = useParam('state');
  const [open] = useParam('letter');
  const [wanted, setWanted] = useState(PAGE);
  const [choice, setChoice] = useState(/** @type {Choice | null} */ (null));
  const [changes, setChanges] = useState(0);
  const kept = useRef(/** @type {Map<string, string>} */ (new Map())).current;
  const reasons = useReasons(owner, changes);
  const letters = useLetters(owner, changes, { reason, state }, wanted);
  const source = useSource(owner);

  const rows = letters.data?.rows.map((row) => ({ ...row, keptBecause: kept.get(row.letter) }));
  const [selection, select] = useSelection(rows);
  const waiting = reasons.data
    ?.filter((one) => !reason.length || one.reason === reason[0])
    .reduce((sum, one) => sum + one.waiting, 0);
  const changed = () => setChanges((before) => before + 1);
  const onPart = (/** @type {Result} */ part) => {
    part.sentLetters.forEach((letter) => kept.delete(letter));
    part.keptLetters.forEach((one) => kept.set(one.letter, one.reason));
    select(selection.filter((letter) => !part.sentLetters.includes(letter)));
    changed();
  };
  /** @param {string} label @param {Choice} chosen @param {object} [look] */
  const redrive = (label, chosen, look) => html`
    <${GuardedButton} icon="rotate-ccw" needs=${redriveNeeds(owner, '')} ...${look}
      onClick=${() => setChoice(chosen)}>${label}<//>`;

  const subtitle = html`
    ${ownerKind(owner)} <a href=${objectHref(ownerKind(owner), fullName(owner))}>${owner.name}</a>
    ${!keepsOwn(owner) && html`
      ${' · stored in '}<a href=${objectHref('Stream', owner.stream)}>${owner.stream.split('/')[1]}</a>`}
    ${' · a redrive publishes them again'}`;
  const allLabel = `Redrive all${waiting ? ` ${count(waiting)}` : ''}${reason.length ? ' with this reason' : ''}`;
  const actions = html`
    <${Purge} owner=${owner} onDone=${changed} />
    ${redrive(allLabel, { reason }, { kind: 'primary', unavailable: waiting === 0 ? 'No letter waits.' : '' })}`;
  return html`
    <${Page} title=${title} subtitle=${subtitle} actions=${actions}>
      ${reasons.loading && html`<p class="label">Sorting ${plural(owner.records, 'letter')} by reason…</p>`}
      <${Await} of=${reasons}>${() => html`<${Reasons} reasons=${reasons.data} />`}<//>
      <${Toolbar}>
        <${Segments} label="State" value=${state} options=${STATES} onChange=${setState} />
        ${reason.length > 0 && html`
          <${Button} icon="x" title=${visible(reason[0])} onClick=${() => chooseReason(null)}>
            Show all reasons
          <//>`}
        <span class="label grow">
          ${rows?.length ? `${plural(rows.length, 'letter')} listed, oldest first` : ''}
        </span>
        ${selection.length > 0 && redrive(`Redrive ${count(selection.length)} selected`, { letter: selection })}
      <//>
      <${LetterTable} rows=${rows} error=${letters.error} selected=${open}
        action=${(/** @type {string} */ letter) => redrive('Redrive', { letter: [letter] }, { small: true })}
        empty=${html`<${NoLetters} owner=${owner} filtered=${Boolean(state || reason.length)} />`} />
      ${letters.data?.more && html`
        <div class="messages-more">
          <${Button} onClick=${() => setWanted(wanted + PAGE)}>Show more letters<//>
        </div>`}
      ${open && html`
        <${LetterDrawer} stream=${owner.stream} place=${open} row=${rows?.find(({ letter }) => letter === open)}
          action=${redrive('Redrive', { letter: [open] })} />`}
      ${choice && html`
        <${RedriveDialog} ...${{ owner, source, choice, rows, waiting, onPart }}
          onClose=${() => setChoice(null)} />`}
    <//>`;
}

/**
 * Returns the stream that the owner consumes; '' until it is known.
 * @param {Owner} owner
 */
function useSource(owner) {
  const route = path`/objects/${ownerKind(owner)}/${owner.namespace}/${owner.name}`;
  /** @type {import('../../kit/poll.js').Loaded<{spec: Partial<GroupSpec & PipelineSpec>}>} */
  const { data } = usePoll(route, {}, { everyMs: 0 });
  return data ? `${owner.namespace}/${data.spec.stream ?? data.spec.input}` : '';
}

/** @param {{owner: Owner, filtered: boolean}} props */
function NoLetters({ owner, filtered }) {
  const link = filtered
    ? html`<${Button} href=${href(lettersRoute(owner), { pipeline: owner.pipeline })}>Clear filters<//>`
    : html`<${Button} href=${objectHref(ownerKind(owner), fullName(owner))}>Open ${owner.name}<//>`;
  return html`
    <${Empty} text=${filtered ? 'No letter matches.' : 'No dead letters.'} action=${link}
      command=${commandLine(['dlq', 'show', ownerWord(owner)])} />`;
}

/** @param {{owner: Owner, onDone: () => void}} props */
function Purge({ owner, onDone }) {
  return html`
    <${Action} label="Purge" icon="trash-2" title="Purge the letters of ${owner.name}?" typeName=${fullName(owner)}
      needs=${[need('manage', keepsOwn(owner) ? fullName(owner) : owner.stream)]}
      unavailable=${owner.records ? '' : 'There are no letters.'}
      request=${{ method: 'POST', path: `${lettersRoute(owner)}/purge`, query: { pipeline: owner.pipeline } }}
      command=${['dlq', 'purge', ownerWord(owner), '--yes']} onDone=${onDone}
      done=${(/** @type {PurgeResult} */ { purged }) => `Purged ${plural(purged, 'letter')}`}>
      <p>
        This deletes all its letters (${count(owner.records)} now), whatever is filtered or selected.
        ${owner.toRedrive > 0 && `That includes ${plural(owner.toRedrive, 'letter')} that nobody has redriven.`}
      </p>
    <//>`;
}
