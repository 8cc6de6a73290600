import { path } from '../../kit/api.js';
import { Button } from '../../kit/controls.js';
import { Await, Empty } from '../../kit/empty.js';
import { plural, sentence, UNKNOWN } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notes } from '../../kit/notes.js';
import { ObjectDocument } from '../../kit/object-document.js';
import { Card, Facts, Page, Section } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { go, objectHref } from '../../kit/router.js';
import { State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Ago, Time, useZone } from '../../kit/time.js';
import { ScheduleOrders } from './orders.js';
import { RecentRuns } from './runs.js';

/**
 * @import { ObjectDetails, ScheduleSpec, ScheduleStatus, ZonedScheduleStatus } from 'hadron-api'
 * @typedef {Omit<ObjectDetails, 'spec' | 'status'> & {spec: ScheduleSpec, status: ZonedScheduleStatus}} Schedule
 */

const time = (/** @type {string | null} */ value) => html`<${Time} value=${value} />`;

/** @param {ScheduleStatus} status */
export function stateOf({ state, paused }) {
  if (paused) return html`<${State} tone="warning" icon="circle-pause">Paused<//>`;
  return html`<${State} tone=${state === 'waiting' ? 'good' : 'warning'}>${sentence(state)}<//>`;
}

/** @param {Schedule} props */
function Contents({ namespace, name, spec, status }) {
  const { state, problem, last, lastOffset, overdueSince } = status;
  const skipped = status.skipped ?? 0;
  const stream = `${namespace}/${spec.stream}`;
  const event = objectHref('Stream', stream, { message: lastOffset !== null && `${status.partition}/${lastOffset}` });
  const never = state === 'unknown' ? UNKNOWN : 'none yet';
  /** @type {import('../../kit/table.js').Column<string>[]} */
  const columns = [
    { title: `In ${spec.zone}`, cell: (due) => html`<time>${due.replace('T', ' ')}</time>` },
    { title: useZone() === 'utc' ? 'UTC' : 'Your time', cell: time },
    { title: 'Due', cell: (due) => html`<${Ago} value=${due} />` },
  ];
  return html`
    <${Notes} notes=${problem ? [sentence(problem)] : []} />
    <${Card}>
      <${Facts} items=${[
        ['Cron', html`<code>${spec.cron}</code>`],
        ['Stream', html`<a href=${objectHref('Stream', stream)}>${stream}</a>`],
        ['Last due event', last ? html`<a href=${event}>${time(last)}</a>` : never],
        status.pausedSince && ['Paused since', time(status.pausedSince)],
        overdueSince && ['Overdue since', time(overdueSince)],
        skipped > 0 && ['Skipped', html`at least ${plural(skipped, 'time')}, from ${time(status.skippedFrom)}`],
      ]} />
    <//>
    <${Section} title="Recent runs"
      actions=${html`<${Button} small href=${objectHref('Stream', stream, { key: name })}>All events<//>`}>
      <${RecentRuns} namespace=${namespace} name=${name} stream=${stream} last=${last} />
    <//>
    <${Section} title="Next times">
      <${Table} label="Next times" columns=${columns} rows=${status.nextLocal} rowKey=${String}
        empty=${html`<${Empty} icon="clock" text="No time is ${status.paused ? 'due during the pause' : 'known'}." />`} />
    <//>`;
}

/** @param {{namespace: string, name: string}} props */
export default function SchedulePage({ namespace, name }) {
  /** @type {import('../../kit/poll.js').Loaded<Schedule>} */
  const loaded = usePoll(path`/objects/Schedule/${namespace}/${name}`);
  const { spec, status } = loaded.data ?? {};
  const actions = spec && html`
    <${ScheduleOrders} name="${namespace}/${name}" stream="${namespace}/${spec.stream}" paused=${status?.paused} />`;
  return html`
    <${Page} title=${name} state=${status && stateOf(status)} actions=${actions}>
      <${Await} of=${loaded}>${() => html`
        <${Contents} ...${loaded.data} />
        <${ObjectDocument} kind="Schedule" namespace=${namespace} name=${name}
          loss="It publishes no more events. Its earlier events stay." onDeleted=${() => go('/schedules')} />`}<//>
    <//>`;
}
