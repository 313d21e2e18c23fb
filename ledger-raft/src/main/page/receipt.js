import { base64, bytesOf, hashOf, Malformed, numberOf, same, textOf } from './bytes.js';
import { parseObject } from './json.js';
import { includes, leafHash } from './merkle.js';
import { isInstant, parseCheckpoint, renderNote, signedByLog } from './note.js';
import { isForged, nodeKey } from './node-signature.js';
import { invalidKeysFor, unordered, witnessed } from './policy.js';
import { isOfReading, verifyReading } from './reading-receipt.js';
import { keysFor } from './siblings.js';
import { isOfSide, verifySide } from './side-receipt.js';
import { parseValue, problemWith, renderValue } from './values.js';

/*
 * Verifies receipts as strictly as ReceiptVerifier. Every value has one canonical form, and a receipt that does not
 * serialise back to the same bytes is rejected.
 */

const MAX_BYTES = 1024 * 1024;
const MAX_PROOF = 64;
const FIRST_LINE = 'chancery receipt v2';
const PROOF_LINE = 'c2sp.org/tlog-proof@v1';

function parse(file) {
  if (file.length > MAX_BYTES) throw new Malformed(1, 'TOO_LONG');
  const text = textOf(file);
  if (text === undefined) throw new Malformed(1, 'NOT_UTF8');
  let at = 0;
  let number = 0;
  const next = () => {
    const end = text.indexOf('\n', at);
    number++;
    if (end < 0) throw new Malformed(number, 'ENDS_EARLY');
    const line = text.slice(at, end);
    at = end + 1;
    return line;
  };
  const expect = (held, flaw) => {
    if (!held) throw new Malformed(number, flaw);
  };
  expect(next() === FIRST_LINE, 'NOT_A_RECEIPT');
  const record = next();
  expect(record !== '', 'NOT_A_RECEIPT');
  const values = [];
  for (let line = next(); line !== ''; line = next()) {
    const value = parseValue(line);
    expect(value, 'BAD_VALUE');
    values.push(value);
  }
  expect(next() === PROOF_LINE, 'NOT_A_PROOF');
  const line = next();
  const index = line.startsWith('index ') ? numberOf(line.slice(6)) : undefined;
  expect(index !== undefined, 'BAD_INDEX');
  const proof = [];
  for (let hash = next(); hash !== ''; hash = next()) {
    const bytes = hashOf(hash);
    expect(bytes && proof.length < MAX_PROOF, 'BAD_HASH');
    proof.push(bytes);
  }
  return { record, values, index, proof, checkpoint: parseCheckpoint(text.slice(at), number) };
}

function render({ record, values, index, proof, checkpoint }) {
  const lines = values.map((value) => `${renderValue(value)}\n`).join('');
  const path = proof.map((hash) => `${base64(hash)}\n`).join('');
  return `${FIRST_LINE}\n${record}\n${lines}\n${PROOF_LINE}\nindex ${index}\n${path}\n${renderNote(checkpoint)}`;
}

/** Parses a canonical receipt without verifying it. */
function read(file) {
  const receipt = parse(file);
  if (!same(bytesOf(render(receipt)), file)) throw new Malformed(1, 'NOT_A_RECEIPT');
  return receipt;
}

/** Parses a receipt; undefined if it is malformed. */
export function readable(file) {
  try {
    return read(file);
  } catch (problem) {
    if (problem instanceof Malformed) return undefined;
    throw problem;
  }
}

/**
 * @param {Uint8Array} file bytes of a .receipt file, which may be for a side ledger's record or a reading
 * @param {{logs: object[], witnesses: object[], quorum: object}} trust see policy.js
 * @returns {Promise<{verdict: 'valid'|'altered'|'unknown'|'ended'|'unordered'|'unwitnessed'|'malformed'}>} the verdict
 *   and its details
 */
export async function verify(file, trust) {
  try {
    const ofMain = async (receipt) => verifyParsed(read(receipt), trust);
    const ofSide = (receipt) => verifySide(receipt, ofMain);
    if (isOfReading(file)) return await verifyReading(file, ofSide);
    return await (isOfSide(file) ? ofSide(file) : ofMain(file));
  } catch (problem) {
    if (problem instanceof Malformed) return { verdict: 'malformed', line: problem.line, flaw: problem.flaw };
    throw problem;
  }
}

async function verifyParsed(receipt, trust) {
  const { checkpoint } = receipt;
  const keys = await keysFor(trust.logs, checkpoint.origin);
  const log = await signedByLog(checkpoint, keys, await invalidKeysFor(checkpoint, trust, keys));
  if (log.verdict) return (log.verdict === 'unknown' && unordered(checkpoint, trust)) || log;
  const witnesses = await witnessed(checkpoint, trust, log.keys);
  if (witnesses.forged.length > 0) {
    return { verdict: 'altered', part: 'COSIGNATURE', field: witnesses.forged.join(', ') };
  }
  const leaf = await leafHash(bytesOf(receipt.record));
  if (!(await includes(receipt.index, leaf, receipt.proof, checkpoint.size, checkpoint.root))) {
    return { verdict: 'altered', part: 'RECORD_OR_PROOF', field: '' };
  }
  if (await isForged(receipt.record, membersOf(receipt))) return { verdict: 'altered', part: 'NODE', field: '' };
  const problem = receipt.values.length > 0 ? await problemWith(receipt.record, receipt.values) : undefined;
  if (problem) return { verdict: 'altered', ...problem };
  if (!witnesses.met) return { verdict: 'unwitnessed', missing: witnesses.missing };
  const node = await nodeKey(receipt.record, membersOf(receipt));
  return { verdict: 'valid', receipt, leaf, key: log.keys[0], keys: log.keys, witnesses, node };
}

/** Returns the members of a verified record; empty unless it is a JSON object. */
export function membersOf(receipt) {
  return parseObject(receipt.record) ?? {};
}

/**
 * Returns the header or first transition of a record that names a case, preferring one that also names its model.
 *
 * @param {string} [subject] the case's pseudonym; by default, the first in the record
 */
export function caseMembersOf(receipt, subject) {
  const record = membersOf(receipt);
  const transitions = Array.isArray(record.transitions) ? record.transitions : [];
  const named = [record, ...transitions].filter((each) => typeof each?.case === 'string');
  const own = named.filter((each) => each.case === (subject ?? named[0].case));
  return own.find((each) => typeof each.model === 'string') ?? own[0] ?? {};
}

/**
 * Returns each case's last status in a valid receipt: [{subject, status, time, index}]. For a proof page, only its own
 * case counts.
 */
function stated({ receipt, subject: only }) {
  const record = membersOf(receipt);
  const last = new Map();
  if (!isInstant(record.time)) return [];
  for (const transition of Array.isArray(record.transitions) ? record.transitions : []) {
    if (transition?.type !== 'status' || typeof transition.facts?.status !== 'string') continue;
    // in a record for several cases, each transition names its own case
    const subject = transition.case === undefined ? record.case : transition.case;
    if (typeof subject !== 'string' || (only !== undefined && subject !== only)) continue;
    last.set(subject, { subject, status: transition.facts.status, time: record.time, index: receipt.index });
  }
  return [...last.values()];
}

/** Returns the case's last record with a status, or else its last record. */
export const lastStated = (steps, subject) =>
  steps.findLast(({ receipt }) => stated({ receipt, subject }).length > 0) ?? steps.at(-1);

export const ofOneLog = (one, other) => one.receipt.checkpoint.origin === other.receipt.checkpoint.origin;
/** If one entry has several, the first wins, as in StatusRevocationChecker. */
const newest = (found) => found.reduce((one, other) => (one && one.index >= other.index ? one : other), undefined);

/** Counts the cases that have a status in a valid receipt. A later record may supersede each. */
export const casesStated = (valid) => stated(valid).length;

/** Whether a valid receipt is at least as new as another and has a status for all cases that the other does. */
export function answers(valid, other) {
  const known = ofOneLog(valid, other) ? stated(valid) : [];
  return stated(other).every((own) => known.some(({ subject, index }) => subject === own.subject && index >= own.index));
}

/**
 * Re-evaluates a valid verdict against others: a later status of the same case revokes the receipt's status, or a proof
 * page's final status. All records of the other pages count, including their statuses of other cases.
 */
export function applyLaterStatuses(valid, others) {
  if (valid.verdict !== 'valid') return valid;
  const records = others.flatMap((other) => other.steps ?? [other]);
  const known = records.filter((other) => other.verdict === 'valid' && ofOneLog(other, valid)).flatMap(stated);
  const replaced = stated(valid).flatMap((own) => {
    const later = newest(known.filter(({ subject, index }) => subject === own.subject && index > own.index));
    return later && later.status !== own.status ? [{ ...later, was: own.status }] : [];
  });
  const by = newest(replaced);
  return by
    ? { ...valid, verdict: 'revoked', was: by.was, status: by.status, since: by.time, by: by.index }
    : valid;
}
