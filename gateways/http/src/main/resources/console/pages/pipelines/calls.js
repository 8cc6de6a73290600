// The links between an instance, its caller and its children.
import { count } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Card } from '../../kit/page.js';
import { objectHref } from '../../kit/router.js';
import { Table } from '../../kit/table.js';
import { Badge, instanceHref } from './model.js';

/** @import { CallLink, InstanceHistory } from 'hadron-api' */

/** @param {CallLink} link */
export const callingTask = ({ stage, index }) => (index === null ? stage : `${stage}[${index}]`);

/** @param {CallLink} link */
const target = ({ pipeline, id }) => (id === null ? objectHref('Pipeline', pipeline) : instanceHref(pipeline, id));

/** @param {{link: CallLink}} props */
export function InstanceLink({ link }) {
  const { pipeline, id, state } = link;
  const missing = state === 'WAITING' ? ' (the call is on its way)' : ' (no child is known)';
  return html`
    <a href=${target(link)}>${id === null ? pipeline : `${pipeline} ${id}`}</a>
    ${id === null && html`<span class="muted">${missing}</span>`}`;
}

/** @type {import('../../kit/table.js').Column<CallLink>[]} */
const COLUMNS = [
  { title: 'Stage', width: 160, cell: callingTask },
  { title: 'Call', width: 130, cell: ({ state }) => html`<${Badge} state=${state} />` },
  { title: 'Child', cell: (link) => html`<${InstanceLink} link=${link} />` },
];

/** @param {{instance: InstanceHistory}} props */
export function Calls({ instance: { stages } }) {
  const links = stages.flatMap(({ children = [] }) => children);
  const calls = stages.reduce((sum, { items, children = [] }) => sum + (children.length > 0 ? items ?? 1 : 0), 0);
  return links.length > 0 && html`
    <${Card} flush title="Children"
      actions=${calls > links.length && html`<span class="label">${count(links.length)} of ${count(calls)}</span>`}>
      <${Table} label="Children" columns=${COLUMNS} rows=${links} rowKey=${callingTask} href=${target} />
    <//>`;
}
