import { Findings } from '../../kit/findings.js';
import { count, duration, sentence, UNKNOWN } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Drawer } from '../../kit/overlay.js';
import { Facts, Section } from '../../kit/page.js';
import { RangeSwitch, useSeries } from '../../kit/series.js';
import { Text } from '../../kit/text.js';
import { TrafficCharts } from '../overview/traffic.js';
import { NodeActions } from './actions.js';
import { isUp, NodeState } from './cluster.js';

/** @import { NodeRow } from 'hadron-api' */

/** @param {{node: NodeRow, nodes: NodeRow[], onClose: () => void, children: import('preact').ComponentChildren}} props */
export function NodeDrawer({ node, nodes, onClose, children }) {
  const series = useSeries(`Node/${node.id}`);
  const facts = [
    ['Address', html`<${Text} mono value=${node.address} />`],
    node.rack && ['Rack', html`<${Text} value=${node.rack} />`],
    ['Version', node.version || UNKNOWN],
    isUp(node) && ['Uptime', duration(node.uptimeMs)],
    ['Controller', sentence(node.crc)],
    ['Replicas', `${count(node.replicas)}, of which ${count(node.leaders)} lead`],
    node.learners > 0 && ['Catching up', count(node.learners)],
    node.stopped > 0 && ['Stopped', `${count(node.stopped)}; the node's log names the cause`],
    node.onlyCopies > 0 && ['Only copies', `${count(node.onlyCopies)}; no other live node can take them over`],
  ];
  return html`
    <${Drawer} title=${html`<span class="row">Node ${node.id} <${NodeState} node=${node} /></span>`}
      onClose=${onClose}>
      <${Findings} object="Node/${node.id}" />
      ${children}
      <div class="live"><${Facts} items=${facts} /></div>
      <${NodeActions} key=${node.id} node=${node} nodes=${nodes} />
      <${Section} title="Traffic" actions=${html`<${RangeSwitch} />`}>
        <${TrafficCharts} of=${series} height=${96} />
      <//>
    <//>`;
}
