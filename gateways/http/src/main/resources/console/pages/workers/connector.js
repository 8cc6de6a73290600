import { useState } from 'preact/hooks';
import { Action } from '../../kit/action.js';
import { path } from '../../kit/api.js';
import { Check, Field, onValue } from '../../kit/controls.js';
import { Await } from '../../kit/empty.js';
import { count, duration } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { fullName } from '../../kit/lists.js';
import { Notes, useReport } from '../../kit/notes.js';
import { ObjectDocument } from '../../kit/object-document.js';
import { Card, Facts, Figure, Figures, Page } from '../../kit/page.js';
import { either, need } from '../../kit/rights.js';
import { go, objectHref } from '../../kit/router.js';
import { Table } from '../../kit/table.js';
import { Ago } from '../../kit/time.js';
import { badge, Cause, stateColumn, textCell, workerLinks } from './parts.js';

/** @import { ConnectorRow, ConnectorTask } from 'hadron-api' */

const WITHOUT_POSITION = ['tcp', 'udp', 'outbox', 'sqs', 'rabbitmq'];

/** @type {import('../../kit/table.js').Column<ConnectorTask>[]} */
const TASKS = [
  { title: 'Task', width: 208, mono: true, cell: (task) => textCell(task.id) },
  stateColumn(),
  { title: 'Worker', width: 120, optional: true, cell: (task) => textCell(task.worker) },
  { title: 'Checkpoint', width: 168, optional: true, cell: (task) => textCell(task.checkpoint) },
  { title: 'Error', cell: (task) => textCell(task.error) },
];

/** @param {{namespace: string, name: string}} props */
export default function ConnectorPage({ namespace, name }) {
  const loaded = useReport(path`/connectors/${namespace}/${name}`);
  /** @type {ConnectorRow | undefined} */
  const connector = loaded.data?.json;
  const header = connector && {
    state: badge(connector),
    subtitle: html`${flow(connector)} · Workers: ${workerLinks(connector)}`,
    actions: html`<${Orders} connector=${connector} />`,
  };
  return html`
    <${Page} title=${name} ...${header}>
      <${Await} of=${loaded}>${() => html`
        <${Notes} notes=${loaded.data?.notes} />
        <${Cause} of=${connector} />
        <${Details} ...${connector} />
        <${ObjectDocument} kind="Connector" namespace=${namespace} name=${name}
          loss="Its position and its parked work are dropped." onDeleted=${() => go('/connectors')} />`}<//>
    <//>`;
}

/** @param {ConnectorRow} connector */
function flow({ namespace, source, sink, stage, input, output }) {
  if (stage) return html`Handles <a href=${objectHref('Pipeline', `${namespace}/${stage.split('/')[0]}`)}>${stage}</a>`;
  const stream = html`<a href=${objectHref('Stream', `${namespace}/${input ?? output}`)}>${input ?? output}</a>`;
  return html`${source ?? stream} → ${sink ?? stream}`;
}

/** @param {ConnectorRow} props */
function Details({ source, records, lag, parked, skipped, throttledMs, lastProgress, note, counters, tasks, ...more }) {
  const facts = [
    ...(note ? [['Note', textCell(note)]] : []),
    ...(more.lagError ? [['Unknown lag', textCell(more.lagError)]] : []),
    ...(skipped ? [['Lost to retention', count(skipped)]] : []),
    ...Object.entries(counters).map(([counter, value]) => [textCell(counter), count(value)]),
  ];
  return html`
    <${Figures}>
      <${Figure} label="Records" value=${count(records)}
        hint=${lastProgress ? html`latest <${Ago} value=${lastProgress} />` : 'moved'} />
      <${Figure} label="Lag" value=${count(more.lagError ? undefined : lag)}
        hint=${more.lagMs ? `${duration(more.lagMs)} behind` : `unfinished ${source ? 'input' : 'records'}`} />
      <${Figure} label="Parked" value=${count(parked)} tone=${parked ? 'warning' : undefined} hint="for an operator" />
      <${Figure} label="Throttled" value=${duration(throttledMs)} hint="by rate limits" />
    <//>
    ${tasks.length > 0 && html`
      <${Table} label="Tasks" columns=${TASKS} rows=${tasks}
        rowKey=${(/** @type {ConnectorTask} */ task) => task.id} />`}
    ${facts.length > 0 && html`<${Card} title="Reported"><${Facts} items=${facts} /><//>`}`;
}

/** @param {{connector: ConnectorRow}} props */
function Orders({ connector }) {
  const [to, setTo] = useState('first');
  const [deadLetter, setDeadLetter] = useState('');
  const [outOfOrder, setOutOfOrder] = useState(false);
  const { state, source, stage, parked, badRecord: bad } = connector;
  const name = fullName(connector);
  const right = need('connectors', name);

  /** @param {string} label @param {string[]} [flags] @param {import('../../kit/api.js').Query} [query] */
  function order(label, flags = [], query) {
    const verb = label.toLowerCase();
    return {
      // The key closes an open dialog when somebody else acts first.
      key: verb,
      label,
      title: `${label} ${name}?`,
      needs: [right],
      request: { method: 'POST', path: `/connectors/${name}/${verb}`, query },
      command: ['connector', verb, name, ...flags],
      done: () => `${label} of ${name} is done`,
    };
  }

  const toggle = state === 'PAUSED' ? { ...order('Resume'), icon: 'play' } : { ...order('Pause'), icon: 'pause' };
  return html`
    ${bad && html`
      <${Action} ...${order('Skip', [`--record=${bad.mark}`, ...(deadLetter ? [`--dead-letter=${deadLetter}`] : [])],
        { record: bad.mark, deadLetter })} key=${bad.mark} title="Skip one record of ${name}?">
        <p>${bad.fault}</p>
        <${Field} label="Dead-letter stream" hint="Without one, the record is dropped.">
          <input value=${deadLetter} onInput=${onValue(setDeadLetter)} />
        <//>
      <//>`}
    ${parked > 0 && !stage && html`
      <${Action} ...${outOfOrder ? order('Retry', ['--out-of-order'], { outOfOrder }) : order('Retry')}
        icon="rotate-ccw" kind="primary">
        <p>Parked work runs again. It is parked anew if its cause remains.</p>
        ${!source && html`
          <${Check} checked=${outOfOrder} onChange=${setOutOfOrder}>
            Also send records that later ones of their key may have passed. They can replace newer values
          <//>`}
      <//>
      <${Action} ...${order('Discard', ['--yes'])} title="Discard the parked work of ${name}?" icon="trash-2"
        typeName=${name}>
        <p>All parked files and records are given up. Tasks that the connector needs are retried instead.</p>
      <//>`}
    ${!stage && !WITHOUT_POSITION.includes(source ?? '') && html`
      <${Action} ...${order('Reset', [`--to=${to}`, '--yes'], { to })} icon="history" typeName=${name}>
        <p>${source && 'It forgets its files, checkpoints and parked tasks. '}Records are repeated or skipped.</p>
        <${Field} label="Start at" hint="first, latest, a time such as 2026-01-31T08:00:00Z, or an age such as 15m">
          <input required value=${to} onInput=${onValue(setTo)} />
        <//>
      <//>`}
    <${Action} ...${toggle} needs=${[either(right, need('cluster: operate'))]}>
      <p>${state === 'PAUSED' ? 'Workers go on where they have stopped.' : 'Running turns and calls still finish.'}</p>
    <//>`;
}
