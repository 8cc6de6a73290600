import { useState } from 'preact/hooks';
import { ActionDialog } from '../../kit/action-dialog.js';
import { path, send } from '../../kit/api.js';
import { Check, Field, onValue } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { Notes } from '../../kit/notes.js';
import { useLoad } from '../../kit/poll.js';
import { useNamespace } from '../../kit/router.js';
import { requireSamePlan, whyNotApply } from '../documents/changes.js';
import { PlanView, realChanges, summaryOf } from '../documents/plan.js';

/** @import { MirrorResult } from 'hadron-api' */

// Each preview makes the source list its objects.
const TYPING_MS = 400;

/** @param {{link: string, onClose: () => void}} props */
export function MirrorDialog({ link, onClose }) {
  const [text, setText] = useState(`${useNamespace() || '*'}/*`);
  const [groups, setGroups] = useState(true);
  const [pipelines, setPipelines] = useState(false);
  const [connectors, setConnectors] = useState(false);
  const [replace, setReplace] = useState(false);
  const pattern = text.split(/[\s,]+/).filter(Boolean);
  const route = path`/links/${link}/mirror`;
  const query = { pattern, groups, pipelines, connectors, allowDataLoss: replace };

  /** @param {AbortSignal} signal @returns {Promise<MirrorResult>} */
  const dryRun = (signal) => send('POST', route, { query: { ...query, dryRun: true }, signal });
  const preview = useLoad(async (signal) => {
    await new Promise((resolve) => { setTimeout(resolve, TYPING_MS); });
    return pattern.length > 0 ? dryRun(signal) : undefined;
  }, [text, groups, pipelines, connectors, replace], { everyMs: 0 });
  const plan = preview.data;

  /** @param {unknown} _progress @param {AbortSignal} signal */
  async function mirror(_progress, signal) {
    requireSamePlan(plan, await dryRun(signal), 'read the new preview');
    return send('POST', route, { query });
  }

  const waiting = preview.loading ? 'Asking the source for its streams.' : 'There is no preview.';
  return html`
    <${ActionDialog} wide label="Mirror" title="Mirror streams of ${link}" onClose=${onClose} run=${mirror}
      invalid=${plan ? whyNotApply(plan) : waiting}
      typeName=${realChanges(plan).some((change) => change.losesData) ? link : undefined}
      request=${{ method: 'POST', path: route, query }}
      command=${['link', 'mirror', link, groups && '--groups', pipelines && '--pipelines',
        connectors && '--connectors', replace && '--allow-data-loss', '--', ...pattern]}
      done=${(/** @type {MirrorResult} */ result) => `Mirrored: ${summaryOf(result)}`}>
      <${Field} label="Streams of the source"
        hint="Such as shop/orders or shop/*, separated by spaces. Later streams are not added on their own.">
        <input autofocus class="mono" autocomplete="off" spellcheck=${false} value=${text}
          onInput=${onValue(setText)} />
      <//>
      <${Check} checked=${groups} onChange=${setGroups}>Also follow their groups, and mirror their dead letters<//>
      <${Check} checked=${pipelines} onChange=${setPipelines}>
        Also follow their pipelines and schedules, and mirror the outputs
      <//>
      <${Check} checked=${connectors} onChange=${setConnectors}>Also follow their connectors, with their progress<//>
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
    <${PlanView} plan=${{ ...plan, changes, problems }} />`;
}
