import { Check } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { usePoll } from '../../kit/poll.js';
import { objectHref } from '../../kit/router.js';
import { Text } from '../../kit/text.js';
import { NamedList } from './named-list.js';

/**
 * @import { ObjectRow, RoleSpec } from 'hadron-api'
 * @typedef {Omit<ObjectRow, 'spec'> & {spec: RoleSpec}} Role
 */

/** @type {Record<string, string | undefined>} */
const LEVELS = {
  view: 'see all objects and figures, but no contents',
  operate: 'see all figures; drain, pause, retry and abort',
  admin: 'everything',
};

/** @param {Role} role */
function allowed({ spec: { cluster = 'none', allow = [] } }) {
  const rules = allow.map(({ namespace, ...rights }) => {
    const grants = Object.entries(rights).map(([right, patterns]) => `${right} ${[patterns].flat().join(', ')}`);
    return (namespace ? `in ${namespace}: ` : '') + grants.join('; ');
  });
  return html`<${Text} value=${[LEVELS[cluster], ...rules].filter(Boolean).join(' · ') || 'nothing'} />`;
}

/** @param {Role} role */
const linkTo = (role) => objectHref('Role', role.name);

/** @type {import('../../kit/table.js').Column<Role>[]} */
const COLUMNS = [
  { title: 'Role', width: 200, cell: (row) => html`<a href=${linkTo(row)}>${row.name}</a>`, sort: (row) => row.name },
  { title: 'Cluster', width: 110, cell: (row) => row.spec.cluster ?? 'none' },
  { title: 'Allows', cell: allowed },
];

export function Roles() {
  const loaded = usePoll('/objects', { kind: 'Role' });
  return html`<${NamedList} label="Roles" of=${loaded} columns=${COLUMNS} href=${linkTo} />`;
}

/** @param {{roles: string[]}} holder */
export function roleLinks({ roles }) {
  return roles.map((name, index) => html`${index > 0 && ', '}<a href=${objectHref('Role', name)}>${name}</a>`);
}

/** @param {{chosen: string[], onChange: (roles: string[]) => void}} props */
export function RoleChoice({ chosen, onChange }) {
  const loaded = usePoll('/objects', { kind: 'Role' }, { everyMs: 0 });
  /** @param {string} name */
  const toggle = (name) =>
    onChange(chosen.includes(name) ? chosen.filter((each) => each !== name) : [...chosen, name]);
  return html`
    <fieldset class="role-choice">
      <legend class="field-label">Roles</legend>
      <div>
        <${Await} of=${loaded}>
          ${(/** @type {Role[]} */ roles) => roles.map((role) => html`
            <${Check} key=${role.name} label=${role.name} checked=${chosen.includes(role.name)}
              onChange=${() => toggle(role.name)}>
              <span>${role.name}</span><span class="label truncate">${allowed(role)}</span>
            <//>`)}
        <//>
      </div>
    </fieldset>`;
}
