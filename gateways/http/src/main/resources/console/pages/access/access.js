import { useState } from 'preact/hooks';
import { GuardedButton } from '../../kit/action.js';
import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { Card, Page, Tabs } from '../../kit/page.js';
import { missingRight, need } from '../../kit/rights.js';
import { go, setParams, useParam } from '../../kit/router.js';
import { useSession } from '../../kit/session.js';
import { Notice } from '../../kit/state.js';
import { Audit } from './audit.js';
import { Roles } from './roles.js';
import { NewToken, Tokens } from './tokens.js';
import { ChangePassword, NewUser, Users } from './users.js';

const TABS = [
  { id: 'users', label: 'Users', right: 'cluster: admin', List: Users, noun: 'user', Form: NewUser },
  { id: 'tokens', label: 'Tokens', right: 'cluster: admin', List: Tokens, noun: 'token', Form: NewToken },
  { id: 'roles', label: 'Roles', right: 'cluster: view', List: Roles, noun: 'role' },
  { id: 'audit', label: 'Audit', right: 'cluster: view', List: Audit },
];

export default function AccessPage() {
  const { mode, caller } = useSession();
  const [chosen] = useParam('tab', TABS.find(({ right }) => !missingRight([need(right)]))?.id);
  const { id, right, List, noun, Form } = TABS.find((tab) => tab.id === chosen) ?? TABS[0];
  const missing = missingRight([need(right)]);
  const [creating, setCreating] = useState('');

  /** @param {string} label @param {string} [kind] */
  const create = (label, kind) => noun && html`
    <${GuardedButton} icon="plus" kind=${kind} needs=${[need('cluster: admin')]}
      onClick=${() => (Form ? setCreating(id) : go('/documents', { new: 'Role' }))}>${label} ${noun}<//>`;

  // The form stands outside the list, so no answer of a poll can close a shown secret.
  return html`
    <${Page} title="Access" actions=${html`
      ${caller?.startsWith('user:') && html`<${ChangePassword} name=${caller.slice('user:'.length)} />`}
      ${create('New', 'primary')}`}>
      ${mode !== 'required' && html`
        <${Notice} icon="lock-open" title="Everybody who reaches this node may do everything">
          Its security mode is ${mode}. <code>hadron cluster secure</code> shows the next step to enforce roles.
        <//>`}
      <${Tabs} tabs=${TABS} value=${id}
        onChange=${(/** @type {string} */ tab) => setParams({ tab, q: null, sort: null })} />
      ${missing
        ? html`<${Card}><${Empty} icon="lock" text=${missing} command="hadron whoami" /><//>`
        : html`<${List} create=${create('Create a')} />`}
      ${creating === id && html`<${Form} onClose=${() => setCreating('')} />`}
    <//>`;
}
