import { useState } from 'preact/hooks';
import { Button, onValue } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { count } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Dialog } from '../../kit/overlay.js';
import { usePoll } from '../../kit/poll.js';
import { useNamespace } from '../../kit/router.js';

/** @import { ObjectRow } from 'hadron-api' */

const SHOWN = 50;

/** @param {{onPick: (object: string) => void, onClose: () => void}} props */
export function ObjectPicker({ onPick, onClose }) {
  const [filter, setFilter] = useState('');
  /** @type {import('../../kit/poll.js').Loaded<ObjectRow[]>} */
  const loaded = usePoll('/objects', { namespace: useNamespace() }, { everyMs: 0 });
  const found = (loaded.data ?? [])
    .map(({ kind, namespace, name }) => [kind, namespace, name].filter(Boolean).join('/'))
    .filter((object) => object.toLowerCase().includes(filter.trim().toLowerCase()));

  return html`
    <${Dialog} title="Edit an object" onClose=${onClose} onSubmit=${() => found[0] && onPick(found[0])}>
      <input aria-label="Kind or name" placeholder="Kind or name" autocomplete="off" spellcheck=${false}
        value=${filter} onInput=${onValue(setFilter)} />
      <div class="object-picker">
        <${Await} of=${loaded}>
          ${() => html`
            ${found.slice(0, SHOWN).map((object) => html`
              <${Button} key=${object} kind="ghost" onClick=${() => onPick(object)}>${object}<//>`)}
            ${found.length > SHOWN && html`<p class="label">and ${count(found.length - SHOWN)} more</p>`}
            ${found.length === 0 && html`<p class="muted">No object matches.</p>`}`}
        <//>
      </div>
    <//>`;
}
