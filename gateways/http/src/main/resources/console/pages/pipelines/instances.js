import { useEffect, useRef, useState } from 'preact/hooks';
import { Button, Search, Segments, Select } from '../../kit/controls.js';
import { Empty } from '../../kit/empty.js';
import { count, duration } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Toolbar } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { missingRight, need } from '../../kit/rights.js';
import { objectHref, setParams, useParam } from '../../kit/router.js';
import { commandLine } from '../../kit/shell.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { Ago } from '../../kit/time.js';
import { TimeFilter } from '../messages/filters.js';
import { Badge, instanceHref, lookOf, nameOf, NO_FILTERS, openMs, rowState } from './model.js';

/** @import { InstanceRow, PipelineSpec, PipelineStatus } from 'hadron-api' */

const FIRST_ROWS = 50;
const MOST_ROWS = 500;
const TYPING_MS = 250;
const STATES = [
  { value: '', label: 'All' },
  { value: 'open', label: 'Open' },
  { value: 'parked', label: 'Parked' },
];
const ENDS = ['DONE', 'COMPENSATED', 'CANCELLED', 'DEAD_LETTERED'];
const END_OPTIONS = [{ value: '', label: 'Ended as…' }, ...ENDS.map((value) => ({ value, label: lookOf(value).word }))];

/** @param {InstanceRow} row */
const linkTo = (row) => instanceHref(row.pipeline, row.id);

/** @type {import('../../kit/table.js').Column<InstanceRow>[]} */
const COLUMNS = [
  {
    title: 'Instance id',
    width: 110,
    mono: true,
    cell: (row) => html`<a href=${linkTo(row)}>${row.id}${row.run > 1 && `#${row.run}`}</a>`,
  },
  { title: 'Key', width: 170, mono: true, cell: (row) => html`<${Text} value=${row.key} />` },
  { title: 'State', width: 148, cell: (row) => html`<${Badge} state=${row.state} />` },
  { title: 'At', width: 130, optional: true, cell: (row) => row.at.replaceAll(',', ', ') },
  {
    title: 'Last failure',
    mono: true,
    cell: (row) => html`<span class=${row.state === 'DONE' ? 'muted' : ''}><${Text} value=${row.reason} /></span>`,
  },
  { title: 'Started', width: 96, optional: true, cell: (row) => html`<${Ago} value=${row.started} />` },
  { title: 'Ended', width: 96, optional: true, cell: (row) => row.ended && html`<${Ago} value=${row.ended} />` },
  { title: 'Duration', width: 96, numeric: true, optional: true, cell: (row) => duration(openMs(row)) },
];

/**
 * A search reads all instances, so it waits for a pause in the typing.
 * @param {string} text
 */
function useSettled(text) {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), TYPING_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return text && settled;
}

/**
 * On a busy pipeline each answer brings other rows. While a row has the pointer or the focus, no row
 * comes or goes.
 * @param {InstanceRow[] | undefined} fresh
 * @param {HTMLElement | null} list
 */
function useSteadyRows(fresh, list) {
  const shown = useRef(fresh);
  const held = fresh && list?.querySelector('tbody:hover, tbody:focus-within') && shown.current;
  const rows = held ? held.map((row) => fresh.find(({ id }) => id === row.id) ?? row) : fresh;
  shown.current = rows;
  return { rows, outdated: rows?.length !== fresh?.length || rows?.some((row, index) => row !== fresh?.[index]) };
}

/**
 * In a low window the list is below the fold, and a new filter would seem to do nothing.
 * @param {{current: HTMLElement | null}} list
 * @param {string} filters
 */
function useScrollToMatches(list, filters) {
  const known = useRef(filters);
  useEffect(() => {
    if (filters && filters !== known.current) list.current?.firstElementChild?.scrollIntoView({ block: 'nearest' });
    known.current = filters;
  }, [list, filters]);
}

/** @param {{name: string}} props */
function FilterChip({ name }) {
  const [value, setValue] = useParam(name);
  return value && html`
    <${Button} small icon="x" title="Remove this filter" onClick=${() => setValue('')}>
      <span class="muted">${name}</span> <${Text} value=${value} max=${40} />
    <//>`;
}

/** @param {{pipeline: PipelineStatus, spec: PipelineSpec, wanted: string, filtered: boolean}} props */
function NoInstances({ pipeline: { input }, spec, wanted, filtered }) {
  if (filtered) {
    const clear = () => setParams(NO_FILTERS);
    return html`
      <${Empty} icon="search" text="No instance matches the filters."
        action=${html`<${Button} onClick=${clear}>Clear the filters<//>`} />`;
  }
  if (wanted) {
    const search = objectHref('Stream', input, { contains: wanted.trim() });
    return html`
      <${Empty} icon="search" text="No open or recently ended instance has exactly this key."
        action=${html`<${Button} href=${search}>Search the messages of ${input}<//>`} />`;
  }
  const type = spec.triggers?.[0].replace(/[*>]/g, 'example');
  return html`
    <${Empty} icon="workflow" text="No instances. An event${type ? ` of type ${type}` : ''} in ${input} starts one."
      action=${html`<${Button} href=${objectHref('Stream', input, { publish: true })}>Publish an event<//>`}
      command=${commandLine(['pub', input, type && `--type=${type}`, 'hello'])} />`;
}

/** @param {{pipeline: PipelineStatus, spec: PipelineSpec}} props */
export function Instances({ pipeline, spec }) {
  const [state, setState] = useParam('state');
  const [stage] = useParam('stage');
  const [reason] = useParam('reason');
  const [typed, setTyped] = useParam('key');
  const key = useSettled(typed);
  const [limit, setLimit] = useState(FIRST_ROWS);
  const [since] = useParam('since');
  const [until] = useParam('until');
  const [timesWanted, setTimesWanted] = useState(false);
  const timesShown = timesWanted || Boolean(since || until);
  const toggleTimes = () => {
    setTimesWanted(!timesShown);
    setParams({ since: null, until: null });
  };
  const end = ENDS.includes(state) ? state : '';
  const filters = state + stage + reason + since + until;
  const query = {
    parked: state === 'parked', open: state === 'open', state: end, stage, reason, key, since, until, newest: true,
  };
  /** @type {import('../../kit/poll.js').Loaded<InstanceRow[]>} */
  const { data, error } = usePoll(`/pipelines/${nameOf(pipeline)}/instances`, { ...query, limit: limit + 1 });
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  const { rows, outdated } = useSteadyRows(data?.slice(0, limit), list.current);
  useScrollToMatches(list, filters + key);
  const hidden = missingRight([need('consume', pipeline.input)]);
  const empty = html`
    <${NoInstances} pipeline=${pipeline} spec=${spec} wanted=${key} filtered=${Boolean(filters)} />`;

  return html`
    <div class="pipeline-instances stack" ref=${list}>
      <${Toolbar}>
        <${Search} placeholder="Find by key" value=${typed} onChange=${setTyped} disabled=${hidden && !typed} />
        <${Segments} label="State" value=${state} options=${STATES} onChange=${setState} />
        <${Select} label="End state" value=${end} options=${END_OPTIONS} onChange=${setState} />
        <${Button} icon=${timesShown ? 'x' : 'clock'} aria-expanded=${timesShown} onClick=${toggleTimes}>Time<//>
        <${FilterChip} name="stage" />
        <${FilterChip} name="reason" />
        ${hidden && html`<span class="label">Keys and reasons are hidden. ${hidden}</span>`}
        ${outdated && html`<span class="pipeline-held label truncate">Held while you are in the list</span>`}
      <//>
      ${timesShown && html`
        <div class="pipeline-times row wrap">
          <${TimeFilter} name="since" label="From" />
          <${TimeFilter} name="until" label="Before" />
          <p class="label">An ended instance counts by its end, and an open one by its start.</p>
        </div>`}
      ${(end || timesShown) && html`
        <p class="label">Only the ended instances that the pipeline's <code>history</code> keeps are found.</p>`}
      <${Table} label="Instances" columns=${COLUMNS} error=${error} empty=${empty}
        rows=${rows?.map((row) => ({ ...row, state: rowState(row, pipeline) }))}
        rowKey=${(/** @type {InstanceRow} */ row) => row.id} href=${linkTo} />
      ${data && data.length > limit && html`
        <div class="row">
          <span class="label">The newest ${count(limit)} are listed. The filters search all instances.</span>
          ${limit < MOST_ROWS && html`<${Button} small onClick=${() => setLimit(MOST_ROWS)}>Show more<//>`}
        </div>`}
    </div>`;
}
