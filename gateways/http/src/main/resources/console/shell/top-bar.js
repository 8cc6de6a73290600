import { useEffect } from 'preact/hooks';
import { lostSince, slowRequests, stalePolls } from '../kit/connection.js';
import { Button } from '../kit/controls.js';
import { hasOutage, useFindings } from '../kit/findings.js';
import { html } from '../kit/html.js';
import { Icon } from '../kit/icon.js';
import { MOD } from '../kit/keys.js';
import { href, useNamespace } from '../kit/router.js';
import { State } from '../kit/state.js';
import { useStore } from '../kit/store.js';
import { Text } from '../kit/text.js';
import { Time, useNow } from '../kit/time.js';
import { trailOf } from './routes.js';

const HOUR_MS = 3_600_000;

/** @param {{path: string, onSearch: () => void, onHelp: () => void}} props */
export function TopBar({ path, onSearch, onHelp }) {
  const namespace = useNamespace();
  const trail = trailOf(path);
  useEffect(() => {
    document.title = ['Hadron', ...trail.map(({ title }) => title)].reverse().join(' · ');
  }, [path]);
  return html`
    <header class="top-bar">
      <nav class="row grow" aria-label="Breadcrumb">
        ${trail.map((step, index) => index < trail.length - 1
          ? html`<a class="truncate" href=${href(step.path)}>${step.title}</a><${Icon} name="chevron-right" />`
          : html`<span class="truncate" aria-current="page">${step.title}</span>`)}
        ${namespace && trail.length === 1 && html`<span class="truncate">in <${Text} value=${namespace} /></span>`}
      </nav>
      <div class="freshness" aria-live="polite"><${Freshness} /></div>
      <button type="button" class="top-search row" onClick=${onSearch}>
        <${Icon} name="search" /><span class="grow truncate">Find a key or an object</span><kbd>${MOD} K</kbd>
      </button>
      <${Button} icon="keyboard" kind="ghost" label="Keyboard shortcuts" onClick=${onHelp} />
    </header>`;
}

function Freshness() {
  const [since, slow, stale] = [useStore(lostSince), useStore(slowRequests), useStore(stalePolls)];
  const now = useNow(HOUR_MS);
  const { findings } = useFindings();
  if (since !== null) {
    return html`
      <${State} tone="bad" icon="unplug">
        <span>No answer from the node since <${Time} value=${since} date=${now - since > HOUR_MS} /></span>
      <//>`;
  }
  if (hasOutage(findings)) return html`<a href=${href('/')}><${State} tone="bad">Outage in the cluster<//></a>`;
  if (stale > 0) return html`<${State} tone="warning">Some figures are out of date<//>`;
  if (slow > 0) return html`<${State} icon="hourglass">Waiting for the node<//>`;
  return html`<span class="row label" title="Updated every two seconds"><i class="dot good" />Live</span>`;
}
