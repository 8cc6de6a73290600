import { newest } from '../../kit/chart.js';
import { Button } from '../../kit/controls.js';
import { Empty } from '../../kit/empty.js';
import { bytes, compact, duration } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Figure, Figures, Section } from '../../kit/page.js';
import { missingRight, need } from '../../kit/rights.js';
import { href } from '../../kit/router.js';
import { RangeSwitch, SeriesChart, useSeries } from '../../kit/series.js';

const IN_AND_OUT = [{ name: 'recordsIn', label: 'In' }, { name: 'recordsOut', label: 'Out' }];
const LATENCY = [{ name: 'p99Ms', label: 'p99' }];

export function Traffic() {
  const series = useSeries();
  const forbidden = missingRight([need('cluster: view')]);
  if (forbidden) {
    return html`
      <${Empty} icon="lock" text="The cluster's figures are hidden. ${forbidden}"
        action=${html`<${Button} href=${href('/streams')}>Show your streams<//>`} />`;
  }

  const now = (/** @type {string} */ name) => newest(series.data?.series[name]);
  const [disk, diskUnit] = bytes(now('diskFreeBytes')).split(' ');
  const [latency, latencyUnit] = duration(now('p99Ms')).split(/(?<=^[\d.]+)(?=m?s$)/);
  return html`
    <${Section} title="Whole cluster" actions=${html`<${RangeSwitch} />`}>
      <${Figures}>
        <${Figure} label="Records in" value=${compact(now('recordsIn'))} unit="/s" href=${href('/streams')} />
        <${Figure} label="Records out" value=${compact(now('recordsOut'))} unit="/s" href=${href('/groups')} />
        <${Figure} label="Publish p99" value=${latency} unit=${latencyUnit} />
        <${Figure} label="Lag" value=${compact(now('lag'))} unit=${now('lag') === 1 ? 'record' : 'records'}
          href=${href('/groups')} />
        <${Figure} label="Disk free" value=${disk} unit=${diskUnit} href=${href('/nodes')} />
      <//>
    <//>
    <div class="traffic-charts"><${TrafficCharts} of=${series} /></div>`;
}

/** @param {{of: ReturnType<typeof useSeries>, height?: number}} props */
export function TrafficCharts(props) {
  return html`
    <${SeriesChart} title="Records a second" lines=${IN_AND_OUT} ...${props} />
    <${SeriesChart} title="Publish latency" lines=${LATENCY} format=${duration} ...${props} />
    <${SeriesChart} title="Lag" lines=${[{ name: 'lag', label: 'Records' }]} ...${props} />
    <${SeriesChart} title="Disk" lines=${[{ name: 'diskBytes', label: 'Used' }]} format=${bytes} ...${props} />`;
}
