import { useLayoutEffect, useState } from 'preact/hooks';
import { onValue } from '../kit/controls.js';
import { Failure } from '../kit/empty.js';
import { html } from '../kit/html.js';
import { Icon, Spinner } from '../kit/icon.js';
import { Modal } from '../kit/overlay.js';
import { usePoll } from '../kit/poll.js';
import { missingRight, need } from '../kit/rights.js';
import { Text } from '../kit/text.js';
import { destinations, iconOf } from './destinations.js';

/**
 * @import { NodeRow, ObjectRow } from 'hadron-api'
 * @import { Loaded } from '../kit/poll.js'
 */

const ONCE = { everyMs: 0 };

function useObjects() {
  /** @type {Loaded<ObjectRow[]>} */
  const { data = [], error, loading } = usePoll('/objects', {}, ONCE);
  // The node lists links only on request.
  /** @type {Loaded<ObjectRow[]>} */
  const links = usePoll('/objects', { kind: 'Link' }, ONCE);
  /** @type {NodeRow[]} */
  const nodes = usePoll(missingRight([need('cluster: view')]) ? null : '/nodes', {}, ONCE).data ?? [];
  const objects = [...data, ...links.data ?? [], ...nodes.map(({ id }) => ({ kind: 'Node', name: id }))];
  return { objects, error, loading: loading || links.loading };
}

/** @param {{onClose: () => void}} props */
export function Palette({ onClose }) {
  const { objects, error, loading } = useObjects();
  const [text, setText] = useState('');
  const [position, setPosition] = useState(0);
  const [entered, setEntered] = useState(false);
  const found = destinations(text.trim(), objects);
  const chosen = Math.min(position, found.length - 1);

  // A quick typist presses Enter before the objects have arrived.
  useLayoutEffect(() => {
    if (!entered || (loading && found[chosen].kind !== 'Page')) return;
    onClose();
    location.hash = found[chosen].href;
  }, [entered, loading]);
  useLayoutEffect(() => {
    document.getElementById(`destination-${chosen}`)?.scrollIntoView({ block: 'nearest' });
  }, [chosen]);

  const onInput = onValue((value) => {
    setText(value);
    setPosition(0);
    setEntered(false);
  });
  const onKeyDown = (/** @type {KeyboardEvent} */ event) => {
    const step = { ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    if (step === undefined || event.isComposing) return;
    event.preventDefault();
    setPosition((chosen + step + found.length) % found.length);
    setEntered(step === 0);
  };
  const closeOnBackdrop = (/** @type {Event} */ event) => event.target === event.currentTarget && onClose();

  return html`
    <${Modal} class="dialog palette" aria-label="Go to" onClose=${onClose} onClick=${closeOnBackdrop}>
      <label class="palette-input row">
        ${loading ? html`<${Spinner} />` : html`<${Icon} name="search" />`}
        <input class="grow" role="combobox" aria-label="Destination" aria-expanded="true"
          aria-controls="destinations" aria-activedescendant="destination-${chosen}"
          placeholder="A key, a name, or a place such as orders/0/42"
          autocomplete="off" spellcheck=${false} value=${text} onInput=${onInput} onKeyDown=${onKeyDown} />
        <kbd>Esc</kbd>
      </label>
      <${Failure} error=${error} />
      <div id="destinations" class="palette-list scroller" role="listbox" aria-label="Matches">
        ${found.map((destination, index) => html`
          <a id="destination-${index}" class="row" role="option" tabindex="-1" aria-selected=${index === chosen}
            href=${destination.href} onClick=${onClose} onMouseMove=${() => setPosition(index)}>
            <${Icon} name=${iconOf(destination)} />
            <span class="grow truncate"><${Text} value=${destination.title} /></span>
            <span class="label">${destination.kind}</span>
          </a>`)}
      </div>
    <//>`;
}
