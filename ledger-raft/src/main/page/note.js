import { base64, bytesOf, fromBase64, hashOf, hex, joined, Malformed, numberOf, same } from './bytes.js';
import { isP256Key, isSm2Key } from './curves.js';
import { isSigned, sha256 } from './primitives.js';

/* C2SP signed-note, tlog-checkpoint and tlog-cosignature. */

const COSIGNATURE = Uint8Array.of(4);
const MAX_SIGNATURES = 64;

const is32 = (bytes) => bytes.length === 32;

/* Key encodings, as in SignatureAlgorithm. */
const ALGORITHMS = [
  { name: 'ed25519', type: Uint8Array.of(1), isKey: is32 },
  { name: 'p-256', type: Uint8Array.of(2), isKey: isP256Key },
  { name: 'sm2', type: joined(Uint8Array.of(255), bytesOf('1.2.156.10197.1.501')), isKey: isSm2Key },
];

const isKeyName = (name) => name !== '' && !/[+\p{Z}\p{Cc}]/u.test(name);

/** Parses name+hex id+base64(type || key); undefined for any other key type. */
async function parseKey(text, types) {
  const [name, id, key, ...more] = text.split('+');
  const typed = key === undefined ? undefined : fromBase64([key, ...more].join('+'));
  const found = typed && types.find(({ type, isKey }) => same(typed.slice(0, type.length), type) && isKey(typed.slice(type.length)));
  if (!isKeyName(name) || !found) return undefined;
  const bytes = typed.slice(found.type.length);
  const keyId = await idOf(name, found.name, bytes, typed);
  return hex(keyId) === id ? { name, id: keyId, bytes, text, algorithm: found.name } : undefined;
}

async function idOf(name, algorithm, bytes, typed) {
  return (await sha256(algorithm === 'p-256' ? bytes : joined(bytesOf(name), Uint8Array.of(10), typed))).slice(0, 4);
}

/** Returns the same key under another log's name. */
export async function renamed({ algorithm, bytes }, name) {
  const typed = joined(ALGORITHMS.find((known) => known.name === algorithm).type, bytes);
  const id = await idOf(name, algorithm, bytes, typed);
  return { name, id, bytes, text: `${name}+${hex(id)}+${base64(typed)}`, algorithm };
}

export const parseLogKey = (text) => parseKey(text, ALGORITHMS);
export const parseWitnessKey = (text) => parseKey(text, [{ name: 'ed25519', type: COSIGNATURE, isKey: is32 }]);

/** Java's Instant format, for the years 0000 to 9999. */
export const isInstant = (text) => {
  if (typeof text !== 'string' || !/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.(\d{3}){1,3})?Z$/.test(text) || /\.\d*000Z$/.test(text)) return false;
  const seconds = `${text.slice(0, 19)}.000Z`;
  const date = new Date(seconds);
  return !Number.isNaN(date.getTime()) && date.toISOString() === seconds;
};

/** Returns nanoseconds since the epoch; Date has only millisecond precision. */
export const nanosOf = (instant) =>
  BigInt(Date.parse(`${instant.slice(0, 19)}Z`)) * 1000000n + BigInt(instant.slice(20, -1).padEnd(9, '0'));

/** @param {number} before the number of preceding lines in the file */
export function parseNote(text, before) {
  let line = 1;
  for (const c of text) {
    if (c === '\n') line++;
    else if (c < ' ') throw new Malformed(before + line, 'CONTROL_CHARACTER');
  }
  const split = text.lastIndexOf('\n\n');
  if (split < 0) throw new Malformed(before + line - 1, 'NO_EMPTY_LINE');
  if (!text.endsWith('\n')) throw new Malformed(before + line - 1, 'ENDS_EARLY');
  const signed = text.slice(0, split + 1);
  const first = before + signed.split('\n').length + 1;
  const lines = text.slice(split + 2).split('\n').slice(0, -1);
  const signatures = lines.map((each, i) => {
    const found = /^\u2014 ([^ ]+) ([^ ]+)$/u.exec(each);
    const bytes = found && isKeyName(found[1]) ? fromBase64(found[2]) : undefined;
    if (!bytes || bytes.length <= 4) throw new Malformed(first + i, 'BAD_SIGNATURE_LINE');
    return { name: found[1], id: bytes.slice(0, 4), bytes: bytes.slice(4) };
  });
  if (signatures.length === 0 || signatures.length > MAX_SIGNATURES) {
    throw new Malformed(first + signatures.length, 'BAD_SIGNATURE_LINE');
  }
  return { signed, signatures };
}

/** @param {number} before the number of preceding lines in the file */
export function parseCheckpoint(text, before) {
  const note = parseNote(text, before);
  const lines = note.signed.split('\n');
  // A key may sign only once; otherwise a line could be added undetected.
  const keys = new Set(note.signatures.map(({ name, id }) => `${name}+${hex(id)}`));
  if (keys.size < note.signatures.length) {
    throw new Malformed(before + lines.length + note.signatures.length, 'BAD_SIGNATURE_LINE');
  }
  if (lines.length !== 5 || lines[0] === '') throw new Malformed(before + 1, 'BAD_CHECKPOINT');
  const size = numberOf(lines[1]);
  if (size === undefined) throw new Malformed(before + 2, 'BAD_SIZE');
  const root = hashOf(lines[2]);
  if (!root) throw new Malformed(before + 3, 'BAD_HASH');
  const time = lines[3].startsWith('time ') ? lines[3].slice(5) : '';
  if (!isInstant(time)) throw new Malformed(before + 4, 'BAD_TIME');
  return { ...note, origin: lines[0], size, root, time };
}

export function renderNote({ signed, signatures }) {
  const lines = signatures.map(({ name, id, bytes }) => `\u2014 ${name} ${base64(joined(id, bytes))}\n`);
  return `${signed}\n${lines.join('')}`;
}

/** Whether a signature line names this key. */
export const namesKey = (key, line) => key.name === line.name && same(key.id, line.id);

/**
 * Returns the trusted log keys that signed a checkpoint, primary key first, or a failure verdict. Other algorithms
 * supplement Ed25519 and cannot replace it. If only the log's SM2 key is trusted, that signature is required.
 *
 * @param {Map<object, object>} ended the keys that are invalid for this checkpoint, with the reason
 */
export async function signedByLog(checkpoint, logs, ended) {
  const named = logs.filter((known) => checkpoint.signatures.some((line) => namesKey(known, line)));
  // an invalid signature by any known key invalidates the note, regardless of its position
  const spoilt = (await Promise.all(named.map((known) => forgedLine(checkpoint, known)))).includes(true);
  const signed = named.filter((key) => key.name === checkpoint.origin);
  if (spoilt || (named.length > 0 && signed.length === 0)) return { verdict: 'altered', part: 'CHECKPOINT', field: '' };
  const isMain = ({ algorithm }) => algorithm === 'ed25519';
  const own = signed.filter((key) => !ended.has(key));
  const first = own.find(isMain) ?? signed.find(isMain) ?? signed[0];
  if (first && ended.has(first)) {
    const { key, since, doubt } = ended.get(first);
    return doubt ? { verdict: 'unordered', key, doubt } : { verdict: 'ended', key, since };
  }
  const mainAsked = logs.some((key) => key.name === checkpoint.origin && isMain(key));
  const counts = own.find(isMain) ?? (mainAsked ? undefined : own[0]);
  if (!counts) return { verdict: 'unknown', signer: checkpoint.signatures[0].name };
  return { keys: [counts, ...own.filter((key) => key !== counts)] };
}

/** Whether a signature line names this key but does not verify. */
async function forgedLine(checkpoint, key) {
  for (const line of checkpoint.signatures.filter((each) => namesKey(key, each))) {
    if (!(await isSigned(key.bytes, bytesOf(checkpoint.signed), line.bytes, key.algorithm))) return true;
  }
  return false;
}

/** Returns the witness's cosignature time in epoch seconds; undefined if it is absent, 'forged' if it is invalid. */
export async function cosigned(checkpoint, key) {
  const line = checkpoint.signatures.find((each) => namesKey(key, each));
  if (!line) return undefined;
  if (line.bytes.length !== 72) return 'forged';
  const seconds = new DataView(line.bytes.buffer, line.bytes.byteOffset).getBigInt64(0);
  // Dates after the year 9999 are not supported.
  if (seconds <= 0n || seconds > 253402300799n) return 'forged';
  const message = bytesOf(`cosignature/v1\ntime ${seconds}\n${checkpoint.signed}`);
  return (await isSigned(key.bytes, message, line.bytes.slice(8))) ? Number(seconds) : 'forged';
}
