import { Button } from './controls.js';
import { html } from './html.js';
import { urlOption } from './session.js';
import { quote } from './shell.js';
import { Text } from './text.js';
import { toast } from './toast.js';

const DEFAULT_URL = /hadron:\/\/(localhost|127\.0\.0\.1):7400$/;

/** @param {string} text */
export async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    if (!copyByEvent(text)) {
      toast('The browser refuses to copy. Allow this page to use the clipboard.', { tone: 'bad' });
      return;
    }
  }
  toast('Copied');
}

/**
 * Browsers offer the clipboard API only with TLS or on localhost.
 * @param {string} text
 */
function copyByEvent(text) {
  const fill = (/** @type {ClipboardEvent} */ event) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', fill);
  const copied = document.execCommand('copy');
  document.removeEventListener('copy', fill);
  return copied;
}

/** @param {{text: string, label?: string}} props */
export function CopyButton({ text, label = 'Copy' }) {
  return html`<${Button} icon="copy" kind="ghost" small label=${label} onClick=${() => copy(text)} />`;
}

/**
 * Names the cluster in an example, unless it is at the default address.
 * @param {string} line
 */
function withUrl(line) {
  const option = urlOption();
  if (!option || DEFAULT_URL.test(option) || !/^hadron (?!demo )/.test(line)) return line;
  return line.includes(' -- ') ? line.replace(' ', () => ` ${quote(option)} `) : `${line} ${quote(option)}`;
}

/** @param {{text: string}} props a line for a shell */
export function Command(props) {
  const text = withUrl(props.text);
  return html`
    <div class="command">
      <code><${Text} value=${text} multiline max=${4000} /></code>
      <${CopyButton} text=${text} label="Copy the command" />
    </div>`;
}
