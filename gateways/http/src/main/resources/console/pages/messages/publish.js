import { useMemo, useState } from 'preact/hooks';
import { ActionDialog } from '../../kit/action-dialog.js';
import { html } from '../../kit/html.js';
import { need } from '../../kit/rights.js';
import { Notice } from '../../kit/state.js';
import { DraftFields } from './draft-fields.js';
import { draftOf, draftProblem, publication } from './draft.js';
import { lastHeader, placeOf } from './message.js';

/** @import { ReceiptRow } from 'hadron-api' */

/**
 * Publishes a new message, or a copy of `original`.
 * @param {{stream: string, outTable: boolean, compacted?: boolean, original?: import('./message.js').Message,
 *   onClose: () => void}} props
 */
export function PublishDialog({ stream, outTable, compacted, original, onClose }) {
  const [draft, setDraft] = useState(() => outTable && !original
    ? { ...draftOf(), headers: [{ name: 'ce_id', value: '' }] }
    : draftOf(original));
  const action = useMemo(() => ({ ...publication(stream, draft), invalid: draftProblem(draft) }), [stream, draft]);
  return html`
    <${ActionDialog} label="Publish" wide needs=${[need('publish', stream)]} ...${action} done=${receiptText}
      title=${original ? `Publish ${placeOf(original)} again` : `Publish to ${stream}`} onClose=${onClose}>
      ${original && html`
        <p class="muted">
          All groups and pipelines of ${stream} get a new message, with its own id.
          Other fields that you do not edit keep their bytes.
        </p>`}
      ${original && isStructured(original) && html`
        <${Notice}>
          The id of this CloudEvent is in its value. Change it, or pipelines may drop the copy as a duplicate.
        <//>`}
      ${outTable && html`<${Notice}>This stream stores each id once. The id is the header <code>ce_id</code>.<//>`}
      <${DraftFields} draft=${draft} onChange=${setDraft} compacted=${compacted} />
    <//>`;
}

/** @param {import('./message.js').Message} message */
function isStructured(message) {
  return /^application\/cloudevents/i.test(lastHeader(message, 'content-type'));
}

/** @param {ReceiptRow[]} receipts */
function receiptText([receipt]) {
  return receipt.duplicate
    ? 'Not stored again: the stream already has this id'
    : `Published as ${placeOf(receipt)}`;
}
