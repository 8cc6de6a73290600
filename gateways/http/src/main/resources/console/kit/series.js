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
 * @typedef {{time: number[], series: Record<string, (number | null)[] | undefined>}} Series
 */

// A long range has long steps, so it changes less often.
const POLL_MS = new Map([['5m', 2000], ['15m', 2000], ['1h', 10_000], ['6h', 60_000], ['24h', 60_000]]);

function useRange() {
  return useParam('range', '15m');
}

function forbidden() {
  return missingRight([need('cluster: view')]);
}

/**
 * @param {string} [object] such as `Stream/shop/orders`; absent = the cluster
 * @returns {Loaded<Series>}
 */
export function useSeries(object) {
  const [from] = useRange();
  return usePoll(forbidden() ? null : '/series', { from, object }, { everyMs: POLL_MS.get(from) ?? 60_000 });
}

export function RangeSwitch() {
  const [range, setRange] = useRange();
  const options = [...POLL_MS.keys()].map((value) => ({ value, label: value }));
  return html`<${Segments} label="Time range" value=${range} options=${options} onChange=${setRange} />`;
}

/**
 * Further properties go to {@link Chart}.
 * @param {{of: Loaded<Series>, lines: {name: string, label: string}[]}} props
 */
export function SeriesChart({ of: { data, error, loading }, lines, ...rest }) {
  const time = data?.time ?? [];
  const filled = lines.map((line) => ({ ...line, values: data?.series[line.name] ?? time.map(() => null) }));
  const note = error ? visible(sentence(error.message)) : forbidden() || (loading ? 'Loading…' : undefined);
  return html`<${Chart} time=${time} lines=${filled} note=${note} ...${rest} />`;
}
