import { linesOf, same } from './bytes.js';
import { cosigned, namesKey, nanosOf, parseLogKey, parseWitnessKey } from './note.js';

/* Trust settings: one or more log keys, or a C2SP tlog-policy file with logs, witnesses and a quorum. */

const OCTET = '(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
const LABEL = '[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?';
const TOP = '[A-Za-z](?:[A-Za-z0-9-]*[A-Za-z0-9])?';
const HOST = `(?:(?:${LABEL}\\.)*${TOP}\\.?|${OCTET}(?:\\.${OCTET}){3}|\\[[0-9A-Fa-f:.]+\\])`;

const MAX_ADDRESS = 200;

/** Grace period in nanoseconds. Shards use the old key until every node has seen its retirement, and clocks drift. */
const RETIREMENT_GRACE_NANOS = 300n * 1000000000n;

/** C2SP tlog-witness needs an HTTP base URL. */
const ADDRESS = new RegExp(`^https?://${HOST}(?::\\d{1,5})?(?:/(?:[A-Za-z0-9._~!$&'()*+,;=:@/-]|%[0-9A-Fa-f]{2})*)?$`, 'i');

/** @returns {Promise<{logs: object[], witnesses: object[], quorum: object}|undefined>} undefined if it is neither */
export async function parseTrust(text) {
  const lines = linesOf(text);
  const limits = { retired: new Map(), retiredAt: new Map(), stolen: new Map() };
  const trust = { logs: [], witnesses: [], quorum: { needed: 0, members: [] }, limits, acts: [] };
  if (!lines.some((line) => /^(log|witness|group|quorum)[ \t]/.test(line))) {
    for (const line of lines) {
      const key = await parseLogKey(line);
      if (!key) return undefined;
      trust.logs.push(key);
    }
    return trust.logs.length > 0 ? trust : undefined;
  }
  if (/[\x00-\x08\x0b-\x1f\x7f]/.test(text)) return undefined;
  const named = new Map([['none', { needed: 0, members: [] }]]);
  const grouped = new Set();
  let quorums = 0;
  for (const line of lines) {
    const [kind, ...words] = line.split(/[ \t]+/);
    if (kind === 'log' && (words.length === 1 || words.length === 2)) {
      const key = await parseLogKey(words[0]);
      if (!key || trust.logs.some((other) => same(other.bytes, key.bytes))) return undefined;
      trust.logs.push(key);
    } else if (kind === 'witness' && (words.length === 2 || words.length === 3) && !named.has(words[0])) {
      const key = await parseWitnessKey(words[1]);
      if (!key || trust.witnesses.some((other) => other.key.bytes.join() === key.bytes.join())) return undefined;
      if (words.length === 3 && !isWitnessUrl(words[2])) return undefined;
      const witness = { label: words[0], key };
      trust.witnesses.push(witness);
      named.set(words[0], { witness });
    } else if (kind === 'group' && words.length >= 3 && !named.has(words[0])) {
      const members = words.slice(2);
      const needed = threshold(words[1], members.length);
      const known = members.every((member) => member !== 'none' && named.has(member) && !grouped.has(member));
      if (!known || new Set(members).size !== members.length || needed < 1 || needed > members.length) return undefined;
      members.forEach((member) => grouped.add(member));
      named.set(words[0], { needed, members: members.map((member) => named.get(member)) });
    } else if (kind === 'quorum' && words.length === 1 && named.has(words[0]) && quorums++ === 0) {
      trust.quorum = named.get(words[0]);
    } else {
      return undefined;
    }
  }
  return quorums === 1 && trust.logs.length > 0 ? trust : undefined;
}

/** Whether a text looks like a witness policy. */
export const isPolicy = (text) => /^log[ \t]/m.test(text ?? '') && /^quorum[ \t]/m.test(text);

/** Whether this is a valid witness URL, by the rule of WitnessPolicyParser. */
function isWitnessUrl(address) {
  try {
    return address.length <= MAX_ADDRESS && ADDRESS.test(address) && new URL(address).host !== '';
  } catch {
    return false;
  }
}

function threshold(word, all) {
  if (word === 'any') return 1;
  if (word === 'all') return all;
  return /^[1-9]\d{0,3}$/.test(word) ? Number(word) : 0;
}

const met = (quorum, signed) =>
  quorum.witness
    ? quorum.witness.label in signed
    : quorum.members.filter((member) => met(member, signed)).length >= quorum.needed;

const labels = (quorum) => (quorum.witness ? [quorum.witness.label] : quorum.members.flatMap(labels));

/** Evaluates a checkpoint's cosignatures against the policy. */
export async function witnessed(checkpoint, trust, logKeys) {
  const signed = Object.create(null);
  const forged = [];
  for (const { label, key } of trust.witnesses) {
    const at = await cosigned(checkpoint, key);
    if (at === 'forged') forged.push(label);
    else if (at !== undefined) signed[label] = at;
  }
  const unchecked = checkpoint.signatures
    .filter((line) => !logKeys.some((key) => namesKey(key, line)) && !trust.witnesses.some(({ key }) => namesKey(key, line)))
    .map((line) => line.name);
  const missing = labels(trust.quorum).filter((label) => !(label in signed));
  return { met: forged.length === 0 && met(trust.quorum, signed), signed, missing, forged, unchecked };
}

/**
 * Returns the log keys that are invalid for this checkpoint: those named by an unauthorised change, retired before it,
 * or compromised. A compromised key still counts if a witness quorum, and at least one witness, cosigned before the
 * compromise. Each key comes with the compromise time or the unauthorised change, if any.
 */
export async function invalidKeysFor(checkpoint, trust, keys) {
  const ended = new Map();
  for (const signer of keys) {
    for (const key of signer.sources) {
      const end = await endOf(key, checkpoint, trust);
      if (end && !ended.has(signer)) ended.set(signer, { key, ...end });
    }
  }
  return ended;
}

async function endOf(key, checkpoint, trust) {
  const doubt = trust.doubts?.find(({ event }) => event.key.text === key.text);
  if (doubt) return { doubt };
  const theft = trust.limits.stolen.get(key.text);
  if (theft !== undefined && !(await seenBefore(checkpoint, trust, nanosOf(theft)))) return { since: theft };
  return (await wasRetired(key, checkpoint, trust)) ? {} : undefined;
}

/** The main log's size does not apply to a shard, so shards use the checkpoint and cosignature times instead. */
async function wasRetired(key, checkpoint, trust) {
  if (key.name === checkpoint.origin) return checkpoint.size > trust.limits.retired.get(key.text);
  if (!trust.limits.retiredAt.has(key.text)) return false;
  const end = trust.limits.retiredAt.get(key.text) + RETIREMENT_GRACE_NANOS;
  if (nanosOf(checkpoint.time) >= end) return true;
  return (await seenBefore(checkpoint, trust, Infinity)) && !(await seenBefore(checkpoint, trust, end));
}

/** For a checkpoint without a trusted signer, returns a verdict if an unauthorised change names one of its keys. */
export function unordered(checkpoint, trust) {
  const doubt = trust.doubts?.find(({ event }) => checkpoint.signatures.some((line) => namesKey(event.key, line)));
  return doubt && { verdict: 'unordered', key: doubt.event.key, doubt };
}

async function seenBefore(checkpoint, trust, nanos) {
  const { signed, forged } = await witnessed(checkpoint, trust, []);
  const early = Object.create(null); // no prototype, because labels are arbitrary
  for (const [label, at] of Object.entries(signed)) if (BigInt(at) * 1000000000n < nanos) early[label] = at;
  return forged.length === 0 && Object.keys(early).length > 0 && met(trust.quorum, early);
}
