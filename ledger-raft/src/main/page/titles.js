import { elementsIn, properties } from './model.js';

/* Labels of fields, options and elements, from the model files. A standalone receipt has no files, so no labels. */

export class Titles {
  /** @param {Object<string, string>} files verified contents by file name */
  constructor(files, language) {
    const end = language === 'en' ? '_en.properties' : '_zh_CN.properties';
    this.texts = new Map();
    for (const [name, text] of Object.entries(files)) {
      if (name.endsWith(end)) properties(text).forEach((value, key) => this.texts.set(key, value));
    }
    this.elements = elementsIn(files);
  }

  get service() {
    return this.texts.get('title');
  }

  /** @returns undefined if no form has the field */
  field(name) {
    return this.texts.get(`field.${name}`);
  }

  option(name, value) {
    return this.texts.get(`option.${name}.${value}`);
  }

  /** Looks up any other text. */
  text(key) {
    return this.texts.get(key);
  }

  element(id) {
    return this.texts.get(`element.${id}`) ?? (this.elements.get(id)?.name || undefined);
  }
}
