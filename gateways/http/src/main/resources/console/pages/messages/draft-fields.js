import { Button, Check, Field, onValue } from '../../kit/controls.js';
import { html } from '../../kit/html.js';

/**
 * @import { Content } from '../../kit/bytes.js'
 * @import { Header } from '../../kit/header-list.js'
 * @import { Draft } from './draft.js'
 */

// A field with more text makes typing slow.
const LONGEST_EDITABLE = 128 * 1024;

/** @param {{draft: Draft, compacted?: boolean, onChange: (draft: Draft) => void}} props */
export function DraftFields({ draft, compacted, onChange }) {
  const { key, value, headers } = draft;
  // A text area reports every line end as a line feed.
  const crlf = value.value?.includes('\r\n') && !/\r(?!\n)|(?<!\r)\n/.test(value.value);
  const setValue = (/** @type {Content} */ next) =>
    onChange({ ...draft, value: crlf && next.value ? { value: next.value.replaceAll('\n', '\r\n') } : next });
  const setKey = (/** @type {Content} */ next) => onChange({ ...draft, key: next.value ? next : { value: null } });
  const setHeaders = (/** @type {Header[]} */ next) => onChange({ ...draft, headers: next });
  return html`
    <${Field} label="Value"
      hint=${!crlf && value.value?.includes('\r') && 'An edit turns its carriage returns into line feeds.'}>
      <${ContentInput} tag="textarea" rows="8" content=${value} onChange=${setValue}
        placeholder=${value.value === null ? 'No value' : 'Text or JSON'} />
    <//>
    <${Field} label="Key">
      <${ContentInput} content=${key} onChange=${setKey} placeholder=${compacted ? 'Required' : 'Optional'} />
    <//>
    ${compacted && html`
      <${Check} checked=${value.value === null}
        onChange=${(/** @type {boolean} */ on) => setValue({ value: on ? null : '' })}>Delete this key<//>`}
    <div class="stack tight">
      ${headers.length > 0 && html`<span class="field-label">Headers</span>`}
      ${headers.map((header, index) => html`
        <${HeaderRow} header=${header} onRemove=${() => setHeaders(headers.toSpliced(index, 1))}
          onChange=${(/** @type {Header} */ next) => setHeaders(headers.with(index, next))} />`)}
      <div>
        <${Button} small icon="plus" onClick=${() => setHeaders([...headers, { name: '', value: '' }])}>
          Add header
        <//>
      </div>
    </div>`;
}

/** @param {{header: Header, onChange: (header: Header) => void, onRemove: () => void}} props */
function HeaderRow({ header, onChange, onRemove }) {
  return html`
    <div class="draft-header">
      <input class="mono" aria-label="Header name" placeholder="Name" value=${header.name} spellcheck=${false}
        onInput=${onValue((name) => onChange({ ...header, name }))} />
      <${ContentInput} aria-label="Header value" placeholder="Value" content=${header}
        onChange=${(/** @type {Content} */ next) => onChange({ name: header.name, ...next })} />
      <${Button} kind="ghost" icon="x" label="Remove the header" onClick=${onRemove} />
    </div>`;
}

/** @param {{tag?: string, content: Content, onChange: (content: Content) => void}} props */
function ContentInput({ tag = 'input', content: { value, encoding }, onChange, ...rest }) {
  const large = (value?.length ?? 0) > LONGEST_EDITABLE;
  const shown = large ? '' : value?.replaceAll('\r\n', '\n') ?? '';
  return html`
    <span class="draft-content">
      <${tag} class="mono" autocomplete="off" spellcheck=${false} value=${shown} ...${rest}
        ...${large && { placeholder: 'Too large to edit here. It is sent unchanged, unless you type a new one.' }}
        onInput=${onValue((text) => onChange({ value: text, encoding: large ? undefined : encoding }))} />
      ${encoding && !large && html`<span class="value-tag">Base64</span>`}
    </span>`;
}
