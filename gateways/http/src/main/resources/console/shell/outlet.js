import { useErrorBoundary, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { lostSince, watch } from '../kit/connection.js';
import { Button } from '../kit/controls.js';
import { Empty, Failure, Skeleton } from '../kit/empty.js';
import { html } from '../kit/html.js';
import { Page } from '../kit/page.js';
import { href } from '../kit/router.js';
import { useStore } from '../kit/store.js';
import { findPage } from './routes.js';
import { useKeptScroll } from './scroll.js';

/**
 * Loads and shows the page of a path. A failing page leaves the navigation intact.
 * @param {{path: string}} props
 */
export function Outlet({ path }) {
  const page = findPage(path);
  const main = useRef(/** @type {HTMLElement | null} */ (null));
  const [loaded, setLoaded] = useState(/** @type {{default?: unknown, error?: unknown}} */ ({}));
  const [crash] = useErrorBoundary((error) => reportError(error));
  useKeptScroll(main, path);
  useLayoutEffect(() => {
    main.current?.focus();
    if (page) watch(page.load()).then(setLoaded, (error) => setLoaded({ error }));
  }, []);

  const content = () => {
    if (!page) return html`<${NotFound} />`;
    if (crash || loaded.error) return html`<${Broken} crash=${crash} />`;
    if (!loaded.default) return html`<div class="page page-loading"><${Skeleton} /></div>`;
    return html`<${loaded.default} ...${page.props} />`;
  };
  return html`<main ref=${main} class="scroller" tabindex="-1">${content()}</main>`;
}

function NotFound() {
  return html`
    <${Page} title="Not found">
      <${Empty} icon="compass" text="No page has this address."
        action=${html`<${Button} kind="primary" href=${href('/')}>Go to the overview<//>`} />
    <//>`;
}

/**
 * Browsers keep a failed import until a reload. A reload without the node would lose the console.
 * @param {{crash: unknown}} props
 */
function Broken({ crash }) {
  const lost = useStore(lostSince) !== null;
  const reload = !lost && html`<${Button} onClick=${() => location.reload()}>Reload<//>`;
  const text = lost
    ? 'The node does not answer. Wait for it, or open the console of another node.'
    : 'The page did not load. The node may have been away, or may have been upgraded.';
  return html`
    <${Page} title="This page cannot be shown">
      ${crash
        ? html`<${Failure} error=${crash} action=${reload} />`
        : html`<${Empty} icon="unplug" text=${text} action=${reload} />`}
    <//>`;
}
