import { compact, duration, plural } from '../../kit/format.js';
import { classes, html } from '../../kit/html.js';
import { Icon } from '../../kit/icon.js';
import { objectHref } from '../../kit/router.js';
import { visible } from '../../kit/text.js';
import { conditionOf, stageIn, waitText } from './flow.js';
import { instancesHref, lacksWorker, lookOf, needsWorker, stageState } from './model.js';
import { formatRate } from './rates.js';

/** @import { PipelineSpec, PipelineStatus, StageFigures } from 'hadron-api' */

const NOTABLE_WAIT_MS = 10_000;

/** @param {{icon: string, name: string, rate?: number}} props */
function Head({ icon, name, rate }) {
  return html`
    <span class="graph-head">
      <${Icon} name=${icon} />
      <span class="graph-name truncate" title=${name}>${name}</span>
      ${Boolean(rate) && html`<span class="graph-rate">${formatRate(rate)}/s</span>`}
    </span>
  `;
}

/** @param {{label: string, value: number, tone?: string | false}} props */
function Count({ label, value, tone }) {
  return html`
    <span class=${classes('graph-count', value === 0 && 'zero', value > 0 && tone && `${tone} toned`)}>
      <b title=${value}>${compact(value)}</b> ${label}
    </span>
  `;
}

/** @param {{pipeline: PipelineStatus, triggers?: string[], rate?: number}} props */
export function InputCard({ pipeline, triggers, rate }) {
  const caption = triggers ? `on ${visible(triggers.join(', '))}` : 'on every record';
  return html`
    <a class="graph-card input neutral" href=${objectHref('Stream', pipeline.input)} title="The input stream">
      <${Head} icon="layers" name=${pipeline.input.split('/')[1]} rate=${rate} />
      <${Count} label="unread" value=${pipeline.lag} />
      <${Count} label="started" value=${pipeline.started} />
      ${triggers && html`<${Count} label="ignored" value=${pipeline.unmatched} />`}
    </a>
    <p class="graph-caption truncate" title=${caption}>${caption}</p>
  `;
}

/** @param {{pipeline: PipelineStatus, types: string[]}} props */
export function CancelCard({ pipeline, types }) {
  const caption = `on ${visible(types.join(', '))}`;
  return html`
    <a class="graph-card cancel wait neutral" href=${instancesHref('CANCELLED')}
      title="Counts the instances that an event or an operator has cancelled">
      <${Head} icon="ban" name="cancelOn" />
      <${Count} label="cancelled" value=${pipeline.cancelled} />
    </a>
    <p class="graph-caption truncate" title=${caption}>${caption}</p>
  `;
}

/** @param {{pipeline: PipelineStatus, name: string}} props a call stays in its namespace */
export function CalledPipeline({ pipeline, name }) {
  return html`<a href=${objectHref('Pipeline', `${pipeline.namespace}/${name}`)}>${name}</a>`;
}

/**
 * @param {{stage: StageFigures, pipeline: PipelineStatus, spec: PipelineSpec, rate?: number,
 *   selected: boolean, onClick: () => void}} props
 */
export function StageCard({ stage, pipeline, spec, rate, selected, onClick }) {
  const { name, wait, call, parked, workers, oldestMs, heldBack } = stage;
  const worked = needsWorker(stage);
  const declared = stageIn(spec, name);
  const condition = declared && conditionOf(spec, declared);
  const { tone, icon } = lookOf(stageState(stage, pipeline));
  const starved = lacksWorker(stage);
  const troubled = parked > 0 || starved;
  const counts = [
    { label: worked ? 'ready' : 'waiting', value: stage.waiting + stage.awaiting, tone: starved && 'warning' },
    worked ? { label: 'running', value: stage.inFlight } : { label: 'done', value: stage.done },
    { label: 'parked', value: parked, tone: 'bad' },
  ];
  // A wait or a call has no worker. It is old by design, as is a task that is held back.
  const caption = [
    !declared && 'removed',
    declared?.await && waitText(declared.await),
    declared?.call && `calls ${declared.call}`,
    heldBack > 0 && `${compact(heldBack)} held back`,
    worked && (workers.length > 0 ? plural(workers.length, 'worker') : 'no worker'),
    worked && !heldBack && oldestMs >= NOTABLE_WAIT_MS && `oldest ${duration(oldestMs)}`,
  ].filter(Boolean).join(' · ');
  const ownIcon = call ? 'workflow' : wait && 'clock';
  return html`
    ${condition && html`<p class="graph-condition truncate" title=${condition}>${condition}</p>`}
    <button type="button" aria-pressed=${selected} onClick=${onClick}
      class=${classes('graph-card', tone, !worked && 'wait', declared?.each && 'each', troubled && 'troubled')}>
      <${Head} icon=${ownIcon && tone === 'neutral' ? ownIcon : icon} name=${name} rate=${rate} />
      ${counts.map((each) => html`<${Count} ...${each} />`)}
    </button>
    <p class=${classes('graph-caption truncate', starved && 'warning toned')} title=${caption}>
      ${declared?.call ? html`calls <${CalledPipeline} pipeline=${pipeline} name=${declared.call} />` : caption}
    </p>
  `;
}
