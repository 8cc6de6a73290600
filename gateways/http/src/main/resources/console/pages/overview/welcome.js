// Leads a newcomer from an empty node to a first message.
import { useRef, useState } from 'preact/hooks';
import { get, path, send } from '../../kit/api.js';
import { Button } from '../../kit/controls.js';
import { Command } from '../../kit/copy.js';
import { CopyAs } from '../../kit/copy-as.js';
import { html } from '../../kit/html.js';
import { Icon } from '../../kit/icon.js';
import { refresh, useLoad } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { objectHref } from '../../kit/router.js';
import { Text } from '../../kit/text.js';
import { Time } from '../../kit/time.js';
import { toastError } from '../../kit/toast.js';

/**
 * @import { ClusterDetails, ObjectRow, RecordPreview } from 'hadron-api'
 * @import { DescribedStream } from '../streams/facts.js'
 * @typedef {{namespace: string, name: string, status: {partitions?: {committedEnd: number}[]}}} Stream
 */

const SHOWN = 4;

// A larger cluster is in use, so its streams are neither listed nor read.
const MAX_CONTROL_GROUPS = 32;
const MAX_STREAMS = 3;

const COMMAND = ['pub', 'orders', 'hello', '--create'];
const REQUEST = { method: 'POST', path: '/streams/default/orders/records', query: { create: true }, body: 'hello' };

/**
 * Returns the newest messages of a cluster that had none when the page opened, else undefined.
 * @param {ClusterDetails | undefined} cluster
 */
export function useFirstMessages(cluster) {
  const wasEmpty = useRef(/** @type {boolean | undefined} */ (undefined));
  const eligible = cluster && cluster.groups.total <= MAX_CONTROL_GROUPS && !missingRight([need('cluster: admin')]);
  const seen = useRef({ ends: '', messages: /** @type {RecordPreview[]} */ ([]) });
  return useLoad(async (signal) => {
    if (!eligible || wasEmpty.current === false) return undefined;
    const streams = await fewStreams(signal);
    const ends = streams?.flatMap(({ status }) => status.partitions ?? []).map((one) => one.committedEnd);
    wasEmpty.current ??= ends?.every((end) => end === 0) ?? false;
    if (!streams || !wasEmpty.current) return undefined;
    // Reads count as records out, so the page reads only after a change.
    if (String(ends) !== seen.current.ends) {
      seen.current = { ends: String(ends), messages: await newestMessages(streams, signal) };
    }
    return seen.current.messages;
  }, [eligible]).data;
}

/** @param {AbortSignal} signal @returns {Promise<DescribedStream[] | undefined>} */
async function fewStreams(signal) {
  /** @type {ObjectRow[]} */
  const listed = await get('/streams', {}, signal);
  if (listed.length > MAX_STREAMS) return undefined;
  return Promise.all(listed.map(({ namespace, name }) =>
    get(path`/objects/Stream/${namespace}/${name}`, {}, signal)));
}

/** @param {DescribedStream[]} streams @param {AbortSignal} signal */
async function newestMessages(streams, signal) {
  /** @type {RecordPreview[][]} */
  const messages = await Promise.all(streams.map(({ namespace, name }) =>
    get(path`/streams/${namespace}/${name}/records`, { last: SHOWN, preview: 256 }, signal)));
  return messages.flat().sort((a, b) => a.timestamp - b.timestamp).slice(-SHOWN).reverse();
}

/** @param {{messages: RecordPreview[]}} props */
export function Welcome({ messages }) {
  return html`
    <section class="welcome card columns">
      ${messages.length === 0 ? html`<${Invitation} />` : html`<${NextSteps} stream=${messages[0].stream} />`}
      <div class="welcome-feed stack tight live" role="log" aria-label="Newest messages">
        ${messages.map(({ stream, partition, offset, timestamp, value }) => html`
          <a key="${stream}/${partition}/${offset}" class="card row good"
            href=${objectHref('Stream', stream, { message: `${partition}/${offset}` })}>
            <${Icon} name="circle-check" />
            <span class="grow truncate"><${Text} mono value=${value} /></span>
            <span class="label">${stream} · <${Time} value=${timestamp} date=${false} /></span>
          </a>`)}
        ${messages.length === 0 && html`<p class="row muted"><i class="dot accent" />It will appear here</p>`}
      </div>
    </section>`;
}

function Invitation() {
  const [busy, setBusy] = useState(false);
  const publish = async () => {
    setBusy(true);
    await send(REQUEST.method, REQUEST.path, REQUEST).then(refresh, toastError);
    setBusy(false);
  };
  return html`
    <div class="stack">
      <header>
        <h2>Send your first message</h2>
        <p class="muted">No messages yet. Publish one here, or from a terminal.</p>
      </header>
      <${Command} text="hadron ${COMMAND.join(' ')}" />
      <div class="row wrap">
        <${Button} kind="primary" icon="send" busy=${busy} onClick=${publish}>Publish “hello”<//>
        <${CopyAs} request=${REQUEST} command=${COMMAND} />
      </div>
    </div>`;
}

/** @param {{stream: string}} props */
function NextSteps({ stream }) {
  return html`
    <div class="stack">
      <header>
        <h2>Your first message has arrived</h2>
        <p class="muted">It is stored in ${stream}. Next, consume it with a group.</p>
      </header>
      <${Command} text="hadron sub ${stream} --group billing --create" />
      <div class="row">
        <${Button} kind="primary" href=${objectHref('Stream', stream, { follow: true })}>Follow the stream<//>
      </div>
    </div>`;
}
