import { apiUrl } from './api.js';
import { Button } from './controls.js';
import { copy } from './copy.js';
import { html } from './html.js';
import { urlOption, useSession } from './session.js';
import { commandLine, curlLine } from './shell.js';
import { toast } from './toast.js';

/**
 * @typedef {object} Call
 * @property {string} method
 * @property {string} path below /api/v1
 * @property {import('./api.js').Query} [query]
 * @property {Record<string, string>} [headers]
 * @property {import('./shell.js').Input} [body]
 * @property {string} [copiedBody] stands in for a body that holds a secret
 */

/**
 * @typedef {object} Copyable
 * @property {Call} request
 * @property {import('./shell.js').Words} command
 * @property {import('./shell.js').Input} [stdin]
 */

/**
 * Buttons that copy an action as a line for the shell.
 * @param {Copyable & {disabled?: boolean}} props
 */
export function CopyAs({ request, command, stdin, disabled }) {
  const token = useSession().mode !== 'open';

  function copyCommand() {
    try {
      void copy(commandLine([urlOption(), ...command], stdin));
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      toast(error.message, { tone: 'bad' });
    }
  }

  function copyCurl() {
    const { method, path, query, headers = {}, body, copiedBody } = request;
    void copy(curlLine({ method, url: apiUrl(path, query), headers, body: copiedBody ?? body, token }));
  }

  return html`
    <span class="action-copies">
      <${Button} small kind="ghost" icon="terminal" disabled=${disabled} onClick=${copyCommand}
        title=${token ? 'The command needs HADRON_TOKEN, or a context with its address' : undefined}>Copy as command<//>
      <${Button} small kind="ghost" icon="copy" disabled=${disabled} onClick=${copyCurl}
        title=${token ? 'The line reads a token from HADRON_TOKEN' : undefined}>Copy as curl<//>
    </span>
  `;
}
