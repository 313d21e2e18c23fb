import { bytesOf, fromBase64 } from './bytes.js';
import { parseLogKey } from './note.js';
import { isSigned } from './primitives.js';

/* Verifies the signature of the node that created a record, as NodeSignature does. */

const WRITTEN = /"signature":\{"algorithm":"([a-z0-9-]+)","key":"([^"\\]+)","value":"([A-Za-z0-9+/=]+)"\},/;

/**
 * @param {string} record the record's text
 * @param {object} members the parsed record
 * @returns {Promise<{algorithm: string, text: string, name: string}|undefined>} the node's key, if the signature is
 *   valid
 */
export async function nodeKey(record, members) {
  const [written, algorithm, named, value] = WRITTEN.exec(record) ?? [];
  if (written === undefined) return undefined;
  const declared = Object(members.signature);
  if (Object.keys(declared).length !== 3 || declared.algorithm !== algorithm ||
      declared.key !== named || declared.value !== value) return undefined;
  const signed = record.replace(WRITTEN, '');
  if (WRITTEN.test(signed)) return undefined; // otherwise two verifiers could strip different signatures
  const key = await parseLogKey(named);
  const bytes = fromBase64(value);
  if (!key || !bytes || key.name !== members.node || key.algorithm !== algorithm) return undefined;
  return (await isSigned(key.bytes, bytesOf(signed), bytes, key.algorithm)) ? key : undefined;
}

/** Whether a record has an invalid node signature. */
export const isForged = async (record, members) =>
  Object.hasOwn(members, 'signature') && (await nodeKey(record, members)) === undefined;
