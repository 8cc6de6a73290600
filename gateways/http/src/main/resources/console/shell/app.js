import { useState } from 'preact/hooks';
import { lostSince } from '../kit/connection.js';
import { Failure } from '../kit/empty.js';
import { FindingsProvider } from '../kit/findings.js';
import { classes, html } from '../kit/html.js';
import { useKey } from '../kit/keys.js';
import { useLoad } from '../kit/poll.js';
import { address } from '../kit/router.js';
import { loadSession, loginError, session } from '../kit/session.js';
import { useStore } from '../kit/store.js';
import { Toasts } from '../kit/toast.js';
import { Help } from './help.js';
import { Login } from './login.js';
import { Outlet } from './outlet.js';
import { Palette } from './palette.js';
import { Sidebar } from './sidebar.js';
import { TopBar } from './top-bar.js';

export function App() {
  const current = useStore(session);
  const failed = useStore(loginError) !== null;
  const [signingIn, setSigningIn] = useState(false);
  const leaveLogin = () => {
    setSigningIn(false);
    loginError.set(null);
  };
  const view = current?.caller && !signingIn && !failed
    ? html`<${Frame} key=${current.caller} onSignIn=${() => setSigningIn(true)} />`
    : html`<${Login} onLeave=${leaveLogin} />`;
  return html`<${SessionWatch} />${current && view}<${Toasts} />`;
}

/** Notices the end of the session, new rights and a lost node, also on pages that poll nothing. */
function SessionWatch() {
  const { error } = useLoad(loadSession, []);
  if (session.value) return null;
  return error
    ? html`<div class="login"><${Failure} error=${error} /></div>`
    : html`<p class="boot" role="status">Waiting for the node…</p>`;
}

/** @param {{onSignIn: () => void}} props */
function Frame({ onSignIn }) {
  const { path } = useStore(address);
  const lost = useStore(lostSince) !== null;
  const [overlay, setOverlay] = useState('');
  useKey('Mod+k', () => setOverlay('palette'));
  useKey('?', () => setOverlay('help'));
  return html`
    <div class=${classes('frame', lost && 'lost')}>
      <${FindingsProvider}>
        <${Sidebar} path=${path} onSignIn=${onSignIn} />
        <${TopBar} path=${path} onSearch=${() => setOverlay('palette')} onHelp=${() => setOverlay('help')} />
        <${Outlet} key=${path} path=${path} />
      <//>
      ${overlay === 'palette' && html`<${Palette} onClose=${() => setOverlay('')} />`}
      ${overlay === 'help' && html`<${Help} onClose=${() => setOverlay('')} />`}
    </div>`;
}
