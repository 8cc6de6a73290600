import { path } from '../../kit/api.js';
import { Await } from '../../kit/empty.js';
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

/**
 * @typedef {{cron: string, zone: string, stream: string, type: string}} Spec
 * @typedef {{state: string, problem: string, nextLocal: string[], partition: number, last: string | null,
 *   lastOffset: number | null, overdueSince: string | null, skipped: number, skippedFrom: string | null}} Status
 * @typedef {{namespace: string, spec: Spec, status: Status}} Schedule
 */

const time = (/** @type {string | null} */ value) => html`<${Time} value=${value} />`;

/** @param {Schedule} props */
function Contents({ namespace, spec, status }) {
  const { state, problem, last, lastOffset, overdueSince, skipped } = status;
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
        ['Last event', last ? html`<a href=${event}>${time(last)}</a>` : never],
        overdueSince && ['Overdue since', time(overdueSince)],
        skipped > 0 && ['Skipped', html`at least ${plural(skipped, 'time')}, from ${time(status.skippedFrom)}`],
      ]} />
    <//>
    <${Section} title="Next times">
      <${Table} label="Next times" columns=${columns} rows=${status.nextLocal} rowKey=${String} />
    <//>`;
}

/** @param {{namespace: string, name: string}} props */
export default function SchedulePage({ namespace, name }) {
  /** @type {import('../../kit/poll.js').Loaded<Schedule>} */
  const loaded = usePoll(path`/objects/Schedule/${namespace}/${name}`);
  const state = loaded.data?.status.state;
  return html`
    <${Page} title=${name}
      state=${state && html`<${State} tone=${state === 'waiting' ? 'good' : 'warning'}>${sentence(state)}<//>`}>
      <${Await} of=${loaded}>${() => html`
        <${Contents} ...${loaded.data} />
        <${ObjectDocument} kind="Schedule" namespace=${namespace} name=${name}
          loss="It publishes no more events. Its earlier events stay." onDeleted=${() => go('/schedules')} />`}<//>
    <//>`;
}
