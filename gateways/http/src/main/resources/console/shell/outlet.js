import { useErrorBoundary, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { watch } from '../kit/connection.js';
import { Button } from '../kit/controls.js';
import { Empty, Failure, Skeleton } from '../kit/empty.js';
import { html } from '../kit/html.js';
import { Page } from '../kit/page.js';
import { href } from '../kit/router.js';
import { findPage } from './routes.js';

/**
 * Loads and shows the page of a path. A failing page leaves the navigation intact.
 * @param {{path: string}} props
 */
export function Outlet({ path }) {
  const page = findPage(path);
  const main = useRef(/** @type {HTMLElement | null} */ (null));
  const [loaded, setLoaded] = useState(/** @type {{default?: unknown, error?: unknown}} */ ({}));
  const [crash] = useErrorBoundary((error) => reportError(error));
  useLayoutEffect(() => {
    main.current?.focus();
    if (page) watch(page.load()).then(setLoaded, (error) => setLoaded({ error }));
  }, []);

  const content = () => {
    if (!page) return html`<${NotFound} />`;
    if (crash || loaded.error) return html`<${Broken} error=${crash ?? loaded.error} />`;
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

/** @param {{error: unknown}} props */
function Broken({ error }) {
  return html`
    <${Page} title="This page cannot be shown" subtitle="The node may have stopped, or may have been upgraded.">
      <${Failure} error=${error} action=${html`<${Button} onClick=${() => location.reload()}>Reload<//>`} />
    <//>`;
}
