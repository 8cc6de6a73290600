import { ActionDialog } from '../../kit/action-dialog.js';
import { ApiError, asApiError, path, send } from '../../kit/api.js';
import { Await, Failure } from '../../kit/empty.js';
import { plural, sentence } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notes } from '../../kit/notes.js';
import { useLoad } from '../../kit/poll.js';
import { Notice } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Causes } from './problems.js';

/**
 * @import { PromotionResult, PromotionResultGroup, PromotionResultPartition } from 'hadron-api'
 * @import { PromotionResultPipeline } from 'hadron-api'
 * @import { Column } from '../../kit/table.js'
 * @typedef {PromotionResult & {failure?: ApiError}} Promotion
 */

/** @type {Column<PromotionResultPartition>[]} */
const LOSSES = [
  { title: 'Mirror', cell: (row) => row.stream },
  { title: 'Partition', width: 80, cell: (row) => row.partition },
  { title: 'May be lost', width: 400, cell: (row) => sentence(row.loss ?? '') },
];

/** @type {Column<PromotionResultPipeline>[]} */
const STAGES = [
  { title: 'Pipeline', cell: (row) => row.pipeline },
  { title: 'May repeat', width: 400, cell: (row) => sentence(row.mayRepeat ?? '') },
];

/** @type {Column<PromotionResultGroup>[]} */
const REPEATS = [
  { title: 'Group', cell: (row) => (row.group === 'kafka:*' ? `Kafka's groups on ${row.stream}` : row.group) },
  { title: 'May repeat', width: 240,
    cell: ({ mayRepeat }) => (mayRepeat === null ? 'Unknown' : `Up to ${plural(mayRepeat, 'message')}`) },
];

/**
 * @param {{link: string, streams: string[], mirrors: string[], onClose: () => void}} props
 *   without `streams` all mirrors are promoted, so a change of `mirrors` repeats the dry run
 */
export function PromoteDialog({ link, streams, mirrors, onClose }) {
  const route = path`/links/${link}/promote`;
  /** @type {import('../../kit/poll.js').Loaded<Promotion>} */
  const preview = useLoad(
    (signal) => send('POST', route, { query: { stream: streams, acceptLoss: true, dryRun: true }, signal }),
    [mirrors.join()],
    { everyMs: 0 },
  );
  // After a dry run without losses, the node refuses the promotion if the source has grown since.
  const acceptLoss = Boolean(preview.data?.mayLose);
  const query = { stream: streams, acceptLoss };
  const waiting = preview.loading ? 'Comparing the mirrors with the source.' : 'The comparison has failed.';
  const subject = streams.length > 1 ? plural(streams.length, 'mirror') : streams[0] ?? 'all mirrors';
  return html`
    <${ActionDialog} wide label="Promote" title="Promote ${subject} of ${link}?" onClose=${onClose}
      confirm=${acceptLoss ? 'Accept the loss and promote' : 'Promote'} typeName=${acceptLoss ? link : undefined}
      invalid=${preview.data && !preview.error ? '' : waiting} request=${{ method: 'POST', path: route, query }}
      command=${['link', 'promote', link, ...streams, acceptLoss && '--accept-loss']}
      run=${() => send('POST', route, { query }).catch(promotedDespite)} done=${verdict}
      result=${(/** @type {Promotion} */ result) => html`<${Comparison} ...${result} />`}>
      <p>
        Mirrors become writable streams, and their following groups, pipelines, schedules and connectors start.<br />
        <b>This cannot be undone, and does not stop the source.</b> First keep the applications away from it.
      </p>
      <${Await} of=${preview}>${() => html`<${Comparison} ...${preview.data} />`}<//>
    <//>`;
}

/**
 * A failure carries a comparison, both after a refusal and if the source has grown during the promotion.
 * @param {unknown} thrown
 * @returns {Promotion}
 */
function promotedDespite(thrown) {
  const failure = asApiError(thrown);
  const { error } = failure.answer;
  const result = /** @type {PromotionResult | undefined} */ (failure.answer.result);
  if (result?.promoted) return { ...result, failure };
  throw result ? new ApiError(failure.status, { error: { ...error, advice: 'read the new comparison' } }) : failure;
}

/** @param {Promotion} promotion */
function verdict({ promoted, mayLose, streams, warnings }) {
  if (mayLose === null) return 'The mirrors were promoted earlier';
  const mirrors = plural(streams.length, 'mirror');
  if (!mayLose && warnings.length > 0) {
    return `${promoted ? 'Promoted' : 'Checked'} ${mirrors}: no record lags, but see the warnings`;
  }
  if (promoted) return `Promoted ${mirrors}${mayLose ? '; records or progress may be missing' : ' without loss'}`;
  return `Promoting ${mirrors} ${mayLose ? 'may lose records or progress' : 'loses nothing'}`;
}

/** @param {Promotion} promotion */
function Comparison(promotion) {
  const { promoted, mayLose, partitions, groups, warnings, failure } = promotion;
  const losses = partitions.filter((row) => row.loss);
  const repeats = groups.filter((row) => row.mayRepeat !== 0);
  const stages = (promotion.pipelines ?? []).filter((row) => row.mayRepeat);
  const alarm = promoted ? 'warning' : 'bad';
  return html`
    <${Failure} error=${failure} />
    <${Notice} tone=${mayLose ? alarm : 'good'} title=${verdict(promotion)}>
      ${promoted
        ? "Restart the applications with this cluster's address. The audit keeps the end of each partition."
        : html`<${Causes} rows=${partitions} />`}
    <//>
    ${losses.length > 0 && html`
      <div class="scroller promote-list">
        <${Table} label="May be lost" columns=${LOSSES} rows=${losses}
          rowKey=${(/** @type {PromotionResultPartition} */ row) => `${row.stream}/${row.partition}`} />
      </div>
      <p class="label">
        ${plural(losses.length, 'partition')} in all. Later writes to the source are not copied either.
      </p>`}
    ${repeats.length > 0 && html`
      <div class="scroller promote-list">
        <${Table} label="May repeat" columns=${REPEATS} rows=${repeats}
          rowKey=${(/** @type {PromotionResultGroup} */ row) => `${row.group} ${row.stream}`} />
      </div>`}
    ${stages.length > 0 && html`
      <div class="scroller promote-list">
        <${Table} label="Pipelines" columns=${STAGES} rows=${stages}
          rowKey=${(/** @type {PromotionResultPipeline} */ row) => row.pipeline} />
      </div>`}
    <${Notes} notes=${warnings.map(sentence)} />`;
}
