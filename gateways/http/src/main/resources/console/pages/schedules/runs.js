// The last events of a schedule, and the instances that they have started.
import { get } from '../../kit/api.js';
import { Empty, Failure } from '../../kit/empty.js';
import { duration } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { useLoad } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { objectHref } from '../../kit/router.js';
import { Table } from '../../kit/table.js';
import { Time } from '../../kit/time.js';
import { lastHeader, MessageLink, placeOf, PREVIEW, recordsRoute } from '../messages/message.js';
import { Badge, instanceHref, nameOf, openMs, rowState } from '../pipelines/model.js';

/**
 * @import { Message } from '../messages/message.js'
 * @import { InstanceRow, PipelineStatus } from 'hadron-api'
 * @typedef {{namespace: string, name: string, stream: string, last: string | null}} Props
 * @typedef {{event: Message, instance?: InstanceRow}} Run
 */

const RUNS = 10;

/** The search for the events may scan a busy stream. A new due time or an action repeats it at once. */
const SCAN_EVERY_MS = 30_000;

/** @type {import('../../kit/table.js').Column<Run>[]} */
const COLUMNS = [
  { title: 'Published', width: 168, cell: ({ event }) => html`<${Time} value=${event.timestamp} />` },
  {
    title: 'State',
    width: 168,
    cell: ({ instance }) =>
      (instance ? html`<${Badge} state=${rowState(instance)} />` : html`<span class="muted">no instance on record</span>`),
  },
  { title: 'Pipeline', cell: ({ instance }) => instance?.pipeline },
  { title: 'Event', width: 112, cell: ({ event }) => MessageLink(event) },
  { title: 'Duration', numeric: true, optional: true, cell: ({ instance }) => instance && duration(openMs(instance)) },
];

/** @param {Run} run */
const linkTo = ({ event, instance }) => instance
  ? instanceHref(instance.pipeline, instance.id)
  : objectHref('Stream', event.stream, { message: placeOf(event) });

/** @param {Props} schedule @param {AbortSignal} signal */
async function readEvents({ namespace, name, stream }, signal) {
  const source = `/schedules/${namespace}/${name}`;
  const query = { key: name, contains: source, last: RUNS, ...PREVIEW, cursor: 'none' };
  /** @type {Message[]} */
  const found = await get(recordsRoute(stream), query, signal);
  return found.filter((event) => lastHeader(event, 'ce_source') === source).reverse();
}

/** @param {Props} schedule @param {AbortSignal} signal @returns {Promise<InstanceRow[]>} */
async function readInstances({ namespace, name, stream }, signal) {
  /** @type {PipelineStatus[]} */
  const pipelines = await get('/pipelines', { namespace }, signal);
  // Other publishers may use the same key.
  const query = { key: name, newest: true, limit: 5 * RUNS };
  const lists = pipelines.filter(({ input }) => input === stream)
    .map((pipeline) => get(`/pipelines/${nameOf(pipeline)}/instances`, query, signal));
  return (await Promise.all(lists)).flat();
}

/** @param {Props} props */
function RunTable(props) {
  const { name, stream, last } = props;
  const events = useLoad((signal) => readEvents(props, signal), [name, stream, last], { everyMs: SCAN_EVERY_MS });
  const instances = useLoad((signal) => readInstances(props, signal), [name, stream]);
  const rows = events.data?.flatMap((event) => {
    const started = instances.data?.filter(({ id }) => id === placeOf(event)) ?? [];
    return started.length > 0 ? started.map((instance) => ({ event, instance })) : [{ event }];
  });
  return html`
    <${Failure} error=${instances.error?.status !== 0 && instances.error} />
    <${Table} label="Recent runs" columns=${COLUMNS} rows=${instances.loading ? undefined : rows} error=${events.error}
      rowKey=${linkTo} href=${linkTo}
      empty=${html`<${Empty} icon="clock" text="The newest messages of ${stream} hold no event of this schedule." />`} />`;
}

/** @param {Props} props */
export function RecentRuns(props) {
  const hidden = missingRight([need('consume', props.stream)]);
  return hidden ? html`<p class="muted">The runs are hidden. ${hidden}</p>` : html`<${RunTable} ...${props} />`;
}
