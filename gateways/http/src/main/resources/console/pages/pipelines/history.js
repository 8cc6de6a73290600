import { duration, plural } from '../../kit/format.js';
import { classes, html } from '../../kit/html.js';
import { Icon } from '../../kit/icon.js';
import { href, objectHref } from '../../kit/router.js';
import { Text } from '../../kit/text.js';
import { formatTime, Time, useZone } from '../../kit/time.js';
import { lookOf } from './model.js';

/** @import { Instance, Output, Step } from './model.js' */

/** @param {Step} step @param {Instance} instance */
function words({ kind, attempt, tookMs, text }, instance) {
  switch (kind) {
    case 'STARTED': return 'Started';
    case 'DONE': return `done in ${duration(tookMs)}${attempt > 1 ? `, at attempt ${attempt}` : ''}`;
    case 'FAILED': return `attempt ${attempt} failed after ${duration(tookMs)}`;
    case 'RERUN': return `run ${attempt} ordered`;
    case 'DEAD_LETTERED':
      return html`given up: <a href=${href(`/dlq/${instance.pipeline}`, { pipeline: true })}>${text}</a>`;
    default: return kind.toLowerCase();
  }
}

/** @param {Output} output */
function outputLink({ name, stream, partition, offset, placed }) {
  const message = offset >= 0 && `${partition}/${offset}`;
  return html`
    <div>
      <span class="muted">output ${name}: </span>
      <a class="mono" href=${objectHref('Stream', stream, { message })}>${stream}/${message || partition}</a>
      ${!placed && html`<span class="muted"> is on its way</span>`}
    </div>`;
}

/**
 * The broker keeps only the outputs of a stage's last completion.
 * @param {Step} step
 * @param {Instance} instance
 */
function outputsOf(step, { timeline, stages }) {
  const last = timeline.findLast(({ kind, stage }) => kind === 'DONE' && stage === step.stage);
  return step === last ? stages.find(({ name }) => name === step.stage)?.outputs ?? [] : [];
}

/**
 * Of many failures in a row, the broker keeps the first and the last two.
 * @param {Step} step
 * @param {Step[]} earlier
 */
function droppedBefore(step, earlier) {
  const previous = earlier.findLast(({ stage }) => stage === step.stage);
  return step.kind === 'FAILED' && previous?.kind === 'FAILED' ? step.attempt - previous.attempt - 1 : 0;
}

/** @param {{instance: Instance}} props */
export function History({ instance }) {
  useZone();
  const start = { at: instance.started, kind: 'STARTED', stage: '', attempt: 0, tookMs: 0, who: '', text: '' };
  const steps = [start, ...instance.timeline];
  const severalDays = new Set(steps.map(({ at }) => formatTime(at).split(' ')[0])).size > 1;

  return html`
    <ol class="history live" aria-label="History">
      ${steps.map((step, index) => {
        const { tone, icon } = lookOf(step.kind);
        const dropped = droppedBefore(step, steps.slice(0, index));
        return html`
          <li class=${classes(tone, ['RETRIED', 'RERUN'].includes(step.kind) && 'history-order')}>
            <span class="mono muted"><${Time} millis date=${severalDays} value=${step.at} /></span>
            <${Icon} name=${icon} />
            <div>
              <div>
                <b>${step.stage}</b> ${words(step, instance)}
                ${step.who && html`<span class="muted"> · <${Text} value=${step.who} /></span>`}
              </div>
              ${step.text && step.kind !== 'DEAD_LETTERED' && html`
                <div><${Text} mono multiline value=${step.text} max=${4000} /></div>`}
              ${dropped > 0 && html`<div class="label">Not kept: ${plural(dropped, 'failure')} before this one</div>`}
              ${outputsOf(step, instance).map(outputLink)}
            </div>
          </li>`;
      })}
    </ol>`;
}
