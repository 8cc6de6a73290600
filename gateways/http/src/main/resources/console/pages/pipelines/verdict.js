// Says in a sentence where an instance stands and why, and what a retry has led to.
import { useMemo } from 'preact/hooks';
import { Button } from '../../kit/controls.js';
import { count, duration, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { href } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { useNow } from '../../kit/time.js';
import { InstanceLink } from './calls.js';
import { SendEvent } from './events.js';
import { continuesOnTimeout, stageIn } from './flow.js';
import {
  answeredAt, awaited, canOnlyBeCancelled, instanceHref, isHeldBack, lookOf, parkedStages, stateOf,
} from './model.js';
import { Retry } from './orders.js';
import { Resolve, UnknownOutcome } from './resolve.js';
import { WorkCommand } from './stages.js';

/**
 * @import { InstanceHistory, InstanceStage, PipelineSpec, PipelineStatus } from 'hadron-api'
 * @import { Children } from '../../kit/html.js'
 * @typedef {{instance: InstanceHistory, pipeline?: PipelineStatus, spec?: PipelineSpec,
 *   root?: import('../messages/message.js').Contents}} Props
 */

const FAILURES = ['FAILED', 'PARKED', 'GIVEN_UP'];
const REPEATS = new Map([['RETRIED', 'The retry'], ['RERUN', 'The rerun'], ['REDRIVEN', 'The redrive']]);

/**
 * Counts on the broker's clock, from the arrival of the answer.
 * @param {{instance: InstanceHistory, until: string}} props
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

/** @param {InstanceHistory} instance @param {InstanceStage} stage */
function lastReason({ timeline }, stage) {
  const failures = timeline.filter((step) => step.stage === stage.name && FAILURES.includes(step.kind));
  // The other items of a list may have failed after the one that was given up.
  const last = (stage.itemsGivenUp > 0 && failures.findLast(({ kind }) => kind !== 'FAILED')) || failures.at(-1);
  return reason(last?.text || failures.at(-2)?.text || '');
}

/** @param {InstanceStage} stage */
function progress({ name, state, items, itemsDone, itemsGivenUp }) {
  return items !== null && state !== 'DONE' && html`
    <div>
      The stage ${name} has done ${count(itemsDone)} of ${plural(items, 'item')}
      ${itemsGivenUp > 0 && `, and given up ${count(itemsGivenUp)}`}.
    </div>`;
}

/** @param {InstanceHistory} instance @param {InstanceStage} stage */
function failure(instance, stage) {
  return stage.state === 'FAILED' && html`
    <div>The stage ${stage.name} was given up.</div>
    ${lastReason(instance, stage)}`;
}

/** @param {Props} props @param {InstanceStage} stage a waiting one */
function atTimeLimit({ instance, pipeline, spec }, stage) {
  // The document says nothing about an instance of an earlier revision.
  if (stage.awaits.length === 0 || !spec || instance.revision !== pipeline?.revision) return 'ends';
  return continuesOnTimeout(stageIn(spec, stage.name)) ? 'goes on without it' : 'gives up';
}

/** @param {InstanceStage} stage one that calls a pipeline, and has not ended */
function openCall({ name, calls, items, detail, children: [child] = [] }) {
  const whom = items === null && child ? html`its child <${InstanceLink} link=${child} />` : `its children in ${calls}`;
  return html`
    <div>The stage ${name} waits for ${whom}.</div>
    ${detail && html`<div><b><${Text} value="${detail.charAt(0).toUpperCase()}${detail.slice(1)}." /></b></div>`}`;
}

/** @param {InstanceHistory} instance */
function timeLimit(instance) {
  const { deadline, ended, cancelling } = instance;
  return deadline && !ended && !cancelling && html`
    <div>The pipeline's timeout cancels the instance <${Countdown} instance=${instance} until=${deadline} />.</div>`;
}

/** @param {Props} props @param {InstanceStage} stage */
function activity(props, stage) {
  const { instance, pipeline } = props;
  const { name, state, attempts, at, worker, items } = stage;
  const countdown = html`<${Countdown} instance=${instance} until=${at} />`;
  if (stage.calls) return ['READY', 'RUNNING', 'WAITING'].includes(state) && openCall(stage);
  if (state === 'WAITING') {
    const end = at ? html`It ${atTimeLimit(props, stage)} ${countdown}` : 'It has no time limit';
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
  if (isHeldBack(stage)) return html`<div>The stage ${name} is <${Text} value=${stage.detail} />.</div>`;
  const workers = pipeline?.stages.find((each) => each.name === name)?.workers;
  if (workers?.length !== 0) return html`<div>The stage ${name} waits for a free worker.</div>`;
  return html`
    <div>The stage ${name} has no worker. Start its service, or run:</div>
    <${WorkCommand} pipeline=${instance.pipeline} stage=${name} />`;
}

/** @param {InstanceHistory} instance */
function cancellation({ timeline }) {
  const order = timeline.findLast(({ kind, who }) => who && ['CANCELLED', 'COMPENSATING'].includes(kind));
  return html`Cancelled by <${Text} value=${order?.who} />${order?.kind === 'COMPENSATING' && ', with compensation'}`;
}

/**
 * @param {InstanceHistory} instance
 * @param {string} state
 * @param {number} [revision] of the pipeline
 * @returns {{title: Children, body?: Children, action?: Children}}
 */
function explain(instance, state, revision) {
  const { pipeline, timeline, behind, ended } = instance;
  const at = instance.at.replaceAll(',', ', ');
  const last = timeline.findLast(({ kind }) => kind === 'RESOLVED' || REPEATS.has(kind));
  // After a resolution, the result is not that of an earlier retry.
  const second = REPEATS.get(last?.kind ?? '');
  const order = second ? last : undefined;

  switch (state) {
    case 'PARKED': {
      const parked = parkedStages(instance);
      const attempts = parked.length === 1 && parked[0].items === null && parked[0].attempts;
      const again = order?.kind === 'RETRIED' && parked.some(({ name }) => name === order.stage);
      const names = parked.map(({ name }) => name).join(', ');
      const place = `at ${names}${attempts ? ` after ${plural(attempts, 'attempt')}` : ''}`;
      const orders = parked.every(({ awaits }) => awaits.length > 0) ? 'retried' : 'retried, resolved';
      return {
        title: again ? `The retry failed: parked again ${place}` : `Parked ${place}`,
        body: html`
          ${parked.map((stage) => lastReason(instance, stage))}
          <div class="muted">It stays here until it is ${orders} or cancelled.</div>`,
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
      // A stage that waits shows its own countdown.
      if (instance.stages.some((stage) => stage.at)) return { title: `Postponed at ${at}` };
      return { title: html`Its event is due <${Countdown} instance=${instance} until=${instance.delayedUntil} />` };
    case 'QUEUED':
      if (instance.tenantFull) return { title: 'Waits until its tenant runs fewer than tenants.maxParallel instances' };
      return { title: 'Waits until fewer than maxParallel instances run' };
    case 'RUNNING':
      return { title: order ? `${second} is running at ${at}` : `Running at ${at}` };
    default:
      return { title: order ? `${second} waits at ${at}` : `Waits at ${at}` };
  }
}

/**
 * Returns the buttons with which a person does the part of a worker or a publisher.
 * @param {Props} props
 */
function standIns({ instance, pipeline, spec, root }) {
  if (instance.ended || !pipeline || !spec) return [];
  const parked = parkedStages(instance).filter(({ awaits }) => awaits.length === 0 && !canOnlyBeCancelled(instance));
  // The instance keeps an event for a parked wait, which takes it after a retry.
  const waits = instance.stages.filter(({ state }) => state === 'WAITING' || state === 'PARKED');
  const types = [...new Set(waits.flatMap(({ awaits }) => awaits))];
  // The keys close an open dialog when the instance moves on to another item or wait.
  return [
    ...parked.map((stage) => html`
      <${Resolve} key="${stage.name} ${stage.index}"
        label=${parked.length > 1 ? `Resolve ${stage.name}` : 'Resolve'}
        instance=${instance} stage=${stage} declared=${stageIn(spec, stage.name)} />`),
    types.length > 0 && html`
      <${SendEvent} key="await ${types.join()}" instance=${instance} input=${pipeline.input}
        types=${types} root=${root} />`,
  ];
}

/** @param {Props} props */
export function Verdict(props) {
  const { instance, pipeline } = props;
  const state = stateOf(instance, pipeline);
  const { title, body, action } = explain(instance, state, pipeline?.revision);
  const { tone, icon } = lookOf(state);
  const buttons = standIns(props);
  return html`
    <${Notice} tone=${tone} icon=${icon} title=${html`<span aria-live="polite">${title}</span>`}
      action=${(action || buttons.some(Boolean)) && html`${buttons}${action}`}>
      <div class="instance-verdict">
        ${body}
        ${instance.cancelling && !instance.ended && html`<div>${cancellation(instance)}, which has not ended yet.</div>`}
        ${instance.stages.map((stage) => [failure(instance, stage), progress(stage)])}
        ${!instance.ended && instance.stages.map((stage) => activity(props, stage))}
        ${timeLimit(instance)}
        ${instance.stages.filter((stage) => instance.ended || !['READY', 'RUNNING'].includes(stage.state))
          .map((stage) => html`<${UnknownOutcome} stage=${stage} />`)}
      </div>
    <//>`;
}
