import { useState } from 'preact/hooks';
import { ActionDialog } from '../../kit/action-dialog.js';
import { path, send } from '../../kit/api.js';
import { Check, Field, onValue } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { Notes } from '../../kit/notes.js';
import { useLoad } from '../../kit/poll.js';
import { useNamespace } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { requireSamePlan, whyNotApply } from '../documents/changes.js';
import { PlanView, realChanges, summaryOf } from '../documents/plan.js';

/** @import { MirrorResult, Omission } from 'hadron-api' */

// Each preview makes the source list its objects.
const TYPING_MS = 400;

/** @param {{link: string, kafka: boolean, onClose: () => void}} props */
export function MirrorDialog({ link, kafka, onClose }) {
  const namespace = useNamespace();
  const [text, setText] = useState(kafka ? '*' : `${namespace || '*'}/*`);
  const [recordsOnly, setRecordsOnly] = useState(false);
  const [replace, setReplace] = useState(false);
  const pattern = text.split(/[\s,]+/).filter(Boolean);
  const route = path`/links/${link}/mirror`;
  const query = { pattern, recordsOnly, allowDataLoss: replace };

  /** @param {AbortSignal} signal @returns {Promise<MirrorResult>} */
  const dryRun = (signal) => send('POST', route, { query: { ...query, dryRun: true }, signal });
  const preview = useLoad(async (signal) => {
    await new Promise((resolve) => { setTimeout(resolve, TYPING_MS); });
    return pattern.length > 0 ? dryRun(signal) : undefined;
  }, [text, recordsOnly, replace], { everyMs: 0 });
  const plan = preview.data;

  /** @param {unknown} _progress @param {AbortSignal} signal */
  async function mirror(_progress, signal) {
    requireSamePlan(plan, await dryRun(signal), 'read the new preview');
    return send('POST', route, { query });
  }

  const examples = kafka ? 'orders or order-*' : 'shop/orders or shop/*';
  const waiting = preview.loading ? 'Asking the source for its streams.' : 'There is no preview.';
  return html`
    <${ActionDialog} wide label="Mirror" title="Mirror streams of ${link}" onClose=${onClose} run=${mirror}
      invalid=${plan ? whyNotApply(plan) : waiting}
      typeName=${realChanges(plan).some((change) => change.losesData) ? link : undefined}
      request=${{ method: 'POST', path: route, query }}
      command=${['link', 'mirror', link, recordsOnly && '--records-only', replace && '--allow-data-loss',
        '--', ...pattern]}
      done=${(/** @type {MirrorResult} */ result) => `Mirrored: ${summaryOf(result)}`}>
      <${Field} label="${kafka ? 'Topics' : 'Streams'} of the source"
        hint="Such as ${examples}, separated by spaces. Later ones are not added on their own.">
        <input autofocus class="mono" autocomplete="off" spellcheck=${false} value=${text}
          onInput=${onValue(setText)} />
      <//>
      <${Check} checked=${recordsOnly} onChange=${setRecordsOnly}>
        Records only: leave out ${kafka ? 'groups and the state of Streams jobs' : 'groups, pipelines and connectors'}
      <//>
      <${Check} checked=${replace} onChange=${setReplace}>
        Allow data loss: replace local streams and groups of these names
      <//>
      ${pattern.length > 0 && html`<${Await} of=${preview}>${() => html`<${Preview} plan=${plan} />`}<//>`}
    <//>`;
}

/**
 * Leaves out the fields of new objects, and the lines of documents that the user has not seen.
 * @param {{plan: MirrorResult}} props
 */
function Preview({ plan }) {
  const changes = plan.changes.map((change) => (change.action === 'change' ? change : { ...change, fields: [] }));
  const problems = plan.problems.map((problem) => ({ ...problem, line: 0 }));
  return html`
    <b>${summaryOf(plan)}</b>
    <${Notes} notes=${plan.warnings} />
    <${Omissions} rows=${plan.omissions} />
    <${PlanView} plan=${{ ...plan, changes, problems }} />`;
}

/** @param {{rows?: Omission[]}} props names come from the source, so they are shown as a user's text */
function Omissions({ rows = [] }) {
  return rows.length > 0 && html`
    <${Notice} tone="warning" title="These do not carry over as they are">
      <ul class="omissions" tabindex="0" aria-label="Omissions">
        ${rows.map(({ kind, name, reason, topics }) => html`
          <li>
            <b><${Text} multiline value="${kind} ${name}" /></b>
            <p><${Text} multiline value=${topics.length > 0 ? `${reason} (${topics.join(', ')})` : reason} /></p>
          </li>`)}
      </ul>
    <//>`;
}
