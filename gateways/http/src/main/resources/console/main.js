import { render } from 'preact';
import { theme } from './kit/browser.js';
import { html } from './kit/html.js';
import { App } from './shell/app.js';

function applyTheme() {
  document.documentElement.dataset.theme = theme.value;
}

applyTheme();
theme.subscribe(applyTheme);

const root = /** @type {HTMLElement} */ (document.getElementById('app'));
root.replaceChildren();
render(html`<${App} />`, root);
