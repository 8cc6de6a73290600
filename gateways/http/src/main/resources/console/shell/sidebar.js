import { useEffect, useState } from 'preact/hooks';
import { send } from '../kit/api.js';
import { theme, zone } from '../kit/browser.js';
import { Button, Segments, Select } from '../kit/controls.js';
import { remedyOf, toneOf, useFindings } from '../kit/findings.js';
import { plural } from '../kit/format.js';
import { classes, html } from '../kit/html.js';
import { Icon } from '../kit/icon.js';
import { useKey } from '../kit/keys.js';
import { usePoll } from '../kit/poll.js';
import { go, href, setParams, useNamespace } from '../kit/router.js';
import { useSession } from '../kit/session.js';
import { useStore } from '../kit/store.js';
import { Text, visible } from '../kit/text.js';
import { toastError } from '../kit/toast.js';
import { sectionOf, SECTIONS } from './routes.js';

const THEMES = [
  { value: 'system', label: 'Theme of the system', icon: 'monitor' },
  { value: 'light', label: 'Light theme', icon: 'sun' },
  { value: 'dark', label: 'Dark theme', icon: 'moon' },
];
const ZONES = [{ value: 'local', label: 'Local' }, { value: 'utc', label: 'UTC' }];

/** @param {{path: string, onSignIn: () => void}} props */
export function Sidebar({ path, onSignIn }) {
  const [unfolded, setUnfolded] = useState(false);
  useEffect(() => setUnfolded(false), [path]);
  useKey('Escape', () => setUnfolded(false), unfolded);
  return html`
    ${unfolded && html`<div class="sidebar-backdrop" onClick=${() => setUnfolded(false)} />`}
    <section class=${classes('sidebar', !unfolded && 'sidebar-folded')} aria-label="Sidebar">
      <div class="sidebar-head">
        <a class="brand sidebar-wide" href=${href('/')}><img src="assets/logo.svg" alt="" />Hadron</a>
        <${Button} icon="panel-left" kind="ghost" label="Menu" aria-expanded=${unfolded}
          onClick=${() => setUnfolded(!unfolded)} />
      </div>
      <${NamespaceSwitch} path=${path} />
      <${Navigation} path=${path} />
      <div class="sidebar-foot sidebar-wide">
        <div class="sidebar-switches">
          <${Preference} label="Theme" options=${THEMES} store=${theme} />
          <${Preference} label="Time zone" options=${ZONES} store=${zone} />
        </div>
        <${Caller} onSignIn=${onSignIn} />
      </div>
    </section>`;
}

/** @param {{path: string}} props */
function NamespaceSwitch({ path }) {
  const chosen = useNamespace();
  /** @type {import('../kit/poll.js').Loaded<import('hadron-api').ObjectRow[]>} */
  const { data = [] } = usePoll('/objects', { kind: 'Namespace' }, { everyMs: 10_000 });
  const names = new Set(['', ...data.map(({ name }) => name), '_hadron', chosen]);
  const options = [...names].map((value) => ({ value, label: visible(value) || 'All namespaces' }));
  const list = sectionOf(path)?.path ?? path;
  const choose = (/** @type {string} */ ns) => list === path ? setParams({ ns }) : go(list, { ns });
  return html`
    <${Select} class="sidebar-wide" label="Namespace" value=${chosen} options=${options} onChange=${choose} />`;
}

/** @param {{path: string}} props */
function Navigation({ path }) {
  const { findings = [] } = useFindings();
  const bySection = Map.groupBy(findings, (finding) => sectionOf(remedyOf(finding).href));
  const links = SECTIONS.map((section) => {
    const own = section.path === '/' ? findings : bySection.get(section) ?? [];
    return html`
      ${section.heading && html`<div class="sidebar-heading label"><span>${section.heading}</span></div>`}
      <a href=${href(section.path)} title=${section.title} aria-current=${section === sectionOf(path) && 'page'}
        aria-label=${own.length > 0 ? `${section.title}, ${plural(own.length, 'finding')}` : section.title}>
        <${Icon} name=${section.icon} />
        <span class="grow truncate sidebar-wide">${section.title} </span>
        ${own.length > 0 && html`
          <span class="badge live ${toneOf(own[0])}" title=${visible(own[0].text)}>
            ${own.length} <span class="sidebar-wide">${own.length === 1 ? 'finding' : 'findings'}</span>
          </span>`}
      </a>`;
  });
  return html`<nav aria-label="Pages">${links}</nav>`;
}

/** @param {{store: import('../kit/store.js').Store<string>}} props */
function Preference({ store, ...rest }) {
  return html`<${Segments} value=${useStore(store)} onChange=${store.set.bind(store)} ...${rest} />`;
}

/** @param {{onSignIn: () => void}} props */
function Caller({ onSignIn }) {
  const { caller, roles = [], mode, node, version } = useSession();
  const anonymous = caller === 'anonymous';
  // The reload leaves none of this user's data in the page.
  const signOut = () => send('DELETE', '/session').then(() => location.reload(), toastError);
  return html`
    <div class="sidebar-caller row">
      <div class="grow">
        <div class="truncate" title=${visible([caller, ...roles].join(', '))}>
          <${Text} value=${anonymous ? 'Open access' : caller} />
        </div>
        <div class="label truncate" title=${version}>Node ${node} · ${version}</div>
      </div>
      ${anonymous
        ? mode !== 'open' && html`<${Button} icon="log-in" kind="ghost" label="Sign in" onClick=${onSignIn} />`
        : html`<${Button} icon="log-out" kind="ghost" label="Sign out" onClick=${signOut} />`}
    </div>`;
}
