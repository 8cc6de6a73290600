import { useState } from 'preact/hooks';
import { Action } from '../../kit/action.js';
import { Field, onValue, Segments } from '../../kit/controls.js';
import { count } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { need } from '../../kit/rights.js';
import { go, useNamespace } from '../../kit/router.js';
import { Ago } from '../../kit/time.js';
import { WorkList } from './parts.js';

/** @import { JobRow } from 'hadron-api' */

/** @type {import('../../kit/table.js').Column<JobRow>[]} */
const COLUMNS = [
  { title: 'Code', width: 144, optional: true, cell: (job) => job.run.split('@')[0] },
  { title: 'Tasks done', width: 136, numeric: true,
    cell: ({ tasks }) => `${count(tasks.done)} / ${count(tasks.total)}` },
  { title: 'Created', width: 112, optional: true, sort: (job) => job.id,
    cell: (job) => html`<${Ago} value=${job.createdAt} />` },
];

const EMPTY = {
  icon: 'list-checks',
  text: 'No job yet. A job runs code once for each file or record.',
  command: 'hadron job submit words --run wordcount --path books',
};

const INPUTS = [{ value: 'path', label: 'A task for each file' }, { value: 'stream', label: 'For each record' }];

function Submit() {
  const [name, setName] = useState('');
  const [run, setRun] = useState('wordcount');
  const [over, setOver] = useState('path');
  const [input, setInput] = useState('');
  const [settings, setSettings] = useState('');
  const namespace = useNamespace() || 'default';
  const job = name.includes('/') ? name : `${namespace}/${name}`;
  const set = settings.split('\n').filter((line) => line.trim());
  const named = /^[a-z0-9][a-z0-9-]*\/(?!\.+$)[\w.-]+$/.test(job);
  return html`
    <${Action} label="Submit a job" confirm="Submit" icon="plus" needs=${[need('jobs')]}
      invalid=${named ? undefined : 'The name needs letters, digits, dots, hyphens or underscores.'}
      request=${{ method: 'POST', path: `/jobs/${job}`, query: { run, [over]: input, set } }}
      command=${['job', 'submit', job, `--run=${run}`, `--${over}=${input}`, set.map((pair) => `--set=${pair}`)]}
      done=${() => `Submitted ${job}`} onDone=${() => go(`/jobs/${job}`)}>
      <${Field} label="Name" hint="In ${namespace}, or NAMESPACE/NAME">
        <input required value=${name} onInput=${onValue(setName)} />
      <//>
      <${Field} label="Code" hint="wordcount, or a plugin">
        <input required value=${run} onInput=${onValue(setRun)} />
      <//>
      <div class="row"><${Segments} label="Input" value=${over} options=${INPUTS} onChange=${setOver} /></div>
      <${Field} label=${over === 'path' ? 'Folder' : 'Stream'} hint=${over === 'path' && 'Below --files'}>
        <input required value=${input} onInput=${onValue(setInput)} />
      <//>
      <${Field} label="Settings" hint="KEY=VALUE, one on each line">
        <textarea rows="2" value=${settings} onInput=${onValue(setSettings)} />
      <//>
    <//>`;
}

export default function Jobs() {
  return html`<${WorkList} kind="Job" reversed columns=${COLUMNS} create=${html`<${Submit} />`} empty=${EMPTY} />`;
}
