import { useState } from 'preact/hooks';
import { Button } from '../../kit/controls.js';
import { Failure, Skeleton } from '../../kit/empty.js';
import { count } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Card } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { setParams, useParam } from '../../kit/router.js';
import { Text } from '../../kit/text.js';
import { Badge, nameOf } from './model.js';
import { CancelParked, RetryParked } from './orders.js';

/** @import { ParkedReasons, ParkedReasonsCount, PipelineStatus } from 'hadron-api' */

const FEW = 4;

/** Each answer reads all parked instances. Beyond this number the page asks less often. */
const MANY_PARKED = 1000;

/** @param {{pipeline: PipelineStatus, cause: ParkedReasonsCount, chosen: boolean}} props */
function CauseRow({ pipeline, cause: { stage, reason, count: amount }, chosen }) {
  // An empty or hidden reason is no filter: a retry by it would take the other reasons along.
  const obstacle = missingRight([need('consume', pipeline.input)])
    || (reason ? '' : 'They have no reason in common.');
  const filter = chosen
    ? { stage: null, reason: null }
    : { stage, reason: obstacle ? null : reason, state: 'parked', key: null, tab: null };
  return html`
    <li>
      <button type="button" class="failure" aria-pressed=${chosen} onClick=${() => setParams(filter)}>
        <span><${Badge} state="PARKED">${count(amount)} parked<//></span>
        <span class="truncate"><span class="muted">at</span> ${stage}</span>
        <span class="truncate"><${Text} mono value=${reason || '(no reason)'} /></span>
      </button>
      <${RetryParked} label="Retry ${count(amount)}" kind="ghost" name=${nameOf(pipeline)} stage=${stage}
        reason=${reason} amount=${amount} unavailable=${obstacle} />
    </li>`;
}

/**
 * The parked instances by stage and reason. "All" follows the filters in the address.
 * @param {{pipeline: PipelineStatus}} props
 */
export function Failures({ pipeline }) {
  const name = nameOf(pipeline);
  const [stage] = useParam('stage');
  const [reason] = useParam('reason');
  const [key] = useParam('key');
  const [since] = useParam('since');
  const [until] = useParam('until');
  const [expanded, setExpanded] = useState(false);
  const everyMs = pipeline.parked > MANY_PARKED ? 20_000 : 2000;
  /** @type {import('../../kit/poll.js').Loaded<ParkedReasons>} */
  const { data, error, loading } = usePoll(`/pipelines/${name}/failures`, {}, { everyMs });

  const causes = data?.reasons.filter((cause) => !stage || cause.stage === stage) ?? [];
  const chosen = causes.filter((cause) => reason && cause.reason === reason);
  const atStage = stage ? pipeline.stages.find((each) => each.name === stage)?.parked ?? 0 : pipeline.parked;
  // The figure of an `each` stage counts items, so the number of instances comes from the causes.
  const matches = data?.complete ? (reason ? chosen : causes).reduce((sum, cause) => sum + cause.count, 0) : undefined;
  const amount = reason || stage ? matches : pipeline.parked;
  const unavailable = (key && 'Clear the key first, or open its instance.')
    || ((since || until) && 'Clear the time first: this acts on the parked instances of all times.')
    || (amount === 0 ? 'No parked instance matches the filters.' : '');
  const selection = { name, stage, reason, amount, unavailable };
  const label = ['Retry all', amount && count(amount), reason ? 'with this reason' : stage && `at ${stage}`];

  return html`
    <${Card} flush title="Failures by reason" actions=${html`
      <${CancelParked} ...${selection} />
      <${RetryParked} ...${selection} kind="primary" label=${label.filter(Boolean).join(' ')} />`}>
      <${Failure} error=${error?.status !== 0 && error} />
      ${loading && html`<${Skeleton} rows=${1} />`}
      <ul class="failures live" aria-label="Reasons">
        ${causes.slice(0, expanded ? undefined : FEW).map((cause) => html`
          <${CauseRow} key="${cause.stage} ${cause.reason}" pipeline=${pipeline} cause=${cause}
            chosen=${chosen.includes(cause)} />`)}
      </ul>
      ${data && atStage === 0 && html`<p class="failures-none muted">Nothing is parked at this stage.</p>`}
      ${(causes.length > FEW || data?.complete === false) && html`
        <div class="failures-rest row">
          ${causes.length > FEW && html`
            <${Button} small onClick=${() => setExpanded(!expanded)}>
              ${expanded ? 'Show fewer' : `Show all ${count(causes.length)} reasons`}
            <//>`}
          ${!data?.complete && html`<span class="label">Not every parked instance is counted here.</span>`}
        </div>`}
    <//>`;
}
