import { useEffect, useMemo } from 'preact/hooks';
import { path } from '../../kit/api.js';
import { Button } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { FindingNotice, useFindings } from '../../kit/findings.js';
import { count, plural, sentence } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { useKey } from '../../kit/keys.js';
import { Notes } from '../../kit/notes.js';
import { Card, Figure, Figures, Page, Tabs, Toolbar } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { href, useParam } from '../../kit/router.js';
import { RangeSwitch, SeriesChart, useSeries } from '../../kit/series.js';
import { StartInstance } from './events.js';
import { Failures } from './failures.js';
import { Graph } from './graph.js';
import { Instances } from './instances.js';
import { instancesHref, nameOf, needsWorker, PipelineBadge } from './model.js';
import { PauseOrResume } from './orders.js';
import { DONE, formatRate, rateMeter } from './rates.js';
import { selectStage, StageDetails, StageTable } from './stages.js';

/**
 * @import { PipelineSpec, PipelineStatus } from 'hadron-api'
 * @typedef {{spec: PipelineSpec, status: PipelineStatus}} Described
 */

/** Rates need two answers, so the second one is asked for early. */
const SECOND_SAMPLE_MS = 600;

/** The page has its own views of these findings. */
const DRAWN_FINDINGS = ['cannot-check', 'cannot-write', 'dead-letters', 'no-worker', 'parked-stage'];

const TABS = [
  { id: 'instances', label: 'Instances' },
  { id: 'stages', label: 'Stages' },
  { id: 'charts', label: 'Charts' },
];

/** @param {PipelineStatus} pipeline */
function warnings({ problems, unanswered, lost }) {
  const silent = plural(unanswered.length, 'partition');
  return [
    ...unanswered.slice(0, 1).map(({ reason }) => `The figures leave out ${silent}: ${reason}`),
    ...problems.map(sentence),
    ...lost > 0 ? [`Retention deleted ${plural(lost, 'record')} before the pipeline could read them.`] : [],
  ];
}

/** @param {{pipeline: PipelineStatus, spec: PipelineSpec, rate?: number}} props */
function KeyFigures({ pipeline, spec, rate }) {
  const { open, parked, done, cancelled, deadLettered, waiting, unclaimed, compensated, duplicates } = pipeline;
  return html`
    <${Figures}>
      <${Figure} label="Throughput" value=${formatRate(rate)} unit="/s" />
      <${Figure} label="Open" value=${count(open)} href=${instancesHref('open')}
        hint=${duplicates > 0 && `${plural(duplicates, 'duplicate')} ignored`} />
      ${!pipeline.stages.every(needsWorker) && html`<${Figure} label="Waiting" value=${count(waiting)} />`}
      ${unclaimed > 0 && html`
        <${Figure} label="Unclaimed events" value=${count(unclaimed)} tone="warning" />`}
      <${Figure} label="Parked" value=${count(parked)} tone=${parked > 0 && 'bad'} href=${instancesHref('parked')} />
      <${Figure} label="Done" value=${count(done)} href=${instancesHref('DONE')} />
      ${(compensated > 0 || spec.stages.some((stage) => stage.onFailure?.length)) && html`
        <${Figure} label="Compensated" value=${count(compensated)} href=${instancesHref('COMPENSATED')} />`}
      <${Figure} label="Cancelled" value=${count(cancelled)} href=${instancesHref('CANCELLED')} />
      ${spec.deadLetter && html`
        <${Figure} label="Dead letters" value=${count(deadLettered)}
          href=${href(`/dlq/${nameOf(pipeline)}`, { pipeline: true })} />`}
    <//>`;
}

/** @param {{pipeline: PipelineStatus}} props */
function Charts({ pipeline }) {
  const series = useSeries(`Pipeline/${nameOf(pipeline)}`);
  const flow = [{ name: 'recordsIn', label: 'Started' }, { name: 'recordsOut', label: 'Done' }];
  const backlog = [
    { name: 'open', label: 'Open' },
    { name: 'lag', label: 'Unread' },
    { name: 'parked', label: 'Parked', tone: 'bad' },
  ];
  return html`
    <${Toolbar}><${RangeSwitch} /><//>
    <div class="columns">
      <${SeriesChart} title="Instances a second" of=${series} lines=${flow} />
      <${SeriesChart} title="Backlog" of=${series} lines=${backlog} />
    </div>`;
}

/** @param {{pipeline: PipelineStatus, spec: PipelineSpec, stale: boolean}} props */
function Contents({ pipeline, spec, stale }) {
  const [stage] = useParam('stage');
  const [tab, setTab] = useParam('tab', 'instances');
  const meter = useMemo(() => rateMeter(), []);
  const rates = useMemo(() => (stale ? new Map() : meter(pipeline)), [meter, pipeline, stale]);
  const Panel = { stages: StageTable, charts: Charts }[tab] ?? Instances;
  useKey('Escape', () => selectStage(''), stage !== '');
  const findings = useFindings().findings
    ?.filter(({ object, kind }) => object === `Pipeline/${nameOf(pipeline)}` && !DRAWN_FINDINGS.includes(kind));

  return html`
    <${Notes} notes=${warnings(pipeline)} />
    ${findings?.map((finding) => html`<${FindingNotice} finding=${finding} />`)}
    <${KeyFigures} pipeline=${pipeline} spec=${spec} rate=${rates.get(DONE)} />
    <${Card} flush>
      <${Graph} pipeline=${pipeline} spec=${spec} rates=${rates} selected=${stage} onSelect=${selectStage} />
      <${StageDetails} pipeline=${pipeline} spec=${spec} name=${stage} />
    <//>
    ${pipeline.parked > 0 && html`<${Failures} pipeline=${pipeline} />`}
    <${Tabs} tabs=${TABS} value=${tab} onChange=${setTab} />
    <${Panel} pipeline=${pipeline} spec=${spec} />`;
}

/** @param {{namespace: string, name: string}} props */
export default function PipelinePage({ namespace, name }) {
  /** @type {import('../../kit/poll.js').Loaded<Described>} */
  const loaded = usePoll(path`/objects/Pipeline/${namespace}/${name}`);
  const pipeline = loaded.data?.status;
  const { loading, reload } = loaded;
  useEffect(() => {
    const timer = loading ? undefined : setTimeout(reload, SECOND_SAMPLE_MS);
    return () => clearTimeout(timer);
  }, [loading, reload]);
  const actions = pipeline && html`
    <${StartInstance} pipeline=${pipeline} spec=${loaded.data?.spec} />
    <${Button} icon="pencil" href=${href('/documents', { object: `Pipeline/${nameOf(pipeline)}` })}>Edit<//>
    <${PauseOrResume} name=${nameOf(pipeline)} paused=${pipeline.paused} />`;

  return html`
    <${Page} title=${name} state=${pipeline && html`<${PipelineBadge} pipeline=${pipeline} />`} actions=${actions}>
      <${Await} of=${loaded}>
        ${(/** @type {Described} */ { status, spec }) => html`
          <${Contents} pipeline=${status} spec=${spec} stale=${Boolean(loaded.error)} />`}
      <//>
    <//>`;
}
