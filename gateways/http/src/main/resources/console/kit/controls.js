import { useRef } from 'preact/hooks';
import { classes, html } from './html.js';
import { Icon, Spinner } from './icon.js';
import { useKey } from './keys.js';

/**
 * @import { Children } from './html.js'
 * @typedef {{currentTarget: HTMLInputElement}} FieldEvent
 * @typedef {{value: string, label: string, icon?: string}} Option
 * @typedef {{label: string, value: string, options: Option[], onChange: (value: string) => void}} Choice
 */

/**
 * Further properties go to the element. `label` names a button that has only an icon.
 * @param {{icon?: string, kind?: 'primary' | 'danger' | 'ghost', small?: boolean, busy?: boolean,
 *   disabled?: boolean, href?: string, label?: string, children?: Children}} props
 */
export function Button({ icon, kind, small, busy, disabled, href, label, children, ...rest }) {
  const shared = {
    class: classes('button', kind && `button-${kind}`, small && 'button-small', !children && 'button-icon'),
    'aria-label': label,
    title: label,
    ...rest,
  };
  const picture = busy ? html`<${Spinner} />` : icon && html`<${Icon} name=${icon} />`;
  return href && !disabled
    ? html`<a href=${href} ...${shared}>${picture}${children}</a>`
    : html`<button type="button" disabled=${disabled || busy} ...${shared}>${picture}${children}</button>`;
}

/** @param {{value: string, placeholder: string, onChange: (text: string) => void}} props */
export function Search({ value, placeholder, onChange, ...rest }) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useKey('/', () => {
    input.current?.focus();
    input.current?.select();
  });
  useKey('Escape', (event) => event.target === input.current && input.current?.blur());
  return html`
    <div class="search">
      <${Icon} name="search" />
      <input ref=${input} type="search" value=${value} placeholder=${placeholder} aria-label=${placeholder}
        autocomplete="off" spellcheck=${false} onInput=${onValue(onChange)} ...${rest} />
      ${!value && html`<kbd aria-hidden="true">/</kbd>`}
    </div>`;
}

/** @param {Choice} props */
export function Select({ label, value, options, onChange, ...rest }) {
  return html`
    <select aria-label=${label} value=${value} onChange=${onValue(onChange)} ...${rest}>
      ${options.map((option) => html`
        <option key=${option.value} value=${option.value}>${option.label}</option>`)}
    </select>`;
}

/** @param {Choice} props an option with an icon shows only the icon */
export function Segments({ label, value, options, onChange }) {
  return html`
    <div class="segments" role="group" aria-label=${label}>
      ${options.map((option) => html`
        <button type="button" aria-pressed=${option.value === value} title=${option.icon && option.label}
          onClick=${() => onChange(option.value)}>
          ${option.icon ? html`<${Icon} name=${option.icon} />` : option.label}
        </button>`)}
    </div>`;
}

/** @param {{label: Children, hint?: Children, children: Children}} props */
export function Field({ label, hint, children }) {
  return html`
    <div class="field">
      <label><span class="field-label">${label}</span>${children}</label>
      ${hint && html`<span class="label">${hint}</span>`}
    </div>`;
}

/** @param {{checked: boolean, onChange: (on: boolean) => void, label?: string, children?: Children}} props */
export function Check({ checked, onChange, label, children, ...rest }) {
  return html`
    <label class="check">
      <input type="checkbox" checked=${checked} aria-label=${label} ...${rest}
        onChange=${(/** @type {FieldEvent} */ event) => onChange(event.currentTarget.checked)} />
      ${children}
    </label>`;
}

/**
 * Returns an event handler that passes on the field's value.
 * @param {(value: string) => void} receiver
 */
export function onValue(receiver) {
  return (/** @type {FieldEvent} */ event) => receiver(event.currentTarget.value);
}
