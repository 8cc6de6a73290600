import { Action } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Button } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { Findings } from '../../kit/findings.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { fullName } from '../../kit/lists.js';
import { Figure, Figures, Page } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { either, missingRight, need } from '../../kit/rights.js';
import { href, hrefWith, objectHref } from '../../kit/router.js';
import { RangeSwitch, SeriesChart, useSeries } from '../../kit/series.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { limitText } from '../pipelines/flow.js';
import { SeekGroup } from './seek.js';
import { groupRoute, GroupState, lagTime, streamOf } from './summary.js';
import { GroupTabs } from './tabs.js';

/**
 * @import { GroupDetails, GroupSpec } from 'hadron-api'
 * @typedef {{group: GroupDetails}} Props
 */

const MOST_NAMED = 5;

/** @param {{namespace: string, name: string}} props */
export default function GroupPage(props) {
  /** @type {import('../../kit/poll.js').Loaded<Props['group']>} */
  const loaded = usePoll(groupRoute(props));
  const group = loaded.data;
  // A following group has no series.
  const charts = !group?.mirror && !missingRight([need('cluster: view')]);
  const header = group && {
    state: html`<${GroupState} group=${group} />`,
    subtitle: html`
      ${group.mirror ? "Follows the source's group on " : 'Consumes '}
      <a href=${objectHref('Stream', streamOf(group))}>${group.stream}</a>
      ${group.deadLetter && html` · <a href=${href(`/dlq/${fullName(group)}`)}>Dead letters</a>`}`,
    actions: html`
      ${charts && html`<${RangeSwitch} />`}<${SeekGroup} group=${group} /><${PauseOrResume} group=${group} />`,
  };
  return html`
    <${Page} title=${html`<${Text} value=${props.name} />`} ...${header}>
      <${Await} of=${loaded}>${() => html`
        <${Findings} object="Group/${fullName(props)}" />
        <${Obstacles} group=${group} />
        <${KeyFigures} group=${group} />
        ${charts && html`<${Charts} group=${group} />`}
        <${GroupTabs} group=${group} />`}<//>
    <//>`;
}

/** @param {Props} props */
function PauseOrResume({ group }) {
  const name = fullName(group);
  const { verb, past, text, ...button } = group.paused
    ? { verb: 'resume', label: 'Resume', past: 'Resumed', icon: 'play', kind: 'primary',
      text: 'Members get messages again, from the place where the group has stopped.' }
    : { verb: 'pause', label: 'Pause', past: 'Paused', icon: 'pause',
      text: 'Members get no new messages until you resume the group. They finish the messages that they hold.' };
  // The key closes an open dialog when somebody else acts first, so that it never does the opposite.
  return html`
    <${Action} key=${verb} ...${button} title="${button.label} ${name}?" done=${() => `${past} ${name}`}
      needs=${[either(need('manage', name), need('cluster: operate'))]}
      request=${{ method: 'POST', path: `${groupRoute(group)}/${verb}` }} command=${['group', verb, name]}>
      <p>${text}</p>
    <//>`;
}

/** @param {Props} props */
export function Obstacles({ group: { unanswered, partitions } }) {
  const problem = partitions.find((partition) => partition.deadLetterProblem)?.deadLetterProblem;
  return html`
    ${unanswered.length > 0 && html`
      <${Notice} tone="bad"
        title="No answer from ${plural(unanswered.length, 'partition')}: the figures are too low"
        action=${html`<${Button} small href=${href('/nodes')}>Show nodes<//>`}>
        ${unanswered.slice(0, MOST_NAMED).map(({ partition, message }) => html`
          <div>Partition ${partition}: <${Text} value=${message} /></div>`)}
      <//>`}
    ${problem && html`
      <${Notice} tone="bad" title="Dead letters cannot be written"><${Text} value=${problem} /><//>`}`;
}

/** @param {Props} props */
function KeyFigures({ group }) {
  /** @type {import('../../kit/poll.js').Loaded<{spec: GroupSpec}>} */
  const described = usePoll(group.kafka ? null : path`/objects/Group/${group.namespace}/${group.name}`);
  const limit = described.data?.spec.limit;
  return html`
    <${Figures}>
      <${Figure} label="Lag" value=${count(group.lag)} hint="unfinished messages" />
      <${Figure} label="Lag in time" value=${lagTime(group)} hint="age of the oldest" />
      <${Figure} label="In flight" value=${count(group.inFlight)} hint="with members" />
      <${Figure} label="Waiting" value=${count(group.waiting)} hint="for another attempt" />
      <${Figure} label="Behind a key" value=${count(group.behindKey)} hint="to keep their order"
        href=${hrefWith({ tab: 'keys' })} />
      ${limit && html`<${Figure} label="Limit" value=${limitText(limit)} hint="at most, in all partitions" />`}
    <//>`;
}

/** @param {Props} props */
function Charts({ group }) {
  const series = useSeries(`Group/${fullName(group)}`);
  return html`
    <div class="columns">
      <${SeriesChart} title="Lag" height=${112} of=${series} lines=${[{ name: 'lag', label: 'Messages' }]} />
      <${SeriesChart} title="Records out" height=${112} of=${series}
        lines=${[{ name: 'recordsOut', label: 'Per second' }]} />
    </div>`;
}
