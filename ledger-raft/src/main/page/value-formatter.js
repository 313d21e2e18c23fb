import { moment } from './dom.js';
import { valueIn, JsonNumber } from './json.js';

/*
 * Formats values for display only. Verification uses the committed text, which is also shown. A variable is committed
 * as its engine type, a colon and text; a decision's input or output as JSON; a personal field as a nested commitment
 * in base64url.
 */

const WHOLE = new Set(['long', 'integer', 'short']);
const NUMBER = /^-?\d+(\.\d+)?(E-?\d+)?$/;
/** Amounts of money have two decimals. A number without decimals is often an identifier. */
const AMOUNT = /^-?\d{4,15}\.\d{2}$/;
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d{1,9})?)?(Z|[+-]\d\d:\d\d)$/;
const TAG = /^\$(number|date|time|dateTime|duration)$/;
const LATEST = 8.64e15; // ECMA-262 §21.4.1.1

const isComposed = (value) => value !== null && typeof value === 'object' && !(value instanceof JsonNumber);

const membersOf = (value) => (value instanceof Map ? [...value] : Object.entries(value));

/** Whether the value is a personal field's commitment rather than its content. */
export const isCommitment = (value) => /^[-_A-Za-z0-9]{43}$/.test(value);

export class ValueFormatter {
  /** @param titles see titles.js */
  constructor({ say, locale, zone }, titles) {
    Object.assign(this, { say, locale, zone, titles });
  }

  /** Formats a disclosed value. */
  opened({ name, value, personal }) {
    if (personal) return this.text(name, personal.text);
    if (isCommitment(value)) return this.say('value.sealed', value);
    const [, type, text] = /^([a-zA-Z]+):([^]*)$/.exec(value) ?? [];
    if (type !== undefined) return this.typed(name, type, text);
    const [, part, inner] = /^(inputs|outputs)\.(.+)$/.exec(name) ?? [];
    return this.json(part ? inner : name, value, part === 'outputs');
  }

  typed(name, type, text) {
    const { say } = this;
    if (type === 'string') return this.text(name, text);
    if (text === '') return say('value.none');
    if (type === 'boolean' && /^[01]$/.test(text)) return say(`value.${text}`);
    if (type === 'date' && /^-?\d{1,16}$/.test(text) && Math.abs(text) <= LATEST) return this.at(Number(text));
    if ((WHOLE.has(type) && /^-?\d+$/.test(text)) || (type === 'decimal' && NUMBER.test(text))) return this.number(text);
    if (type === 'temporal' || type === 'json') return this.json(name, text, false);
    if (type === 'personal') return say('value.sealed', text);
    return say('value.other', type, text);
  }

  /** Shows text unchanged, an option by its label, and multiple options or list entries in sequence. */
  text(name, text) {
    if (text === '') return this.say('value.empty');
    const entry = /^(.+)\[\d+\]$/.test(name);
    // ordinary text may contain brackets
    const list = text.startsWith('[') || (entry && text.startsWith('{')) ? valueIn(text) : undefined;
    if (list !== undefined) return this.stated(name, list);
    return this.titles.option(name, text) ?? this.amount(text);
  }

  /** Matches the console's format. */
  amount(text) {
    return AMOUNT.test(text) ? this.number(text) : text;
  }

  json(name, value, output) {
    const parsed = valueIn(value);
    if (parsed === undefined) return value;
    return output ? this.output(name, parsed) : this.stated(name, parsed);
  }

  /** Formats a decision's output. Withheld and missing values are recorded as strings (see the record format). */
  output(name, value) {
    return this.stated(name, value === 'null' ? null : value);
  }

  /** Formats a record's plaintext value. */
  stated(name, value) {
    const { say } = this;
    if (value === null || value === undefined) return say('value.none');
    if (typeof value === 'boolean') return say(value ? 'value.1' : 'value.0');
    if (typeof value === 'number' || value instanceof JsonNumber) return this.number(String(value));
    if (typeof value === 'string') {
      if (INSTANT.test(value) && !Number.isNaN(Date.parse(value))) return this.at(Date.parse(value));
      return value === '' ? say('value.empty') : (this.titles.option(name, value) ?? this.amount(value));
    }
    const [[tag, text] = [], ...others] = membersOf(value);
    if (TAG.test(tag) && typeof text === 'string' && others.length === 0) {
      return tag === '$number' ? this.number(text) : this.stated(name, text);
    }
    const parts = Array.isArray(value)
      ? value.map((each) => this.stated(name, each))
      : membersOf(value).map(([key, each]) => say('list.member', this.titles.field(key) ?? key, this.stated(key, each)));
    const lines = Array.isArray(value) && value.some(isComposed);
    return parts.length === 0 ? say('value.empty') : parts.join(lines ? '\n' : say('list.and'));
  }

  /** Groups digits without rounding. */
  number(text) {
    const [whole, fraction] = text.split('.');
    if (!/^-?\d+$/.test(whole)) return text;
    const grouped = new Intl.NumberFormat(this.locale).format(BigInt(whole));
    const sign = whole.startsWith('-') && !grouped.startsWith('-') ? '-' : '';
    return sign + grouped + (fraction === undefined || fraction === '0' ? '' : `.${fraction}`);
  }

  at(time) {
    return moment(time, this.locale, this.zone, true);
  }
}
