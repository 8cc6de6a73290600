import { Command } from '../../kit/copy.js';
import { count, duration } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { objectHref, setParams } from '../../kit/router.js';
import { commandLine, operand } from '../../kit/shell.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { conditionOf, continuesOnTimeout, roundsText, stageIn, waitText } from './flow.js';
import { CalledPipeline } from './graph-cards.js';
import { Badge, nameOf, needsWorker, stageState } from './model.js';

/**
 * @import { PipelineSpec, PipelineStatus, StageFigures } from 'hadron-api'
 * @import { OutputSpec } from './model.js'
 */

/** @param {StageFigures} stage */
export const workerNames = (stage) => html`
  <span class="pipeline-list">${stage.workers.map((name) => html`<${Text} value=${name} />`)}</span>`;

/** @param {{pipeline: string, stage: string}} props */
export function WorkCommand({ pipeline, stage }) {
  const words = ['pipeline', 'work', '--exec', './worker', pipeline, ...operand(stage)];
  return html`<${Command} text=${commandLine(words)} />`;
}

/** @param {OutputSpec} output @param {PipelineStatus} pipeline */
function outputLine({ name, namespace, stream, optional, many }, pipeline) {
  const traits = [optional && 'optional', many && 'a list', !stream && 'no stream'].filter(Boolean).join(', ');
  const link = objectHref('Stream', `${namespace ?? pipeline.namespace}/${stream}`);
  return html`<div>${name}${stream && html` to <a href=${link}>${stream}</a>`}${traits && ` (${traits})`}</div>`;
}

/**
 * The settings and workers of the selected stage.
 * @param {{pipeline: PipelineStatus, spec: PipelineSpec, name: string}} props
 */
export function StageDetails({ pipeline, spec, name }) {
  const stage = pipeline.stages.find((each) => each.name === name);
  if (!stage) return null;
  const declared = stageIn(spec, name);
  const { timeout, retry, outputs, repeat, call } = declared ?? {};
  const ofWait = [
    ['Wait', declared?.await && waitText(declared.await)],
    ['At the time limit', continuesOnTimeout(declared) && 'goes on, with the output timeout'],
    ['Early events', declared?.await?.queue && 'wait in order for the coming rounds'],
    ['Given up', count(stage.failed)],
  ];
  const ofCall = [
    ['Calls', call && html`<${CalledPipeline} pipeline=${pipeline} name=${call} />`],
    ['With', declared && (declared.with ?? (declared.each ? 'the item' : 'the event of the instance'))],
    ['Open children', count(stage.awaiting)],
    ['Failed calls', count(stage.failed)],
    ['Outputs', outputs?.map((output) => outputLine(output, pipeline))],
  ];
  const ofWork = [
    ['Held back', (declared?.limit || stage.heldBack > 0) && count(stage.heldBack)],
    ['Failed attempts', count(stage.failed)],
    ['In back-off', count(stage.backingOff)],
    ['Timeout', timeout],
    ['Attempts', retry && `up to ${count(retry.maxAttempts)}`],
    ['Back-off', retry?.backoff && `${retry.backoff.from} to ${retry.backoff.to}`],
    ['Postponements end after', retry?.within],
    ['Unknown outcome', retry?.onUnknown && (retry.onUnknown === 'park' ? 'parks the stage' : 'counts as a failure')],
    ['Needs', declared?.dependencies?.join(', ')],
    ['Uses', declared?.uses?.join(', ')],
    ['Outputs', outputs?.map((output) => outputLine(output, pipeline))],
    stage.workers.length > 0
      ? ['Workers', workerNames(stage)]
      : ['Start a worker', html`<${WorkCommand} pipeline=${nameOf(pipeline)} stage=${name} />`],
  ];
  const again = repeat && `from ${repeat.from ?? name} if ${name}.${repeat.with}, ${roundsText(repeat)}`;
  const facts = [
    ['Stage', html`<b>${name}</b>`],
    ['Runs', declared && conditionOf(spec, declared)],
    ['Repeats', again],
    ['Between rounds', repeat?.latest && 'moves to the newest revision, if it fits'],
    ['Done', count(stage.done)],
    ['Skipped', stage.skipped > 0 && count(stage.skipped)],
    ...needsWorker(stage) ? ofWork : stage.call ? ofCall : ofWait,
  ];
  return html`
    <dl class="stage-details live">
      ${facts.map(([label, value]) => value && html`<div><dt class="label">${label}</dt><dd>${value}</dd></div>`)}
    </dl>`;
}

/**
 * @param {string} title
 * @param {(stage: StageFigures) => number} value
 * @returns {import('../../kit/table.js').Column<StageFigures>}
 */
const figure = (title, value) => ({ title, numeric: true, width: 92, cell: (row) => count(value(row)), sort: value });

/** @param {{pipeline: PipelineStatus}} props */
export function StageTable({ pipeline }) {
  /** @type {import('../../kit/table.js').Column<StageFigures>[]} */
  const columns = [
    { title: 'Stage', cell: (row) => row.name, sort: (row) => row.name },
    { title: 'State', width: 130, cell: (row) => html`<${Badge} state=${stageState(row, pipeline)} />` },
    { title: 'Workers', cell: (row) => (needsWorker(row) ? workerNames(row) : 'needs none') },
    ...pipeline.stages.every(needsWorker) ? [] : [figure('Waiting', (row) => row.awaiting)],
    figure('Ready', (row) => row.waiting),
    ...pipeline.stages.some(({ heldBack }) => heldBack > 0) ? [figure('Held back', (row) => row.heldBack)] : [],
    figure('Running', (row) => row.inFlight),
    figure('Parked', (row) => row.parked),
    figure('Done', (row) => row.done),
    { ...figure('Skipped', (row) => row.skipped), optional: true },
    { ...figure('Failures', (row) => row.failed), optional: true },
    { ...figure('Oldest', (row) => row.oldestMs), cell: (row) => duration(row.oldestMs || null) },
  ];
  return html`
    <${Table} label="Stages" columns=${columns} rows=${pipeline.stages}
      rowKey=${(/** @type {StageFigures} */ row) => row.name}
      onOpen=${(/** @type {StageFigures} */ row) => selectStage(row.name)} />`;
}

/** @param {string} stage '' = none */
export function selectStage(stage) {
  setParams({ stage, reason: null, tab: null });
}
