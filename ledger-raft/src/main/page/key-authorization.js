import { bytesOf, fromBase64, linesOf, numberOf, same } from './bytes.js';
import { parseLogKey } from './note.js';
import { isSigned } from './primitives.js';

/* Checks which officers authorised a change of the log's keys, as KeyChangeRecord does. */

const COMPROMISE_APPROVALS = 2;

/** Whether an officers file has any content, valid or not. */
export const names = (text) => linesOf(text ?? '').length > 0;

/** Whether a file looks like a list of officers rather than a receipt, page or key history. */
export const isOfficers = (text) => /^(until \d+ )?[^\s+]+\+[0-9a-f]{8}\+\S+$/.test(linesOf(text ?? '')[0] ?? '');

/** Parses officers.vkey into [{key, until}]; undefined if it is empty or malformed. */
export async function parseOfficers(text) {
  const officers = [];
  for (const line of linesOf(text)) {
    const [, number, named] = /^(?:until ([^ ]+) )?([^ ]+)$/.exec(line) ?? [];
    const until = number === undefined ? undefined : numberOf(number);
    const key = named === undefined ? undefined : await parseLogKey(named);
    if (!key || (number !== undefined && until === undefined)) return undefined;
    // two names for one key would let one person give both approvals
    if (officers.some((other) => same(other.key.bytes, key.bytes))) return undefined;
    officers.push({ key, until });
  }
  return officers.length > 0 ? officers : undefined;
}

/** Returns the bytes that officers sign. */
function orderOf(origin, events) {
  const texts = events.map(({ type, key, after, since }) => {
    const named = JSON.stringify(key.text);
    if (type === 'key-added') return `{"after":${JSON.stringify(after.text)},"key":${named},"type":"key-added"}`;
    const when = type === 'key-compromised' ? `"since":"${since}",` : '';
    return `{"key":${named},${when}"type":"${type}"}`;
  });
  return bytesOf(`chancery key order v1\n${origin}\n[${texts.join(',')}]\n`);
}

/** Parses a record's authority: its signatures, if any, and whether all are well-formed. */
export async function authorityOf(authority = []) {
  const lines = [];
  for (const each of Array.isArray(authority) ? authority : []) {
    const { key, signature } = Object(each);
    const named = typeof key === 'string' ? await parseLogKey(key) : undefined;
    const bytes = fromBase64(signature);
    if (named && bytes) lines.push({ key: named, bytes });
  }
  return { lines, readable: Array.isArray(authority) && lines.length === authority.length };
}

/**
 * Checks that enough distinct officers authorised the change: one, or two for a compromise. One invalid signature by an
 * officer invalidates the authorisation. Other signers are ignored.
 *
 * @returns {Promise<{kind: 'ordered'|'claimed'|'unordered', names: string[], needed: number}>} 'claimed' if no officers
 *   are configured
 */
export async function checkAuthorization(officers, { lines, readable }, origin, events, index) {
  const needed = events.some(({ type }) => type === 'key-compromised') ? COMPROMISE_APPROVALS : 1;
  if (!officers && readable && lines.length === 0) return { kind: 'claimed', names: [], needed };
  const order = orderOf(origin, events);
  const mayOrder = ({ key }) =>
    !officers || officers.some((one) => one.key.text === key.text && (one.until === undefined || index < one.until));
  const names = new Set();
  let forged = !readable;
  for (const line of lines.filter(mayOrder)) {
    if (await isSigned(line.key.bytes, order, line.bytes, line.key.algorithm)) names.add(line.key.name);
    else forged = true;
  }
  const sorted = [...names].sort();
  if (forged || names.size < needed) return { kind: 'unordered', names: sorted, needed };
  return { kind: officers ? 'ordered' : 'claimed', names: sorted, needed };
}
