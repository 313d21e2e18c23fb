/* Splits a text into parts that each fit a QR code which a phone can read, and joins them in any order. */

const PART_LENGTH = 400;

export function split(text) {
  const parts = text.match(new RegExp(`.{1,${PART_LENGTH}}`, 'g'));
  return parts.map((part, index) => `${text.slice(-6)} ${index} ${parts.length} ${part}`);
}

export class Joiner {
  #id;
  #parts = [];

  /** @returns how many parts there are and how many are known, and the `text` once all are */
  add(frame) {
    const [, id, index, count, part] = frame.match(/^(\S{6}) (\d{1,2}) (\d{1,2}) (\S+)$/) ?? [];
    if (id && id !== this.#id) [this.#id, this.#parts] = [id, Array(Number(count)).fill('')];
    if (id && Number(index) < this.#parts.length) this.#parts[index] = part;
    const known = this.#parts.filter(Boolean).length;
    return { known, count: this.#parts.length, text: known && known === this.#parts.length ? this.#parts.join('') : undefined };
  }
}
