import { useState } from 'preact/hooks';
import { GuardedButton } from '../../kit/action.js';
import { Button } from '../../kit/controls.js';
import { copy } from '../../kit/copy.js';
import { Await } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { Drawer } from '../../kit/overlay.js';
import { Facts } from '../../kit/page.js';
import { useLoad } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { objectHref, setParams, useParam } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { Ago, Time } from '../../kit/time.js';
import { Deliveries, Instances } from './deliveries.js';
import { KeyOf, lastHeader, readMessage, ValueAndHeaders } from './message.js';
import { PublishDialog } from './publish.js';

/** @import { Message } from './message.js' */

/** @param {{stream: string, place: string, outTable: boolean, readOnly: string}} props */
export function MessageDrawer({ stream, place, outTable, readOnly }) {
  const forbidden = missingRight([need('consume', stream)]);
  const loaded = useLoad(
    async (signal) => (forbidden ? null : readMessage(stream, place, signal)),
    [stream, place, forbidden],
    { everyMs: 0 },
  );
  const [why, setWhy] = useParam('why');
  const [original, setOriginal] = useState(/** @type {Message | null | undefined} */ (null));
  const [partition, offset] = place.split('/').map(Number);
  const position = /^\d+\/\d+$/.test(place) && { stream, partition, offset };
  const file = `${stream}/${place}`.replaceAll('/', '-');

  return html`
    <${Drawer} title=${html`Message <${Text} value=${place} max=${40} />`} subtitle=${stream}
      onClose=${() => setParams({ message: null, why: null })}
      actions=${html`
        <${Button} icon="link" kind="ghost" label="Copy the link" onClick=${() => copy(location.href)} />`}>
      <div class="row wrap">
        <${Button} icon="circle-help" aria-expanded=${Boolean(why)} onClick=${() => setWhy(why ? '' : 'true')}>
          Why is this not delivered?
        <//>
        <${GuardedButton} icon="send" needs=${[need('publish', stream), need('consume', stream)]}
          unavailable=${loaded.data ? readOnly : 'The message has not been read.'}
          onClick=${() => setOriginal(loaded.data?.stored ?? loaded.data)}>Publish again<//>
      </div>
      ${loaded.data && html`<${MessageFacts} message=${loaded.data} />`}
      ${position && why && html`<${Deliveries} ...${position} />`}
      ${position && html`<${Instances} ...${position} />`}
      <${Await} of=${loaded}>${(/** @type {Message | null} */ message) => message
        ? html`<${ValueAndHeaders} message=${message} file=${file} />`
        : html`<${Unread} forbidden=${forbidden} />`}<//>
      ${original && html`
        <${PublishDialog} stream=${stream} outTable=${outTable} original=${original}
          onClose=${() => setOriginal(null)} />`}
    <//>`;
}

/** @param {{forbidden: string}} props */
function Unread({ forbidden }) {
  if (forbidden) return html`<${Notice} icon="lock" title="The contents are hidden">${forbidden}<//>`;
  return html`
    <${Notice} title="This offset holds no readable message">
      It is not written yet, retention or key compaction has removed it, or its transaction has not committed.
    <//>`;
}

/** @param {{message: Message}} props */
function MessageFacts({ message }) {
  const { stream, key, keyEncoding, timestamp } = message;
  const type = lastHeader(message, 'ce_type');
  const due = Number(lastHeader(message, 'hadron-deliver-at'));
  const maker = reference(message, 'ce_hadroninstance');
  const letter = reference(message, 'hadron-redriven-from');
  const shownKey = html`<${KeyOf} message=${message} />`;
  return html`
    <${Facts} items=${[
      ['Key', key && !keyEncoding
        ? html`<a href=${objectHref('Stream', stream, { key })} title="All messages with this key">${shownKey}</a>`
        : shownKey],
      ['Time', html`
        <${Time} value=${timestamp} millis /> <span class="muted">· <${Ago} value=${timestamp} /></span>`],
      type && ['Event type', html`<${Text} mono value=${type} />`],
      message.addressee && ['Only for', html`<${Text} mono value=${message.addressee} />`],
      due > 0 && ['Delayed until', html`<${Time} value=${due} />`],
      maker && ['Written by', html`
        <a href=${objectHref('Pipeline', `${maker.name}/${maker.place}`)}>${maker.name} ${maker.place}</a>`],
      letter && ['Redriven from', html`
        <a href=${objectHref('Stream', letter.name, { message: letter.place })}>
          ${letter.name} ${letter.place}
        </a>`],
    ]} />`;
}

/**
 * Reads `NAMESPACE/NAME/PARTITION/OFFSET`. Any publisher can set a header, so only this form becomes a link.
 * @param {Message} message
 * @param {string} header
 */
function reference(message, header) {
  return /^(?<name>[\w-]+\/[\w.-]+)\/(?<place>\d+\/\d+)(#\d+)?$/.exec(lastHeader(message, header))?.groups;
}
