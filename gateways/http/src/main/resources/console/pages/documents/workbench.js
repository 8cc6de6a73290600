import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { GuardedButton } from '../../kit/action.js';
import { Button, Check } from '../../kit/controls.js';
import { CopyAs } from '../../kit/copy-as.js';
import { Empty, Failure, Skeleton } from '../../kit/empty.js';
import { plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { MOD, useKey } from '../../kit/keys.js';
import { Card } from '../../kit/page.js';
import { missingRight, needToApply } from '../../kit/rights.js';
import { useNamespace } from '../../kit/router.js';
import { Notice } from '../../kit/state.js';
import { Text } from '../../kit/text.js';
import { Apply, askPlan, callOf, Delete, whyNotApply } from './changes.js';
import { Editor, selectLine } from './editor.js';
import { obstacles, PlanView, summaryOf } from './plan.js';

/**
 * @import { ChangeReport } from 'hadron-api'
 * @import { Draft } from './changes.js'
 * @typedef {{draft?: Draft, busy?: boolean, plan?: ChangeReport, error?: unknown}} Answer
 */

/** Edits that are not applied, by their source. They outlast a visit to another page. @type {Map<string, string>} */
export const edits = new Map();

/** @param {boolean} unsaved */
function useLeaveWarning(unsaved) {
  useEffect(() => {
    const warn = (/** @type {Event} */ event) => event.preventDefault();
    if (unsaved) addEventListener('beforeunload', warn);
    return () => removeEventListener('beforeunload', warn);
  }, [unsaved]);
}

/** @param {ChangeReport} [plan] */
function titleOf(plan) {
  if (!plan) return 'Plan';
  const problems = obstacles(plan).length;
  if (problems > 0) return plural(problems, 'problem');
  return `${plan.applied ? 'Applied' : 'Plan'}: ${summaryOf(plan) || 'no documents'}`;
}

/**
 * The editor beside its plan. An answer counts only for the draft that it was asked for.
 * @param {{source: string, title: string, original: string, object: string}} props
 */
export function Workbench({ source, title, original, object }) {
  const namespace = useNamespace();
  const [text, setText] = useState(edits.get(source) ?? original);
  const [takeOver, setTakeOver] = useState(false);
  const draft = useMemo(() => ({ text, namespace, takeOver }), [text, namespace, takeOver]);
  const [answer, setAnswer] = useState(/** @type {Answer} */ ({}));
  const area = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const plan = answer.draft === draft ? answer.plan : undefined;
  const needs = [needToApply()];
  const blank = text.trim() ? '' : 'Write a document first.';

  /** @param {string} edited */
  function edit(edited) {
    if (edited === original) edits.delete(source);
    else edits.set(source, edited);
    setText(edited);
  }

  async function makePlan() {
    setAnswer({ busy: true });
    try {
      setAnswer({ draft, plan: await askPlan(draft) });
    } catch (error) {
      setAnswer({ draft, error });
    }
  }

  /** @param {ChangeReport} result */
  function applied(result) {
    edits.delete(source);
    setAnswer({ draft, plan: result });
  }

  useLeaveWarning(edits.has(source));
  useKey('Mod+Enter', () => blank || answer.busy || missingRight(needs) || makePlan());

  // A problem stays at its line during other edits, until that line changes or moves.
  const [planned, present] = [answer.draft?.text.split('\n'), text.split('\n')];
  const problems = obstacles(answer.plan).filter(({ line }) => planned?.[line - 1] === present[line - 1]);
  const foreign = takeOver || answer.plan?.problems.some(({ code }) => code === 'OTHER_BRANCH');

  return html`
    <div class="workbench">
      <${Card} flush title=${html`<${Text} value=${title} max=${60} />`} actions=${html`
        <${GuardedButton} small icon="diff" kind=${whyNotApply(plan) ? 'primary' : undefined} needs=${needs}
          unavailable=${blank} busy=${answer.busy} onClick=${makePlan}>Plan<//>
        <${Apply} draft=${draft} plan=${plan} onApplied=${applied} />`}>
        <${Editor} text=${text} problems=${problems} onChange=${edit} area=${area} />
        <div class="workbench-footer row wrap">
          <${CopyAs} ...${callOf('plan', draft)} disabled=${Boolean(blank)} />
          ${original && edits.has(source) && html`
            <${Button} small kind="ghost" icon="rotate-ccw" onClick=${() => edit(original)}>Discard edits<//>`}
          ${object && html`<${Delete} object=${object} />`}
        </div>
      <//>
      <${Card} title=${html`<span aria-live="polite">${titleOf(answer.plan)}</span>`}>
        ${answer.plan && !plan && html`<${Notice}>This is from before your last edit. Plan again.<//>`}
        <${Failure} error=${answer.error} />
        ${answer.plan && html`
          <${PlanView} plan=${answer.plan}
            onLine=${(/** @type {number} */ line) => area.current && selectLine(area.current, line)} />`}
        ${foreign && html`<${Check} checked=${takeOver} onChange=${setTakeOver}>Take over from the branch<//>`}
        ${answer.busy && html`<${Skeleton} />`}
        ${!answer.draft && !answer.busy && html`
          <${Empty} icon="diff" command="hadron plan -f shop.yaml"
            text=${html`Press Plan or <kbd>${MOD}</kbd> <kbd>Enter</kbd> to see what would change.`} />`}
      <//>
    </div>`;
}
