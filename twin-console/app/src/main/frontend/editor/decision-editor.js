import { EditorState, Prec, StateEffect } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import Modeler from 'dmn-js/lib/Modeler';
import Viewer from 'dmn-js/lib/NavigatedViewer';
import camunda from 'camunda-dmn-moddle/resources/camunda.json';
import diagramCss from 'dmn-js/dist/assets/diagram-js.css?inline';
import sharedCss from 'dmn-js/dist/assets/dmn-js-shared.css?inline';
import drdCss from 'dmn-js/dist/assets/dmn-js-drd.css?inline';
import tableCss from 'dmn-js/dist/assets/dmn-js-decision-table.css?inline';
import controlsCss from 'dmn-js/dist/assets/dmn-js-decision-table-controls.css?inline';
import literalCss from 'dmn-js/dist/assets/dmn-js-literal-expression.css?inline';
import boxedCss from 'dmn-js/dist/assets/dmn-js-boxed-expression.css?inline';
import boxedControlsCss from 'dmn-js/dist/assets/dmn-js-boxed-expression-controls.css?inline';
import fontCss from 'dmn-js/dist/assets/dmn-font/css/dmn-embedded.css?inline';
import { addStyle, COLOURS, make } from '../process/dom.js';
import { afterDrawing, button, showMarkers, translator } from './widgets.js';

// The font is included twice: inline, and as files for old browsers. Vaadin's import is not a plain string.
const font = String(fontCss).replace(/@font-face\s*{[^}]*\.eot[^}]*}/, '');
addStyle(diagramCss, sharedCss, drdCss, tableCss, controlsCss, literalCss, boxedCss, boxedControlsCss, font);

/** Excludes `date`: the engine converts it to a date-time, which no date written by the editor would match. */
const TYPES = ['string', 'boolean', 'integer', 'number', 'dateTime', 'Any'];
const VIEWERS = ['drd', 'decisionTable', 'literalExpression', 'boxedExpression'];

/** A DMN file in dmn-js, with a tab for its diagram and for each decision. */
export class DecisionFileEditor {
  #marks = [];
  #selected = '';

  constructor(host, given, listener) {
    this.given = given;
    this.listener = listener;
    this.t = translator(given.words);
    this.tabs = make('div', { class: 'file-tabs', role: 'group', 'aria-label': this.t('views') });
    this.bar = make('div', { class: 'file-bar' }, this.tabs);
    this.canvas = make('div', { class: 'decision-canvas' });
    this.said = make('p', { class: 'file-said', role: 'status' });
    host.append(this.bar, this.canvas, this.said);
    this.drawing = afterDrawing(this.canvas, () => {
      this.canvas.querySelectorAll('.cm-editor').forEach(adaptFeelEditor);
      this.#decorate();
    });
    for (const type of ['click', 'focusin']) {
      this.canvas.addEventListener(type, ({ target }) => {
        const cell = target.closest('[data-row-id]');
        if (!cell) return;
        this.#choose(cell.dataset.rowId);
        this.canvas.classList.toggle('round-range', /^\(.*\.\.|\.\..*\)/.test(cell.textContent));
      });
    }
  }

  async open(place) {
    let { warnings } = await this.#read(this.given.editable ? Modeler : Viewer);
    warnings = warnings.filter(({ message }) => /^unparsable content/.test(message));
    if (this.given.editable && warnings.length > 0) {
      // dmn-js would drop whatever it could not parse when saving.
      await this.#read(Viewer);
      this.bar.after(make('p', { class: 'file-said', role: 'alert' }, `${this.t('foreign')} (${warnings[0].message})`));
    } else if (this.given.editable) {
      this.bar.append(this.#step('undo'), this.#step('redo'));
    }
    const views = this.dmn.getViews();
    await this.#show(views.find(({ id }) => id === place) ?? views.find(({ type }) => type !== 'drd') ?? views[0]);
  }

  place() {
    return this.dmn?.getActiveView()?.id;
  }

  async written() {
    return { content: (await this.dmn.saveXML({ format: true })).xml };
  }

  endTyping() {
    this.dmn?.getActiveViewer()?.get('directEditing', false)?.complete();
  }

  mark(marks) {
    this.#marks = marks;
    this.#decorate();
  }

  async select(id) {
    const views = this.dmn.getViews();
    const view = views.find((one) => idsOf(one).includes(id)) ?? views.find(({ type }) => type === 'drd');
    if (!view) return;
    if (view.id !== this.place()) await this.#show(view);
    this.#selected = id;
    this.#decorate();
    if (view.type === 'drd') {
      const viewer = this.dmn.getActiveViewer();
      viewer.get('selection').select(viewer.get('elementRegistry').get(id) ?? null);
    } else {
      this.canvas.querySelector('[data-chosen]')?.scrollIntoView({ block: 'nearest' });
    }
  }

  close() {
    this.drawing.disconnect();
    this.dmn?.destroy();
  }

  #read(Kind) {
    this.dmn?.destroy();
    const translated = { additionalModules: [{ translate: ['value', this.t] }] };
    this.dmn = new Kind({
      container: this.canvas,
      moddleExtensions: { camunda },
      common: { debounceInput: false, dataTypes: TYPES, drdRenderer: COLOURS },
      ...Object.fromEntries(VIEWERS.map((viewer) => [viewer, translated])),
    });
    this.dmn.on('views.changed', () => this.#showTabs());
    this.dmn.on('viewer.created', ({ type, viewer }) => {
      viewer.on('commandStack.changed', ({ trigger }) => trigger === 'clear' || this.listener.changed());
      if (type !== 'drd') return;
      viewer.on('selection.changed', ({ newSelection }) => this.#choose(newSelection[0]?.id ?? ''));
      // Standard Operaton requires it to deploy a decision.
      viewer.on('commandStack.shape.create.executed', ({ context: { shape } }) => {
        if (shape.type === 'dmn:Decision') shape.businessObject.historyTimeToLive ??= 'P3650D';
      });
    });
    return this.dmn.importXML(this.given.content, { open: false });
  }

  async #show(view) {
    this.endTyping();
    await this.dmn.open(view);
    if (view.type === 'drd') this.dmn.getActiveViewer().get('canvas').zoom('fit-viewport', 'auto');
    this.#showTabs();
  }

  #step(name) {
    return button(this.t(name), () => this.dmn.getActiveViewer().get('commandStack')[name](), { 'data-act': name });
  }

  #showTabs() {
    const focused = this.tabs.contains(document.activeElement) && document.activeElement.dataset.view;
    const tabs = this.dmn.getViews().map((view) => {
      const open = () => this.#show(view).then(() => this.#choose(view.type === 'drd' ? '' : view.id));
      const name = view.type === 'drd' ? this.t('diagram') : view.name || view.id;
      return button(name, open, { 'data-view': view.id, 'aria-pressed': view.id === this.place() });
    });
    this.tabs.replaceChildren(...tabs);
    tabs.find((tab) => tab.dataset.view === focused)?.focus();
    this.#decorate();
  }

  #choose(id) {
    if (id === this.#selected) return;
    this.#selected = id;
    this.listener.selected(id);
    this.#decorate();
  }

  #decorate() {
    const of = (ids) => this.#marks.filter(({ element }) => ids.includes(element));
    const views = this.dmn?.getViews() ?? [];
    for (const tab of this.tabs.children) {
      const view = views.find(({ id }) => id === tab.dataset.view);
      if (view) showMarkers(tab, of(idsOf(view)));
    }
    this.canvas.querySelector('.tjs-table-container')?.setAttribute('tabindex', 0); // it scrolls
    const rules = new Map((this.dmn?.getActiveView()?.element.decisionLogic?.rule ?? []).map((rule) => [rule.id, rule]));
    for (const cell of this.canvas.querySelectorAll('td.rule-index[data-row-id]')) {
      const ids = idsOfRule(rules.get(cell.dataset.rowId) ?? {});
      showMarkers(cell, of(ids));
      cell.parentElement.toggleAttribute('data-chosen', ids.includes(this.#selected));
    }
    for (const shape of this.canvas.querySelectorAll('.djs-shape')) {
      const view = views.find(({ id }) => id === shape.dataset.elementId);
      showMarkers(shape, of(view ? idsOf(view) : [shape.dataset.elementId]));
    }
    const text = of([this.#selected, this.place()]).map((mark) => mark.text).join('\n');
    if (this.said.textContent !== text) this.said.textContent = text;
  }
}

/** Brackets are not closed automatically, because those of a range such as `[0..20)` need not match. */
const CLOSE_ONLY_QUOTES = Prec.highest(EditorState.languageData.of(() => [{ closeBrackets: { brackets: ['"'] } }]));

/**
 * CodeMirror follows the layout's slot and takes its shadow root for its own. It then finds neither the focus nor the
 * selection, and its styles do not apply.
 */
function adaptFeelEditor(editor) {
  const view = EditorView.findFromDOM(editor);
  if (!view || view.root === document) return;
  view.setRoot(document);
  view.dispatch({ effects: StateEffect.appendConfig.of(CLOSE_ONLY_QUOTES) });
  if (view.hasFocus) view.focus(); // places the caret
}

const idsOfRule = (rule) => [rule, ...(rule.inputEntry ?? []), ...(rule.outputEntry ?? [])].map(({ id }) => id);

/** Covers a decision and all its children. */
function idsOf({ element }) {
  const logic = element.decisionLogic ?? {};
  const columns = [...(logic.input ?? []), ...(logic.output ?? [])];
  const parts = [element, logic, ...columns, ...columns.map((column) => column.inputExpression ?? {})];
  return [...parts.map(({ id }) => id), ...(logic.rule ?? []).flatMap(idsOfRule)];
}
