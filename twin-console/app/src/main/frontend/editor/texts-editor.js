import { make } from '../process/dom.js';
import { button, showMarkers, translator } from './widgets.js';

const KEY = /^[\w.-]{1,200}$/;
/** The maximum number of rows rendered. Search finds the others. */
const MAX_ROWS = 1000;

/** A service's texts, the languages side by side. */
export class TextsFileEditor {
  #rows = new Map();
  #marks = [];

  constructor(host, given, listener) {
    this.given = given;
    this.listener = listener;
    this.t = translator(given.words);
    this.languages = Object.keys(given.texts);
    this.texts = new Map(this.languages.map((language) => [language, new Map(given.texts[language])]));
    this.keys = [...new Set(this.languages.flatMap((language) => [...this.texts.get(language).keys()]))];
    this.search = make('input', { type: 'search', id: 'texts-search' });
    this.missing = make('input', { type: 'checkbox', id: 'texts-missing' });
    this.search.oninput = this.missing.onchange = () => this.#filter();
    this.count = make('span', { id: 'texts-count', role: 'status' });
    this.body = make('tbody');
    const heads = ['key', ...this.languages].map((name) => make('th', { scope: 'col' }, this.t(name)));
    host.append(
      make(
        'div',
        { class: 'file-bar' },
        make('label', {}, this.t('search'), this.search),
        make('label', {}, this.missing, this.t('only-missing')),
        this.count,
        ...(given.editable ? [this.#adding()] : []),
      ),
      make('div', { class: 'texts-sheet' }, make('table', {}, make('thead', {}, make('tr', {}, ...heads)), this.body)),
    );
  }

  open(place) {
    this.search.value = place ?? '';
    this.#filter();
  }

  place() {
    return this.search.value;
  }

  written() {
    const changes = (language) => {
      const opened = new Map(this.given.texts[language]);
      return Object.fromEntries([...this.texts.get(language)].filter(([key, text]) => text !== (opened.get(key) ?? '')));
    };
    return { texts: Object.fromEntries(this.languages.map((language) => [language, changes(language)])) };
  }

  endTyping() {}

  close() {}

  mark(marks) {
    this.#marks = marks;
    this.#rows.forEach((row, key) => this.#decorate(row, key));
  }

  select(key) {
    if (!this.keys.includes(key)) return;
    if (!this.#rows.get(key)?.isConnected) {
      this.search.value = key;
      this.missing.checked = false;
      this.#filter();
    }
    this.#row(key).querySelector('textarea').focus();
  }

  #adding() {
    const key = make('input', { id: 'texts-new', autocomplete: 'off', spellcheck: false, required: '' });
    const add = button(this.t('add'), () => {}, { type: 'submit', id: 'texts-add' });
    const form = make('form', {}, make('label', {}, this.t('new-key'), key), add);
    key.oninput = () => key.setCustomValidity(KEY.test(key.value) ? '' : this.t('key.unusable'));
    form.onsubmit = (event) => {
      event.preventDefault();
      if (!this.keys.includes(key.value)) this.keys.push(key.value);
      this.select(key.value);
      key.value = '';
    };
    return form;
  }

  #filter() {
    const wanted = this.search.value.trim().toLowerCase();
    const has = (key) => [key, ...this.#said(key)].some((text) => text.toLowerCase().includes(wanted));
    this.found = this.keys.filter((key) => has(key) && (!this.missing.checked || this.#lacks(key)));
    this.body.replaceChildren(...this.found.slice(0, MAX_ROWS).map((key) => this.#row(key)));
    this.#count();
  }

  #count() {
    const text = this.t('count', {
      shown: Math.min(this.found.length, MAX_ROWS),
      all: this.keys.length,
      missing: this.keys.filter((key) => this.#lacks(key)).length,
    });
    if (this.count.textContent !== text) this.count.textContent = text;
  }

  #said(key) {
    return this.languages.map((language) => this.texts.get(language).get(key) ?? '');
  }

  #lacks(key) {
    return this.#said(key).some((text) => !text.trim());
  }

  #row(key) {
    if (!this.#rows.has(key)) {
      const cells = this.languages.map((language) => make('td', {}, this.#text(key, language)));
      const row = make('tr', { 'data-key': key }, make('th', { scope: 'row' }, make('code', {}, key)), ...cells);
      row.addEventListener('focusin', () => this.listener.selected(key));
      this.#rows.set(key, row);
      this.#decorate(row, key);
    }
    return this.#rows.get(key);
  }

  #text(key, language) {
    const area = make('textarea', { rows: 1, lang: language.replace('_', '-'), placeholder: this.t('missing') });
    area.setAttribute('aria-label', `${this.t(language)} ${key}`);
    area.value = this.texts.get(language).get(key) ?? '';
    area.readOnly = !this.given.editable;
    area.oninput = () => {
      this.texts.get(language).set(key, area.value);
      this.#count();
      this.listener.changed();
    };
    return area;
  }

  #decorate(row, key) {
    showMarkers(row.firstChild, this.#marks.filter(({ element }) => element === key));
  }
}
