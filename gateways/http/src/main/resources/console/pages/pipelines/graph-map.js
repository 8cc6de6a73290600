import { useEffect, useState } from 'preact/hooks';
import { html } from '../../kit/html.js';
import { CARD } from './layout.js';
import { lookOf, stageState } from './model.js';

/** @import { PipelineStatus } from 'hadron-api' */

const WHOLE = { x: 0, y: 0, width: 1, height: 1 };
const LARGEST = { width: 560, height: 64, scale: 0.14 };

/**
 * Returns the visible part of a scrolling element, in shares of its contents.
 * @param {{current: HTMLElement | null}} viewport
 * @param {import('./layout.js').Layout} layout
 */
function useVisiblePart(viewport, layout) {
  const [part, setPart] = useState(WHOLE);
  useEffect(() => {
    const box = viewport.current;
    if (!box) return undefined;
    const measure = () =>
      setPart({
        x: box.scrollLeft / box.scrollWidth,
        y: box.scrollTop / box.scrollHeight,
        width: box.clientWidth / box.scrollWidth,
        height: box.clientHeight / box.scrollHeight,
      });
    const observer = new ResizeObserver(measure);
    observer.observe(box);
    box.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      box.removeEventListener('scroll', measure);
    };
  }, [viewport, layout]);
  return part;
}

/**
 * A miniature of a graph that does not fit. It shows trouble out of sight, and a drag scrolls there.
 * @param {{layout: import('./layout.js').Layout, pipeline: PipelineStatus,
 *   viewport: {current: HTMLElement | null}}} props
 */
export function GraphMap({ layout, pipeline, viewport }) {
  const part = useVisiblePart(viewport, layout);
  if (!(part.width < 1 || part.height < 1)) return null;
  const { width, height, cards, edges, waysBack } = layout;
  const scale = Math.min(LARGEST.scale, LARGEST.width / width, LARGEST.height / height);
  const tones = new Map(pipeline.stages.map((stage) => [stage.name, lookOf(stageState(stage, pipeline)).tone]));

  /** @param {PointerEvent & {currentTarget: SVGElement}} event */
  function drag(event) {
    const box = viewport.current;
    if (!box || event.buttons !== 1) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const map = event.currentTarget.getBoundingClientRect();
    box.scrollTo(
      ((event.clientX - map.left) / map.width) * box.scrollWidth - box.clientWidth / 2,
      ((event.clientY - map.top) / map.height) * box.scrollHeight - box.clientHeight / 2,
    );
  }

  return html`
    <div class="graph-map" aria-hidden="true">
      <svg viewBox=${`0 0 ${width} ${height}`} preserveAspectRatio="none" width=${Math.max(96, width * scale)}
        height=${Math.max(20, height * scale)} onPointerDown=${drag} onPointerMove=${drag}>
        <rect class="graph-map-part" x=${part.x * width} y=${part.y * height} rx="24"
          width=${part.width * width} height=${part.height * height} />
        <path d=${[...edges, ...waysBack].map(({ path }) => path).join('')} />
        ${cards.map(({ name, x, y }) => html`<rect class=${tones.get(name)} x=${x} y=${y} rx="16" ...${CARD} />`)}
      </svg>
    </div>
  `;
}
