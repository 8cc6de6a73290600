import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { Card, Page, Tabs } from '../../kit/page.js';
import { missingRight, need } from '../../kit/rights.js';
import { setParams, useParam } from '../../kit/router.js';
import { useSession } from '../../kit/session.js';
import { Notice } from '../../kit/state.js';
import { Audit } from './audit.js';
import { NewRole, Roles } from './roles.js';
import { NewToken, Tokens } from './tokens.js';
import { ChangePassword, NewUser, Users } from './users.js';

const TABS = [
  { id: 'users', label: 'Users', right: 'cluster: admin', List: Users, Create: NewUser },
  { id: 'tokens', label: 'Tokens', right: 'cluster: admin', List: Tokens, Create: NewToken },
  { id: 'roles', label: 'Roles', right: 'cluster: view', List: Roles, Create: NewRole },
  { id: 'audit', label: 'Audit', right: 'cluster: view', List: Audit },
];

export default function AccessPage() {
  const { mode, caller } = useSession();
  const [chosen] = useParam('tab', TABS.find(({ right }) => !missingRight([need(right)]))?.id);
  const { id, right, List, Create } = TABS.find((tab) => tab.id === chosen) ?? TABS[0];
  const missing = missingRight([need(right)]);

  // The creating button stands outside the list, so no answer of a poll can close a shown secret.
  return html`
    <${Page} title="Access" actions=${html`
      ${caller?.startsWith('user:') && html`<${ChangePassword} name=${caller.slice('user:'.length)} />`}
      ${Create && html`<${Create} />`}`}>
      ${mode !== 'required' && html`
        <${Notice} icon="lock-open" title="Everybody who reaches this node may do everything">
          Its security mode is ${mode}. <code>hadron cluster secure</code> shows the next step to enforce roles.
        <//>`}
      <${Tabs} tabs=${TABS} value=${id}
        onChange=${(/** @type {string} */ tab) => setParams({ tab, q: null, sort: null })} />
      ${missing
        ? html`<${Card}><${Empty} icon="lock" text=${missing} command="hadron whoami" /><//>`
        : html`<${List} />`}
    <//>`;
}
