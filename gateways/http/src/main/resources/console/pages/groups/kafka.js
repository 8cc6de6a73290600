// A group of Kafka's clients. Its id is any text, so the address carries it as a parameter.

import { Action } from '../../kit/action.js';
import { Await, Empty } from '../../kit/empty.js';
import { Findings } from '../../kit/findings.js';
import { count } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName } from '../../kit/lists.js';
import { Figure, Figures, Page, Section } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { go, objectHref, useParam } from '../../kit/router.js';
import { RangeSwitch, SeriesChart, useSeries } from '../../kit/series.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { Obstacles } from './group.js';
import { SeekGroup } from './seek.js';
import { groupRoute, GroupState, lagTime, needToManage } from './summary.js';

/**
 * @import { GroupDetails, GroupPartition, KafkaMembershipMember } from 'hadron-api'
 * @import { Column } from '../../kit/table.js'
 */

/** @type {Column<GroupPartition>[]} */
const PARTITIONS = [
  { title: 'Stream', cell: ({ stream = '' }) => html`<a href=${objectHref('Stream', stream)}>${stream}</a>` },
  { title: 'Client', cell: ({ members }) => html`<${Text} value=${members[0]?.name ?? ''} />` },
  countColumn('Partition', ({ partition }) => partition),
  countColumn('Offset', ({ head }) => (head < 0 ? null : head)),
  countColumn('Lag', ({ head, lag }) => (head < 0 ? null : lag)),
  { ...countColumn('Lag in time', (/** @type {GroupPartition} */ row) => row.lagMs), cell: lagTime },
];

/** @type {Column<KafkaMembershipMember>[]} */
const MEMBERS = [
  { title: 'Client', cell: ({ clientId }) => html`<${Text} value=${clientId} />` },
  { title: 'Member', optional: true, cell: ({ id, instanceId }) => html`<${Text} mono value=${instanceId || id} />` },
  { title: 'Host', cell: ({ host }) => html`<${Text} mono value=${host} />` },
  countColumn('Partitions', ({ partitions }) => partitions),
];

/** @param {{namespace: string}} props */
export default function KafkaGroupPage({ namespace }) {
  const name = `kafka:${useParam('id')[0]}`;
  const object = `Group/${namespace}/${name}`;
  /** @type {import('../../kit/poll.js').Loaded<GroupDetails>} */
  const loaded = usePoll(groupRoute({ namespace, name }));
  const series = useSeries(object);
  const charts = !missingRight([need('cluster: view')]);
  const header = loaded.data && {
    state: html`<${GroupState} group=${loaded.data} />`,
    subtitle: `A group of Kafka's clients · Protocol: ${loaded.data.kafka?.protocol}`,
    actions: html`
      ${charts && html`<${RangeSwitch} />`}<${SeekGroup} group=${loaded.data} /><${Delete} group=${loaded.data} />`,
  };
  return html`
    <${Page} key=${name} title=${html`<${Text} value=${name} />`} ...${header}>
      <${Await} of=${loaded}>${(/** @type {GroupDetails} */ group) => html`
        <${Findings} object=${object} />
        <${Obstacles} group=${group} />
        <${Figures}>
          <${Figure} label="Lag" value=${count(group.lag)} hint="after the committed offsets" />
          <${Figure} label="Lag in time" value=${lagTime(group)} hint="age of the oldest" />
          <${Figure} label="Members" value=${count(group.members)} hint=${group.kafka?.state} />
        <//>
        ${charts && html`
          <${SeriesChart} title="Lag" height=${112} of=${series} lines=${[{ name: 'lag', label: 'Messages' }]} />`}
        <${Section} title="Partitions">
          <${Table} label="Partitions" columns=${PARTITIONS} rows=${group.partitions}
            rowKey=${(/** @type {GroupPartition} */ row) => `${row.stream}/${row.partition}`}
            empty=${html`<${Empty} text="The group has no offsets." />`} />
        <//>
        <${Section} title="Members">
          <${Table} label="Members" columns=${MEMBERS} rows=${group.kafka?.members}
            rowKey=${(/** @type {KafkaMembershipMember} */ member) => member.id}
            empty=${html`<${Empty} icon="users" text="No consumer has joined." />`} />
        <//>`}<//>
    <//>`;
}

/** @param {{group: GroupDetails}} props */
function Delete({ group }) {
  const name = fullName(group);
  const done = () => {
    go('/groups');
    return `Deleted ${name}`;
  };
  return html`
    <${Action} label="Delete" kind="danger" title="Delete ${name}?" typeName=${name} done=${done}
      needs=${[needToManage(group)]} invalid=${group.members ? 'Stop its consumers first.' : ''}
      request=${{ method: 'DELETE', path: groupRoute(group) }} command=${['group', 'delete', name]}>
      <p>The group loses its offsets. The streams keep their messages.</p>
    <//>`;
}
