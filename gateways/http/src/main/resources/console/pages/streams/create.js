import { useState } from 'preact/hooks';
import { Action } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Check, Field, onValue } from '../../kit/controls.js';
import { html } from '../../kit/html.js';
import { need } from '../../kit/rights.js';
import { go, useNamespace } from '../../kit/router.js';

const SETTINGS = [
  { name: 'partitions', label: 'Partitions', placeholder: '1', type: 'number', min: 1, max: 10_000 },
  { name: 'replicas', label: 'Replicas', placeholder: 'Up to 3', type: 'number', min: 1, max: 7 },
  { name: 'retention', label: 'Retention', placeholder: 'Unlimited, or 7d' },
];

/** @param {{label: string, kind?: string}} props */
export function CreateStream({ label, kind }) {
  const chosen = useNamespace();
  const [form, setForm] = useState(/** @type {Record<string, string>} */ ({}));
  const { namespace = '', name = '', ...query } = form;
  const stream = `${namespace}/${name}`;
  const bind = (/** @type {string} */ field) => ({
    value: form[field] ?? '',
    autocomplete: 'off',
    onInput: onValue((text) => setForm({ ...form, [field]: text.trim() })),
  });
  const flags = Object.entries(query)
    .map(([flag, value]) => value && (flag === 'compact' ? '--compact' : `--${flag}=${value}`));
  const named = namespace && /^[\w.-]{1,249}$/.test(name);
  return html`
    <${Action} label=${label} kind=${kind} icon="plus" title="Create a stream" confirm="Create"
      needs=${[need('manage', named ? stream : '')]}
      invalid=${named ? '' : 'A name has up to 249 letters, digits, dots, hyphens and underscores.'}
      request=${{ method: 'PUT', path: path`/streams/${namespace}/${name}`, query }}
      command=${['stream', 'create', stream, ...flags]}
      onOpen=${() => setForm({ namespace: chosen || 'default' })} onClose=${() => setForm({})}
      done=${() => `The stream ${stream} is ready`} onDone=${() => go(`/streams/${stream}`)}>
      <div class="stream-form">
        <${Field} label="Namespace"><input ...${bind('namespace')} /><//>
        <${Field} label="Name"><input autofocus placeholder="orders" ...${bind('name')} /><//>
        ${SETTINGS.map(({ label: title, ...input }) => html`
          <${Field} label=${title}><input ...${input} ...${bind(input.name)} /><//>`)}
      </div>
      <${Check} checked=${Boolean(form.compact)}
        onChange=${(/** @type {boolean} */ on) => setForm({ ...form, compact: on ? 'true' : '' })}>
        Keep only the newest record of each key
      <//>
    <//>`;
}
