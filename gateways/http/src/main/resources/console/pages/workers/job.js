import { Action } from '../../kit/action.js';
import { path, request } from '../../kit/api.js';
import { Await, Empty } from '../../kit/empty.js';
import { bytes, count, duration, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { fullName } from '../../kit/lists.js';
import { ObjectDocument } from '../../kit/object-document.js';
import { Figure, Figures, Page, Section } from '../../kit/page.js';
import { useLoad, usePoll } from '../../kit/poll.js';
import { need } from '../../kit/rights.js';
import { go } from '../../kit/router.js';
import { Progress } from '../../kit/state.js';
import { Time, useNow } from '../../kit/time.js';
import { ValueView } from '../../kit/value-view.js';
import { badge, Cause, textCell, workerLinks } from './parts.js';

/** @import { JobRow } from 'hadron-api' */

const LARGEST_SHOWN = 4 * 1024 * 1024;

/** @param {{namespace: string, name: string}} props */
export default function JobPage({ namespace, name }) {
  /** @type {import('../../kit/poll.js').Loaded<JobRow>} */
  const loaded = usePoll(path`/jobs/${namespace}/${name}`);
  const job = loaded.data;
  const target = fullName({ namespace, name });
  const header = job && {
    state: badge(job),
    subtitle: html`${job.run.split('@')[0]} over ${job.source} · Created <${Time} value=${job.createdAt} />`,
    actions: !job.endedAt && html`
      <${Action} label="Cancel the job" icon="x" title="Cancel ${target}?" typeName=${target}
        needs=${[need('jobs', target)]} request=${{ method: 'POST', path: `/jobs/${target}/cancel` }}
        command=${['job', 'cancel', target]} done=${() => `Cancelled ${target}`}>
        <p>Its tasks are interrupted. Their outputs and results so far stay.</p>
      <//>`,
  };
  return html`
    <${Page} title=${name} ...${header}>
      <${Await} of=${loaded}>${() => html`
        <${Cause} of=${job} />
        <${Counts} job=${job} />
        ${job?.state === 'DONE' && html`<${Result} job=${job} />`}
        <${ObjectDocument} kind="Job" namespace=${namespace} name=${name}
          loss="Its tasks are interrupted, and its results are deleted." onDeleted=${() => go('/jobs')} />`}<//>
    <//>`;
}

/** @param {{job: JobRow}} props */
function Counts({ job }) {
  const { total, open, running, done } = job.tasks;
  const now = useNow();
  const ageMs = Math.max(0, (job.endedAt ? Date.parse(job.endedAt) : now) - Date.parse(job.createdAt));
  return html`
    <${Figures}>
      <${Figure} label="Done" value=${count(done)} hint="of ${plural(total, 'task')}" />
      <${Figure} label="Running" value=${count(running)} hint=${running ? workerLinks(job) : 'on workers'} />
      <${Figure} label="Open" value=${count(open)} hint="without a worker" />
      <${Figure} label="Time" value=${duration(ageMs)} hint=${job.endedAt ? 'until its end' : 'so far'} />
    <//>
    ${!job.endedAt && total > 0 && html`<${Progress} label="Tasks done" value=${done / total} />`}
    ${job.note && html`<p class="muted">${textCell(job.note)}</p>`}`;
}

/** @param {{job: JobRow}} props */
function Result({ job }) {
  const target = fullName(job);
  const fits = Number(job.resultBytes) <= LARGEST_SHOWN;
  // The text is not parsed, which would round large numbers.
  const loaded = useLoad(
    async (signal) => (fits ? (await request('GET', `/jobs/${target}/result`, { signal })).text() : ''), [job.id]);
  return html`
    <${Section} title="Result">
      ${fits
        ? html`<${Await} of=${loaded}>${() => html`<${ValueView} value=${loaded.data} name=${job.name} />`}<//>`
        : html`<${Empty} text="It has ${bytes(job.resultBytes)}." command="hadron job result ${target} > result" />`}
    <//>`;
}
