import { get } from './api.js';
import { Store, useStore } from './store.js';

/**
 * @typedef {object} Session the answer of GET /session
 * @property {string | null} caller null until the user has signed in; then most other fields are absent
 * @property {'open' | 'mixed' | 'required'} mode
 * @property {string[]} issuers
 * @property {string[]} roles
 * @property {import('./rights.js').Rights} rights
 * @property {string | null} expires
 * @property {number} node
 * @property {string} [url] the address of the node for commands and clients
 * @property {string} version
 */

export const session = new Store(/** @type {Session | undefined} */ (undefined));

/** The reason why a sign-in at an issuer has failed. The node tells it only once. */
export const loginError = new Store(/** @type {{message: string, advice: string} | null} */ (null));

/** True once a session has expired or was revoked while the console was open. */
export const sessionEnded = new Store(false);

/** Pages are shown only after the session has loaded. */
export function useSession() {
  return /** @type {Session} */ (useStore(session));
}

/** @param {AbortSignal} signal */
export async function loadSession(signal) {
  const { loginError: failure, ...answer } = await get('/session', {}, signal);
  if (failure) loginError.set(failure);
  if (session.value?.caller) sessionEnded.set(!answer.caller);
  if (JSON.stringify(answer) !== JSON.stringify(session.value)) session.set(answer);
  return answer;
}

/** Returns the option that sends a command to this cluster, whatever the context of the shell is. */
export function urlOption() {
  // A node that listens on all addresses is at the host of its console.
  const url = session.value?.url?.replace(/\/\/(0\.0\.0\.0|\[::\]):/, `//${location.hostname}:`);
  return url && `--url=${url}`;
}
