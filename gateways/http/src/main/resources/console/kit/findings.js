import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { Button } from './controls.js';
import { html } from './html.js';
import { useReport } from './notes.js';
import { address, href, objectHref, useNamespace } from './router.js';
import { Notice } from './state.js';
import { Text } from './text.js';

/**
 * @import { Finding } from 'hadron-api'
 * @typedef {{data?: {json: Finding[], notes: string[]}, error?: import('./api.js').ApiError}} Report
 */

// The node sums up the rest of too many findings as one about the cluster.
const LISTS = new Map([
  ['lag-without-members', '/groups'],
  ['blocked-key', '/groups'],
  ['offset-past-end', '/groups'],
  ['dead-letters', '/dlq'],
  ['parked-stage', '/pipelines'],
  ['unknown-outcome', '/pipelines'],
  ['unclaimed-events', '/pipelines'],
  ['untyped-input', '/pipelines'],
  ['evaded-unique', '/pipelines'],
  ['old-revision', '/pipelines'],
  ['no-worker', '/pipelines'],
  ['awaits-resume', '/pipelines'],
  ['stuck-schedule', '/schedules'],
  ['skipped-times', '/schedules'],
  ['held-records', '/streams'],
  ['lost-records', '/streams'],
  ['tier-unreachable', '/streams'],
  ['tier-damaged', '/streams'],
  ['tier-conflict', '/streams'],
  ['tier-behind', '/streams'],
  ['worker-down', '/workers'],
  ['low-memory', '/workers'],
  ['halted-job', '/jobs'],
  ['halted-connector', '/connectors'],
  ['parked-connector', '/connectors'],
  ['failing-connector', '/connectors'],
  ['lagging-connector', '/connectors'],
  ['skipped-records', '/connectors'],
  ['old-transaction', '/transactions'],
  ['stopped-mirror', '/links'],
  ['broken-link', '/links'],
  ['lagging-mirror', '/links'],
  ['incomplete-mirror', '/links'],
  ['lost-offsets', '/links'],
  ['stray-records', '/links'],
]);

// These findings are about a consumer, and also belong on the page of its stream.
const HOLDS = ['held-records', 'lost-records'];

const Context = createContext(/** @type {Report} */ ({}));

/**
 * One poll serves the sidebar and the page.
 * @param {{children: import('./html.js').Children}} props
 */
export function FindingsProvider({ children }) {
  const report = useReport('/findings', { namespace: useNamespace() });
  return html`<${Context.Provider} value=${report}>${children}<//>`;
}

/** Returns the findings of the chosen namespace, worst first. */
export function useFindings() {
  const { data, error } = useContext(Context);
  return { findings: data?.json, notes: data?.notes ?? [], error };
}

/** @param {Finding} finding */
export function toneOf({ severity }) {
  return severity === 'critical' ? 'bad' : 'warning';
}

/**
 * Returns the page on which a finding can be understood and mended.
 * @param {Finding} finding
 */
export function remedyOf({ kind, object, stage, stream, partition, offset }) {
  const [type, ...parts] = object.split('/');
  const name = parts.join('/');
  if (type === 'Cluster') {
    return { label: LISTS.has(kind) ? 'Show all' : 'Show nodes', href: href(LISTS.get(kind) ?? '/nodes') };
  }
  if (kind === 'blocked-key' && stream) {
    const message = `${partition}/${offset}`;
    return { label: 'Show message', href: objectHref('Stream', stream, { message, why: true }) };
  }
  switch (kind) {
    case 'dead-letters':
      return { label: 'Show letters', href: href(`/dlq/${name}`, { pipeline: type === 'Pipeline' }) };
    case 'unknown-outcome':
    case 'parked-stage':
      return { label: 'Show parked', href: objectHref(type, name, { stage, state: 'parked' }) };
    case 'lost-replicas':
      return { label: 'Show nodes', href: href('/nodes') };
    default:
      return { label: `Open ${type.toLowerCase()}`, href: objectHref(type, name, { stage }) };
  }
}

/** @param {{object: string}} props such as `Stream/shop/orders` */
export function Findings({ object }) {
  const { findings = [] } = useFindings();
  return findings
    .filter((each) => each.object === object || (HOLDS.includes(each.kind) && `Stream/${each.stream}` === object))
    .map((finding) => html`<${FindingNotice} finding=${finding} />`);
}

/** @param {{finding: Finding}} props */
export function FindingNotice({ finding }) {
  const remedy = remedyOf(finding);
  const elsewhere = remedy.href.split('?')[0] !== `#${address.value.path}`;
  return html`
    <${Notice} tone=${toneOf(finding)} title=${html`<${Text} value=${finding.text} />`}
      action=${elsewhere && html`<${Button} href=${remedy.href}>${remedy.label}<//>`}>
      <${Text} value=${finding.advice} />
    <//>`;
}

/**
 * Tells whether a partition or the cluster controller has stopped.
 * @param {Finding[]} [findings]
 */
export function hasOutage(findings = []) {
  return findings.some(({ kind, severity }) => kind === 'lost-replicas' && severity === 'critical');
}
