// Reads from a pipeline's document how its stages follow each other.

import { count, plural } from '../../kit/format.js';
import { visible } from '../../kit/text.js';

/**
 * @import { PipelineSpec } from 'hadron-api'
 * @import { StageSpec } from './model.js'
 */

/** The kinds of edges other than the plain one. Each has its own sign, so that none depends on colour. */
export const EDGE_KINDS = [
  { name: 'optional', sign: '?', meaning: 'only if the output is there' },
  { name: 'each', sign: 'n', meaning: 'a task for each item' },
  { name: 'join', sign: '1', meaning: 'once, after all items' },
  { name: 'rescue', sign: '!', meaning: 'on failure' },
  { name: 'uses', sign: '+', meaning: 'in any case, with the output if it is there' },
  { name: 'late', sign: 't', meaning: 'only if the time limit passes' },
  { name: 'cancel', sign: '×', meaning: 'when an event cancels the instance' },
  { name: 'again', sign: '↺', meaning: 'back for the next round' },
];
const [OPTIONAL, EACH, JOIN, RESCUE, USES, LATE, CANCEL] = EDGE_KINDS;
export const AGAIN = EDGE_KINDS[7];

/** The vertex of `cancelOn`. No stage can have this name. */
export const CANCEL_ON = '(cancel)';

/** @param {string} output `STAGE.OUTPUT` */
export const ownerOf = (output) => output.split('.')[0];

/** @param {StageSpec} stage */
const needsOf = (stage) => [...new Set((stage.dependencies ?? []).concat(stage.each ?? [], stage.with ?? []))];

/** @param {PipelineSpec} spec @param {string} name */
export const stageIn = (spec, name) => spec.stages.find((stage) => stage.name === name);

/**
 * Returns the stages that come before a stage in the same round, so the result never forms a ring.
 * @param {PipelineSpec} spec
 * @param {StageSpec} stage
 */
export function sourcesOf(spec, stage) {
  // Only a loop's own stages may use the output that repeats it, and they get it from the round before.
  const backward = spec.stages.flatMap(({ name, repeat }) => (repeat ? `${name}.${repeat.with}` : []));
  const uses = stage.uses?.filter((output) => !backward.includes(output)) ?? [];
  return needsOf(stage).concat(uses).map(ownerOf).concat(stage.after ?? [], stage.onFailure ?? []);
}

/** @param {StageSpec} [stage] */
export const continuesOnTimeout = (stage) => stage?.await?.onTimeout === 'continue';

/**
 * Returns the needed outputs that a handler or a wait may leave out. An `each` stage always gives a list.
 * @param {PipelineSpec} spec
 * @param {StageSpec} stage
 */
function optionalNeeds(spec, stage) {
  return needsOf(stage).filter((need) => {
    const owner = stageIn(spec, ownerOf(need));
    if (continuesOnTimeout(owner)) return true;
    return !owner?.each && owner?.outputs?.some(({ name, optional }) => optional && need === `${owner.name}.${name}`);
  });
}

/** @param {PipelineSpec} spec @param {{from: string, to: string}} edge */
export function kindOf(spec, { from, to }) {
  const stage = stageIn(spec, to);
  if (from === CANCEL_ON || to === CANCEL_ON) return CANCEL;
  if (stage?.onFailure?.includes(from)) return RESCUE;
  if (stage?.each && ownerOf(stage.each) === from) return EACH;
  if (continuesOnTimeout(stageIn(spec, from)) && stage?.dependencies?.includes(`${from}.timeout`)) return LATE;
  if (stage && optionalNeeds(spec, stage).map(ownerOf).includes(from)) return OPTIONAL;
  if (stage?.uses?.map(ownerOf).includes(from) && !needsOf(stage).map(ownerOf).includes(from)) return USES;
  return stageIn(spec, from)?.each ? JOIN : undefined;
}

/**
 * Says when and how often a stage runs; '' = always, and once.
 * @param {PipelineSpec} spec
 * @param {StageSpec} stage
 */
export function conditionOf(spec, stage) {
  return [
    stage.onFailure?.length && `if ${stage.onFailure.join(' or ')} fails`,
    stage.each && `for each of ${stage.each}`,
    ...optionalNeeds(spec, stage).map((need) => `if ${need}`),
    stage.limit && `at most ${limitText(stage.limit)}`,
  ].filter(Boolean).join(', ');
}

/** @param {NonNullable<StageSpec['limit']>} limit */
export function limitText({ rate, per = '1s', inFlight }) {
  return [
    rate && `${count(rate)}${per === '1s' ? '/s' : ` in ${per}`}`,
    inFlight && `${count(inFlight)} in flight`,
  ].filter(Boolean).join(', ');
}

/** @param {NonNullable<StageSpec['repeat']>} repeat */
export const roundsText = ({ max }) => `up to ${plural(max, 'round')}`;

/** @param {NonNullable<StageSpec['await']>} wait */
export function waitText({ types = [], timeout }) {
  const events = visible(types.join(' or '));
  if (!events) return `sleeps ${timeout}`;
  return timeout ? `up to ${timeout} for ${events}` : `for ${events}, no limit`;
}
