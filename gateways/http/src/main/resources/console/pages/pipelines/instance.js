import { path } from '../../kit/api.js';
import { Await } from '../../kit/empty.js';
import { count, duration, sentence } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Notes } from '../../kit/notes.js';
import { Card, Facts, Page } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { href, objectHref } from '../../kit/router.js';
import { Text } from '../../kit/text.js';
import { Time } from '../../kit/time.js';
import { ValueView } from '../../kit/value-view.js';
import { callingTask, Calls, InstanceLink } from './calls.js';
import { History } from './history.js';
import { Badge, openMs, roundOf, stateOf } from './model.js';
import { Cancel, Rerun } from './orders.js';
import { Timeline } from './timeline.js';
import { ROOT, StepValues, useValues, ValueBody } from './values.js';
import { Verdict } from './verdict.js';

/**
 * @import { InstanceHistory, PipelineSpec, PipelineStatus, RecordPreview } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 */

/** @param {import('./values.js').LoadedValues} values */
const rootOf = (values) => values.data?.values.find(({ name }) => name === ROOT);

/**
 * Reads the event from its stream, for an instance that cannot give its own copy.
 * @param {{input: string, id: string}} props
 */
function EventValue({ input, id }) {
  const [partition, from] = id.split('/');
  const hidden = missingRight([need('consume', input)]);
  const query = { partition, from, count: 1, addressed: true };
  const loaded = usePoll(hidden ? null : `/streams/${input}/records`, query, { everyMs: 0 });
  if (hidden) return html`<p class="muted">The event and the reasons are hidden. ${hidden}</p>`;
  return html`
    <${Await} of=${loaded}>
      ${(/** @type {RecordPreview[]} */ [message]) => message?.offset === Number(from)
        ? html`<${ValueView} value=${message.value} encoding=${message.valueEncoding} />`
        : html`<p class="muted">The stream no longer has this event. The stages use the instance's own copy.</p>`}
    <//>`;
}

/** @param {{instance: InstanceHistory, pipeline?: PipelineStatus, values: import('./values.js').LoadedValues}} props */
function EventCard({ instance, pipeline, values }) {
  const { id, key, type, eventId, started, ended, revision, deadline, cancelling } = instance;
  const input = pipeline?.input;
  const message = input && objectHref('Stream', input, { message: id });
  const newest = pipeline?.revision ?? revision;
  const root = rootOf(values);
  const sameKey = href('/find', { key });
  return html`
    <${Card} title="Event">
      <${Facts} items=${[
        key && ['Key', html`<a href=${sameKey} title="Find this key everywhere"><${Text} mono value=${key} /></a>`],
        type && ['Type', html`<${Text} mono value=${type} />`],
        eventId && ['Id', html`<${Text} mono value=${eventId} />`],
        input && ['Message', html`<a class="mono" href=${message}>${input}/${id}</a>`],
        ['Started', html`<${Time} value=${started} />`],
        [ended ? 'Took' : 'Open for', duration(openMs(instance))],
        deadline && !ended && !cancelling && ['Deadline', html`<${Time} value=${deadline} />`],
        newest !== revision && ['Revision', `${revision}; the pipeline has ${newest}`],
      ]} />
      ${root?.record
        ? html`<${ValueBody} value=${root} />`
        : input && !values.loading && html`<${EventValue} input=${input} id=${id} />`}
    <//>`;
}

/** @param {{namespace: string, name: string, partition: string, offset: string}} props */
export default function InstancePage({ namespace, name, partition, offset }) {
  /** @type {Loaded<InstanceHistory>} */
  const loaded = usePoll(path`/pipelines/${namespace}/${name}/instances/${partition}/${offset}`);
  /** @type {Loaded<{spec: PipelineSpec, status: PipelineStatus}>} */
  const described = usePoll(path`/objects/Pipeline/${namespace}/${name}`);
  const { spec, status: pipeline } = described.data ?? {};
  const instance = loaded.data;
  const readable = pipeline && !missingRight([need('consume', pipeline.input)]);
  const values = useValues(readable ? instance : undefined);
  const label = `Instance ${partition}/${offset}`;
  if (!instance) return html`<${Page} title=${label}><${Await} of=${loaded} /><//>`;

  const { run, caller } = instance;
  const round = roundOf(instance);
  const subtitle = [
    html`${label} of <a href=${objectHref('Pipeline', instance.pipeline)}>${instance.pipeline}</a>`,
    run > 1 && `, run ${run}`,
    round && `, round ${count(round)}`,
    caller && html`, called by <${InstanceLink} link=${caller} /> at ${callingTask(caller)}`,
  ];
  return html`
    <${Page} title=${html`<${Text} value=${instance.key || instance.id} max=${80} />`} subtitle=${subtitle}
      state=${html`<${Badge} state=${stateOf(instance, pipeline)} />`}
      actions=${html`<${instance.ended ? Rerun : Cancel} instance=${instance} revision=${pipeline?.revision} />`}>
      <${Await} of=${loaded}>${() => html`
        <${Verdict} instance=${instance} pipeline=${pipeline} spec=${spec} root=${rootOf(values)?.record} />`}<//>
      ${!instance.ended && html`<${Notes} notes=${pipeline?.problems.map(sentence)} />`}
      <${Card} flush title="Attempts"><${Timeline} instance=${instance} /><//>
      <${Calls} instance=${instance} />
      ${readable && html`<${StepValues} instance=${instance} loaded=${values} />`}
      <div class="instance-columns">
        <${Card} flush title="History"><${History} instance=${instance} /><//>
        <${EventCard} instance=${instance} pipeline=${pipeline} values=${values} />
      </div>
    <//>`;
}
