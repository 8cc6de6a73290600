import { useMemo } from 'preact/hooks';
import { onValue } from '../../kit/controls.js';
import { html } from '../../kit/html.js';
import { Text } from '../../kit/text.js';

/** @import { ProblemRow } from 'hadron-api' */

/** As in documents.css. */
const LINE_PX = 20;

/**
 * Selects a line, and scrolls to it.
 * @param {HTMLTextAreaElement} area
 * @param {number} line from 1
 */
export function selectLine(area, line) {
  const lines = area.value.split('\n', line);
  const end = lines.join('\n').length;
  area.focus({ preventScroll: true });
  area.setSelectionRange(end - (lines.at(-1) ?? '').length, end);
  area.parentElement?.querySelector(`[data-line="${line}"]`)?.scrollIntoView({ block: 'nearest' });
}

/**
 * A text area with line numbers, and each problem at its line. The area is as large as its text, so
 * numbers and problems scroll with it.
 * @param {{text: string, problems: ProblemRow[], onChange: (text: string) => void,
 *   area: {current: HTMLTextAreaElement | null}}} props
 */
export function Editor({ text, problems, onChange, area }) {
  const lines = text.split('\n');
  const { length } = lines;
  const numbers = useMemo(() => Array.from({ length }, (_, index) => index + 1).join('\n'), [length]);
  const widest = lines.reduce((most, line) => Math.max(most, line.length), 0);
  const marked = [...new Set(problems.map(({ line }) => line))].filter((line) => line > 0 && line <= length);

  /** @param {number} line */
  const mark = (line) => html`
    <div class="editor-problem bad truncate" data-line=${line} aria-hidden="true"
      style=${{ top: `${(line - 1) * LINE_PX}px`, textIndent: `${lines[line - 1].length + 3}ch` }}>
      <${Text} value=${problems.filter((each) => each.line === line).map(({ message }) => message).join('; ')} />
    </div>`;

  return html`
    <div class="editor mono">
      <pre class="editor-numbers" aria-hidden="true">${numbers}</pre>
      <div class="editor-text" style=${{ minWidth: `${widest + 6}ch` }}>
        <textarea ref=${area} aria-label="Documents" aria-invalid=${problems.length > 0} wrap="off"
          spellcheck=${false} autocapitalize="off" autocomplete="off" value=${text} onInput=${onValue(onChange)}
          placeholder="Write or paste YAML, or drop files here." />
        ${marked.map(mark)}
      </div>
    </div>`;
}
