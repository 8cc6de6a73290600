import { GuardedButton } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Empty } from '../../kit/empty.js';
import { duration } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName, NameLink } from '../../kit/lists.js';
import { need } from '../../kit/rights.js';
import { go, objectHref } from '../../kit/router.js';
import { commandLine } from '../../kit/shell.js';
import { State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { formatTime, useZone } from '../../kit/time.js';

/**
 * @import { GroupDetails, GroupPartition, GroupRow } from 'hadron-api'
 * @typedef {GroupRow | GroupDetails} Group
 */

/** @param {{namespace: string, name: string}} group */
export function groupRoute({ namespace, name }) {
  return path`/groups/${namespace}/${name}`;
}

/** @param {Group} group */
export function streamOf({ namespace, stream }) {
  return stream.includes('/') ? stream : `${namespace}/${stream}`;
}

/**
 * Roles name the group `kafka:shop..billing` as `shop/billing`.
 * @param {Group} group
 */
export function needToManage({ namespace, name }) {
  return need('manage', `${namespace}/${name.replace(new RegExp(`^kafka:(${namespace}\\.\\.)?`), '')}`);
}

/**
 * Returns the reason why a group cannot be joined or moved, or ''.
 * @param {Group} group
 */
export function whyFollowing({ mirror }) {
  return mirror ? 'The group takes its progress from the source, until its stream is promoted.' : '';
}

/** @param {GroupDetails} group */
export function partitionCount({ partitions, unanswered }) {
  return partitions.length + unanswered.length;
}

/** @param {string} stream @param {string} group */
export function joinCommand(stream, group, create = false) {
  return commandLine(['sub', stream, `--group=${group}`, create && '--create']);
}

/** @param {Group | GroupPartition} figures */
export function lagTime({ lag, lagMs }) {
  return lag === 0 ? '0s' : duration(lagMs);
}

/** @param {Group} group */
function stateOf({ complete, paused, mirror, members, lag }) {
  if (!complete) return { tone: 'bad', text: 'Incomplete' };
  if (paused) return { tone: 'warning', icon: 'circle-pause', text: 'Paused' };
  if (mirror) return { icon: 'link', text: 'Following' };
  if (members) return { tone: 'good', text: 'Active' };
  return lag ? { tone: 'warning', text: 'No members' } : { text: 'Idle' };
}

/** @param {{group: Group}} props */
export function GroupState({ group }) {
  const { text, ...look } = stateOf(group);
  return html`<${State} ...${look}>${text}<//>`;
}

/**
 * Shows a sentence of a node, with its times in the zone of the console's switch.
 * @param {{text: string}} props
 */
export function NodeText({ text }) {
  useZone();
  // A user's key, which may hold a time, stands before a colon.
  const zoned = text.replace(/(?<= )\d{4}-[\d-]{5}T[\d:.]+Z(?=[ ,;)]|$)(?!.*: )/gs, (time) => formatTime(time));
  return html`<${Text} value=${zoned.charAt(0).toUpperCase() + zoned.slice(1)} max=${1000} />`;
}

/** @type {import('../../kit/table.js').Column<Group>[]} */
const COLUMNS = [
  {
    title: 'Name',
    sort: fullName,
    cell: (group) => html`<${NameLink} of=${group} href=${objectHref('Group', fullName(group))} />`,
  },
  { title: 'State', width: 148, sort: (group) => stateOf(group).text, cell: (group) => GroupState({ group }) },
  {
    title: 'Stream',
    optional: true,
    sort: streamOf,
    cell: (group) => group.stream && html`<a href=${objectHref('Stream', streamOf(group))}>${group.stream}</a>`,
  },
  countColumn('Members', (group) => group.members),
  { ...countColumn('In flight', (group) => group.inFlight), optional: true },
  countColumn('Lag', (group) => group.lag),
  { ...countColumn('Lag in time', (group) => group.lagMs), cell: lagTime },
];

/**
 * Further properties go to the table.
 * @param {{stream?: string}} props `stream` is given if all groups are of one stream
 */
export function GroupTable({ stream, ...rest }) {
  const create = html`
    <${GuardedButton} icon="plus" needs=${[need('manage')]} onClick=${() => go('/documents', { new: 'Group' })}>
      Create a group
    <//>`;
  const empty = html`
    <${Empty} icon="users" text="No groups yet. Create one, or run the command." action=${create}
      command=${joinCommand(stream ?? 'orders', 'workers', true)} />`;
  return html`
    <${Table} label="Groups" columns=${COLUMNS.filter(({ title }) => !stream || title !== 'Stream')}
      rowKey=${(/** @type {Group} */ group) => `${fullName(group)} ${group.stream}`}
      href=${(/** @type {Group} */ group) => objectHref('Group', fullName(group))}
      empty=${empty} ...${rest} />`;
}
