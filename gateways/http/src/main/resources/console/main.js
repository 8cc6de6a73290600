import { render } from 'preact';
import { theme } from './kit/browser.js';
import { html } from './kit/html.js';
import { address } from './kit/router.js';
import { App } from './shell/app.js';
import { findPage } from './shell/routes.js';

function applyTheme() {
  document.documentElement.dataset.theme = theme.value;
}

applyTheme();
theme.subscribe(applyTheme);

// The first page loads while the session does. The outlet reports a failure.
findPage(address.value.path)?.load().catch(() => {});

const root = /** @type {HTMLElement} */ (document.getElementById('app'));
root.replaceChildren();
render(html`<${App} />`, root);
