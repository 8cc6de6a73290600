import { Command } from '../../kit/copy.js';
import { count, duration } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { objectHref, setParams } from '../../kit/router.js';
import { commandLine, operand } from '../../kit/shell.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { conditionOf, continuesOnTimeout, stageIn, waitText } from './flow.js';
import { Badge, nameOf, stageState } from './model.js';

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
  const { timeout, retry, outputs } = declared ?? {};
  const ofWait = [
    ['Wait', declared?.await && waitText(declared.await)],
    ['At the time limit', continuesOnTimeout(declared) && 'goes on, with the output timeout'],
    ['Given up', count(stage.failed)],
  ];
  const ofWork = [
    ['Failed attempts', count(stage.failed)],
    ['In back-off', count(stage.backingOff)],
    ['Timeout', timeout],
    ['Attempts', retry && `up to ${count(retry.maxAttempts)}`],
    ['Back-off', retry?.backoff && `${retry.backoff.from} to ${retry.backoff.to}`],
    ['Postponements end after', retry?.within],
    ['Unknown outcome', retry?.onUnknown === 'park' && 'parks the stage'],
    ['Needs', declared?.dependencies?.join(', ')],
    ['Uses', declared?.uses?.join(', ')],
    ['Outputs', outputs?.map((output) => outputLine(output, pipeline))],
    stage.workers.length > 0
      ? ['Workers', workerNames(stage)]
      : ['Start a worker', html`<${WorkCommand} pipeline=${nameOf(pipeline)} stage=${name} />`],
  ];
  const facts = [
    ['Stage', html`<b>${name}</b>`],
    ['Runs', declared && conditionOf(spec, declared)],
    ['Done', count(stage.done)],
    ['Skipped', stage.skipped > 0 && count(stage.skipped)],
    ...stage.wait ? ofWait : ofWork,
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
    { title: 'Workers', cell: (row) => (row.wait ? 'needs none' : workerNames(row)) },
    ...pipeline.stages.some(({ wait }) => wait) ? [figure('Waiting', (row) => row.awaiting)] : [],
    figure('Ready', (row) => row.waiting),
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
