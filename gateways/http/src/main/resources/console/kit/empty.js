// The views in place of data: there is none, it is on its way, or it cannot be read.
import { asApiError } from './api.js';
import { Command } from './copy.js';
import { sentence } from './format.js';
import { html } from './html.js';
import { Icon } from './icon.js';
import { Notice } from './state.js';
import { Text } from './text.js';

/** @import { Children } from './html.js' */

/** @param {{icon?: string, text: Children, action?: Children, command?: string}} props */
export function Empty({ icon = 'inbox', text, action, command }) {
  return html`
    <div class="empty">
      <span class="tile neutral"><${Icon} name=${icon} /></span>
      <p>${text}</p>
      ${action}
      ${command && html`<${Command} text=${command} />`}
    </div>`;
}

/** @param {{rows?: number}} props */
export function Skeleton({ rows = 4 }) {
  return html`
    <div class="skeleton" role="status" aria-label="Loading">
      ${Array.from({ length: rows }, () => html`<div><span /><span /><span /></div>`)}
    </div>`;
}

/** @param {{error: unknown, action?: Children}} props */
export function Failure({ error, action }) {
  if (!error) return null;
  const { status, message, advice, outcome } = asApiError(error);
  const forbidden = status === 403;
  return html`
    <${Notice} tone=${forbidden ? 'warning' : 'bad'} icon=${forbidden ? 'lock' : undefined} action=${action}
      title=${html`<${Text} value=${sentence(message)} multiline max=${2000} />`}>
      ${outcome === 'UNKNOWN' && 'The outcome is unknown: it may have taken effect. '}
      <${Text} value=${sentence(advice)} multiline max=${2000} />
    <//>`;
}

/**
 * @template T
 * @param {{of: import('./poll.js').Loaded<T>, children: (data: T) => Children}} props
 */
export function Await({ of: { data, error }, children }) {
  if (data === undefined) return error ? html`<${Failure} error=${error} />` : html`<${Skeleton} />`;
  // The top bar already reports a lost node.
  return html`<${Failure} error=${error?.status !== 0 && error} />${children(data)}`;
}
