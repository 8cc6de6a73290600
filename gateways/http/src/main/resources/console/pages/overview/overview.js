import { lostSince } from '../../kit/connection.js';
import { Button } from '../../kit/controls.js';
import { Failure, Skeleton } from '../../kit/empty.js';
import { hasOutage, remedyOf, toneOf, useFindings } from '../../kit/findings.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Icon } from '../../kit/icon.js';
import { Page } from '../../kit/page.js';
import { useNamespace, useParam } from '../../kit/router.js';
import { useSession } from '../../kit/session.js';
import { State, TONE_ICONS } from '../../kit/state.js';
import { useStore } from '../../kit/store.js';
import { Text } from '../../kit/text.js';
import { sectionOf } from '../../shell/routes.js';
import { nodesSummary, useCluster } from '../nodes/cluster.js';
import { Traffic } from './traffic.js';
import { useFirstMessages, Welcome } from './welcome.js';

/** @import { Finding } from 'hadron-api' */

const FIRST_FINDINGS = 6;

export default function Overview() {
  const { findings, notes, error } = useFindings();
  const cluster = useCluster().data;
  const firstMessages = useFirstMessages(cluster);
  const { node } = useSession();
  const namespace = useNamespace();
  const scope = namespace && `Only the namespace ${namespace} is checked`;
  const lost = useStore(lostSince) !== null;
  const { text, tone } = verdict(findings, lost || Boolean(error), notes.length > 0);
  const title = html`<span class="verdict row ${tone}"><${Icon} name=${TONE_ICONS[tone]} />${text}</span>`;
  const subtitle = lost
    ? `Node ${node} does not answer. This page keeps trying; any other node serves the same console.`
    : [cluster && nodesSummary(cluster), scope, ...notes].filter(Boolean).join(' · ');
  return html`
    <${Page} title=${title} subtitle=${html`<p class="verdict-note"><${Text} value=${subtitle} /></p>`}>
      <${Failure} error=${error?.status !== 0 && error} />
      ${findings ? html`<${FindingList} findings=${findings} />` : !error && html`<${Skeleton} rows=${2} />`}
      ${firstMessages && tone !== 'bad' && html`<${Welcome} messages=${firstMessages} />`}
      <${Traffic} />
    <//>`;
}

/**
 * @param {Finding[] | undefined} findings
 * @param {boolean} failed old findings say nothing about the present
 * @param {boolean} partial the caller's rights exclude some checks
 * @returns {{text: string, tone: import('../../kit/state.js').Tone}}
 */
function verdict(findings, failed, partial) {
  if (failed) return { text: 'The cluster cannot be checked', tone: 'bad' };
  if (!findings) return { text: 'Checking the cluster…', tone: 'neutral' };
  if (hasOutage(findings)) return { text: 'The cluster has an outage', tone: 'bad' };
  if (findings.length === 0) {
    return { text: partial ? 'Everything that you may see is flowing' : 'Everything is flowing', tone: 'good' };
  }
  return { text: `${plural(findings.length, 'thing needs', 'things need')} attention`, tone: toneOf(findings[0]) };
}

/** @param {{findings: Finding[]}} props */
function FindingList({ findings }) {
  const [all, setAll] = useParam('all');
  const shown = all ? findings : findings.slice(0, FIRST_FINDINGS);
  return findings.length > 0 && html`
    <ul class="findings card live" aria-label="Findings">
      ${shown.map((finding, index) => html`
        <${FindingRow} key=${[finding.kind, finding.object, finding.stage].join()} finding=${finding}
          worst=${index === 0} />`)}
      ${shown.length < findings.length && html`
        <li>
          <${Button} kind="ghost" small onClick=${() => setAll('true')}>Show all ${count(findings.length)}<//>
        </li>`}
    </ul>`;
}

/** @param {{finding: Finding, worst: boolean}} props */
function FindingRow({ finding, worst }) {
  const tone = toneOf(finding);
  const remedy = remedyOf(finding);
  return html`
    <li>
      <span class="tile ${tone}"><${Icon} name=${sectionOf(remedy.href)?.icon} /></span>
      <div class="grow">
        <p class="finding-text"><${FindingText} finding=${finding} /></p>
        <p class="muted"><${Text} value=${finding.advice} /></p>
      </div>
      ${tone === 'bad' && html`<${State} tone="bad">Critical<//>`}
      <${Button} kind=${worst ? 'primary' : undefined} href=${remedy.href}>${remedy.label}<//>
    </li>`;
}

/**
 * Sets the names apart: "the stage charge of" is hard to read otherwise.
 * @param {{finding: Finding}} props
 */
function FindingText({ finding: { text, object, stage } }) {
  const name = object.slice(object.indexOf('/') + 1);
  return text.split(' ').map((word, index, words) => {
    const named = word === name || index === words.indexOf(stage ?? '');
    return html`${index > 0 && ' '}<${named ? 'b' : 'span'}><${Text} value=${word} /><//>`;
  });
}
