/* Canonical encodings of bytes, numbers and text. Non-canonical input is rejected. */

const encoder = new TextEncoder();

export const bytesOf = (text) => encoder.encode(text);
export const same = (a, b) => a.length === b.length && a.every((byte, i) => byte === b[i]);
export const hex = (bytes) => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');

export function joined(...parts) {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  parts.reduce((at, part) => (all.set(part, at), at + part.length), 0);
  return all;
}

/** RFC 4648 §4 with padding. */
export function base64(bytes) {
  let text = '';
  for (let at = 0; at < bytes.length; at += 8192) text += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return btoa(text);
}

/** RFC 4648 §5 without padding. */
export const base64url = (bytes) => base64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Decodes base64; undefined unless it is padded and its unused bits are zero. */
export function fromBase64(text) {
  if (typeof text !== 'string' || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) return undefined;
  try {
    const bytes = Uint8Array.from(atob(text), (c) => c.charCodeAt(0));
    return base64(bytes) === text ? bytes : undefined;
  } catch {
    return undefined;
  }
}

const ofLength = (text, length) => {
  const bytes = fromBase64(text);
  return bytes?.length === length ? bytes : undefined;
};
export const hashOf = (text) => ofLength(text, 32);
export const saltOf = (text) => ofLength(text, 16);

/** ASCII decimal without leading zeroes, below 10^18. */
export const numberOf = (text) => (/^(0|[1-9][0-9]{0,17})$/.test(text) ? BigInt(text) : undefined);

/** Decodes UTF-8 without normalisation; undefined if it is invalid. */
export function textOf(bytes) {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Whether a value is a string that UTF-8 can encode. A lone surrogate, which JSON can escape, is not. */
export const isText = (value) => typeof value === 'string' && !/\p{Surrogate}/u.test(value);

/** Returns the lines of a hand-written file, without blanks and comments. A byte order mark is not whitespace. */
export const linesOf = (text) =>
  text
    .split(/\r\n|\r|\n/)
    .map((line) => line.replace(/^[ \t]+|[ \t]+$/g, ''))
    .filter((line) => line && !line.startsWith('#'));

/** A format error. */
export class Malformed extends Error {
  constructor(line, flaw) {
    super(`line ${line}: ${flaw}`);
    this.line = line;
    this.flaw = flaw;
  }
}
