import { GuardedButton } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Await } from '../../kit/empty.js';
import { Findings } from '../../kit/findings.js';
import { bytes, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName } from '../../kit/lists.js';
import { ObjectDocument } from '../../kit/object-document.js';
import { Page, Tabs } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { go, objectHref, useParam } from '../../kit/router.js';
import { RangeSwitch, SeriesChart, useSeries } from '../../kit/series.js';
import { Notice, State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { GroupTable } from '../groups/summary.js';
import { MirrorLine } from '../links/mirrors.js';
import { MessageBrowser } from '../messages/browser.js';
import { MessageDrawer } from '../messages/drawer.js';
import { PublishDialog } from '../messages/publish.js';
import { badgesOf, sizeOf, whyReadOnly } from './facts.js';
import { TierTable } from './tier.js';

/**
 * @import { GroupRow, StreamStatusPartition, TierPartition } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 * @import { DescribedStream } from './facts.js'
 */

/** @param {StreamStatusPartition} row */
function stateOf(row) {
  if (!row.serving) {
    return 'Not serving';
  }
  return row.dormant ? 'Dormant' : 'Serving';
}

/** @type {import('../../kit/table.js').Column<StreamStatusPartition>[]} */
const PARTITION_COLUMNS = [
  { title: 'Partition', width: 100, sort: (row) => row.partition, cell: (row) => row.partition },
  {
    title: 'State',
    cell: (row) => html`
      <${State} tone=${row.serving ? 'good' : 'bad'}>${stateOf(row)}<//>`,
  },
  {
    title: 'Leader',
    sort: (row) => row.leader,
    cell: (row) => (row.leader ? html`<a href=${objectHref('Node', row.leader)}>Node ${row.leader}</a>` : 'None'),
  },
  { ...countColumn('Term', (row) => row.term), optional: true },
  countColumn('First offset', (row) => (row.serving ? row.lowMark : null)),
  countColumn('Next offset', (row) => (row.serving ? row.committedEnd : null)),
  { ...countColumn('Size', (row) => row.sizeBytes), cell: (row) => bytes(row.serving ? row.sizeBytes : null) },
];

/** @type {import('../../kit/table.js').Column<StreamStatusPartition>[]} */
const COMPACTED_COLUMNS = [
  ...PARTITION_COLUMNS,
  countColumn('Compacted to', (row) => row.compactedTo ?? null),
  { ...countColumn('Tombstones removed to', (row) => row.tombstonesRemovedTo ?? null), width: 200, optional: true },
];

/** @param {{namespace: string, name: string}} props */
export default function StreamPage({ namespace, name }) {
  const stream = fullName({ namespace, name });
  /** @type {Loaded<DescribedStream>} */
  const described = usePoll(path`/objects/Stream/${namespace}/${name}`);
  const { data } = described;
  const [publishing, setPublishing] = useParam('publish');
  const [place] = useParam('message');
  const outTable = data?.spec.type === 'OutTable';
  const compacted = data?.spec.retention?.compact;
  const badges = data && [...badgesOf(data), ...(compacted ? ['Compacted'] : [])];
  const mirror = data?.spec.mirror;
  const readOnly = data && whyReadOnly(data);
  const charts = !missingRight([need('cluster: view')]);
  const actions = html`
    ${charts && html`<${RangeSwitch} />`}
    <${GuardedButton} kind="primary" icon="send" needs=${[need('publish', stream)]} unavailable=${readOnly}
      onClick=${() => setPublishing('true')}>Publish<//>`;

  // The id is a key, since a stream that is deleted and created again has other messages.
  return html`
    <${Page} title=${html`<${Text} value=${name} />`} subtitle=${data && summary(data)} actions=${data && actions}
      state=${badges?.map((badge) => html`<span class="badge neutral">${badge}</span>`)}>
      <${Await} of=${described}>${(/** @type {DescribedStream} */ found) => html`
        ${mirror?.link && html`
          <${MirrorLine} stream=${stream} link=${mirror.link} source=${mirror.topic ?? mirror.stream} />`}
        <${Findings} object="Stream/${stream}" />
        ${charts && html`<${Traffic} stream=${stream} />`}
        <${StreamTabs} key=${found.id} described=${found} />
        ${place && html`
          <${MessageDrawer} key=${-found.id} stream=${stream} place=${place} outTable=${outTable}
            readOnly=${readOnly} />`}
        ${publishing && !readOnly && html`
          <${PublishDialog} stream=${stream} outTable=${outTable} compacted=${compacted}
            onClose=${() => setPublishing('')} />`}`}<//>
    <//>`;
}

/** @param {DescribedStream} stream */
function summary(stream) {
  const { partitions, replicas, offsets, timestamps, retention: { time, local } = {} } = stream.spec;
  const copies = [plural(partitions, 'partition'), plural(replicas, 'replica')];
  const kinds = [offsets === 'dense' && 'dense offsets', timestamps === 'broker' && 'broker timestamps'];
  const tiered = local && `tiered after ${[local.time, local.size].filter(Boolean).join(' or ')}`;
  return [...copies, sizeOf(stream), time && `keeps up to ${time}`, tiered, ...kinds].filter(Boolean).join(' · ');
}

/**
 * Each direction has its own scale: one search reads enough to flatten the writes.
 * @param {{stream: string}} props
 */
function Traffic({ stream }) {
  const chart = { of: useSeries(`Stream/${stream}`), height: 88 };
  return html`
    <div class="stream-traffic">
      <${SeriesChart} title="Records in" ...${chart} lines=${[{ name: 'recordsIn', label: 'Per second' }]} />
      <${SeriesChart} title="Records out" ...${chart} lines=${[{ name: 'recordsOut', label: 'Per second' }]} />
    </div>`;
}

/** @param {{described: DescribedStream}} props */
function StreamTabs({ described }) {
  const { namespace, name, spec, status } = described;
  const stream = fullName(described);
  /** @type {Loaded<GroupRow[]>} */
  const groups = usePoll('/groups', { stream });
  // Packs outlive retention.local, so a stream without it may have rows too.
  /** @type {Loaded<TierPartition[]>} */
  const tier = usePoll('/tier', { stream }, spec.retention?.local ? {} : { everyMs: 60_000 });
  const tierTab = { id: 'tier', label: 'Tier', body: html`<${TierTable} ...${tier} />` };
  const forbidden = missingRight([need('consume', stream)]);
  const [tab, setTab] = useParam('tab', 'messages');
  const tabs = [
    {
      id: 'messages',
      label: 'Messages',
      body: forbidden
        ? html`<${Notice} icon="lock" title="The messages are hidden">${forbidden}<//>`
        : html`<${MessageBrowser} stream=${stream} partitions=${spec.partitions} readOnly=${whyReadOnly(described)} />`,
    },
    {
      id: 'partitions',
      label: 'Partitions',
      count: spec.partitions,
      body: html`
        <${Table} label="Partitions" columns=${spec.retention?.compact ? COMPACTED_COLUMNS : PARTITION_COLUMNS}
          rows=${status.partitions ?? []}
          rowKey=${(/** @type {StreamStatusPartition} */ row) => row.partition}
          href=${(/** @type {StreamStatusPartition} */ row) => objectHref('Stream', stream, { partition: row.partition })} />`,
    },
    ...(spec.retention?.local || tier.data?.length ? [tierTab] : []),
    {
      id: 'groups',
      label: 'Groups',
      count: groups.data?.length,
      body: html`<${GroupTable} rows=${groups.data} error=${groups.error} stream=${stream} />`,
    },
    {
      id: 'document',
      label: 'Document',
      body: html`
        <${ObjectDocument} kind="Stream" namespace=${namespace} name=${name} onDeleted=${() => go('/streams')}
          loss="All its messages (${sizeOf(described)}) are deleted with it." />`,
    },
  ];
  return html`
    <${Tabs} tabs=${tabs} value=${tab} onChange=${setTab} />
    ${(tabs.find(({ id }) => id === tab) ?? tabs[0]).body}`;
}
