import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { asApiError, request as call } from './api.js';
import { Button, Field, onValue } from './controls.js';
import { CopyAs } from './copy-as.js';
import { sentence } from './format.js';
import { html } from './html.js';
import { notesOf } from './notes.js';
import { Dialog } from './overlay.js';
import { refresh } from './poll.js';
import { missingRight } from './rights.js';
import { Notice, Progress } from './state.js';
import { Text } from './text.js';
import { toast, toastError } from './toast.js';

/** @typedef {import('./html.js').Children} Children */
/** @typedef {import('./api.js').ApiError} ApiError */

/**
 * @typedef {object} Options
 * @property {string} label
 * @property {string} [title]
 * @property {string} [confirm] the label of the confirming button
 * @property {'primary' | 'danger' | 'ghost'} [kind]
 * @property {boolean} [wide]
 * @property {import('./rights.js').Need[]} [needs]
 * @property {string} [typeName] must be typed first; for actions that lose data
 * @property {string} [invalid] the reason why the form cannot be sent yet
 * @property {(progress: (text: string) => void, signal: AbortSignal) => Promise<unknown>} [run]
 *   replaces the single request
 * @property {(answer: unknown) => string} [done] the text of the toast
 * @property {(answer: unknown) => Children} [result] is shown in the dialog, in place of a toast
 * @property {(answer: unknown) => void} [onDone]
 * @property {() => void} [onClose]
 * @property {Children} [children]
 */
/** @typedef {Options & import('./copy-as.js').Copyable} ActionProps */
/** @typedef {{progress?: string, error?: ApiError, partial?: boolean, answer?: unknown}} Status */

/** @param {import('./copy-as.js').Call} request */
async function sendOnce({ method, path, query, headers, body }) {
  const response = await call(method, path, { query, headers, body });
  for (const note of notesOf(response)) toast(note, { tone: 'warning' });
  return /** @type {Promise<unknown>} */ (response.json());
}

/**
 * @param {ApiError} error
 * @param {boolean} [partial] earlier requests of the action may have succeeded
 */
function outcome(error, partial) {
  if (error.outcome !== 'DEFINITE' || error.status < 0) {
    return 'Outcome unknown: it may have taken effect. Check before you repeat it.';
  }
  const { result, receipts } = error.answer;
  if (result || receipts?.some(Boolean)) return 'It took effect only in part.';
  return partial ? 'The last request failed. Earlier ones stay in effect.' : 'The request was refused.';
}

/** @param {{error: ApiError, partial?: boolean}} props */
export function ActionFailure({ error, partial }) {
  return html`
    <${Notice} tone="bad" title=${outcome(error, partial)}>
      <div class="action-failure">
        <${Text} multiline value=${sentence(error.message)} max=${2000} />
        ${error.problems.length > 1 &&
        error.problems.map((problem) => html`<${Text} multiline value=${problem.message} />`)}
        ${error.advice && html`<${Text} multiline value=${`Next: ${error.advice}`} max=${2000} />`}
        ${error.code && html`<span class="mono muted">${error.code} · ${error.outcome}</span>`}
      </div>
    <//>
  `;
}

/**
 * Runs the action. Its end is reported even if the dialog has closed meanwhile.
 * @param {ActionProps} props
 * @returns {[Status, () => Promise<void>]}
 */
function useRun({ label, request, run, done, result, onDone, onClose }) {
  const [status, setStatus] = useState(/** @type {Status} */ ({}));
  const closing = useMemo(() => new AbortController(), []);
  useLayoutEffect(() => () => closing.abort(), [closing]);

  async function start() {
    const { signal } = closing;
    let partial = false;
    /** @param {string} progress */
    const report = (progress) => {
      partial = true;
      setStatus({ progress });
    };
    setStatus({ progress: '' });
    try {
      const answer = (await (run ? run(report, signal) : sendOnce(request))) ?? {};
      if (result && !signal.aborted) {
        setStatus({ answer });
      } else {
        toast(done?.(answer) ?? `${label}: done`);
        if (!signal.aborted) onClose?.();
      }
      onDone?.(answer);
    } catch (error) {
      if (!signal.aborted) setStatus({ error: asApiError(error), partial });
      else if (error !== signal.reason) toastError(error);
      else toast(`${label}: stopped. Requests that were sent may have taken effect.`, { tone: 'warning' });
    }
    refresh();
  }
  return [status, start];
}

/**
 * An action that takes effect despite an error can remove the row that holds its dialog. The error
 * then becomes a toast.
 * @param {ApiError | undefined} error
 * @param {() => void} [onClose]
 * @returns {() => void} closes the dialog without that toast
 */
function useLastingError(error, onClose) {
  const unread = useRef(error);
  unread.current = error;
  useLayoutEffect(() => () => unread.current && toastError(unread.current), []);
  return () => {
    unread.current = undefined;
    onClose?.();
  };
}

/**
 * Asks before an action, runs it, and shows its failure or its result.
 * @param {ActionProps} props
 */
export function ActionDialog(props) {
  const { label, title = label, confirm = label, kind, wide, typeName, invalid } = props;
  const [{ progress, error, partial, answer }, start] = useRun(props);
  const onClose = useLastingError(error, props.onClose);
  const [typed, setTyped] = useState('');
  const missing = missingRight(props.needs ?? []);

  if (answer !== undefined) {
    return html`
      <${Dialog} key="result" title=${title.replace(/\?$/, '')} wide=${wide} onClose=${onClose}
        onSubmit=${onClose} footer=${html`<${Button} type="submit" kind="primary">Done<//>`}>
        ${props.result?.(answer)}
      <//>
    `;
  }

  const busy = progress !== undefined;
  const obstacle = missing || invalid || (typeName && typed.trim() !== typeName ? 'Type the name first.' : '');
  const footer = html`
    <${CopyAs} request=${props.request} command=${props.command} stdin=${props.stdin} disabled=${Boolean(invalid)} />
    <${Button} onClick=${onClose}>${busy && progress ? 'Stop' : 'Back'}<//>
    <${Button} type="submit" kind=${typeName || kind === 'danger' ? 'danger' : 'primary'} busy=${busy}
      disabled=${Boolean(obstacle)} title=${obstacle || undefined}>${confirm}<//>
  `;
  return html`
    <${Dialog} title=${title} wide=${wide} footer=${footer} onClose=${onClose}
      onSubmit=${() => obstacle || busy || start()}>
      ${props.children}
      ${typeName &&
      html`
        <${Field} label=${html`Type <b class="mono">${typeName}</b> to confirm`}>
          <input class="mono" autocomplete="off" spellcheck=${false} value=${typed} onInput=${onValue(setTyped)} />
        <//>
      `}
      ${missing ? html`<${Notice} tone="warning">${missing}<//>` : invalid && html`<p class="label">${invalid}</p>`}
      ${progress && html`<${Progress} label=${label} /><p class="muted" role="status">${progress}</p>`}
      ${error && html`<${ActionFailure} error=${error} partial=${partial} />`}
    <//>
  `;
}
