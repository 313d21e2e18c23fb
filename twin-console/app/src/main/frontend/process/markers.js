import { make } from './dom.js';

const SIGNS = { ERROR: '✕', WARNING: '!', COMMENT: '…' };

/** Shows findings and comments as markers on the elements. The lists below the editor have the same content. */
export function showMarkers(modeler, marks, t) {
  const overlays = modeler.get('overlays');
  const elements = modeler.get('elementRegistry');
  overlays.remove({ type: 'mark' });
  for (const [element, own] of Map.groupBy(marks, (mark) => elements.get(mark.element))) {
    if (!element?.parent) continue;
    const signs = [...Map.groupBy(own, ({ kind }) => kind)].map(([kind, some]) => {
      const text = some.map((mark) => `${t(`own.mark.${kind}`)}${mark.text}`).join('\n');
      const attributes = { 'data-kind': kind, role: 'img', title: text, 'aria-label': text };
      return make('span', attributes, SIGNS[kind] + (some.length > 1 ? some.length : ''));
    });
    const html = make('div', { class: 'process-marks', 'data-element': element.id }, ...signs);
    html.addEventListener('click', () => modeler.get('selection').select(element));
    overlays.add(element, 'mark', { position: corner(element), html, scale: { min: 0.8 } });
  }
}

/** The corners of a flow's bounding box may be far from the flow. */
function corner({ waypoints }) {
  if (!waypoints) return { top: -12, left: -10 };
  const [from, to] = waypoints;
  const along = (axis) => (from[axis] + to[axis]) / 2 - Math.min(...waypoints.map((point) => point[axis])) - 10;
  return { top: along('y'), left: along('x') };
}
