import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ApiError, apiUrl, get, path, send } from '../kit/api.js';
import { Button, Field } from '../kit/controls.js';
import { Failure } from '../kit/empty.js';
import { html } from '../kit/html.js';
import { refresh } from '../kit/poll.js';
import { address } from '../kit/router.js';
import { loginError, session, sessionEnded, useSession } from '../kit/session.js';
import { Notice } from '../kit/state.js';
import { useStore } from '../kit/store.js';

const COOKIE_DROPPED = {
  message: 'the browser has not kept the session',
  advice: 'allow cookies for this site, and use the address in the setting admin.url',
};

/**
 * The address stays as it is, so a link leads to its page after the sign-in.
 * @param {{onLeave: () => void}} props
 */
export function Login({ onLeave }) {
  const { caller, issuers } = useSession();
  const issuerError = useStore(loginError);
  const ended = useStore(sessionEnded);
  const [byToken, setByToken] = useState(false);
  const [{ busy, error }, setStatus] = useState(/** @type {{busy?: boolean, error?: unknown}} */ ({}));
  const form = useRef(/** @type {HTMLFormElement | null} */ (null));
  useLayoutEffect(() => form.current?.querySelector('input')?.focus(), [byToken]);

  async function submit(/** @type {Event & {currentTarget: HTMLFormElement}} */ event) {
    event.preventDefault();
    setStatus({ busy: true });
    try {
      await signIn(new FormData(event.currentTarget));
      onLeave();
    } catch (refusal) {
      setStatus({ error: refusal });
    }
  }

  return html`
    <main class="login stack">
      <img src="assets/logo.svg" alt="" />
      <header><h1>Sign in to Hadron</h1><p class="muted">${location.host}</p></header>
      <form ref=${form} class="card card-body stack" method="post" onSubmit=${submit}>
        ${ended && html`<${Notice}>Your session has ended. Sign in to return to your page.<//>`}
        ${issuers.map((issuer) => html`<${IssuerLink} issuer=${issuer} />`)}
        ${issuers.length > 0 && html`<div class="login-or row label">or</div>`}
        <${byToken ? TokenField : PasswordFields} />
        <${Failure} error=${error ?? (issuerError && new ApiError(401, { error: issuerError }))} />
        ${!isSecureContext && html`
          <${Notice} tone="warning">This connection has no TLS: others on the network can read what you type.<//>`}
        <${Button} type="submit" kind=${issuers.length > 0 ? undefined : 'primary'} busy=${busy}>Sign in<//>
      </form>
      <div class="row">
        <${Button} kind="ghost" onClick=${() => setByToken(!byToken)}>Use a ${byToken ? 'password' : 'token'}<//>
        ${caller && html`<${Button} kind="ghost" onClick=${onLeave}>Back to the console<//>`}
      </div>
    </main>`;
}

/** @param {FormData} fields */
async function signIn(fields) {
  const trimmed = (/** @type {string} */ name) => String(fields.get(name)).trim();
  const body = fields.has('token')
    ? { token: trimmed('token') }
    : { user: trimmed('user'), password: fields.get('password') };
  /** @type {import('hadron-api').SessionStateSignedIn} */
  const { caller } = await send('POST', '/session', { body });
  /** @type {import('hadron-api').SessionState} */
  const kept = await get('/session');
  if (kept.caller !== caller) throw new ApiError(401, { error: COOKIE_DROPPED });
  // A poll that left without the cookie must not undo the sign-in.
  refresh();
  session.set(kept);
}

/** @param {{issuer: string}} props */
function IssuerLink({ issuer }) {
  useStore(address);
  const start = apiUrl(path`/session/oidc/${issuer}`, { next: location.hash.slice(1) });
  return html`<${Button} kind="primary" href=${start}>Sign in with ${issuer}<//>`;
}

function PasswordFields() {
  return html`
    <${Field} label="User">
      <input name="user" required autocomplete="username" autocapitalize="none" spellcheck=${false} />
    <//>
    <${Field} label="Password">
      <input name="password" type="password" required autocomplete="current-password" />
    <//>`;
}

function TokenField() {
  return html`
    <${Field} label="Token" hint="A new node writes the first one to the file admin-token in its data directory.">
      <input name="token" type="password" required autocomplete="off" />
    <//>`;
}
