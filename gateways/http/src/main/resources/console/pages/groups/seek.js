import { useState } from 'preact/hooks';
import { ActionDialog } from '../../kit/action-dialog.js';
import { GuardedButton } from '../../kit/action.js';
import { Check, Field, onValue, Segments } from '../../kit/controls.js';
import { Failure } from '../../kit/empty.js';
import { count } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { fullName } from '../../kit/lists.js';
import { Figure, Figures } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { Notice } from '../../kit/state.js';
import { parseTime, useZone } from '../../kit/time.js';
import { withZone } from '../messages/filters.js';
import { groupRoute, needToManage, partitionCount, whyFollowing } from './summary.js';

/** @import { GroupDetails, MovedGroup, SeekPreview } from 'hadron-api' */

const TARGETS = [
  { value: 'first', label: 'Start' },
  { value: 'latest', label: 'End' },
  { value: 'time', label: 'Time' },
  { value: 'offset', label: 'Offset' },
];

/** @param {{group: GroupDetails}} props */
export function SeekGroup({ group }) {
  const [open, setOpen] = useState(false);
  return html`
    <${GuardedButton} icon="history" needs=${[needToManage(group)]} unavailable=${whyFollowing(group)}
      onClick=${() => setOpen(true)}>Seek<//>
    ${open && html`<${SeekDialog} group=${group} onClose=${() => setOpen(false)} />`}`;
}

/** @param {{group: GroupDetails, onClose: () => void}} props */
function SeekDialog({ group, onClose }) {
  const name = fullName(group);
  const route = `${groupRoute(group)}/seek`;
  const [target, setTarget] = useState('time');
  const [time, setTime] = useState('15m');
  const [offset, setOffset] = useState('');
  const [partition, setPartition] = useState('');
  const [stream, setStream] = useState('');
  const [dropDelayed, setDropDelayed] = useState(false);
  const zoneName = useZone() === 'utc' ? 'UTC' : 'local time';
  // A bare number in the field for times would be taken as an offset.
  const isTime = /^(\d+(ms|[wdhms]))+$/.test(time.trim()) || !Number.isNaN(parseTime(time));
  const to = { time: isTime ? withZone(time) : '', offset: /^\d+$/.test(offset) ? offset : '' }[target] ?? target;

  /** @type {import('../../kit/poll.js').Loaded<SeekPreview>} */
  const { data, error } = usePoll(to ? route : null, { to, partition, stream });
  // A seek to the end also skips the messages that arrive after the preview.
  const loses = dropDelayed || to === 'latest' || (data && skipsMessages(group, data));
  const waiting = to ? 'Wait for the preview.' : `Enter ${target === 'time' ? 'a time' : 'an offset'}.`;
  const busy = group.kafka && group.members ? 'Stop its consumers first.' : '';
  return html`
    <${ActionDialog} label="Seek" title="Seek ${name}" needs=${[needToManage(group)]} onClose=${onClose}
      typeName=${loses ? name : undefined} invalid=${busy || (data && !error ? '' : waiting)}
      request=${{ method: 'POST', path: route, query: { to, partition, stream, dropDelayed } }}
      command=${['group', 'seek', name, `--to=${to}`, partition && `--partition=${partition}`,
        stream && `--stream=${stream}`, dropDelayed && '--drop-delayed']}
      done=${(/** @type {MovedGroup} */ moved) => `Moved ${name}: its lag is ${count(moved.lag)}`}>
      <div class="row">
        <${Segments} label="Seek to" value=${target} options=${TARGETS} onChange=${setTarget} />
      </div>
      <div class="seek-fields">
        ${target === 'time' && html`
          <${Field} label="Time" hint="15m is 15 minutes ago; 2026-01-31 08:00 is in ${zoneName}.">
            <input value=${time} onInput=${onValue(setTime)} />
          <//>`}
        ${target === 'offset' && html`
          <${Field} label="Offset">
            <input inputmode="numeric" value=${offset} onInput=${onValue(setOffset)} />
          <//>`}
        <${Field} label="Partition">
          <input type="number" min="0" max=${group.kafka ? null : partitionCount(group) - 1} placeholder="All"
            value=${partition} onInput=${onValue(setPartition)} />
        <//>
      </div>
      ${group.kafka ? html`
        <${Field} label="Stream">
          <select value=${stream} onChange=${onValue(setStream)}>
            <option value="">All</option>
            ${group.stream.split(',').map((each) => html`<option>${each}</option>`)}
          </select>
        <//>` : html`
        <${Check} checked=${dropDelayed} onChange=${setDropDelayed}>Also skip earlier delayed messages<//>`}
      <${Figures}>
        <${Figure} label="Lag now" value=${count(data?.lag ?? group.lag)} />
        <${Figure} label="Lag after the seek" value=${count(data?.newLag)} />
      <//>
      <${Failure} error=${error} />
      ${loses
        ? html`<${Notice} tone="warning">The group skips all unfinished messages before the new position.<//>`
        : html`<p class="muted">Members get all messages from the new position on, also finished ones.</p>`}
    <//>`;
}

/**
 * The lag can grow although messages are skipped, so this compares the positions.
 * @param {GroupDetails} group
 * @param {SeekPreview} preview
 */
function skipsMessages(group, preview) {
  const known = new Map(group.partitions.map((state) => [state.partition, state]));
  return preview.partitions.some(({ partition, head, offset }) => {
    const state = known.get(partition);
    return !state || offset > (state.oldestOutstanding < 0 ? head : state.oldestOutstanding);
  });
}
