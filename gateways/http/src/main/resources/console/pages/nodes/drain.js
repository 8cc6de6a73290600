import { useRef } from 'preact/hooks';
import { plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notice, Progress } from '../../kit/state.js';
import { isUp } from './cluster.js';

/** @import { NodeRow } from 'hadron-api' */

/**
 * Returns each node's replicas and leaders before its drain. The cluster reports only the rest,
 * so progress counts from the first figures that this page has seen.
 * @param {NodeRow[]} nodes
 */
export function useDrainTotals(nodes) {
  const totals = useRef(/** @type {Map<string, number>} */ (new Map())).current;
  for (const { id, mode, replicas, leaders } of nodes) {
    totals.set(id, Math.max(replicas + leaders, mode === 'draining' ? totals.get(id) ?? 0 : 0));
  }
  return totals;
}

/** @param {{node: NodeRow, nodes: NodeRow[], total: number}} props */
export function DrainProgress({ node: { id, replicas, leaders, onlyCopies }, nodes, total }) {
  if (replicas + leaders === 0) {
    return html`<${Notice} tone="good" title="Node ${id} is empty">It can be stopped or removed.<//>`;
  }
  const copying = nodes.some((other) => isUp(other) && other.learners > 0);
  return html`
    <${Notice} tone="accent" title="Draining node ${id}">
      <div class="stack tight">
        <p>${plural(replicas, 'replica')} and ${plural(leaders, 'leader')} left.</p>
        <${Progress} label="Drain of node ${id}" value=${1 - (replicas + leaders) / total} />
        ${!copying && leaders === 0 && onlyCopies === 0 && html`
          <p>It leads nothing, and no copy is under way. Replicas stay if no other node can take them.</p>`}
      </div>
    <//>`;
}
