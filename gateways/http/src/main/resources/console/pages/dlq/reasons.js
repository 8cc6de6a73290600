import { useState } from 'preact/hooks';
import { Button } from '../../kit/controls.js';
import { count } from '../../kit/format.js';
import { classes, html } from '../../kit/html.js';
import { Card } from '../../kit/page.js';
import { setParams, useParam } from '../../kit/router.js';
import { Text } from '../../kit/text.js';
import { Ago } from '../../kit/time.js';

const AT_ONCE = 6;

/** @param {{reason: string, max?: number, multiline?: boolean}} props */
export function ReasonText({ reason, ...rest }) {
  return reason ? html`<${Text} value=${reason} ...${rest} />` : html`<span class="muted">No reason given</span>`;
}

/** Returns the reason of the address as a list of one, or of none. The empty text is a reason too. */
export function useChosenReason() {
  const [reason] = useParam('reason');
  const [none] = useParam('noReason');
  return reason || none ? [reason] : [];
}

/** @param {string | null} reason */
export function chooseReason(reason) {
  setParams({ reason, noReason: reason === '', letter: null, selected: null });
}

/** @param {{reasons: import('./reading.js').Reason[]}} props */
export function Reasons({ reasons }) {
  const [chosen] = useChosenReason();
  const [most, setMost] = useState(AT_ONCE);
  const all = reasons.reduce((sum, { letters }) => sum + letters, 0);
  const more = reasons.length > most && html`
    <${Button} small onClick=${() => setMost(most * 4)}>Show more of ${count(reasons.length)}<//>`;
  return all > 0 && html`
    <${Card} flush title="By reason" actions=${more}>
      <div class="live" role="group" aria-label="Reasons">
        ${reasons.slice(0, most).map(({ reason, letters, waiting, lastMs }) => html`
          <button key=${reason} type="button" class="dlq-reason" aria-pressed=${reason === chosen}
            onClick=${() => chooseReason(reason === chosen ? null : reason)}>
            <span class="truncate"><${ReasonText} reason=${reason} /></span>
            <span class="dlq-share"><span style=${{ width: `${(100 * letters) / all}%` }} /></span>
            <span class=${classes('numeric', !waiting && 'muted')}>${count(waiting)} not sent</span>
            <span class="numeric muted">${count(letters - waiting)} sent</span>
            <span class="numeric muted">last <${Ago} value=${lastMs} /></span>
          </button>`)}
      </div>
    <//>`;
}
