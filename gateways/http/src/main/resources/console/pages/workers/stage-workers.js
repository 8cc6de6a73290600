import { phone } from '../../kit/browser.js';
import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName, NameLink } from '../../kit/lists.js';
import { usePoll } from '../../kit/poll.js';
import { objectHref } from '../../kit/router.js';
import { useStore } from '../../kit/store.js';
import { Table } from '../../kit/table.js';
import { Badge, needsWorker, stageState } from '../pipelines/model.js';
import { workerNames } from '../pipelines/stages.js';

/**
 * @import { PipelineStatus, StageFigures } from 'hadron-api'
 * @typedef {StageFigures & {pipeline: PipelineStatus}} Row
 */

/** @param {Row} row */
const linkTo = (row) => objectHref('Pipeline', fullName(row.pipeline), { stage: row.name });

/** @param {Row} row its parked tasks say nothing about its workers */
const stateOf = (row) => stageState({ ...row, parked: 0 }, row.pipeline);

/** @type {import('../../kit/table.js').Column<Row>[]} */
const COLUMNS = [
  { title: 'Pipeline', width: 200, cell: (row) => html`<${NameLink} of=${row.pipeline} href=${linkTo(row)} />` },
  { title: 'Stage', width: 140, cell: (row) => row.name },
  { title: 'State', width: 128, cell: (row) => html`<${Badge} state=${stateOf(row)} />` },
  {
    title: 'Workers',
    sort: (row) => row.workers.length,
    cell: (row) => (row.workers.length > 0 ? workerNames(row) : html`<span class="muted">none</span>`),
  },
  { ...countColumn('Ready', (row) => row.waiting), optional: true },
  { ...countColumn('Running', (row) => row.inFlight), optional: true },
];

/** @param {{namespace: string}} props */
export function StageWorkers({ namespace }) {
  /** @type {import('../../kit/poll.js').Loaded<PipelineStatus[]>} */
  const { data, error } = usePoll('/pipelines', { namespace });
  const rows = data?.flatMap((pipeline) =>
    pipeline.stages.filter(needsWorker).map((stage) => ({ ...stage, pipeline })));
  return html`
    <${Table} label="Workers of stages" columns=${COLUMNS} rows=${rows} error=${error} rowKey=${linkTo} href=${linkTo}
      stacked=${useStore(phone)}
      empty=${html`<${Empty} icon="workflow" text="No pipeline has a stage that needs a worker." />`} />`;
}
