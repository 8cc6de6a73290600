import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from './controls.js';
import { classes, html } from './html.js';
import { useKey } from './keys.js';

/** @import { Children } from './html.js' */

const FIELD = ':is(input, textarea, select):enabled';

/**
 * Details beside a list. The list stays usable, so `j` and `k` step through its rows.
 * @param {{title: Children, subtitle?: Children, actions?: Children, onClose: () => void,
 *   children: Children}} props
 */
export function Drawer({ title, subtitle, actions, onClose, children }) {
  const drawer = useRef(/** @type {HTMLElement | null} */ (null));
  const titleId = useId();
  useKey('Escape', () => onClose());
  useLayoutEffect(() => {
    const [opener, element] = [document.activeElement, drawer.current];
    element?.focus({ preventScroll: true });
    return () => {
      const focused = element?.contains(document.activeElement);
      if (focused && opener instanceof HTMLElement) opener.focus({ preventScroll: true });
    };
  }, []);
  return html`
    <aside ref=${drawer} class="drawer" tabindex="-1" aria-labelledby=${titleId}>
      <header class="overlay-header">
        <div class="grow">
          <h2 id=${titleId}>${title}</h2>
          ${subtitle && html`<div class="label">${subtitle}</div>`}
        </div>
        ${actions}
        <${Button} icon="x" kind="ghost" label="Close" onClick=${() => onClose()} />
      </header>
      <div class="scroller"><div class="overlay-body stack">${children}</div></div>
    </aside>`;
}

/**
 * A bare modal window. The browser keeps the focus inside, and returns it afterwards.
 * Further properties go to the element.
 * @param {{onClose: () => void, children: Children}} props
 */
export function Modal({ onClose, children, ...rest }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    const first = ['[autofocus]', `${FIELD}:not([type=checkbox])`, FIELD, '.button-primary:enabled']
      .map((selector) => element?.querySelector(selector))
      .find(Boolean);
    if (first instanceof HTMLElement) first.focus();
    return () => element?.close();
  }, []);
  const onCancel = (/** @type {Event} */ event) => {
    // The picker of a file input sends this event too.
    if (event.target !== dialog.current) return;
    event.preventDefault();
    onClose();
  };
  // A second Escape closes the element even if its owner keeps it, for instance during a request.
  const reopen = () => dialog.current?.isConnected && dialog.current.showModal();
  return html`<dialog ref=${dialog} onCancel=${onCancel} onClose=${reopen} ...${rest}>${children}</dialog>`;
}

/**
 * @param {{title: Children, footer?: Children, wide?: boolean, onClose: () => void, onSubmit?: () => void,
 *   children: Children}} props
 */
export function Dialog({ title, footer, wide, onClose, onSubmit, children }) {
  const titleId = useId();
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    event.stopPropagation();
    onSubmit?.();
  };
  return html`
    <${Modal} class=${classes('dialog', wide && 'dialog-wide')} aria-labelledby=${titleId} onClose=${onClose}>
      <form onSubmit=${submit} onKeyDown=${onEnter} onClickCapture=${dropSecondClick}>
        <header class="overlay-header">
          <h2 id=${titleId} class="grow">${title}</h2>
          <${Button} icon="x" kind="ghost" label="Close" onClick=${() => onClose()} />
        </header>
        <div class="scroller"><div class="overlay-body stack">${children}</div></div>
        ${footer && html`<footer class="dialog-footer row wrap">${footer}</footer>`}
      </form>
    <//>`;
}

/**
 * The second half of a double click can hit a button that the first half has brought up.
 * @param {MouseEvent & {target: Element}} click
 */
function dropSecondClick(click) {
  if (click.detail < 2 || !click.target.closest('.dialog-footer, .overlay-header')) return;
  click.preventDefault();
  click.stopPropagation();
}

/**
 * Mod+Enter submits. A held Enter does not: it would confirm the dialog that it has opened.
 * @param {KeyboardEvent & {currentTarget: HTMLElement}} event
 */
function onEnter(event) {
  if (event.key !== 'Enter') return;
  if (event.repeat && !(event.target instanceof HTMLTextAreaElement)) event.preventDefault();
  if (event.repeat || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  const button = event.currentTarget.querySelector('[type=submit]');
  if (button instanceof HTMLElement) button.click();
}
