import { Action } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Button, Search } from '../../kit/controls.js';
import { Await, Empty } from '../../kit/empty.js';
import { count, duration, sentence } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notes, useReport } from '../../kit/notes.js';
import { Drawer } from '../../kit/overlay.js';
import { Facts, Page, Toolbar } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { href, useParam } from '../../kit/router.js';
import { Notice, State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';

/**
 * @import { TransactionRow } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 */

/** @type {Record<string, {tone: string, meaning: string} | undefined>} */
const STATES = {
  'open': { tone: 'accent', meaning: 'Readers get its records only after a commit. It can still be aborted.' },
  'deciding': { tone: 'warning', meaning: 'Its commit is being replicated. It can no longer be aborted.' },
  'committing': { tone: 'warning', meaning: 'It is committed. Some participants have not confirmed that yet.' },
  'committed': { tone: 'good', meaning: 'All its records and acks have taken effect.' },
  'rolled back': { tone: 'neutral', meaning: 'None of its records and acks has taken effect.' },
  'forgotten': { tone: 'neutral', meaning: 'It ended so long ago that its outcome is no longer stored.' },
};

/** @param {TransactionRow} transaction */
const badge = ({ state }) => html`<${State} tone=${STATES[state]?.tone}>${sentence(state)}<//>`;

/** @type {import('../../kit/table.js').Column<TransactionRow>[]} */
const COLUMNS = [
  { title: 'Transaction', mono: true, width: 190, cell: (row) => row.id },
  { title: 'State', width: 130, cell: badge },
  { title: 'Age', numeric: true, width: 88, cell: (row) => duration(row.ageMs), sort: (row) => row.ageMs },
  { title: 'Waits for', cell: (row) => row.waitsFor },
  { title: 'Client', cell: (row) => html`<${Text} value=${row.client} />`, sort: (row) => row.client },
  { title: 'Records', numeric: true, optional: true, cell: (row) => count(row.records) },
  { title: 'Acks', numeric: true, optional: true, cell: (row) => count(row.acks) },
];

/** @param {{transaction: TransactionRow}} props */
function Abort({ transaction: { id, state } }) {
  return html`
    <${Action} label="Abort" icon="ban" title="Abort transaction ${id}?" typeName=${id}
      needs=${[need('cluster: operate')]} unavailable=${state === 'open' ? '' : 'It is no longer open.'}
      request=${{ method: 'POST', path: path`/transactions/${id}/abort` }} command=${['tx', 'abort', id]}
      done=${() => `Rolled back ${id}`}>
      <p>Its records are dropped, and its acknowledged messages come again. The client's commit fails.</p>
    <//>`;
}

/** @param {TransactionRow} transaction */
function details(transaction) {
  const { state, waitsFor, ageMs, client, records, acks, participants } = transaction;
  return html`
    <${Notice} tone=${STATES[state]?.tone} title=${waitsFor ? `Waits for ${waitsFor}` : sentence(state)}>
      ${STATES[state]?.meaning}
    <//>
    ${waitsFor && html`
      <${Facts} items=${[
        ['State', badge(transaction)],
        ['Age', duration(ageMs)],
        ['Client', client ? html`<${Text} value=${client} />` : 'unknown since a change of the leader'],
        client && ['Records', count(records)],
        client && ['Acks', count(acks)],
        ['Participants', participants.map((name) => html`<div class="mono">${name}</div>`)],
      ]} />`}`;
}

/** @param {{id: string, onClose: () => void}} props */
function TransactionDrawer({ id, onClose }) {
  /** @type {Loaded<TransactionRow>} */
  const loaded = usePoll(path`/transactions/${id}`);
  return html`
    <${Drawer} title=${html`Transaction <${Text} value=${id} />`} onClose=${onClose}
      actions=${loaded.data?.waitsFor && html`<${Abort} transaction=${loaded.data} />`}>
      <${Await} of=${loaded}>${details}<//>
    <//>`;
}

function Transactions() {
  const [id, setId] = useParam('id');
  const [filter, setFilter] = useParam('q');
  const { data, error } = useReport('/transactions');
  const wanted = filter.trim();
  const rows = data?.json.filter((/** @type {TransactionRow} */ row) =>
    [row.id, row.client, ...row.participants].some((text) => text.includes(wanted)));
  const none = data?.incomplete ? 'The nodes that answered have no transaction.' : 'No transaction is unfinished.';
  const empty = wanted
    ? html`<${Empty} icon="search" text="No listed transaction matches."
        action=${html`<${Button} onClick=${() => setId(wanted)}>Look it up as an id<//>`} />`
    : html`<${Empty} icon="arrow-left-right" text=${none} command="hadron tx list"
        action=${html`<${Button} href=${href('/streams')}>Browse the streams<//>`} />`;

  return html`
    <${Notes} notes=${data?.notes} />
    <${Toolbar}><${Search} placeholder="Id, client or stream" value=${filter} onChange=${setFilter} /><//>
    <${Table} label="Transactions" columns=${COLUMNS} rows=${rows} error=${error} empty=${empty} selected=${id}
      rowKey=${(/** @type {TransactionRow} */ row) => row.id}
      onOpen=${(/** @type {TransactionRow} */ row) => setId(row.id)} />
    ${id && html`<${TransactionDrawer} id=${id} onClose=${() => setId('')} />`}`;
}

export default function TransactionsPage() {
  const missing = missingRight([need('cluster: view')]);
  return html`
    <${Page} title="Transactions" subtitle="Unfinished transactions of all namespaces, oldest first">
      ${missing ? html`<${Empty} icon="lock" text=${missing} command="hadron whoami" />` : html`<${Transactions} />`}
    <//>`;
}
