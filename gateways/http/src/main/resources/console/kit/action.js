import { useState } from 'preact/hooks';
import { ActionDialog } from './action-dialog.js';
import { Button } from './controls.js';
import { html } from './html.js';
import { missingRight } from './rights.js';
import { toast } from './toast.js';

/**
 * @typedef {object} Guard
 * @property {string} [icon]
 * @property {'primary' | 'danger' | 'ghost'} [kind]
 * @property {boolean} [small]
 * @property {import('./rights.js').Need[]} [needs] all must hold
 * @property {string} [unavailable] another reason to disable the button
 */

/**
 * A button that names the reason why it is disabled. It stays focusable and answers a press with
 * that reason, because keyboards and touch screens show no tooltip.
 * @param {Guard & {busy?: boolean, onClick: () => void, children: import('./html.js').Children}} props
 */
export function GuardedButton({ needs = [], unavailable, icon, kind, small, busy, onClick, children }) {
  const missing = missingRight(needs);
  const reason = missing || unavailable;
  return html`
    <${Button} icon=${missing ? 'lock' : icon} kind=${reason && kind !== 'ghost' ? undefined : kind}
      small=${small} busy=${busy} title=${reason || undefined} aria-disabled=${reason ? 'true' : undefined}
      onClick=${reason ? () => toast(reason, { tone: 'warning' }) : onClick}>${children}<//>
  `;
}

/**
 * A button that opens an {@link ActionDialog}.
 * @param {import('./action-dialog.js').ActionProps & Guard & {onOpen?: () => void}} props
 */
export function Action(props) {
  const { label, icon, kind, small, needs, unavailable } = props;
  const [open, setOpen] = useState(false);

  function show() {
    props.onOpen?.();
    setOpen(true);
  }

  function close() {
    setOpen(false);
    props.onClose?.();
  }

  return html`
    <span class="action">
      <${GuardedButton} ...${{ icon, kind, small, needs, unavailable }} onClick=${show}>${label}<//>
      ${open && html`<${ActionDialog} ...${props} onClose=${close} />`}
    </span>
  `;
}
