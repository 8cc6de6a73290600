import { count, duration, plural } from '../../kit/format.js';
import { classes, html } from '../../kit/html.js';
import { Icon } from '../../kit/icon.js';
import { href, hrefWith, objectHref } from '../../kit/router.js';
import { Text } from '../../kit/text.js';
import { formatTime, Time, useZone } from '../../kit/time.js';
import { InstanceLink } from './calls.js';
import { lookOf } from './model.js';

/**
 * @import { InstanceHistory, InstanceStageOutput, InstanceStep } from 'hadron-api'
 * @typedef {Omit<InstanceStep, 'kind'> & {kind: InstanceStep['kind'] | 'STARTED'}} Line
 */

const ORDERS = ['RETRIED', 'RERUN', 'REVISED', 'COMPENSATING', 'RESOLVED', 'REDRIVEN'];
const ENDS = ['DONE', 'GIVEN_UP', 'PARKED'];
const TEXT_IN_WORDS = ['DEAD_LETTERED', 'REVISED', 'DROPPED'];

/** @param {Line} step @param {InstanceHistory} instance */
function words(step, instance) {
  const { kind, attempt, text } = step;
  const stage = instance.stages.find(({ name }) => name === step.stage);
  const took = duration(step.tookMs);
  switch (kind) {
    case 'STARTED':
      return instance.caller ? html`Called by <${InstanceLink} link=${instance.caller} />` : 'Started';
    case 'DONE':
      if (attempt === 0 && stage?.awaits.length) return `waited ${took}`;
      if (stage?.items != null) return `all items done in ${took}`;
      if (stage?.calls) return `its child was done after ${took}`;
      return `done in ${took}${attempt > 1 ? `, at attempt ${attempt}` : ''}`;
    case 'FAILED':
      if (stage?.calls) return `the call failed after ${took}`;
      return `${attempt === 0 ? 'wait' : `attempt ${attempt}`} failed after ${took}`;
    case 'INTERRUPTED': return `attempt ${attempt} was interrupted, and does not count`;
    case 'POSTPONED': return `postponed${attempt > 1 ? `, ${count(attempt)} times so far` : ''}`;
    case 'DROPPED': return html`dropped <${Text} mono value=${text} />, which only a newer revision declares`;
    case 'LATE_RESULT': return 'a result came too late; the stage will not be compensated';
    case 'REDRIVEN': return 'redriven from the dead letters, with the same idempotency keys';
    case 'RECEIVED': return 'event received';
    case 'ROUND': return `began round ${count(attempt)}`;
    case 'IGNORED': return step.stage ? 'stays with its revision' : 'event ignored';
    case 'GIVEN_UP': return 'given up';
    case 'COMPENSATING': return 'cancellation with compensation ordered';
    case 'REVISED': return `moved to revision ${text}`;
    case 'RERUN': return `run ${attempt} ordered`;
    case 'DEAD_LETTERED':
      return html`given up: <a href=${href(`/dlq/${instance.pipeline}`, { pipeline: true })}>${text}</a>`;
    default: return kind.toLowerCase();
  }
}

/** @param {string} stage @param {InstanceStageOutput} output */
function outputLink(stage, { name, stream, partition, offset, placed, count: records }) {
  const value = `${stage}.${name}${records === null ? '' : '[0]'}`;
  const message = offset >= 0 && `${partition}/${offset}`;
  const place = html`
    ${Number(records) > 1 && 'the first at '}
    <a class="mono" href=${objectHref('Stream', stream, { message })}>${stream}/${message || partition}</a>
    ${!placed && html`<span class="muted"> is on its way</span>`}`;
  return html`
    <div>
      <span class="muted">output ${name}: </span>
      ${records !== null && `${plural(records, 'record')}${records > 0 ? ', ' : ''}`}
      ${records !== 0 && (stream ? place : html`<a href=${hrefWith({ value })}>for later stages only</a>`)}
    </div>`;
}

/**
 * The broker keeps only the outputs of a stage's last completion. A list that was given up has those of its done items.
 * @param {Line} step
 * @param {InstanceHistory} instance
 */
function outputsOf(step, { timeline, stages }) {
  const last = timeline.findLast(({ kind, stage }) => ENDS.includes(kind) && stage === step.stage);
  return step === last ? stages.find(({ name }) => name === step.stage)?.outputs ?? [] : [];
}

/**
 * Of many failures in a row, the broker keeps the first and the last two.
 * @param {Line} step
 * @param {Line[]} earlier
 */
function droppedBefore(step, earlier) {
  const previous = earlier.findLast(({ stage, index }) => stage === step.stage && index === step.index);
  return step.kind === 'FAILED' && previous?.kind === 'FAILED' ? step.attempt - previous.attempt - 1 : 0;
}

/** @param {{instance: InstanceHistory}} props */
export function History({ instance }) {
  useZone();
  const start = /** @type {Line} */ ({ at: instance.started, kind: 'STARTED' });
  const steps = [start, ...instance.timeline];
  const severalDays = new Set(steps.map(({ at }) => formatTime(at).split(' ')[0])).size > 1;

  return html`
    <ol class="history live" aria-label="History">
      ${steps.map((step, index) => {
        const { tone, icon } = lookOf(step.kind);
        const dropped = droppedBefore(step, steps.slice(0, index));
        const repeated = ENDS.includes(step.kind) && step.text === steps[index - 1].text;
        return html`
          <li class=${classes(tone, ORDERS.includes(step.kind) && 'history-order')}>
            <span class="mono muted"><${Time} millis date=${severalDays} value=${step.at} /></span>
            <${Icon} name=${icon} />
            <div>
              <div>
                <b>${step.stage}</b> ${step.index != null && `item ${step.index}: `}${words(step, instance)}
                ${step.who && html`<span class="muted"> · <${Text} value=${step.who} /></span>`}
              </div>
              ${step.text && !repeated && !TEXT_IN_WORDS.includes(step.kind) && html`
                <div><${Text} mono multiline value=${step.text} max=${4000} /></div>`}
              ${dropped > 0 && html`<div class="label">Not kept: ${plural(dropped, 'failure')} before this one</div>`}
              ${outputsOf(step, instance).map((output) => outputLink(step.stage, output))}
            </div>
          </li>`;
      })}
    </ol>`;
}
