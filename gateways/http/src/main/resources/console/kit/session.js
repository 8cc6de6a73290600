import { get } from './api.js';
import { Store, useStore } from './store.js';

/** @import { SessionState, SessionStateLoginError, SessionStateSignedIn } from 'hadron-api' */

export const session = new Store(/** @type {SessionState | undefined} */ (undefined));

/** The reason why a sign-in at an issuer has failed. The node tells it only once. */
export const loginError = new Store(/** @type {SessionStateLoginError | null} */ (null));

/** True once a session has expired or was revoked while the console was open. */
export const sessionEnded = new Store(false);

/** Pages are shown only after the session has loaded. */
export function useSession() {
  return /** @type {SessionStateSignedIn} */ (useStore(session));
}

export function signedIn() {
  return session.value?.caller ? session.value : undefined;
}

/** @param {AbortSignal} signal */
export async function loadSession(signal) {
  /** @type {SessionState} */
  const { loginError: failure, ...answer } = await get('/session', {}, signal);
  if (failure) loginError.set(failure);
  if (session.value?.caller) sessionEnded.set(!answer.caller);
  if (JSON.stringify(answer) !== JSON.stringify(session.value)) session.set(answer);
  return answer;
}

/** Returns the option that sends a command to this cluster, whatever the context of the shell is. */
export function urlOption() {
  // A node that listens on all addresses is at the host of its console.
  const url = signedIn()?.url.replace(/\/\/(0\.0\.0\.0|\[::\]):/, `//${location.hostname}:`);
  return url && `--url=${url}`;
}
