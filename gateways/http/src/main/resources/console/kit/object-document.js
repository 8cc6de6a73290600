import { Action, GuardedButton } from './action.js';
import { path, request } from './api.js';
import { CopyButton } from './copy.js';
import { Await } from './empty.js';
import { html } from './html.js';
import { fullName } from './lists.js';
import { Card } from './page.js';
import { useLoad } from './poll.js';
import { needToChange } from './rights.js';
import { go } from './router.js';
import { Text } from './text.js';

/**
 * Shows the document of an object, with the ways to edit and delete it.
 * @param {{kind: string, namespace?: string, name: string, loss: string, onDeleted: () => void}} props
 */
export function ObjectDocument({ kind, namespace, name, loss, onDeleted }) {
  const target = namespace ? fullName({ namespace, name }) : name;
  const object = `${kind}/${target}`;
  const yaml = useLoad(async (signal) => {
    const route = namespace ? path`/objects/${kind}/${namespace}/${name}` : path`/objects/${kind}/${name}`;
    return (await request('GET', route, { query: { o: 'yaml' }, signal })).text();
  }, [object]);
  const needs = [needToChange(kind, target)];
  const actions = html`
    ${yaml.data && html`<${CopyButton} text=${yaml.data} label="Copy the document" />`}
    <${GuardedButton} small icon="pencil" needs=${needs} unavailable=${kind === 'Job' && 'A job cannot be changed.'}
      onClick=${() => go('/documents', { object })}>Edit<//>
    <${Action} small label="Delete" icon="trash-2" title="Delete ${object}?" needs=${needs} typeName=${target}
      request=${{ method: 'POST', path: '/delete', query: { object, allowDataLoss: true } }}
      command=${['delete', object, '--allow-data-loss']} done=${() => `Deleted ${object}`} onDone=${onDeleted}>
      <p>${loss}</p>
    <//>`;
  return html`
    <${Card} title=${object} actions=${actions}>
      <${Await} of=${yaml}>${(/** @type {string} */ text) => html`
        <pre class="code"><${Text} multiline value=${text} max=${Infinity} /></pre>`}<//>
    <//>`;
}
