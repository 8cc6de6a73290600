// Says in a sentence where an instance stands and why, and what a retry has led to.
import { useMemo } from 'preact/hooks';
import { Button } from '../../kit/controls.js';
import { count, duration, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { href } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { useNow } from '../../kit/time.js';
import { answeredAt, awaited, instanceHref, lookOf, parkedStages, stateOf } from './model.js';
import { Retry } from './orders.js';
import { WorkCommand } from './stages.js';

/**
 * @import { Children } from '../../kit/html.js'
 * @import { Instance, Pipeline, StageRun } from './model.js'
 */

const FAILURES = ['FAILED', 'PARKED', 'GIVEN_UP'];

/**
 * Counts on the broker's clock, from the arrival of the answer.
 * @param {{instance: Instance, until: string}} props
 */
function Countdown({ instance, until }) {
  useNow(500);
  const leftMs = Date.parse(until) - answeredAt(instance);
  const due = useMemo(() => performance.now() + leftMs, [leftMs]);
  const seconds = Math.ceil((due - performance.now()) / 1000);
  return html`<b role="timer">${seconds > 0 ? `in ${duration(seconds * 1000)}` : 'now'}</b>`;
}

/** @param {string} text */
const reason = (text) => text && html`<div><${Text} mono multiline value=${text} max=${1000} /></div>`;

/** @param {Instance} instance @param {StageRun} stage */
function lastReason({ timeline }, stage) {
  const failures = timeline.filter((step) => step.stage === stage.name && FAILURES.includes(step.kind));
  // The other items of a list may have failed after the one that was given up.
  const last = (stage.itemsGivenUp > 0 && failures.findLast(({ kind }) => kind !== 'FAILED')) || failures.at(-1);
  return reason(last?.text || failures.at(-2)?.text || '');
}

/** @param {StageRun} stage */
function progress({ name, state, items, itemsDone, itemsGivenUp }) {
  return items !== null && state !== 'DONE' && html`
    <div>
      The stage ${name} has done ${count(itemsDone)} of ${plural(items, 'item')}
      ${itemsGivenUp > 0 && `, and given up ${count(itemsGivenUp)}`}.
    </div>`;
}

/** @param {Instance} instance @param {StageRun} stage */
function failure(instance, stage) {
  return stage.state === 'FAILED' && html`
    <div>The stage ${stage.name} was given up.</div>
    ${lastReason(instance, stage)}`;
}

/** @param {Instance} instance @param {StageRun} stage @param {Pipeline} [pipeline] */
function activity(instance, stage, pipeline) {
  const { name, state, attempts, at, worker, items, awaits } = stage;
  const countdown = html`<${Countdown} instance=${instance} until=${at} />`;
  if (state === 'WAITING') {
    const end = at ? html`It ${awaits.length > 0 ? 'gives up' : 'ends'} ${countdown}` : 'It has no time limit';
    return html`<div>The stage ${name} ${awaited(stage)}. ${pipeline?.paused ? 'The pipeline is paused' : end}.</div>`;
  }
  if (state === 'RUNNING' && items === null) {
    return html`<div>Attempt ${attempts} of ${name} runs at <${Text} value=${worker} />.</div>`;
  }
  if (state !== 'READY') return null;
  if (at && Date.parse(at) > answeredAt(instance)) {
    return html`
      <div>${items === null ? `Attempt ${attempts + 1}` : 'The next attempt'} of ${name} is due ${countdown}.</div>
      ${lastReason(instance, stage)}`;
  }
  if (pipeline?.paused) return html`<div>The stage ${name} waits, because the pipeline is paused.</div>`;
  const workers = pipeline?.stages.find((each) => each.name === name)?.workers;
  if (workers?.length !== 0) return html`<div>The stage ${name} waits for a free worker.</div>`;
  return html`
    <div>The stage ${name} has no worker. Start its service, or run:</div>
    <${WorkCommand} pipeline=${instance.pipeline} stage=${name} />`;
}

/** @param {Instance} instance */
function cancellation({ timeline }) {
  const order = timeline.findLast(({ kind, who }) => who && ['CANCELLED', 'COMPENSATING'].includes(kind));
  return html`Cancelled by <${Text} value=${order?.who} />${order?.kind === 'COMPENSATING' && ', with compensation'}`;
}

/**
 * @param {Instance} instance
 * @param {string} state
 * @param {number} [revision] of the pipeline
 * @returns {{title: Children, body?: Children, action?: Children}}
 */
function explain(instance, state, revision) {
  const { pipeline, timeline, behind, ended } = instance;
  const at = instance.at.replaceAll(',', ', ');
  const order = timeline.findLast(({ kind }) => kind === 'RETRIED' || kind === 'RERUN');
  const second = order?.kind === 'RERUN' ? 'The rerun' : 'The retry';

  switch (state) {
    case 'PARKED': {
      const parked = parkedStages(instance);
      const attempts = parked.length === 1 && parked[0].items === null && parked[0].attempts;
      const again = order?.kind === 'RETRIED' && parked.some(({ name }) => name === order.stage);
      const names = parked.map(({ name }) => name).join(', ');
      const place = `at ${names}${attempts ? ` after ${plural(attempts, 'attempt')}` : ''}`;
      return {
        title: again ? `The retry failed: parked again ${place}` : `Parked ${place}`,
        body: html`
          ${parked.map((stage) => lastReason(instance, stage))}
          <div class="muted">It stays here until it is retried or cancelled.</div>`,
        action: html`<${Retry} instance=${instance} revision=${revision} />`,
      };
    }
    case 'DONE': {
      const took = duration(Date.parse(ended ?? '') - Date.parse(order?.at ?? instance.started));
      return { title: order ? `${second} worked: the instance was done ${took} later` : `Done in ${took}` };
    }
    case 'COMPENSATED':
      return { title: 'Compensated: a stage failed, and its onFailure stages are done' };
    case 'CANCELLED':
      return { title: cancellation(instance) };
    case 'DEAD_LETTERED':
      return {
        title: `Given up at ${timeline.at(-1)?.stage}: its event is a dead letter`,
        body: reason(instance.reason),
        action: html`<${Button} href=${href(`/dlq/${pipeline}`, { pipeline: true })}>Open the dead letters<//>`,
      };
    case 'BEHIND_KEY':
      return {
        title: `Waits for ${behind}, an earlier instance of its key`,
        action: behind && html`<${Button} href=${instanceHref(pipeline, behind)}>Open ${behind}<//>`,
      };
    case 'DELAYED':
      return { title: html`Its event is due <${Countdown} instance=${instance} until=${instance.delayedUntil} />` };
    case 'QUEUED':
      return { title: 'Waits until fewer than maxParallel instances run' };
    case 'RUNNING':
      return { title: order ? `${second} is running at ${at}` : `Running at ${at}` };
    default:
      return { title: order ? `${second} waits at ${at}` : `Waits at ${at}` };
  }
}

/** @param {{instance: Instance, pipeline?: Pipeline}} props */
export function Verdict({ instance, pipeline }) {
  const state = stateOf(instance, pipeline);
  const { title, body, action } = explain(instance, state, pipeline?.revision);
  const { tone, icon } = lookOf(state);
  return html`
    <${Notice} tone=${tone} icon=${icon} title=${html`<span aria-live="polite">${title}</span>`} action=${action}>
      <div class="instance-verdict">
        ${body}
        ${instance.cancelling && !instance.ended && html`<div>${cancellation(instance)}, which has not ended yet.</div>`}
        ${instance.stages.map((stage) => [failure(instance, stage), progress(stage)])}
        ${!instance.ended && instance.stages.map((stage) => activity(instance, stage, pipeline))}
      </div>
    <//>`;
}
