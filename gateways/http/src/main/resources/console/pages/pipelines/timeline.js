import { useState } from 'preact/hooks';
import { Button } from '../../kit/controls.js';
import { duration, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { visible } from '../../kit/text.js';
import { formatTime, useZone } from '../../kit/time.js';
import { timeAxis } from './axis.js';
import { answeredAt, Badge, lookOf } from './model.js';

/**
 * @import { Span } from './axis.js'
 * @import { Instance, StageRun } from './model.js'
 * @typedef {Span & {state: string, attempt: number, text: string}} Bar
 */

const PENDING_LANES = 4;

/**
 * Returns a bar for each attempt that has ended, runs, or is due later.
 * @param {Instance} instance
 * @param {StageRun} stage
 * @returns {Bar[]}
 */
function attemptsOf(instance, stage) {
  const bars = instance.timeline
    .filter((step) => step.stage === stage.name && ['DONE', 'FAILED'].includes(step.kind))
    .map(({ at, kind, attempt, tookMs, who, text }) => ({
      from: Date.parse(at) - tookMs,
      to: Date.parse(at),
      state: kind,
      attempt,
      text: `${kind.toLowerCase()} after ${duration(tookMs)} at ${who}${text && `: ${text}`}`,
    }));
  const now = answeredAt(instance);
  const at = Date.parse(stage.at ?? '');
  const { state, attempts, worker } = stage;
  if (state === 'RUNNING') {
    bars.push({ from: at, to: Math.max(at, now), state, attempt: attempts, text: `is running at ${worker}` });
  } else if (state === 'READY' && at > now) {
    bars.push({ from: at, to: at, state, attempt: attempts + 1, text: `is due at ${formatTime(at)}` });
  }
  return bars;
}

/**
 * @param {Instance} instance
 * @param {StageRun} stage
 * @param {number} end
 * @returns {Span[]}
 */
function parkedSpans({ timeline }, stage, end) {
  const steps = timeline.filter((step) => step.stage === stage.name || !step.stage);
  const times = steps.map((step) => Date.parse(step.at));
  return steps.flatMap(({ kind }, index) =>
    kind === 'PARKED' ? { from: times[index], to: times[index + 1] ?? end } : []);
}

/** @param {{instance: Instance, stage: StageRun}} props */
function StageBadge({ instance: { state, ended, timeline }, stage }) {
  if (state === 'DEAD_LETTERED' && timeline.at(-1)?.stage === stage.name) return html`<${Badge} state="FAILED" />`;
  return html`<${Badge} state=${stage.state}>${ended && stage.state !== 'DONE' && 'Not done'}<//>`;
}

/** @param {{instance: Instance}} props */
export function Timeline({ instance }) {
  useZone();
  const end = instance.ended ? Date.parse(instance.ended) : answeredAt(instance);
  const lanes = instance.stages.map((stage) => ({ stage, bars: attemptsOf(instance, stage) }));
  const [expanded, setExpanded] = useState(false);
  const pending = lanes.filter(({ stage, bars }) => stage.state === 'PENDING' && bars.length === 0);
  const hidden = expanded ? [] : pending.slice(PENDING_LANES);
  const moments = [Date.parse(instance.started), end, ...instance.timeline.map((step) => Date.parse(step.at))];
  const axis = timeAxis([...moments.map((at) => ({ from: at, to: at })), ...lanes.flatMap(({ bars }) => bars)]);

  /** @param {{from: number, to?: number}} span */
  const place = ({ from, to }) => ({
    left: `${100 * axis.place(from)}%`,
    width: to && `${100 * (axis.place(to) - axis.place(from))}%`,
  });

  /** @param {{stage: StageRun, bars: Bar[]}} lane */
  const drawLane = ({ stage, bars }) => html`
    <div key=${stage.name} class="timeline-lane" role="group" aria-label=${stage.name}>
      <span class="truncate" title=${stage.name}>${stage.name}</span>
      <span><${StageBadge} instance=${instance} stage=${stage} /></span>
      <div class="timeline-track">
        ${bars.length > 1 && html`
          <span class="timeline-wait" style=${place({ from: bars[0].to, to: bars[bars.length - 1].from })} />`}
        ${parkedSpans(instance, stage, end).map((span) => html`
          <span class="timeline-parked bad" style=${place(span)}
            title="Parked for ${duration(span.to - span.from)}">parked</span>`)}
        ${bars.map((bar) => html`
          <span class="timeline-bar ${lookOf(bar.state).tone}" role="img" style=${place(bar)}
            title=${visible(`Attempt ${bar.attempt} ${bar.text}`)}>
            <span>#${bar.attempt}</span><span>${lookOf(bar.state).word.toLowerCase()}</span>
          </span>`)}
        ${bars.length === 0 && !instance.ended && stage.waitsFor.length > 0 && html`
          <span class="timeline-note label truncate">waits for ${stage.waitsFor.join(', ')}</span>`}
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
