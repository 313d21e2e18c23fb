import { bytesOf, hashOf, isText, Malformed, numberOf, saltOf } from './bytes.js';
import { objectIn, parseObject, JsonNumber } from './json.js';
import { includes, leafHash } from './merkle.js';
import { isInstant } from './note.js';
import { begins, headOf, pathIn, within } from './side-receipt.js';

/*
 * Verifies a reading's receipt (see ReadingReceiptText): the reading, its inclusion proof for a root in a side ledger's
 * record, and that record's receipt.
 */

const MEMBERS = ['at', 'attribute', 'device', 'quality', 'salt', 'sequence', 'value'];

export const isOfReading = (file) => begins(file, 'chancery reading receipt v1');

/** A faulty clock may report a year with more than four digits, which has a sign (ISO 8601). */
const isMoment = (text) => isInstant(text.replace(/^[+-][0-9]{4,9}-/, '2000-'));

/** @returns undefined if the line is not in its canonical form (RFC 8785) */
function parseReading(line) {
  const reading = parseObject(line);
  const whole = reading && MEMBERS.every((name) => isText(reading[name])) && saltOf(reading.salt);
  const counted = whole && isMoment(reading.at) && /^(0|-?[1-9][0-9]{0,18})$/.test(reading.sequence);
  return counted && JSON.stringify(reading, MEMBERS) === line ? reading : undefined;
}

/**
 * @param {(file: Uint8Array) => Promise<object>} verify verifies the receipt of the side ledger's record
 * @returns its result, plus the reading if everything is valid
 */
export async function verifyReading(file, verify) {
  const { lines, rest } = headOf(file);
  const reading = parseReading(lines[1] ?? '');
  if (!reading) throw new Malformed(2, 'BAD_VALUE');
  const { index, proof } = pathIn(lines, 2);
  const found = await within(lines, verify(rest));
  if (found.verdict !== 'valid') return found;
  const sideRecord = objectIn(found.side.record);
  const size = sideRecord?.get('events') instanceof JsonNumber ? numberOf(sideRecord.get('events').text) : undefined;
  const root = hashOf(sideRecord?.get('root'));
  return size && root && (await includes(index, await leafHash(bytesOf(lines[1])), proof, size, root))
    ? { ...found, reading }
    : { verdict: 'altered', part: 'READING', field: found.side.log };
}
