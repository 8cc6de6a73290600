// The fate of one message in the groups and pipelines of its stream.

import { useState } from 'preact/hooks';
import { path } from '../../kit/api.js';
import { Button } from '../../kit/controls.js';
import { Command } from '../../kit/copy.js';
import { Await, Failure } from '../../kit/empty.js';
import { plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { fullName } from '../../kit/lists.js';
import { Section } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { href, hrefWith, objectHref } from '../../kit/router.js';
import { State } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { groupRoute, joinCommand, NodeText } from '../groups/summary.js';

/**
 * @import { GroupDetails, GroupRow, InstanceRow, MessageExplanation, RecordInstance } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 * @typedef {{stream: string, partition: number, offset: number}} Position
 */

// Each group costs a request in each poll.
const GROUPS_AT_ONCE = 10;

/** @type {Record<string, {text: string, tone?: string, icon?: string} | undefined>} */
const STATES = {
  AHEAD: { text: 'Not reached yet', icon: 'hourglass' },
  PAUSED: { text: 'Group is paused', tone: 'warning', icon: 'circle-pause' },
  IN_FLIGHT: { text: 'With a member', tone: 'accent' },
  WAITING: { text: 'Waiting', tone: 'warning', icon: 'hourglass' },
  BEHIND_KEY: { text: 'Behind its key', tone: 'warning' },
  DELAYED: { text: 'Delayed', icon: 'clock' },
  UNDECIDED: { text: 'Transaction is open', tone: 'warning' },
  LOCKED: { text: 'Ack is not committed', tone: 'warning', icon: 'lock' },
  DEAD_LETTERING: { text: 'Given up', tone: 'bad' },
  FINISHED: { text: 'Finished', icon: 'circle-check' },
  UNMATCHED: { text: 'Not for this group', icon: 'skip-forward' },
  REMOVED: { text: 'Removed', icon: 'trash-2' },
  NONE: { text: 'No instance' },
  RUNNING: { text: 'Running', tone: 'accent' },
  PARKED: { text: 'Parked', tone: 'bad', icon: 'circle-pause' },
  DONE: { text: 'Done', tone: 'good' },
  CANCELLED: { text: 'Cancelled', icon: 'ban' },
  DEAD_LETTERED: { text: 'Dead letter', tone: 'bad' },
};

/** @param {{state: string}} props */
function Fate({ state }) {
  const { text, ...look } = STATES[state.toUpperCase()] ?? { text: state };
  return html`<${State} ...${look}>${text}<//>`;
}

/** @param {{href: string}} props */
function Next(props) {
  return html`<${Button} small icon="arrow-right" ...${props} />`;
}

/** @param {Position} position */
export function Deliveries(position) {
  const [most, setMost] = useState(GROUPS_AT_ONCE);
  return html`
    <${Section} title="Groups">
      <${Await} of=${usePoll('/groups', { stream: position.stream })}>${(/** @type {GroupRow[]} */ groups) => html`
        <ul class="fates live" aria-label="Deliveries">
          ${groups.slice(0, most).map((group) => html`
            <${group.name.startsWith('kafka:') ? KafkaDelivery : Delivery}
              key=${group.name} group=${group} ...${position} />`)}
          ${!groups.length && html`
            <li>
              <p>No group that you can see consumes this stream. This command starts one:</p>
              <${Command} text=${joinCommand(position.stream, 'workers', true)} />
            </li>`}
        </ul>
        ${groups.length > most && html`
          <${Button} onClick=${() => setMost(most + GROUPS_AT_ONCE)}>
            Show more of the ${plural(groups.length, 'group')}
          <//>`}`}<//>
    <//>`;
}

/** @param {Position & {group: GroupRow}} props */
function Delivery({ group, partition, offset }) {
  /** @type {Loaded<MessageExplanation>} */
  const { data, error } = usePoll(`${groupRoute(group)}/explain`, { partition, offset });
  return html`
    <li>
      <div class="row">
        <a class="fates-name truncate" href=${objectHref('Group', fullName(group))}>${group.name}</a>
        ${data && html`<${Fate} state=${data.reason} />`}
      </div>
      <${Failure} error=${error} />
      ${data && html`
        <p class="muted"><${NodeText} text=${data.text} /></p>
        ${group.members === 0 && ['AHEAD', 'WAITING'].includes(data.reason) && html`
          <p>The group has no members. Start its consumers.</p>`}
        ${typeof data.blockedBy === 'number' && html`
          <${Next} href=${hrefWith({ message: `${partition}/${data.blockedBy}` })}>
            Open the blocking message ${partition}/${data.blockedBy}
          <//>`}
        ${data.transaction && html`
          <${Next} href=${objectHref('Transaction', data.transaction)}>
            Open the transaction ${data.transaction}
          <//>`}
        ${group.deadLetter && ['FINISHED', 'DEAD_LETTERING'].includes(data.reason) && html`
          <${Next} href=${href(`/dlq/${fullName(group)}`)}>Look in its dead letters<//>`}`}
    </li>`;
}

/** @param {Position & {group: GroupRow}} props */
function KafkaDelivery({ group, stream, partition, offset }) {
  /** @type {Loaded<GroupDetails>} */
  const { data, error } = usePoll(groupRoute(group));
  const head = data?.partitions.find((each) => each.stream === stream && each.partition === partition)?.head ?? -1;
  return html`
    <li>
      <a class="fates-name truncate" href=${objectHref('Group', fullName(group))}>${group.name}</a>
      <${Failure} error=${error} />
      ${data?.complete && html`
        <p class="muted">The group has committed ${head > offset ? 'an' : 'no'} offset after this message.</p>`}
    </li>`;
}

/** @param {Position} position */
export function Instances({ stream, partition, offset }) {
  const [namespace, name] = stream.split('/');
  /** @type {Loaded<(RecordInstance & Partial<Pick<InstanceRow, 'at' | 'reason'>>)[]>} */
  const { data = [], error } = usePoll(path`/streams/${namespace}/${name}/instances`, { partition, offset });
  if (!data.length && !error) return null;
  return html`
    <${Section} title="Pipelines">
      <${Failure} error=${error} />
      <ul class="fates live" aria-label="Instances">
        ${data.map(({ pipeline, state, at, reason }) => html`
          <li key=${pipeline}>
            <div class="row">
              <a class="fates-name truncate" href=${objectHref('Pipeline', pipeline)}>${pipeline.split('/')[1]}</a>
              <${Fate} state=${state} />
            </div>
            ${at && html`<p class="muted">At ${at}${reason && html`: <${Text} value=${reason} />`}</p>`}
            ${state === 'NONE'
              ? html`<p class="muted">It is not reached yet, matches no trigger, or has left the history.</p>`
              : html`
                <${Next} href=${objectHref('Pipeline', `${pipeline}/${partition}/${offset}`)}>
                  Open the instance
                <//>`}
          </li>`)}
      </ul>
    <//>`;
}
