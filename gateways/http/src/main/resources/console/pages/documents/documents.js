import { useRef, useState } from 'preact/hooks';
import { request } from '../../kit/api.js';
import { Button, Select } from '../../kit/controls.js';
import { Await, Failure } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { Page } from '../../kit/page.js';
import { useLoad } from '../../kit/poll.js';
import { setParams, useNamespace, useParam } from '../../kit/router.js';
import { useSession } from '../../kit/session.js';
import { readFiles } from './file-text.js';
import { ObjectPicker } from './object-picker.js';
import { KINDS, template } from './templates.js';
import { edits, Workbench } from './workbench.js';

const EXAMPLES = ['', ...KINDS].map((kind) => ({ value: kind, label: kind || 'Start from an example' }));

/** @param {{object?: string, new?: string, file?: string}} source */
function show(source) {
  setParams({ object: null, new: null, file: null, ...source }, { push: true });
}

/** @param {string} object @param {AbortSignal} signal */
async function documentOf(object, signal) {
  const route = `/objects/${object.split('/').map(encodeURIComponent).join('/')}`;
  return (await request('GET', route, { query: { o: 'yaml' }, signal })).text();
}

export default function DocumentsPage() {
  const [object] = useParam('object');
  const [kind] = useParam('new');
  const [file] = useParam('file');
  const example = template(kind, useNamespace());
  const { caller } = useSession();
  const [picking, setPicking] = useState(false);
  const [opened, setOpened] = useState(0);
  const [fileError, setFileError] = useState(/** @type {unknown} */ (undefined));
  const chooser = useRef(/** @type {HTMLInputElement | null} */ (null));
  const load = async (/** @type {AbortSignal} */ signal) => (object ? documentOf(object, signal) : example);
  const original = useLoad(load, [object, kind], { everyMs: 0 });
  const title = object || file || (example ? `New ${kind.toLowerCase()}` : 'New document');

  /** @param {File[]} files */
  async function open(files) {
    if (files.length === 0) return;
    const names = files.map(({ name }) => name).join(', ');
    setFileError(undefined);
    try {
      edits.set(`${caller} ${names}`, await readFiles(files));
      setOpened(opened + 1);
      show({ file: names });
    } catch (error) {
      setFileError(error);
    }
  }

  /** @param {{currentTarget: HTMLInputElement}} event */
  function choose({ currentTarget: input }) {
    open([...input.files ?? []]);
    // Otherwise the browser ignores a second choice of the same file.
    input.value = '';
  }

  /** @param {DragEvent} event */
  function drag(event) {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    if (event.type === 'drop') open([...event.dataTransfer.files]);
  }

  /** @param {string} picked */
  function pick(picked) {
    setPicking(false);
    show({ object: picked });
  }

  return html`
    <${Page} title="Documents" subtitle="Declare streams, groups, pipelines and roles" actions=${html`
      <${Select} label="Example" value=${example && kind} options=${EXAMPLES}
        onChange=${(/** @type {string} */ chosen) => show({ new: chosen })} />
      <${Button} icon="pencil" onClick=${() => setPicking(true)}>Edit an object<//>
      <${Button} icon="folder-open" onClick=${() => chooser.current?.click()}>Open a file<//>
      <input ref=${chooser} type="file" multiple hidden accept=".yaml,.yml,.json,.txt" onChange=${choose} />`}>
      <div class="stack" onDragOver=${drag} onDrop=${drag}>
        <${Failure} error=${fileError} />
        <${Await} of=${original}>
          ${(/** @type {string} */ text) => html`
            <${Workbench} key="${title} ${opened}" source="${caller} ${title}" title=${title} original=${text}
              object=${object} />`}
        <//>
      </div>
      ${picking && html`<${ObjectPicker} onPick=${pick} onClose=${() => setPicking(false)} />`}
    <//>`;
}
