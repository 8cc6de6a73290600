import { FindingNotice, useFindings } from '../../kit/findings.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { lookOf, stateOf, streamsOf, worstFirst } from './mirrors.js';

/** @import { MirrorPartition } from 'hadron-api' */

const MOST_CAUSES = 3;

// The rows tell the same sooner, and for all mirrors at once.
const REPEATED_KINDS = ['stopped-mirror', 'broken-link', 'lagging-mirror'];

const STOPPED = 'The copy has stopped, and the records stay readable.';
const MEND = 'Mend the cause. The link tries again by itself.';

/** @type {Record<string, string | undefined>} */
const ADVICE = {
  diverged: `${STOPPED} Promote the mirror, or delete it and mirror the stream again.`,
  'source-gone': `${STOPPED} Promote or delete the mirror. If another cluster answers, correct the link's url.`,
  stale: `${STOPPED} Let the source keep tombstones longer, then delete the mirror and mirror the stream again.`,
  unreachable: 'Check the source and the network. The link tries again by itself. Promote only if the source is gone.',
  leaderless: 'Check the nodes of this cluster.',
  lagging: "Check the link's rate, the network, and open transactions at the source.",
};

/**
 * Shows one notice for each troubled state, and the other findings of the link and its mirrors.
 * @param {{link: string, rows: MirrorPartition[]}} props
 */
export function Problems({ link, rows }) {
  const { findings = [] } = useFindings();
  const objects = new Set([`Link/${link}`, ...streamsOf(rows).map((stream) => `Stream/${stream}`)]);
  const byState = Map.groupBy(rows, stateOf);
  byState.delete('copying');
  return html`
    ${[...byState.keys()].sort(worstFirst).map((state) => html`
      <${Trouble} key=${state} state=${state} rows=${byState.get(state)} />`)}
    ${findings.filter(({ object, kind }) => objects.has(object) && !REPEATED_KINDS.includes(kind))
      .map((finding) => html`<${FindingNotice} finding=${finding} />`)}`;
}

/** @param {{state: string, rows: MirrorPartition[]}} props */
function Trouble({ state, rows }) {
  const { tone, text } = lookOf(state);
  return html`
    <${Notice} tone=${tone} title="${text}: ${plural(streamsOf(rows).length, 'mirror')}">
      <div class="stack tight"><${Causes} rows=${rows} /><p>${ADVICE[state] ?? MEND}</p></div>
    <//>`;
}

/** @param {{rows: MirrorPartition[]}} props a problem may quote the source, so it is shown as a user's text */
export function Causes({ rows }) {
  const causes = [...Map.groupBy(rows.filter((row) => row.problem), (row) => row.problem)];
  return causes.length > 0 && html`
    <div>
      ${causes.slice(0, MOST_CAUSES).map(([problem, affected]) => {
        const [first, ...others] = streamsOf(affected);
        const more = others.length > 0 ? ` and ${count(others.length)} more` : '';
        return html`<p><${Text} multiline value="${first}${more}: ${problem}" max=${1000} /></p>`;
      })}
      ${causes.length > MOST_CAUSES && html`
        <p>The link's partitions show ${plural(causes.length - MOST_CAUSES, 'more problem')}.</p>`}
    </div>`;
}
