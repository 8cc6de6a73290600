import { useState } from 'preact/hooks';
import { GuardedButton } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Check, Search } from '../../kit/controls.js';
import { Await, Empty } from '../../kit/empty.js';
import { count } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { countColumn, NoSuchName, useList } from '../../kit/lists.js';
import { ObjectDocument } from '../../kit/object-document.js';
import { Figure, Figures, Page, Tabs, Toolbar } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { need } from '../../kit/rights.js';
import { go, objectHref, useParam } from '../../kit/router.js';
import { commandLine } from '../../kit/shell.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { GroupTable, streamOf } from '../groups/summary.js';
import { MirrorDialog } from './mirror-dialog.js';
import {
  LAG_COLUMNS, lagTime, linkStatusOf, MirrorState, STATE_COLUMN, stateOf, statusOf, worstFirst,
} from './mirrors.js';
import { Problems } from './problems.js';
import { PromoteDialog } from './promote-dialog.js';

/**
 * @import { GroupRow, MirrorPartition } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 * @import { Column } from '../../kit/table.js'
 * @import { Link, Status } from './mirrors.js'
 * @typedef {Omit<MirrorPartition, keyof Status> & Status & {partitions: number}} Mirror
 * @typedef {{chosen: string[], onChoose: (streams: string[]) => void}} Choice
 */

const hrefOf = (/** @type {MirrorPartition | Mirror} */ row) => objectHref('Stream', row.stream);

/** @type {Column<MirrorPartition | Mirror>} */
const NAME_COLUMN = {
  title: 'Mirror',
  sort: (row) => row.stream,
  cell: (row) => html`<a class="list-name" href=${hrefOf(row)} tabindex="-1">${row.stream}</a>`,
};

/** @type {Column<MirrorPartition>[]} */
const PARTITION_COLUMNS = [
  NAME_COLUMN,
  { title: 'Partition', width: 84, sort: (row) => row.partition, cell: (row) => row.partition },
  STATE_COLUMN,
  { title: 'Problem', optional: true, cell: ({ problem, unprovenAt }) => html`
    <${Text} value=${problem ?? (unprovenAt && `unproven at offset ${unprovenAt}`)} />` },
  { ...countColumn('Next offset', (row) => row.end), optional: true },
  ...LAG_COLUMNS,
];

/** @param {{link: string}} props */
export default function LinkPage({ link }) {
  /** @type {Loaded<Link>} */
  const described = usePoll(path`/objects/Link/${link}`);
  /** @type {Loaded<MirrorPartition[]>} */
  const status = useList(path`/links/${link}/status`, {});
  const [mirroring, setMirroring] = useState(false);
  const [promoting, setPromoting] = useState(/** @type {string[] | null} */ (null));
  const [ticked, setTicked] = useState(/** @type {string[]} */ ([]));
  const mirrors = status.data && mirrorsOf(status.data);
  const names = mirrors?.map((mirror) => mirror.stream).sort() ?? [];
  const chosen = ticked.filter((name) => names.includes(name));
  const whole = linkStatusOf(status.data ?? []);
  const kafka = /^kafka(\+tls)?:\/\//.test(described.data?.spec.url ?? '');
  const needs = [need('cluster: admin')];
  const header = described.data && {
    state: status.data && html`<${MirrorState} ...${whole} />`,
    subtitle: html`<${Text} multiline value=${summary(described.data)} />`,
    actions: html`
      <${GuardedButton} icon="arrow-up" needs=${needs} onClick=${() => setPromoting(chosen)}
        unavailable=${mirrors?.length === 0 && 'The link has no mirrors.'}>Promote ${chosen.length || 'all'}<//>
      <${GuardedButton} kind="primary" icon="plus" needs=${needs} onClick=${() => setMirroring(true)}>
        Mirror streams
      <//>`,
  };
  return html`
    <${Page} title=${link} ...${header}>
      <${Await} of=${described}>${() => html`
        <${Problems} link=${link} rows=${status.data ?? []} />
        <${Figures}>
          <${Figure} label="Lag" value=${count(whole.lagRecords)} hint="records that only the source has" />
          <${Figure} label="Lag in time" value=${lagTime(whole)} hint="since the copy was complete" />
          <${Figure} label="Lost offsets" value=${count(whole.lostOffsets)} hint="deleted before they were copied"
            tone=${whole.lostOffsets ? 'warning' : undefined} />
        <//>
        <${LinkTabs} link=${link} kafka=${kafka} status=${status} mirrors=${mirrors}
          chosen=${chosen} onChoose=${setTicked} />`}<//>
      ${mirroring && html`<${MirrorDialog} link=${link} kafka=${kafka} onClose=${() => setMirroring(false)} />`}
      ${promoting && html`
        <${PromoteDialog} link=${link} streams=${promoting} mirrors=${names} onClose=${() => setPromoting(null)} />`}
    <//>`;
}

/** @param {Link} link */
function summary({ spec: { url, credentials, rate, kafka } }) {
  return [`Copies from ${url}`, credentials && `credentials ${credentials}`, kafka?.mechanism,
    rate && `up to ${rate}/s a node`].filter(Boolean).join(' · ');
}

/** @param {MirrorPartition[]} rows @returns {Mirror[]} */
function mirrorsOf(rows) {
  return [...Map.groupBy(rows, (row) => row.stream).values()]
    .map((own) => ({ ...own[0], ...statusOf(own), partitions: own.length }));
}

/** @param {Choice} choice @returns {Column<Mirror>[]} */
function mirrorColumns({ chosen, onChoose }) {
  const tick = (/** @type {Mirror} */ { stream }) => html`
    <${Check} label="Select ${stream}" checked=${chosen.includes(stream)} onChange=${(/** @type {boolean} */ on) =>
      onChoose(on ? [...chosen, stream] : chosen.filter((other) => other !== stream))} />`;
  return [
    { title: html`<span class="sr-only">Selected</span>`, width: 36, cell: tick },
    NAME_COLUMN,
    STATE_COLUMN,
    { title: 'At the source', optional: true, cell: (row) => html`<${Text} value=${row.source} />` },
    { ...countColumn('Partitions', (row) => row.partitions), optional: true },
    ...LAG_COLUMNS,
  ];
}

/** @param {{link: string, kafka: boolean, status: Loaded<MirrorPartition[]>, mirrors?: Mirror[]} & Choice} props */
function LinkTabs({ link, kafka, status, mirrors, ...choice }) {
  const [tab, setTab] = useParam('tab', 'mirrors');
  const shared = { link, error: status.error };
  const partitions = status.data?.map((row) => ({ ...row, state: stateOf(row) }));
  const tabs = [
    { id: 'mirrors', label: 'Mirrors', count: mirrors?.length,
      body: html`<${Copies} label="Mirrors" columns=${mirrorColumns(choice)} rows=${mirrors} ...${shared} />` },
    { id: 'partitions', label: 'Partitions', count: partitions?.length,
      body: html`<${Copies} label="Partitions" columns=${PARTITION_COLUMNS} rows=${partitions} ...${shared} />` },
    { id: 'groups', label: 'Following groups', body: html`<${Followers} status=${status} />` },
    { id: 'document', label: 'Document', body: html`
      <${ObjectDocument} kind="Link" name=${link} onDeleted=${() => go('/links')}
        loss="The source is not changed. A link with mirrors cannot be deleted: promote or delete them first." />` },
  ].filter(({ id }) => !kafka || id !== 'groups');
  return html`
    <${Tabs} tabs=${tabs} value=${tab} onChange=${setTab} />
    ${(tabs.find(({ id }) => id === tab) ?? tabs[0]).body}`;
}

/** @param {{link: string, rows?: MirrorPartition[]}} props further properties go to the table */
function Copies({ link, rows, ...rest }) {
  const [search, setSearch] = useParam('search');
  const found = rows?.filter((row) => row.stream.toLowerCase().includes(search.trim().toLowerCase()))
    .sort((first, second) => worstFirst(first.state, second.state));
  const none = html`
    <${Empty} icon="layers" text="No mirrors. Press Mirror streams, or run the command."
      command=${commandLine(['link', 'mirror', link, '*/*'])} />`;
  return html`
    <${Toolbar}><${Search} value=${search} onChange=${setSearch} placeholder="Search mirrors" /><//>
    <${Table} rows=${found} rowKey=${(/** @type {MirrorPartition} */ row) => `${row.stream}/${row.partition}`}
      href=${hrefOf}
      empty=${search ? html`<${NoSuchName} />` : none} ...${rest} />`;
}

/** @param {{status: Loaded<MirrorPartition[]>}} props */
function Followers({ status }) {
  /** @type {Loaded<GroupRow[]>} */
  const { data, error } = useList('/groups', {});
  const streams = new Set(status.data?.map((row) => row.stream));
  const rows = status.data && data?.filter((group) => group.mirror && streams.has(streamOf(group)));
  return html`
    <${GroupTable} rows=${rows} error=${error ?? status.error}
      empty=${html`<${Empty} icon="users" text="No group follows the source. Mirror streams with their groups." />`} />
    <p class="label">Kafka's groups are listed under Groups.</p>`;
}
