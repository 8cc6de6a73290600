import { Button, Check, Search, Select } from '../../kit/controls.js';
import { Empty } from '../../kit/empty.js';
import { sentence } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notes, useReport } from '../../kit/notes.js';
import { Drawer } from '../../kit/overlay.js';
import { Facts, Toolbar } from '../../kit/page.js';
import { setParams, useParam } from '../../kit/router.js';
import { State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { Time } from '../../kit/time.js';

/**
 * @import { AuditRow } from 'hadron-api'
 * @typedef {AuditRow & {id: string}} Entry
 */

const LIMIT = 1000;

/** An answer reads up to 10,000 records, and is itself audited. */
const EVERY_MS = 10_000;

const RANGES = [
  { value: '', label: 'The newest' },
  { value: '1h', label: 'The last hour' },
  { value: '24h', label: 'The last day' },
  { value: '30d', label: 'The last 30 days' },
];

/** @param {Entry} entry */
function badge({ action, result = '' }) {
  const fine = ['OK', 'UNCHANGED'].includes(result);
  return html`
    <${State} tone=${fine ? 'neutral' : 'warning'} icon=${fine ? 'check' : undefined}>${sentence(action)}<//>`;
}

/** @type {import('../../kit/table.js').Column<Entry>[]} */
const COLUMNS = [
  { title: 'Time', width: 184, cell: (row) => html`<${Time} value=${row.time} />` },
  { title: 'Caller', width: 160, cell: (row) => html`<${Text} value=${row.by} />` },
  { title: 'Type', width: 130, cell: badge },
  { title: 'Request', mono: true, cell: (row) => html`<${Text} value=${row.text} />` },
  { title: 'Detail', optional: true, cell: (row) => html`<${Text} value=${row.reason} />` },
];

/**
 * Gives each entry an id that outlasts the arrival of newer ones.
 * @param {AuditRow[]} entries oldest first
 */
function newestFirst(entries) {
  let sameTime = 0;
  return entries.map((entry, index) => {
    sameTime = entries[index - 1]?.time === entry.time ? sameTime + 1 : 0;
    return { ...entry, id: `${Date.parse(entry.time)}-${sameTime}` };
  }).reverse();
}

/** @param {{entry: Entry, onClose: () => void}} props */
function EntryDrawer({ entry, onClose }) {
  const { by: caller, text: request, objects, result, reason: detail, address, client, node, order, person } = entry;
  const facts = {
    caller, person, order, request, objects: objects?.join('\n'), result, detail, address, client, node,
  };
  return html`
    <${Drawer} title=${sentence(entry.action)} subtitle=${html`<${Time} millis value=${entry.time} />`}
      onClose=${onClose}>
      <${Facts} items=${Object.entries(facts).map(([name, value]) =>
        value && [sentence(name), html`<${Text} mono multiline value=${value} max=${Infinity} />`])} />
    <//>`;
}

export function Audit() {
  const [filter, setFilter] = useParam('q');
  const [from, setFrom] = useParam('from');
  const [all] = useParam('all');
  const [id, setId] = useParam('entry');
  const { data, error } = useReport('/cluster/audit', { from, all, limit: LIMIT }, { everyMs: EVERY_MS });
  const rows = data && newestFirst(data.json).filter(({ by, action, text, reason, objects, order, person }) =>
    [by, action, text, reason, objects, order, person].join(' ').toLowerCase().includes(filter.trim().toLowerCase()));
  const entry = rows?.find((row) => row.id === id);
  const showAll = () => setParams({ q: null, from: null, all: true });
  const empty = html`
    <${Empty} icon="shield" text="No entries to show." command="hadron cluster audit --all"
      action=${html`<${Button} onClick=${showAll}>Show all entries<//>`} />`;

  return html`
    <${Toolbar}>
      <${Search} placeholder="Filter the listed entries" value=${filter} onChange=${setFilter} />
      <${Select} label="Time range" value=${from} options=${RANGES} onChange=${setFrom} />
      <${Check} checked=${all === 'true'} onChange=${(/** @type {boolean} */ on) => setParams({ all: on })}>
        Also logins and readers
      <//>
    <//>
    <${Notes} notes=${data?.notes} />
    <${Table} label="Audit" columns=${COLUMNS} rows=${rows} error=${error} empty=${empty} selected=${id}
      rowKey=${(/** @type {Entry} */ row) => row.id} onOpen=${(/** @type {Entry} */ row) => setId(row.id)} />
    ${entry && html`<${EntryDrawer} entry=${entry} onClose=${() => setId('')} />`}`;
}
