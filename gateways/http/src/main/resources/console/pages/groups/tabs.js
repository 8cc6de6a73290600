import { useState } from 'preact/hooks';
import { Action } from '../../kit/action.js';
import { Command } from '../../kit/copy.js';
import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName } from '../../kit/lists.js';
import { ObjectDocument } from '../../kit/object-document.js';
import { Tabs } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { need } from '../../kit/rights.js';
import { go, objectHref, setParams, useParam } from '../../kit/router.js';
import { commandLine } from '../../kit/shell.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { Ago, Time } from '../../kit/time.js';
import { InlineValue } from '../../kit/value-view.js';
import { MessageLink, placeOf } from '../messages/message.js';
import { groupRoute, joinCommand, lagTime, NodeText, partitionCount, streamOf, whyFollowing } from './summary.js';

/**
 * @import { DelayedRow, GroupDetails, GroupPartition, GroupPartitionBlockedKey, GroupPartitionMember } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 * @import { Column } from '../../kit/table.js'
 * @typedef {{group: GroupDetails}} Props
 * @typedef {{partition: number, offset: number}} Place
 */

const MOST_DELAYED = 200;

/** @param {Props} props */
export function GroupTabs({ group }) {
  const keys = blockedKeys(group).length;
  // The first tab is chosen once, so that an update never switches it.
  const [first] = useState(keys ? 'keys' : 'members');
  const [tab] = useParam('tab', first);
  const tabs = [
    { id: 'members', label: 'Members', count: group.members, body: Members },
    { id: 'keys', label: 'Blocked keys', count: keys, body: BlockedKeys },
    { id: 'delayed', label: 'Delayed', body: Delayed },
    { id: 'partitions', label: 'Partitions', count: partitionCount(group), body: Partitions },
    { id: 'document', label: 'Document', body: GroupDocument },
  ];
  return html`
    <${Tabs} tabs=${tabs} value=${tab} onChange=${(/** @type {string} */ id) => setParams({ tab: id })} />
    <${(tabs.find(({ id }) => id === tab) ?? tabs[0]).body} group=${group} />`;
}

/** @param {GroupDetails} group */
function blockedKeys({ partitions }) {
  return partitions.flatMap(({ partition, blockedKeys: keys }) => keys.map((key) => ({ ...key, partition })));
}

/** @param {GroupDetails} group */
function explanationIn(group) {
  return (/** @type {Place} */ place) =>
    objectHref('Stream', streamOf(group), { message: placeOf(place), why: true });
}

/** @param {Props} props */
function Members({ group }) {
  // A member has one channel for each partition.
  const identity = (/** @type {GroupPartitionMember} */ member) => `${member.name}@${member.address}`;
  const rows = [...Map.groupBy(group.partitions.flatMap((partition) => partition.members), identity).values()];
  /** @type {Column<GroupPartitionMember[]>[]} */
  const columns = [
    { title: 'Member', sort: ([{ name }]) => name, cell: ([{ name }]) => html`<${Text} value=${name} />` },
    { title: 'Address', cell: ([member]) => html`<${Text} mono value=${member.address} />` },
    countColumn('Partitions', (channels) => channels.length),
    countColumn('In flight', (channels) => channels.reduce((sum, { inFlight }) => sum + inFlight, 0)),
    countColumn('Room for', (channels) => channels.reduce((sum, { credit }) => sum + credit, 0)),
  ];
  const empty = group.mirror ? html`<${Empty} icon="users" text="No members. ${whyFollowing(group)}" />` : html`
    <${Empty} icon="users" text="No members. Start your consumers, or take and ack the messages with:"
      command=${joinCommand(streamOf(group), group.name)} />`;
  return html`
    <${Table} label="Members" columns=${columns} rows=${rows} empty=${empty}
      rowKey=${(/** @type {GroupPartitionMember[]} */ [member]) => identity(member)} />`;
}

/** @param {Props} props */
function BlockedKeys({ group }) {
  const rows = blockedKeys(group);
  /** @type {Column<GroupPartitionBlockedKey & Place>[]} */
  const columns = [
    { title: 'Key', width: 180, cell: ({ key }) => html`<${InlineValue} value=${key || null} />` },
    {
      title: 'Blocked by',
      width: 112,
      cell: (row) => html`<a class="mono" href=${explanationIn(group)(row)}>${placeOf(row)}</a>`,
    },
    { title: 'Its state', cell: ({ state }) => html`<${NodeText} text=${state} />` },
    countColumn('Behind it', (row) => row.behind),
    { title: 'Since', numeric: true, cell: ({ since }) => html`<${Ago} value=${since} />` },
  ];
  return html`
    <${Table} label="Blocked keys" columns=${columns} rows=${rows} rowKey=${placeOf} href=${explanationIn(group)}
      empty=${html`<${Empty} icon="key-round" text="No message waits for an earlier one of its key." />`} />
    ${rows.length > 0 && html`
      <p class="label">Each partition names the three keys that have waited longest.</p>`}`;
}

/** @param {Props} props */
function Delayed({ group }) {
  const name = fullName(group);
  /** @type {Loaded<DelayedRow[]>} */
  const { data, error } = usePoll(`${groupRoute(group)}/delayed`, { limit: MOST_DELAYED });
  const cancel = (/** @type {string} */ message) => html`
    <${Action} small label="Cancel" title="Cancel the delayed message ${message}?" confirm="Cancel the message"
      needs=${[need('manage', name)]} unavailable=${whyFollowing(group)}
      typeName=${name} done=${() => `Cancelled ${message}`}
      request=${{ method: 'POST', path: `${groupRoute(group)}/cancel`, query: { message } }}
      command=${['group', 'delayed', name, `--cancel=${message}`]}>
      <p>This group will not get the message. Other groups still do.</p>
    <//>`;
  /** @type {Column<DelayedRow>[]} */
  const columns = [
    { title: 'Message', width: 140, cell: (row) => html`<${MessageLink} stream=${streamOf(group)} ...${row} />` },
    { title: 'Due at', width: 200, cell: ({ due }) => html`<${Time} value=${due} />` },
    { title: 'Due', cell: ({ due }) => html`<${Ago} value=${due} />` },
    { title: html`<span class="sr-only">Action</span>`, numeric: true, cell: (row) => cancel(placeOf(row)) },
  ];
  const empty = group.mirror ? html`<${Empty} icon="clock" text="There is no delayed message." />` : html`
    <${Empty} icon="clock" text="There is no delayed message. This command publishes one:"
      command=${commandLine(['pub', streamOf(group), '--after=10m', 'hello'])} />`;
  return html`
    <${Table} label="Delayed messages" columns=${columns} rows=${data} error=${error} rowKey=${placeOf}
      href=${explanationIn(group)} empty=${empty} />
    ${data && data.length >= MOST_DELAYED && html`
      <p class="label">The list ends at ${MOST_DELAYED} messages. The command lists more:</p>
      <${Command} text=${commandLine(['group', 'delayed', name, '--limit=10000'])} />`}`;
}

/** @param {Props} props */
function Partitions({ group }) {
  /** @type {Column<GroupPartition>[]} */
  const columns = [
    { title: 'Partition', width: 100, sort: (row) => row.partition, cell: (row) => row.partition },
    {
      title: 'Waits for',
      cell: ({ partition, oldestOutstanding: offset, transactions }) => html`
        ${offset >= 0 && html`<${MessageLink} why stream=${streamOf(group)} ...${{ partition, offset }} />`}
        ${transactions.map((id) => html` <a href=${objectHref('Transaction', id)}>transaction ${id}</a>`)}`,
    },
    countColumn('Head', (row) => row.head),
    countColumn('In flight', (row) => row.inFlight),
    { ...countColumn('Waiting', (row) => row.waiting), optional: true },
    { ...countColumn('Redelivered', (row) => row.redelivered), optional: true },
    ...(group.partitions.some((row) => row.postponed) ? [countColumn('Postponed', (row) => row.postponed)] : []),
    ...(group.partitions.some((row) => row.unmatched) ? [countColumn('Unmatched', (row) => row.unmatched)] : []),
    countColumn('Lag', (row) => row.lag),
    { ...countColumn('Lag in time', (row) => row.lagMs), cell: lagTime },
  ];
  return html`
    <${Table} label="Partitions" columns=${columns} rows=${group.partitions}
      rowKey=${(/** @type {GroupPartition} */ row) => row.partition}
      empty=${html`<${Empty} text="No partition has answered." />`} />`;
}

/** @param {Props} props */
function GroupDocument({ group: { namespace, name } }) {
  const loss = 'The group forgets which messages it has finished. The stream keeps them. '
    + 'Its own dead letters are deleted, also those that nobody has redriven.';
  return html`
    <${ObjectDocument} kind="Group" namespace=${namespace} name=${name} onDeleted=${() => go('/groups')}
      loss=${loss} />`;
}
