import { Button } from '../../kit/controls.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { href } from '../../kit/router.js';
import { Progress, State } from '../../kit/state.js';
import { useStore } from '../../kit/store.js';

/** @typedef {{feed: import('./feed.js').MessageFeed, filtered: boolean}} Props */

const MODES = {
  open: { tone: 'good', icon: 'radio', text: 'Following' },
  off: { text: 'Connecting' },
  connecting: { text: 'Connecting' },
  failed: { tone: 'bad', text: 'Not following' },
  paused: { icon: 'circle-pause', text: 'Paused' },
  held: { icon: 'circle-pause', text: 'Paused while you read' },
  sampling: { tone: 'warning', icon: 'fast-forward', text: 'Too fast to show all: skipping to the newest' },
};

/**
 * One line above the messages. Its height never changes, so the rows stay in place.
 * @param {Props & {mode: keyof typeof MODES | false}} props
 */
export function FeedStatus({ feed, filtered, mode }) {
  const { rows = [], reading, scanned, remaining, older, undecided, expired, undecoded } = useStore(feed.state);
  const found = filtered ? plural(rows.length, 'match', 'matches') : plural(rows.length, 'message');
  const searched = `searched ${count(scanned)}${older ? ` of about ${count(scanned + remaining)}` : ''}`;
  return html`
    <div class="messages-status row">
      ${mode && html`<${State} ...${MODES[mode]}>${MODES[mode].text}<//>`}
      <span class="label truncate">
        ${filtered ? `${found} · ${searched}` : rows.length > 0 && `${found}, newest first`}
        ${undecoded > 0 && ` · ${count(undecoded)} could not be decoded, and may match`}
        ${expired > 0 && ` · retention removed ${count(expired)} meanwhile`}
        ${undecided > 0 && html`
          ${` · ${count(undecided)} were in `}<a href=${href('/transactions')}>open transactions</a>`}
      </span>
      ${reading && filtered && html`
        <${Progress} label="Searching" value=${scanned / (scanned + remaining)} />
        <${Button} small onClick=${() => feed.stopReading()}>Stop<//>`}
    </div>`;
}

/** @param {Props} props */
export function OlderMessages({ feed, filtered }) {
  const { rows, reading, older, trimmed, error } = useStore(feed.state);
  const stoppedAtStart = !rows && !reading && !error;
  if (!older && !trimmed && !stoppedAtStart) return null;
  return html`
    <div class="messages-more">
      <${Button} busy=${reading} onClick=${() => feed.readOlder()}>
        ${filtered ? 'Search further' : 'Show older messages'}
      <//>
    </div>`;
}
