import { useState } from 'preact/hooks';
import { Button } from '../../kit/controls.js';
import { count, duration, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { visible } from '../../kit/text.js';
import { formatTime, useZone } from '../../kit/time.js';
import { timeAxis } from './axis.js';
import { answeredAt, awaited, Badge, isHeldBack, lookOf } from './model.js';

/**
 * @import { InstanceHistory, InstanceStage, InstanceStep } from 'hadron-api'
 * @import { Span } from './axis.js'
 * @typedef {Span & {state: string, label: string, text: string, foldable?: boolean}} Bar
 */

const PENDING_LANES = 4;
const ENDED = ['DONE', 'SKIPPED', 'FAILED', 'STOPPED'];

/**
 * @param {InstanceStage} stage
 * @param {number} attempt
 * @param {number | null} [index] of the item
 * @returns {string[]} the short name of a bar, and the long one
 */
function namesOf(stage, attempt, index = null) {
  if (stage.calls && index !== null) return [`[${index}]`, `The call of item ${index}`];
  if (stage.calls && stage.items === null) return ['call', 'The call'];
  if (index !== null) return [`[${index}]`, `Attempt ${attempt} of item ${index}`];
  if (attempt === 0) return stage.awaits.length > 0 ? ['wait', 'Wait'] : ['all', 'The stage'];
  return stage.items === null ? [`#${attempt}`, `Attempt ${attempt}`] : ['item', 'An item'];
}

/** @param {InstanceStep} step @param {InstanceStage} stage @returns {Bar} */
function endedBar(step, stage) {
  const { at, kind, attempt, index, tookMs, who, text } = step;
  const [label, name] = namesOf(stage, attempt, index);
  return {
    from: Date.parse(at) - tookMs,
    to: Date.parse(at),
    state: kind,
    label,
    text: `${name} ${kind.toLowerCase()} after ${duration(tookMs)}${who && ` at ${who}`}${text && `: ${text}`}`,
    foldable: !who,
  };
}

/**
 * Returns a bar for each attempt that has ended, runs, or is due later.
 * @param {InstanceHistory} instance
 * @param {InstanceStage} stage
 * @returns {Bar[]}
 */
function attemptsOf(instance, stage) {
  const bars = instance.timeline
    .filter((step) => step.stage === stage.name && ['DONE', 'FAILED', 'INTERRUPTED'].includes(step.kind))
    .map((step) => endedBar(step, stage));
  const now = answeredAt(instance);
  const at = Date.parse(stage.at ?? '');
  const { state, attempts, worker } = stage;
  if (state === 'RUNNING') {
    const [label, name] = namesOf(stage, attempts);
    bars.push({ from: at, to: Math.max(at, now), state, label, text: `${name} is running at ${worker}` });
  } else if (state === 'READY' && at > now) {
    const [label, name] = namesOf(stage, attempts + 1);
    bars.push({ from: at, to: at, state, label, text: `${name} is due at ${formatTime(at)}` });
  }
  // The bar of a whole list must not cover the failures of its items.
  return bars.sort((a, b) => a.from - b.from || b.to - a.to);
}

/**
 * @param {InstanceHistory} instance
 * @param {InstanceStage} stage
 * @param {number} end
 * @returns {Span[]}
 */
function parkedSpans({ timeline }, stage, end) {
  const steps = timeline.filter((step) => (step.stage === stage.name || !step.stage) && step.kind !== 'RECEIVED');
  return steps.flatMap(({ kind, at, index }, position) => {
    if (kind !== 'PARKED') return [];
    // The other items of a list go on beside a parked one.
    const next = steps.slice(position + 1)
      .find((step) => step.index === null || step.index === index || step.kind === 'RETRIED');
    return { from: Date.parse(at), to: next ? Date.parse(next.at) : end };
  });
}

/** @param {InstanceHistory} instance @param {InstanceStage} stage one without bars */
function noteOf({ ended }, stage) {
  const { state, at, detail, waitsFor } = stage;
  if (detail || ended) return detail;
  if (state === 'WAITING') return `${awaited(stage)}${at ? ` until ${formatTime(at)}` : ''}`;
  return waitsFor.length > 0 && `waits for ${waitsFor.join(', ')}`;
}

/** @param {{instance: InstanceHistory, stage: InstanceStage}} props */
function StageBadge({ instance: { state, ended, timeline }, stage }) {
  if (state === 'DEAD_LETTERED' && timeline.at(-1)?.stage === stage.name) return html`<${Badge} state="FAILED" />`;
  if (!ended && isHeldBack(stage)) return html`<${Badge} state="HELD_BACK" />`;
  return html`<${Badge} state=${stage.state}>${ended && !ENDED.includes(stage.state) && 'Not done'}<//>`;
}

/** @param {{instance: InstanceHistory}} props */
export function Timeline({ instance }) {
  useZone();
  const end = instance.ended ? Date.parse(instance.ended) : answeredAt(instance);
  const lanes = instance.stages.map((stage) => ({ stage, bars: attemptsOf(instance, stage) }));
  const [expanded, setExpanded] = useState(false);
  const pending = lanes.filter(({ stage, bars }) => stage.state === 'PENDING' && bars.length === 0);
  const hidden = expanded ? [] : pending.slice(PENDING_LANES);
  const moments = [Date.parse(instance.started), end, ...instance.timeline.map((step) => Date.parse(step.at))];
  // Only the start of a wait or a list is kept in view, so that the axis can fold their days.
  const spans = lanes.flatMap(({ bars }) => bars).map(({ from, to, foldable }) => ({ from, to: foldable ? from : to }));
  const axis = timeAxis([...moments.map((at) => ({ from: at, to: at })), ...spans]);

  /** @param {{from: number, to?: number}} span */
  const place = ({ from, to }) => ({
    left: `${100 * axis.place(from)}%`,
    width: to && `${100 * (axis.place(to) - axis.place(from))}%`,
  });

  /** @param {{stage: InstanceStage, bars: Bar[]}} lane */
  const drawLane = ({ stage, bars }) => html`
    <div key=${stage.name} class="timeline-lane" role="group" aria-label=${stage.name}>
      <span class="row">
        <span class="truncate" title=${stage.name}>${stage.name}</span>
        ${stage.items !== null && html`<span class="label" title="Items done">${stage.itemsDone}/${stage.items}</span>`}
        ${stage.round && html`<span class="label" title="Round ${count(stage.round)}">↺${count(stage.round)}</span>`}
      </span>
      <span title=${stage.detail}><${StageBadge} instance=${instance} stage=${stage} /></span>
      <div class="timeline-track">
        ${bars.length > 1 && html`
          <span class="timeline-wait" style=${place({ from: bars[0].to, to: bars[bars.length - 1].from })} />`}
        ${parkedSpans(instance, stage, end).map((span) => html`
          <span class="timeline-parked bad" style=${place(span)}
            title="Parked for ${duration(span.to - span.from)}">parked</span>`)}
        ${bars.map((bar) => html`
          <span class="timeline-bar ${lookOf(bar.state).tone}" role="img" style=${place(bar)}
            title=${visible(bar.text)}>
            <span>${bar.label}</span><span>${lookOf(bar.state).word.toLowerCase()}</span>
          </span>`)}
        ${bars.length === 0 && html`<span class="timeline-note label truncate">${noteOf(instance, stage)}</span>`}
      </div>
    </div>`;

  return html`
    <div class="timeline live">
      <div class="timeline-axis label" aria-hidden="true">
        ${axis.ticks.map(({ time, afterMs }) => html`
          <span class="timeline-tick" style=${place({ from: time })}>
            ${afterMs ? `+${duration(afterMs)}` : formatTime(time, { date: false })}
          </span>`)}
        ${axis.folds.map((fold) => html`
          <span class="timeline-fold" style=${place(fold)} title="This wait is drawn shorter">
            ${duration(fold.to - fold.from)}
          </span>`)}
        ${!instance.ended && html`
          <span class="timeline-now" style=${place({ from: end })}>${axis.place(end) > 0.99 && 'now'}</span>`}
      </div>
      ${lanes.filter((lane) => !hidden.includes(lane)).map(drawLane)}
    </div>
    ${hidden.length > 0 && html`
      <div class="timeline-rest">
        <${Button} small onClick=${() => setExpanded(true)}>Show ${plural(hidden.length, 'later stage')}<//>
      </div>`}`;
}
