import { Action } from '../../kit/action.js';
import { count, duration, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { need } from '../../kit/rights.js';
import { Notice, Progress } from '../../kit/state.js';
import { Time } from '../../kit/time.js';

/** @import { NodeRowHealing } from 'hadron-api' */

const OBSTACLES = new Map([
  ['only-copy', 'It has the only copy of some data, so it is never removed.'],
  ['maintenance', 'Maintenance is announced.'],
  ['no-spare-node', 'There is no spare node for its replicas.'],
  ['too-many-away', 'A third of the nodes or more are away.'],
  ['no-majority', 'Some of its partitions have lost their majority.'],
  ['no-room', 'The spare nodes lack disk space or heap.'],
]);

/** @param {{id: string, healing: NodeRowHealing}} props */
export function HealingProgress({ id, healing: { begun, dueInMs, rebuilt, replicas, obstacles } }) {
  const why = obstacles.map((word) => OBSTACLES.get(word) ?? word).join(' ');
  const tone = why ? 'warning' : 'accent';
  if (!begun) {
    return html`
      <${Notice} tone=${tone} title="The healing of node ${id} ${why ? 'waits' : `begins in ${duration(dueInMs)}`}">
        ${why || 'Unless it returns, its replicas are rebuilt on other nodes, and it is removed.'}
      <//>`;
  }
  return html`
    <${Notice} tone=${tone} title="Healing node ${id}">
      <div class="stack tight">
        <p>${count(rebuilt)} of ${plural(replicas, 'replica')} rebuilt. ${why || 'It is removed after the last.'}</p>
        <${Progress} label="Healing of node ${id}" value=${rebuilt / replicas} />
      </div>
    <//>`;
}

/** @param {{until: string}} props */
export function Maintenance({ until }) {
  const end = html`
    <${Action} label="End" title="End the maintenance?" needs=${[need('cluster: operate')]}
      request=${{ method: 'POST', path: '/cluster/maintenance', query: { end: true } }}
      command=${['cluster', 'maintenance', '--end']} done=${() => 'The maintenance has ended'}>
      <p>Nodes that stay away from now on can be healed and removed.</p>
    <//>`;
  return html`
    <${Notice} title=${html`Maintenance until <${Time} value=${until} />`} action=${end}>
      The cluster neither begins to heal nor removes a node.
    <//>`;
}
