import { useMemo } from 'preact/hooks';
import { Chart } from './chart.js';
import { Segments } from './controls.js';
import { sentence } from './format.js';
import { html } from './html.js';
import { usePoll } from './poll.js';
import { missingRight, need } from './rights.js';
import { useParam } from './router.js';
import { visible } from './text.js';

/**
 * @import { Loaded } from './poll.js'
 * @import { ChartPoints } from 'hadron-api'
 */

// A long range has long steps, so it changes less often.
const POLL_MS = new Map([['auto', 2000], ['15m', 2000], ['1h', 10_000], ['6h', 60_000], ['24h', 60_000]]);
const SHORTEST_MS = 60_000;

function useRange() {
  return useParam('range', 'auto');
}

function forbidden() {
  return missingRight([need('cluster: view')]);
}

/**
 * @param {string} [object] such as `Stream/shop/orders`; absent = the cluster
 * @returns {Loaded<ChartPoints>}
 */
export function useSeries(object) {
  const [range] = useRange();
  const query = { object, from: range === 'auto' ? '15m' : range };
  const loaded = usePoll(forbidden() ? null : '/series', query, { everyMs: POLL_MS.get(range) ?? 60_000 });
  const fitted = useMemo(() => loaded.data && fit(loaded.data), [loaded.data]);
  return range === 'auto' ? { ...loaded, data: fitted } : loaded;
}

/**
 * Drops the time before the first figure, so that a young cluster fills its charts too.
 * @param {ChartPoints} whole
 * @returns {ChartPoints}
 */
function fit({ time, series, ...rest }) {
  const lines = Object.entries(series);
  const latestStart = time[time.length - 1] - SHORTEST_MS;
  const start = time.findIndex((at, index) =>
    at >= latestStart || lines.some(([, line]) => line?.[index] !== null));
  return {
    ...rest,
    time: time.slice(start),
    series: Object.fromEntries(lines.map(([name, line]) => [name, line?.slice(start)])),
  };
}

export function RangeSwitch() {
  const [range, setRange] = useRange();
  const options = [...POLL_MS.keys()].map((value) => ({ value, label: sentence(value) }));
  return html`<${Segments} label="Time range" value=${range} options=${options} onChange=${setRange} />`;
}

/**
 * Further properties go to {@link Chart}.
 * @param {{of: Loaded<ChartPoints>, lines: {name: string, label: string}[]}} props
 */
export function SeriesChart({ of: { data, error, loading }, lines, ...rest }) {
  const time = data?.time ?? [];
  const filled = lines.map((line) => ({ ...line, values: data?.series[line.name] ?? time.map(() => null) }));
  const note = error ? visible(sentence(error.message)) : forbidden() || (loading ? 'Loading…' : undefined);
  return html`<${Chart} time=${time} lines=${filled} note=${note} ...${rest} />`;
}
