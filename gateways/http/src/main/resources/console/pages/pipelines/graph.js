import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { classes, html } from '../../kit/html.js';
import { AGAIN, CANCEL_ON, EDGE_KINDS, kindOf, roundsText, sourcesOf, stageIn } from './flow.js';
import { CancelCard, InputCard, StageCard } from './graph-cards.js';
import { GraphMap } from './graph-map.js';
import { CARD, layOut } from './layout.js';
import { INPUT } from './rates.js';

/** @import { PipelineSpec, PipelineStatus } from 'hadron-api' */

/** Below this scale the labels are too small, so the graph scrolls. */
const SMALLEST_SCALE = 0.9;

/** Room around a card for its focus ring, above it for its condition, and below it for its caption. */
const RING = 4;
const CAPTION = 20;

/**
 * A stage that only open instances of an earlier revision have stands alone.
 * @param {PipelineStatus} pipeline
 * @param {PipelineSpec} spec
 * @returns {import('./layout.js').Vertex[]}
 */
function verticesOf(pipeline, spec) {
  const cancel = spec.cancelOn?.length ? [CANCEL_ON] : [];
  const declared = spec.stages.map((stage) => {
    const sources = sourcesOf(spec, stage).concat(stage.onFailure?.length ? cancel : []);
    const backTo = stage.repeat && (stage.repeat.from ?? stage.name);
    return { name: stage.name, after: sources.length > 0 ? sources : [INPUT], backTo };
  });
  const removed = pipeline.stages.filter((stage) => !declared.some(({ name }) => name === stage.name));
  return [
    { name: INPUT, after: [] },
    ...declared,
    ...cancel.map((name) => ({ name, after: [INPUT] })),
    ...removed.map(({ name }) => ({ name, after: [] })),
  ];
}

/** @param {{current: HTMLElement | null}} element */
function useWidth(element) {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const measure = () => setWidth(element.current?.clientWidth ?? 0);
    measure();
    addEventListener('resize', measure);
    return () => removeEventListener('resize', measure);
  }, [element]);
  return width;
}

/**
 * Scrolls to the selected stage, and at first to a stage in trouble. New figures never scroll.
 * @param {{current: HTMLElement | null}} viewport
 * @param {string} selected
 */
function useReveal(viewport, selected) {
  const first = useRef(true);
  useLayoutEffect(() => {
    const box = viewport.current;
    const opening = first.current;
    const wanted = ['[aria-pressed="true"]', ...opening ? ['.troubled', '.input'] : []];
    const card = wanted.map((selector) => box?.querySelector(selector)).find(Boolean);
    first.current = false;
    if (!box || !card) return;
    const outer = box.getBoundingClientRect();
    const inner = card.getBoundingClientRect();
    if (inner.left < outer.left || inner.right > outer.right) {
      box.scrollLeft += inner.left - outer.left - (outer.width - inner.width) / 2;
    }
    if (opening || inner.top < outer.top || inner.bottom + CAPTION > outer.bottom) {
      box.scrollTop += inner.top - outer.top - (outer.height - inner.height) / 2;
    }
  }, [viewport, selected]);
}

/** @param {{kind: typeof EDGE_KINDS[number], x: number, y: number}} props */
function Sign({ kind, x, y }) {
  return html`
    <g class="graph-sign ${kind.name}" transform="translate(${x} ${y})" aria-hidden="true">
      <circle r="8" /><text y="4">${kind.sign}</text>
    </g>
  `;
}

/** @param {{repeat: import('./model.js').StageSpec['repeat'], x: number, y: number}} props */
function Rounds({ repeat, x, y }) {
  return repeat && html`
    <foreignObject x=${x - CARD.width / 2} y=${y - 8} width=${CARD.width} height="16">
      <p class="graph-caption graph-rounds" title="The output ${repeat.with} begins the next round">
        ${AGAIN.sign} ${roundsText(repeat)}
      </p>
    </foreignObject>
  `;
}

/** @param {{kinds: typeof EDGE_KINDS}} props */
function Legend({ kinds }) {
  return kinds.length > 0 && html`
    <div class="graph-legend row wrap label">
      ${kinds.map((kind) => html`
        <span class="row">
          <svg width="56" height="18">
            <path class="graph-edge ${kind.name}" d="M0 9H56" /><${Sign} kind=${kind} x=${28} y=${9} />
          </svg>
          ${kind.meaning}
        </span>
      `)}
    </div>
  `;
}

/**
 * @param {{pipeline: PipelineStatus, spec: PipelineSpec, rates: import('./rates.js').Rates, selected: string,
 *   onSelect: (stage: string) => void}} props
 */
export function Graph({ pipeline, spec, rates, selected, onSelect }) {
  const viewport = useRef(/** @type {HTMLElement | null} */ (null));
  const room = useWidth(viewport);
  // Each answer brings new objects, so the text of the shape decides on a new layout.
  const shape = JSON.stringify(verticesOf(pipeline, spec));
  const layout = useMemo(() => layOut(JSON.parse(shape), room), [shape, room]);
  const { width, height, cards } = layout;
  const edges = layout.edges.map((edge) => ({ ...edge, kind: kindOf(spec, edge) }));
  const waysBack = layout.waysBack.map((edge) => ({ ...edge, kind: AGAIN }));
  const lines = [...edges, ...waysBack];
  const [pointed, setPointed] = useState('');
  useReveal(viewport, selected);

  /** @param {string} name */
  function card(name) {
    const shared = { pipeline, rate: rates.get(name) };
    if (name === INPUT) return html`<${InputCard} ...${shared} triggers=${spec.triggers} />`;
    if (name === CANCEL_ON) return html`<${CancelCard} pipeline=${pipeline} types=${spec.cancelOn} />`;
    const stage = pipeline.stages.find((each) => each.name === name);
    if (!stage) return null;
    return html`
      <${StageCard} ...${shared} stage=${stage} spec=${spec}
        selected=${name === selected} onClick=${() => onSelect(name === selected ? '' : name)} />
    `;
  }

  /** @param {typeof edges[number]} edge */
  function curve({ from, to, path, kind }) {
    // Most instances pass a conditional stage by, so its own rate decides. No rate tells of failures or rounds.
    const conditional = ['optional', 'late'].includes(kind?.name ?? '') || stageIn(spec, to)?.onFailure?.length;
    const measured = !['rescue', 'cancel', 'again'].includes(kind?.name ?? '');
    const flowing = !pipeline.paused && measured && Boolean(rates.get(conditional ? to : from));
    const focus = pointed || selected;
    const emphasis = focus && (focus === from || focus === to ? 'near' : 'far');
    return html`
      <g key=${`${from} ${to}`} class=${classes('graph-edge', kind?.name, emphasis)}>
        <path d=${path} />
        ${flowing && html`<path class="graph-flow" d=${path} />`}
      </g>
    `;
  }

  return html`
    <div class="graph live">
      <div class="graph-viewport" ref=${viewport}>
        <svg role="group" aria-label="Stages" viewBox=${`0 0 ${width} ${height}`}
          style=${{ minWidth: `${width * SMALLEST_SCALE}px`, maxWidth: `${width}px` }}>
          ${lines.map(curve)}
          ${waysBack.map(({ from, x, y }) => html`<${Rounds} repeat=${stageIn(spec, from)?.repeat} x=${x} y=${y} />`)}
          ${edges.map((edge) => edge.kind && html`<${Sign} ...${edge} />`)}
          ${cards.map(({ name, x, y }) => html`
            <g key=${name} transform=${`translate(${x} ${y})`}
              onPointerEnter=${() => setPointed(name)} onPointerLeave=${() => setPointed('')}>
              <foreignObject x=${-RING} y=${-RING - CAPTION} width=${CARD.width + 2 * RING}
                height=${CARD.height + 2 * (RING + CAPTION)}>${card(name)}</foreignObject>
              ${edges.some(({ to }) => to === name) &&
              html`<circle class="graph-port" cy=${CARD.height / 2} r="3" />`}
              ${edges.some(({ from }) => from === name) &&
              html`<circle class="graph-port" cx=${CARD.width} cy=${CARD.height / 2} r="3" />`}
            </g>
          `)}
        </svg>
      </div>
      <${GraphMap} layout=${layout} pipeline=${pipeline} viewport=${viewport} />
      <${Legend} kinds=${EDGE_KINDS.filter((kind) => lines.some((edge) => edge.kind === kind))} />
    </div>
  `;
}
