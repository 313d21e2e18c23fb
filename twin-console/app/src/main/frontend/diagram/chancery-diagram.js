import NavigatedViewer from 'bpmn-js/lib/NavigatedViewer';
import diagramCss from 'bpmn-js/dist/assets/diagram-js.css?inline';
import bpmnCss from 'bpmn-js/dist/assets/bpmn-js.css?inline';

// One style sheet for the page, since the element draws in light DOM.
const style = document.createElement('style');
style.textContent = diagramCss + bpmnCss;
document.head.append(style);

const TALLEST = 560;
const LOWEST = 220;
/** Task names are unreadable below this zoom, so the diagram opens at the active elements instead. */
const MIN_READABLE_ZOOM = 0.6;
const AROUND = 50;
/** The type of our overlays, which excludes the buttons that open subprocesses. */
const MARK = 'mark';

/**
 * A BPMN diagram that highlights a case's active elements and the path it took. The mouse wheel scrolls the page, never
 * the diagram; buttons zoom. Each collapsed subprocess has its own plane, and one plane is shown at a time.
 */
class ChanceryDiagram extends HTMLElement {
  /** @param {{xml: string, label: string, names: object, tokens: string[], passed: string[], incidents: string[], marks: object[]}} what */
  async show(what) {
    const given = JSON.parse(what);
    if (this.xml !== given.xml || !this.viewer) {
      this.xml = given.xml;
      this.imported = this.draw(given);
    }
    await this.imported;
    if (this.xml !== given.xml || !this.viewer) return; // superseded by a newer request
    this.mark(given);
    this.note(given.marks);
    this.work = (given.tokens ?? []).filter((id) => this.isWork(id));
    this.fit();
  }

  async draw(given) {
    this.replaceChildren();
    const canvas = document.createElement('div');
    canvas.className = 'diagram-canvas';
    this.setAttribute('role', 'figure');
    this.setAttribute('aria-label', given.label);
    this.append(canvas, this.buttons(given.buttons));
    this.canvas = canvas;
    canvas.addEventListener('click', ({ target }) => this.afterPlaneChange(target));
    canvas.addEventListener('focusin', ({ target }) => this.reveal(target));
    const translate = (text, { element } = {}) => (element ? given.buttons.open.replace('%s', () => element) : text);
    this.viewer?.destroy();
    this.viewer = new NavigatedViewer({
      container: canvas,
      zoomScroll: { enabled: false },
      overlays: { defaults: { scale: { min: 1 } } },
      additionalModules: [{ translate: ['value', translate] }],
      bpmnRenderer: {
        defaultFillColor: 'var(--diagram-fill)',
        defaultStrokeColor: 'var(--diagram-stroke)',
        defaultLabelColor: 'var(--diagram-label)',
      },
    });
    this.viewer.on('import.parse.complete', ({ elementsById }) => {
      for (const [id, name] of Object.entries(given.names ?? {})) {
        if (elementsById?.[id]) elementsById[id].name = name;
      }
      // the first breadcrumb
      for (const element of Object.values(elementsById ?? {})) {
        if (element.$type === 'bpmn:Process') element.name = given.buttons.top;
      }
    });
    // overlays keep their size, so fewer fit at a lower zoom (figures.css)
    this.viewer.on('canvas.viewbox.changed', ({ viewbox: { scale } }) => {
      this.dataset.zoom = scale < 0.25 ? 'far' : scale < MIN_READABLE_ZOOM ? 'middle' : 'near';
    });
    this.viewer.on('root.set', ({ element }) => ([this.left, this.plane] = [this.plane, element]));
    await this.viewer.importXML(given.xml);
    this.top = this.plane;
    this.resizes?.disconnect();
    this.resizes = new ResizeObserver(() => this.fit());
    this.resizes.observe(this);
  }

  mark({ tokens = [], passed = [], incidents = [] }) {
    const canvas = this.viewer.get('canvas');
    const overlays = this.viewer.get('overlays');
    const elements = this.viewer.get('elementRegistry');
    for (const [id, marker] of this.marked ?? []) {
      if (elements.get(id)) canvas.removeMarker(id, marker);
    }
    overlays.remove({ type: MARK });
    this.marked = [
      ...passed.map((id) => [id, 'is-passed']),
      ...this.withCollapsedParents(tokens).map((id) => [id, 'is-token']),
      ...this.withCollapsedParents(incidents).map((id) => [id, 'is-stuck']),
    ].filter(([id]) => elements.get(id));
    for (const [id, marker] of this.marked) {
      canvas.addMarker(id, marker);
      if (marker === 'is-passed') continue;
      const sign = document.createElement('span');
      sign.className = `diagram-sign ${marker}`;
      sign.textContent = marker === 'is-stuck' ? '!' : '';
      overlays.add(id, MARK, { position: { top: -9, left: -9 }, scale: true, html: sign });
    }
  }

  /** Adds the collapsed subprocesses that hide these elements. */
  withCollapsedParents(ids) {
    const elements = this.viewer.get('elementRegistry');
    const all = new Set(ids);
    for (const id of all) {
      const root = elements.get(id) && this.viewer.get('canvas').findRoot(id);
      if (root?.type === 'bpmn:SubProcess') all.add(root.businessObject.id);
    }
    return [...all];
  }

  /** Fits the new plane, and moves the focus from the control that has just disappeared to the one that leads back. */
  afterPlaneChange(control) {
    if (!control.closest('.bjs-drilldown, a.bjs-crumb')) return;
    this.zoomed = false;
    this.fit();
    const opener = `[data-container-id="${CSS.escape(this.left.businessObject.id)}"] .bjs-drilldown`;
    const back = [...this.querySelectorAll(`a.bjs-crumb, ${opener}`)].findLast((one) => one.offsetParent);
    back?.focus({ preventScroll: true });
  }

  /** Pans to a subprocess whose button got the keyboard's focus. */
  reveal(control) {
    if (!control.matches('.bjs-drilldown:focus-visible')) return;
    this.viewer.get('canvas').scrollToElement(control.closest('[data-container-id]').dataset.containerId, AROUND);
  }

  /** Elements without a shape appear only in the text beside the diagram. */
  note(marks = []) {
    const elements = this.viewer.get('elementRegistry');
    for (const { element, tone, notes } of marks.filter((mark) => elements.get(mark.element))) {
      this.viewer.get('canvas').addMarker(element, `tone-${tone}`);
      this.marked.push([element, `tone-${tone}`]);
      if (notes.length === 0) continue;
      const html = document.createElement('div');
      html.className = 'heat-notes';
      for (const { tone, icon, text } of notes) {
        const note = html.appendChild(document.createElement('span'));
        note.className = `heat-note tone-${tone}`;
        note.textContent = text;
        if (icon) note.dataset.icon = icon;
      }
      // stays readable when zoomed out
      const position = { top: 0, left: (elements.get(element).width ?? 0) / 2 };
      this.viewer.get('overlays').add(element, MARK, { position, scale: { min: 0.8 }, html });
    }
  }

  buttons(texts = {}) {
    const bar = document.createElement('div');
    bar.className = 'diagram-buttons';
    const add = (sign, label, act) => {
      const button = document.createElement('button');
      button.type = 'button';
      button.textContent = sign;
      button.title = label ?? sign;
      button.setAttribute('aria-label', label ?? sign);
      button.addEventListener('click', act);
      bar.append(button);
      return button;
    };
    add('+', texts.larger, () => this.zoomBy(1.25));
    add('−', texts.smaller, () => this.zoomBy(0.8));
    this.here = add('◎', texts.here, () => this.showStands(true));
    add('⤢', texts.whole, () => this.showWhole(true));
    return bar;
  }

  zoomBy(factor) {
    this.zoomed = true;
    const canvas = this.viewer.get('canvas');
    canvas.zoom(canvas.zoom() * factor, 'auto');
  }

  isWork(id) {
    return /Task$|Activity$/.test(this.viewer.get('elementRegistry').get(id)?.type ?? '');
  }

  /** The open tasks in the plane that is shown, or the subprocesses that hide them. */
  stands() {
    const elements = this.viewer.get('elementRegistry');
    const shapes = this.withCollapsedParents(this.work ?? []).map((id) => elements.get(id));
    return shapes.filter((shape) => shape && this.viewer.get('canvas').findRoot(shape) === this.plane);
  }

  /** Sets the initial viewport: the whole diagram if it is readable, otherwise the active elements. */
  fit() {
    if (!this.viewer) return;
    const canvas = this.viewer.get('canvas');
    this.here.hidden = this.stands().length === 0;
    if (this.offsetWidth === 0 || this.zoomed) return;
    canvas.resized(); // forgets the previous plane's size
    if (!this.here.hidden && this.wholeScale() < MIN_READABLE_ZOOM) this.showStands();
    else this.showWhole();
  }

  wholeScale() {
    return Math.min(1, this.offsetWidth / (this.viewer.get('canvas').viewbox().inner.width + 40));
  }

  /** Shows the whole diagram, at the height that its aspect ratio requires. */
  showWhole(asked = false) {
    this.zoomed = asked;
    const canvas = this.viewer.get('canvas');
    const { inner } = canvas.viewbox();
    this.tall(inner.height * this.wholeScale() + 50);
    canvas.zoom('fit-viewport', 'auto');
    if (this.offsetWidth > 0 && canvas.zoom() > this.wholeScale()) canvas.zoom(this.wholeScale(), 'auto'); // leaves a margin
  }

  /** Shows the open tasks at a readable zoom. */
  showStands(asked = false) {
    this.zoomed = asked;
    const canvas = this.viewer.get('canvas');
    const boxes = this.stands();
    if (boxes.length === 0) return;
    const left = Math.min(...boxes.map(({ x }) => x)) - AROUND;
    const top = Math.min(...boxes.map(({ y }) => y)) - AROUND;
    const right = Math.max(...boxes.map(({ x, width }) => x + width)) + AROUND;
    const bottom = Math.max(...boxes.map(({ y, height }) => y + height)) + AROUND;
    const width = this.offsetWidth;
    const scale = Math.min(1, Math.max(MIN_READABLE_ZOOM, Math.min(width / (right - left), TALLEST / (bottom - top))));
    const height = this.tall(Math.max((bottom - top) * scale, 0.5 * width));
    canvas.viewbox({
      x: (left + right) / 2 - width / scale / 2,
      y: (top + bottom) / 2 - height / scale / 2,
      width: width / scale,
      height: height / scale,
    });
  }

  tall(wanted) {
    const height = Math.round(Math.min(TALLEST, Math.max(LOWEST, wanted)));
    this.canvas.style.height = `${height}px`;
    this.viewer.get('canvas').resized();
    return height;
  }

  disconnectedCallback() {
    // Layouts reattach their content while rendering, so clean up only if the element stays detached.
    setTimeout(() => {
      if (this.isConnected) return;
      this.resizes?.disconnect();
      this.viewer?.destroy();
      this.viewer = undefined;
    });
  }
}

customElements.define('chancery-diagram', ChanceryDiagram);
