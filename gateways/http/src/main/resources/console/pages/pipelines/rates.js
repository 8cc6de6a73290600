import { compact } from '../../kit/format.js';

/** @import { PipelineStatus } from 'hadron-api' */

/** @typedef {Map<string, number>} Rates a second, by stage; empty until there are two samples */

/** Keys for started and done instances. No stage can have these names. */
export const INPUT = '(input)';
export const DONE = '(done)';

const WINDOW_MS = 9000;

/**
 * Returns a function that turns the counters of successive answers into rates.
 * @returns {(pipeline: PipelineStatus) => Rates}
 */
export function rateMeter() {
  /** @type {{time: number, counters: Map<string, number>}[]} */
  let samples = [];
  return (pipeline) => {
    // The sums jump when a silent partition answers again.
    if (pipeline.unanswered.length > 0) return new Map();
    const time = performance.now();
    const counters = new Map(pipeline.stages.map((stage) => [stage.name, stage.done]));
    counters.set(INPUT, pipeline.started).set(DONE, pipeline.done);
    const recent = samples.filter((sample, index) => time - sample.time < WINDOW_MS || !samples[index + 1]);
    samples = [...recent, { time, counters }];

    const [oldest] = samples;
    const seconds = (time - oldest.time) / 1000;
    if (seconds === 0) return new Map();
    return new Map(
      [...counters].map(([name, now]) => [name, Math.max(0, now - (oldest.counters.get(name) ?? now)) / seconds]),
    );
  };
}

/** @param {number | undefined} rate */
export function formatRate(rate) {
  if (rate === undefined) return '–';
  return rate > 0 && rate < 9.95 ? rate.toFixed(1) : compact(Math.round(rate));
}
