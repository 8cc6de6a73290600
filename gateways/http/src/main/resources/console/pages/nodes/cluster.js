import { html } from '../../kit/html.js';
import { usePoll } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { State } from '../../kit/state.js';

/** @import { ClusterDetails, NodeRow } from 'hadron-api' */

/** @returns {import('../../kit/poll.js').Loaded<ClusterDetails>} without data if the caller lacks the right */
export function useCluster() {
  return usePoll(missingRight([need('cluster: view')]) ? null : '/cluster');
}

/** @param {NodeRow} node */
export function isUp(node) {
  return node.state === 'up';
}

/** @param {ClusterDetails} cluster */
export function nodesSummary(cluster) {
  const { nodes } = cluster;
  const down = nodes.filter((node) => !isUp(node)).map(({ id }) => id);
  if (down.length === 0) return nodes.length === 1 ? 'The only node is up' : `All ${nodes.length} nodes are up`;
  const lost = down.length === 1 ? `Node ${down[0]} is down` : `Nodes ${down.join(', ')} are down`;
  return `${lost}: ${effect(cluster)}`;
}

/** @param {ClusterDetails} cluster */
function effect({ controllerLeader, groups: { total, unavailable, leaderless } }) {
  const stopped = Math.max(unavailable, leaderless);
  if (stopped > 0) return stopped === total ? 'nothing can be written' : 'some reads and writes fail';
  return controllerLeader ? 'all streams are still served' : 'objects and leaders cannot change';
}

/** @param {{node: NodeRow}} props */
export function NodeState({ node }) {
  if (node.healing?.begun) return html`<${State} tone="bad">Healing<//>`;
  if (!isUp(node)) return html`<${State} tone="bad">Down<//>`;
  if (node.detached) return html`<${State} tone="bad">No controller<//>`;
  if (node.diskFull) return html`<${State} tone="bad" icon="hard-drive">Disk full<//>`;
  if (node.stopped > 0) return html`<${State} tone="warning">${node.stopped} stopped<//>`;
  if (node.mode === 'cordoned') return html`<${State} icon="ban">Cordoned<//>`;
  if (node.mode !== 'draining') return html`<${State} tone="good">Up<//>`;
  return node.replicas > 0 ? html`<${State} tone="accent">Draining<//>` : html`<${State}>Drained<//>`;
}
