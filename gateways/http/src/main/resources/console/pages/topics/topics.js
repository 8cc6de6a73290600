import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { GuardedButton } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Search } from '../../kit/controls.js';
import { CopyAs } from '../../kit/copy-as.js';
import { Empty } from '../../kit/empty.js';
import { useEvents } from '../../kit/events.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Drawer } from '../../kit/overlay.js';
import { Facts, Page, Toolbar } from '../../kit/page.js';
import { need } from '../../kit/rights.js';
import { useParam } from '../../kit/router.js';
import { commandLine, operand } from '../../kit/shell.js';
import { State } from '../../kit/state.js';
import { useStore } from '../../kit/store.js';
import { Table } from '../../kit/table.js';
import { Text, visible } from '../../kit/text.js';
import { Time } from '../../kit/time.js';
import { KEY_COLUMN, KeyOf, VALUE_COLUMN, ValueAndHeaders } from '../messages/message.js';
import { HeardMessages } from './heard.js';
import { SendToTopic } from './send.js';

/** @import { Heard } from './heard.js' */

/** @type {import('../../kit/table.js').Column<Heard>[]} */
const COLUMNS = [
  {
    title: 'Time',
    width: 124,
    cell: ({ timestamp }) => html`
      <span class="mono muted"><${Time} value=${timestamp} millis date=${false} /></span>`,
  },
  { title: 'Topic', width: 200, cell: ({ topic }) => html`<${Text} mono value=${topic} />` },
  KEY_COLUMN,
  VALUE_COLUMN,
];

const STATES = {
  off: { text: 'Not listening' },
  connecting: { text: 'Connecting' },
  open: { text: 'Listening', tone: 'good', icon: 'radio' },
  failed: { text: 'Not listening', tone: 'bad' },
};

export default function TopicsPage() {
  const [pattern, setPattern] = useParam('topic');
  const [typed, setTyped] = useState(pattern);
  const [stopped, setStopped] = useState(false);
  const [sending, setSending] = useState(false);
  const [open, setOpen] = useState(/** @type {Heard | null} */ (null));
  useLayoutEffect(() => setTyped(pattern), [pattern]);
  const heard = useMemo(() => new HeardMessages(), [pattern]);
  const { rows, total, dropped } = useStore(heard.state);
  const route = pattern && !stopped ? path`/topics/${pattern}` : null;
  const { state, error } = useEvents(route, {}, (json) => heard.receive(json));
  const on = route !== null && state !== 'failed';

  const wanted = typed.trim() || '>';
  const needs = [need('topicsListen', wanted)];
  const listen = () => {
    setPattern(wanted);
    // A failed subscription has to end before it can start again.
    setStopped(state === 'failed');
    if (state === 'failed') setTimeout(() => setStopped(false));
  };
  const example = (pattern === '>' ? '' : pattern.replace(/[*>]/g, 'test')) || 'orders.paid';
  /** @param {string} label @param {string} [kind] */
  const sendButton = (label, kind) => html`
    <${GuardedButton} icon="send" kind=${kind} needs=${[need('topicsSend')]}
      onClick=${() => setSending(true)}>${label}<//>`;
  const empty = on
    ? html`
      <${Empty} icon="radio" text="No messages yet. Send one, or run the command."
        action=${sendButton('Send a message')}
        command=${commandLine(['topic', 'pub', ...operand(example), 'hello'])} />`
    : html`
      <${Empty} icon="radio" command=${commandLine(['topic', 'sub', ...operand(wanted)])}
        text=${html`Enter a topic or a pattern: <code>*</code> is one word, and <code>${'>'}</code> all the rest.`}
        action=${html`
          <${GuardedButton} needs=${needs} onClick=${listen}>
            Listen to ${wanted === '>' ? 'all topics' : visible(wanted)}
          <//>`} />`;

  return html`
    <${Page} title="Topics" subtitle="Messages are never stored: this page gets them only while it is visible"
      actions=${sendButton('Send', 'primary')}>
      <${SendToTopic} example=${example} open=${sending} onClose=${() => setSending(false)} />
      <${Toolbar}>
        <${Search} value=${typed} onChange=${setTyped} aria-label="Topic or pattern"
          placeholder="Topic, such as orders.*"
          onKeyDown=${(/** @type {KeyboardEvent} */ event) => event.key === 'Enter' && listen()} />
        ${on && wanted === pattern
          ? html`<${GuardedButton} icon="pause" onClick=${() => setStopped(true)}>Stop<//>`
          : html`<${GuardedButton} icon="play" needs=${needs} onClick=${listen}>Listen<//>`}
        <${State} ...${STATES[state]}>${STATES[state].text}<//>
        <span class="label grow">
          ${total > rows.length && `The newest ${rows.length} of `}${total > 0 && plural(total, 'message')}
          ${dropped > 0 && ` · ${count(dropped)} more came too fast, and were dropped`}
        </span>
        <span>
          <${CopyAs} request=${{ method: 'GET', path: path`/topics/${wanted}` }}
            command=${['topic', 'sub', ...operand(wanted)]} />
        </span>
      <//>
      <${Table} label="Topic messages" columns=${COLUMNS} rows=${rows} error=${error} empty=${empty}
        rowKey=${(/** @type {Heard} */ row) => row.number} selected=${open ? `${open.number}` : ''}
        onOpen=${setOpen} />
      ${open && html`
        <${Drawer} title=${html`<${Text} value=${open.topic} />`} subtitle="Topic message"
          onClose=${() => setOpen(null)}>
          <${Facts} items=${[
            ['Key', html`<${KeyOf} message=${open} />`],
            ['Time', html`<${Time} value=${open.timestamp} millis />`],
          ]} />
          <${ValueAndHeaders} message=${open} file="topic-message" />
        <//>`}
    <//>`;
}
