import { useState } from 'preact/hooks';
import { ActionDialog } from '../../kit/action-dialog.js';
import { path } from '../../kit/api.js';
import { Check, Field, onValue } from '../../kit/controls.js';
import { html } from '../../kit/html.js';
import { need } from '../../kit/rights.js';
import { Notice } from '../../kit/state.js';
import { DraftFields } from '../messages/draft-fields.js';
import { draftOf, draftProblem, envelopeOf } from '../messages/draft.js';
import { ValueAndHeaders } from '../messages/message.js';

/** @import { Contents } from '../messages/message.js' */

/**
 * Sends a message or a request. The draft outlasts the dialog, so that it can be sent again.
 * @param {{example: string, onClose: () => void, open: boolean}} props
 */
export function SendToTopic({ example, open, onClose }) {
  const [typed, setTyped] = useState(/** @type {string | null} */ (null));
  const [draft, setDraft] = useState(draftOf());
  const [asks, setAsks] = useState(false);
  const topic = (typed ?? example).trim();
  const body = draft.value.value ?? '';
  const { query, flags } = envelopeOf(draft);
  const invalid = (!/^[^\s*>]+$/.test(topic) && 'Name one topic, without spaces and wildcards.')
    || (draft.headers.some(({ name }) => name.includes('=')) && 'The name of a header cannot hold "=".')
    || draftProblem(draft);
  const reply = (/** @type {Contents} */ message) => html`
    <${Notice} tone="good" title="A responder has replied" />
    <${ValueAndHeaders} message=${message} file="reply" />`;
  return open && html`
    <${ActionDialog} label="Send" title="Send to a topic" wide invalid=${invalid} onClose=${onClose}
      needs=${[need('topicsSend', topic)]}
      request=${{ method: 'POST', path: path`/topics/${topic}` + (asks ? '/request' : ''), query, body }}
      command=${['topic', asks ? 'request' : 'pub', ...flags, '--', topic, [body]]}
      done=${() => `Sent to ${topic}`} result=${asks ? reply : undefined}>
      <${Field} label="Topic">
        <input class="mono" value=${typed ?? example} spellcheck=${false} onInput=${onValue(setTyped)} />
      <//>
      <${DraftFields} draft=${draft} onChange=${setDraft} />
      <${Check} checked=${asks} onChange=${setAsks}>Send it to one responder, and wait for the reply<//>
    <//>`;
}
