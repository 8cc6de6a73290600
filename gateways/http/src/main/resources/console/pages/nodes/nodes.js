import { Empty } from '../../kit/empty.js';
import { count, duration, sentence, UNKNOWN } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Figure, Figures, Page, Section } from '../../kit/page.js';
import { missingRight, need } from '../../kit/rights.js';
import { useParam } from '../../kit/router.js';
import { State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { Rebalance } from './actions.js';
import { isUp, nodesSummary, NodeState, useCluster } from './cluster.js';
import { DrainProgress, useDrainTotals } from './drain.js';
import { HealingProgress, Maintenance } from './healing.js';
import { NodeDrawer } from './node.js';

/** @import { ClusterDetails, ControlGroups, ControlGroupsTrouble, NodeRow } from 'hadron-api' */

const CONTENTS = new Map([['SPC', 'Messages of'], ['SCC', 'Groups and pipelines of'], ['TXC', 'Transactions of']]);

/** @type {import('../../kit/table.js').Column<NodeRow>[]} */
const NODE_COLUMNS = [
  { title: 'Node', width: 88, cell: ({ id }) => html`<b>Node ${id}</b>`, sort: ({ id }) => id },
  { title: 'State', width: 128, cell: (node) => html`<${NodeState} node=${node} />`, sort: ({ state }) => state },
  { title: 'Address', mono: true, cell: ({ address }) => html`<${Text} value=${address} />` },
  { title: 'Rack', width: 88, optional: true, cell: ({ rack }) => html`<${Text} value=${rack || UNKNOWN} />` },
  { title: 'Controller', width: 88, optional: true, cell: ({ crc }) => sentence(crc) },
  { title: 'Version', width: 128, optional: true, cell: ({ version }) => version || UNKNOWN },
  { title: 'Replicas', numeric: true, width: 88, cell: (node) => count(node.replicas), sort: (node) => node.replicas },
  { title: 'Leaders', numeric: true, width: 88, cell: (node) => count(node.leaders), sort: (node) => node.leaders },
  {
    title: 'Uptime',
    numeric: true,
    width: 96,
    optional: true,
    cell: (node) => isUp(node) ? duration(node.uptimeMs) : UNKNOWN,
  },
];

/** @type {import('../../kit/table.js').Column<ControlGroupsTrouble>[]} */
const TROUBLE_COLUMNS = [
  { title: 'Log', cell: ({ group }) => group.replace(/^\w+/, (kind) => CONTENTS.get(kind) ?? kind) },
  {
    title: 'State',
    width: 168,
    cell: ({ state }) => html`
      <${State} tone=${state === 'under-replicated' ? 'warning' : 'bad'}>${sentence(state)}<//>`,
  },
  { title: 'Leader', width: 96, optional: true, cell: ({ leader }) => leader || UNKNOWN },
  { title: 'On nodes', width: 112, cell: ({ replicas }) => replicas.join(', ') },
  { title: 'Missing on', width: 112, cell: ({ missing }) => missing.join(', ') },
];

export default function Nodes() {
  const { data: cluster, error } = useCluster();
  const [selected, select] = useParam('node');
  const { nodes = [], groups } = cluster ?? {};
  const totals = useDrainTotals(nodes);
  const forbidden = missingRight([need('cluster: view')]);
  if (forbidden) return html`<${Page} title="Nodes"><${Empty} icon="lock" text=${forbidden} /><//>`;

  const open = nodes.find(({ id }) => id === selected);
  const movesOf = (/** @type {NodeRow} */ node) => node.healing
    ? html`<${HealingProgress} key=${node.id} id=${node.id} healing=${node.healing} />`
    : node.mode === 'draining' && html`
      <${DrainProgress} key=${node.id} node=${node} nodes=${nodes} total=${totals.get(node.id)} />`;
  return html`
    <${Page} title="Nodes" actions=${html`<${Rebalance} />`}
      subtitle=${cluster && !error ? nodesSummary(cluster) : UNKNOWN}>
      <${ClusterFigures} ...${cluster} />
      ${cluster?.maintenanceUntil && html`<${Maintenance} until=${cluster.maintenanceUntil} />`}
      ${nodes.filter((node) => node !== open).map(movesOf)}
      <${Table} label="Nodes" columns=${NODE_COLUMNS} rows=${cluster?.nodes} error=${error} selected=${selected}
        rowKey=${(/** @type {NodeRow} */ { id }) => id} onOpen=${(/** @type {NodeRow} */ { id }) => select(id)} />
      ${groups && groups.troubles.length > 0 && html`
        <${Section} title="Logs in trouble" actions=${html`<${CutNote} ...${groups} />`}>
          <${Table} label="Troubles" columns=${TROUBLE_COLUMNS} rows=${groups.troubles}
            rowKey=${(/** @type {ControlGroupsTrouble} */ { group }) => group} />
        <//>`}
      ${cluster && html`
        <p class="label">
          Cluster ${cluster.clusterId} · feature level ${cluster.featureLevel} · ${
            cluster.healAfter === 'off' ? 'healing is off' : `heals after ${cluster.healAfter}`}
        </p>`}
      ${open && html`<${NodeDrawer} node=${open} nodes=${nodes} onClose=${() => select(null)}>${movesOf(open)}<//>`}
    <//>`;
}

/** @param {ControlGroups} props */
function CutNote({ troubles, leaderless, underReplicated, unavailable }) {
  const cut = troubles.length < Math.max(leaderless, underReplicated, unavailable);
  return cut && html`<span class="label">The first ${count(troubles.length)}</span>`;
}

/** @param {Partial<ClusterDetails>} props */
function ClusterFigures({ nodes, groups }) {
  const up = nodes?.filter(isUp).length;
  const trouble = (/** @type {number | undefined} */ amount, tone = 'bad') =>
    ({ value: count(amount), tone: amount ? tone : undefined });
  return html`
    <${Figures}>
      <${Figure} label="Nodes up" value=${count(up)} unit="of ${count(nodes?.length)}"
        tone=${up === nodes?.length ? undefined : 'bad'} />
      <${Figure} label="Replicated logs" value=${count(groups?.total)} />
      <${Figure} label="Under-replicated" ...${trouble(groups?.underReplicated, 'warning')} />
      <${Figure} label="Without a leader" ...${trouble(groups?.leaderless)} />
      <${Figure} label="Unavailable" ...${trouble(groups?.unavailable)} />
    <//>`;
}
