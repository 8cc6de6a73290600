import { compact, count, duration, plural } from '../../kit/format.js';
import { classes, html } from '../../kit/html.js';
import { Icon } from '../../kit/icon.js';
import { objectHref } from '../../kit/router.js';
import { visible } from '../../kit/text.js';
import { lacksWorker, lookOf, stageState } from './model.js';
import { formatRate } from './rates.js';

/** @typedef {import('./model.js').Pipeline} Pipeline */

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
      <b>${compact(value)}</b> ${label}
    </span>
  `;
}

/** @param {{pipeline: Pipeline, triggers?: string[], rate?: number}} props */
export function InputCard({ pipeline, triggers, rate }) {
  const caption = triggers ? `on ${visible(triggers.join(', '))}` : 'on every record';
  return html`
    <a class="graph-card input neutral" href=${objectHref('Stream', pipeline.input)}
      aria-label=${`Input ${pipeline.input}: ${count(pipeline.lag)} unread`}>
      <${Head} icon="layers" name=${pipeline.input.split('/')[1]} rate=${rate} />
      <${Count} label="unread" value=${pipeline.lag} />
      <${Count} label="started" value=${pipeline.started} />
      ${triggers && html`<${Count} label="ignored" value=${pipeline.unmatched} />`}
    </a>
    <p class="graph-caption truncate" title=${caption}>${caption}</p>
  `;
}

/**
 * @param {{stage: import('./model.js').Stage, pipeline: Pipeline, rate?: number, removed: boolean,
 *   selected: boolean, onClick: () => void}} props
 */
export function StageCard({ stage, pipeline, rate, removed, selected, onClick }) {
  const { name, waiting, inFlight, parked, workers, oldestMs } = stage;
  const { tone, icon } = lookOf(stageState(stage, pipeline));
  const starved = lacksWorker(stage);
  const caption = [
    removed && 'removed',
    workers.length > 0 ? plural(workers.length, 'worker') : 'no worker',
    oldestMs >= NOTABLE_WAIT_MS && `oldest ${duration(oldestMs)}`,
  ];
  return html`
    <button type="button" class=${classes('graph-card', tone, (parked > 0 || starved) && 'troubled')}
      aria-label=${`${name}: ${count(waiting)} waiting, ${count(inFlight)} running, ${count(parked)} parked`}
      aria-pressed=${selected} onClick=${onClick}>
      <${Head} icon=${icon} name=${name} rate=${rate} />
      <${Count} label="waiting" value=${waiting} tone=${starved && 'warning'} />
      <${Count} label="running" value=${inFlight} />
      <${Count} label="parked" value=${parked} tone="bad" />
    </button>
    <p class=${classes('graph-caption truncate', starved && 'warning toned')}>
      ${caption.filter(Boolean).join(' · ')}
    </p>
  `;
}
