// The API's JSON for pipelines and instances, and the states that the pages derive from it.

import { count } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { href, hrefWith } from '../../kit/router.js';
import { State } from '../../kit/state.js';
import { visible } from '../../kit/text.js';

/**
 * @import { InstanceHistory, InstanceRow, InstanceStage, PipelineSpec, PipelineStatus } from 'hadron-api'
 * @import { StageFigures } from 'hadron-api'
 * @typedef {PipelineSpec['stages'][number]} StageSpec
 * @typedef {NonNullable<StageSpec['outputs']>[number]} OutputSpec
 * @typedef {{tone: string, icon: string, word: string}} Look
 */

/** @type {Record<string, Look>} */
const LOOKS = {
  ACTIVE: { tone: 'good', icon: 'circle-check', word: 'Active' },
  BEHIND_KEY: { tone: 'warning', icon: 'hourglass', word: 'Behind its key' },
  BLOCKED: { tone: 'bad', icon: 'triangle-alert', word: 'Blocked' },
  CANCELLED: { tone: 'neutral', icon: 'ban', word: 'Cancelled' },
  COMPENSATED: { tone: 'warning', icon: 'undo-2', word: 'Compensated' },
  COMPENSATING: { tone: 'warning', icon: 'undo-2', word: 'Cancelling' },
  DEAD_LETTERED: { tone: 'bad', icon: 'mail-x', word: 'Dead letter' },
  DELAYED: { tone: 'neutral', icon: 'clock', word: 'Delayed' },
  DONE: { tone: 'good', icon: 'circle-check', word: 'Done' },
  DROPPED: { tone: 'warning', icon: 'skip-forward', word: 'Dropped' },
  FAILED: { tone: 'bad', icon: 'circle-x', word: 'Failed' },
  GIVEN_UP: { tone: 'bad', icon: 'undo-2', word: 'Given up' },
  HELD_BACK: { tone: 'neutral', icon: 'gauge', word: 'Held back' },
  IDLE: { tone: 'neutral', icon: 'circle-dashed', word: 'Idle' },
  IGNORED: { tone: 'warning', icon: 'skip-forward', word: 'Ignored' },
  INCOMPLETE: { tone: 'warning', icon: 'triangle-alert', word: 'Incomplete' },
  INTERRUPTED: { tone: 'neutral', icon: 'unplug', word: 'Interrupted' },
  LATE_RESULT: { tone: 'warning', icon: 'hourglass', word: 'Late result' },
  NO_WORKER: { tone: 'warning', icon: 'unplug', word: 'No worker' },
  OPEN: { tone: 'accent', icon: 'circle-dot', word: 'Open' },
  PARKED: { tone: 'bad', icon: 'circle-parking', word: 'Parked' },
  PAUSED: { tone: 'warning', icon: 'circle-pause', word: 'Paused' },
  PENDING: { tone: 'neutral', icon: 'circle-dashed', word: 'Pending' },
  POSTPONED: { tone: 'neutral', icon: 'clock', word: 'Postponed' },
  QUEUED: { tone: 'neutral', icon: 'hourglass', word: 'Queued' },
  READY: { tone: 'neutral', icon: 'hourglass', word: 'Ready' },
  RECEIVED: { tone: 'accent', icon: 'inbox', word: 'Received' },
  REDRIVEN: { tone: 'accent', icon: 'rotate-ccw', word: 'Redriven' },
  RERUN: { tone: 'accent', icon: 'repeat', word: 'Rerun' },
  RESOLVED: { tone: 'accent', icon: 'check', word: 'Resolved' },
  RETRIED: { tone: 'accent', icon: 'rotate-ccw', word: 'Retried' },
  REVISED: { tone: 'accent', icon: 'pencil', word: 'Revised' },
  ROUND: { tone: 'accent', icon: 'repeat', word: 'Round' },
  RUNNING: { tone: 'accent', icon: 'circle-play', word: 'Running' },
  SKIPPED: { tone: 'neutral', icon: 'skip-forward', word: 'Skipped' },
  STOPPED: { tone: 'neutral', icon: 'ban', word: 'Stopped' },
  WAITING: { tone: 'neutral', icon: 'clock', word: 'Waiting' },
};

/**
 * @param {string} state
 * @returns {Look}
 */
export const lookOf = (state) => LOOKS[state] ?? { tone: 'neutral', icon: 'circle-dot', word: state };

/** @param {{state: string, children?: import('../../kit/html.js').Children}} props */
export function Badge({ state, children }) {
  const { tone, icon, word } = lookOf(state);
  return html`<${State} tone=${tone} icon=${icon}>${children || word}<//>`;
}

/** @param {StageFigures} stage */
export const needsWorker = (stage) => !stage.wait && !stage.call;

/** @param {StageFigures} stage */
export const lacksWorker = (stage) => needsWorker(stage) && stage.workers.length === 0 && stage.waiting > 0;

/**
 * @param {StageFigures} stage
 * @param {PipelineStatus} pipeline
 * @returns {string}
 */
export function stageState(stage, pipeline) {
  if (stage.parked > 0) return 'PARKED';
  if (pipeline.unanswered.length > 0) return 'INCOMPLETE';
  if (pipeline.paused) return 'PAUSED';
  if (lacksWorker(stage)) return 'NO_WORKER';
  if (stage.heldBack > 0) return 'HELD_BACK';
  if (stage.awaiting > 0) return 'WAITING';
  return stage.workers.length > 0 ? 'ACTIVE' : 'IDLE';
}

/** @param {PipelineStatus} pipeline */
export function pipelineState(pipeline) {
  if (pipeline.unanswered.length > 0) return 'INCOMPLETE';
  if (pipeline.paused) return 'PAUSED';
  if (pipeline.problems.length > 0) return 'BLOCKED';
  const states = pipeline.stages.map((stage) => stageState(stage, pipeline));
  return ['NO_WORKER', 'PARKED', 'HELD_BACK', 'ACTIVE', 'WAITING'].find((state) => states.includes(state)) ?? 'IDLE';
}

/** @param {{pipeline: PipelineStatus}} props */
export function PipelineBadge({ pipeline }) {
  const state = pipelineState(pipeline);
  return html`<${Badge} state=${state}>${state === 'PARKED' && `${count(pipeline.parked)} parked`}<//>`;
}

/** @param {PipelineStatus} pipeline */
export const nameOf = (pipeline) => `${pipeline.namespace}/${pipeline.name}`;

/**
 * @param {string} pipeline
 * @param {string} id
 */
export const instanceHref = (pipeline, id) => href(`/pipelines/${pipeline}/${id}`);

export const NO_FILTERS = { state: null, stage: null, reason: null, since: null, until: null };

/** @param {string} state of the instances that the open page of a pipeline shall list */
export const instancesHref = (state) => hrefWith({ ...NO_FILTERS, state, key: null, tab: null });

/** @param {InstanceHistory} instance */
export const parkedStages = (instance) => instance.stages.filter((stage) => stage.state === 'PARKED');

/**
 * Returns the time of the answer on the broker's clock. The browser's clock may differ.
 * @param {InstanceRow} instance
 */
export const answeredAt = (instance) => Date.parse(instance.started) + instance.ageMs;

/** @param {InstanceHistory} instance */
export const canOnlyBeCancelled = (instance) =>
  instance.timeline.some((step) => step.kind === 'PARKED' && step.cause === 'EVENT_NOT_KEPT');

/** @param {InstanceStage} stage a waiting one */
export function awaited({ awaits, calls }) {
  if (calls) return `waits for ${calls}`;
  return awaits.length > 0 ? `waits for ${visible(awaits.join(' or '))}` : 'sleeps';
}

/** @param {InstanceStage} stage the broker explains a ready stage only if its limit is the obstacle */
export const isHeldBack = ({ state, detail }) => state === 'READY' && detail !== '';

/**
 * Returns the round of the loop in which an open instance stands.
 * @param {InstanceHistory} instance
 */
export const roundOf = ({ at, stages }) =>
  stages.find(({ name, round }) => round && at.split(',').includes(name))?.round;

/** @param {InstanceRow} instance */
export const openMs = ({ started, ended, ageMs }) => (ended ? Date.parse(ended) - Date.parse(started) : ageMs);

/**
 * The broker counts an instance as running while any stage could run. This names its obstacle.
 * @param {InstanceHistory} instance
 * @param {PipelineStatus} [pipeline]
 */
export function stateOf(instance, pipeline) {
  const { state, stages } = instance;
  if (parkedStages(instance).length > 0) return 'PARKED';
  if (state !== 'RUNNING' || stages.some((stage) => stage.state === 'RUNNING')) return state;
  if (pipeline?.paused) return 'PAUSED';
  const starved = pipeline?.stages.filter(lacksWorker).map(({ name }) => name);
  if (stages.some((stage) => stage.state === 'READY' && starved?.includes(stage.name))) return 'NO_WORKER';
  return stages.some(isHeldBack) ? 'HELD_BACK' : 'READY';
}

/**
 * A row does not tell running from waiting. It is only "open" unless the pipeline's figures decide that.
 * @param {{state: string, at: string, cancelling?: boolean}} row
 * @param {PipelineStatus} [pipeline]
 */
export function rowState({ state, at, cancelling }, pipeline) {
  if (state !== 'RUNNING') return state;
  const stages = pipeline?.stages.filter(({ name }) => at.split(',').includes(name)) ?? [];
  if (stages.length === 0 || stages.some(({ inFlight }) => inFlight > 0)) return cancelling ? 'COMPENSATING' : 'OPEN';
  if (pipeline?.paused) return 'PAUSED';
  return stages.some(lacksWorker) ? 'NO_WORKER' : 'READY';
}
