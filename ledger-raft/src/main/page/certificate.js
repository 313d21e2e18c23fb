import { base64url, bytesOf, hashOf, Malformed, numberOf, textOf } from './bytes.js';
import { objectIn, JsonNumber } from './json.js';
import { isInstant, namesKey, parseNote, renderNote } from './note.js';
import { isSigned, sha256 } from './primitives.js';
import { covers } from './siblings.js';

/*
 * Verifies case certificates (see CaseCertificateNote) against a certification policy. Must match
 * CaseCertificateVerifier.
 */

const FIRST_LINE = 'chancery case certificate v1';
const BETWEEN = `\n\n${FIRST_LINE}\n`;
const MAX_BYTES = 16 * 1024 * 1024;
const VERDICTS = new Set(['FOLLOWED', 'RECORDED', 'DEVIATED', 'NOT_JUDGED']);
const CERTIFYING_VERDICTS = new Set(['FOLLOWED', 'RECORDED']);
const KINDS = ['deviations', 'recorded', 'notJudged', 'premises'];

/** Whether a file claims to hold certificates. */
export const isCertificate = (file) => textOf(file.slice(0, FIRST_LINE.length + 1)) === `${FIRST_LINE}\n`;

/** Rejects the certificate unless the condition holds, for example if a member has the wrong type. */
function requireValid(held) {
  if (!held) throw new Malformed(3, 'NOT_A_CERTIFICATE');
}

const text = (json, name) => {
  const value = json.get(name);
  requireValid(typeof value === 'string');
  return value;
};
const written = (json, name) => {
  const value = json.get(name);
  return value instanceof JsonNumber ? value.text : '';
};
const number = (json, name) => {
  const value = numberOf(written(json, name));
  requireValid(value !== undefined);
  return value;
};

function parseFinding(kind, source) {
  requireValid(source instanceof Map);
  const details = source.get('details');
  return {
    kind,
    leaf: number(source, 'leaf'),
    step: written(source, 'step') === '-1' ? -1n : number(source, 'step'),
    element: text(source, 'element'),
    code: text(source, 'code'),
    details: new Map(details instanceof Map ? [...details].filter(([, value]) => typeof value === 'string') : []),
    reason: text(source, 'reason'),
  };
}

function parseStatement(json) {
  requireValid(json && json.get('type') === 'case-certificate' && written(json, 'v') === '1');
  requireValid(hashOf(text(json, 'root')));
  const verdict = text(json, 'verdict').toUpperCase().replaceAll('-', '_');
  requireValid(VERDICTS.has(verdict));
  const named = json.has('process');
  const findings = KINDS.flatMap((kind) => {
    const all = json.has(kind) ? json.get(kind) : [];
    requireValid(Array.isArray(all));
    return all.map((one) => parseFinding(kind, one));
  });
  const model = json.get('model');
  return {
    origin: text(json, 'origin'),
    caseName: text(json, 'case'),
    process: named ? text(json, 'process') : undefined,
    version: named ? number(json, 'version') : undefined,
    model: typeof model === 'string' ? model : '',
    size: number(json, 'size'),
    last: number(json, 'last'),
    verdict,
    findings,
  };
}

function parseOne(written) {
  const note = parseNote(written, 0);
  const lines = note.signed.split('\n');
  if (lines.length !== 4 || lines[0] !== FIRST_LINE || !lines[1].startsWith('time ')) {
    throw new Malformed(1, 'NOT_A_CERTIFICATE');
  }
  const at = lines[1].slice(5);
  if (!isInstant(at)) throw new Malformed(2, 'BAD_TIME');
  return { note, at, ...parseStatement(objectIn(lines[2])) };
}

/** Parses a file of certificates, which must be canonical. */
function parse(file) {
  if (file.length > MAX_BYTES) throw new Malformed(1, 'TOO_LONG');
  const written = textOf(file);
  if (written === undefined) throw new Malformed(1, 'NOT_UTF8');
  const all = [];
  let line = 0;
  for (let at = 0; at < written.length; ) {
    const next = written.indexOf(BETWEEN, at);
    const one = next < 0 ? written.slice(at) : written.slice(at, next + 1);
    try {
      all.push(parseOne(one));
    } catch (problem) {
      throw problem instanceof Malformed ? new Malformed(line + problem.line, problem.flaw) : problem;
    }
    line += one.split('\n').length;
    at = next < 0 ? written.length : next + 2;
  }
  if (all.length === 0 || all.map(({ note }) => renderNote(note)).join('\n') !== written) {
    throw new Malformed(1, 'NOT_A_CERTIFICATE');
  }
  return all;
}

/** Whether this witness is the certificate's only signer. */
async function isSignedBy({ note }, { key }) {
  const [line] = note.signatures;
  const named = note.signatures.length === 1 && namesKey(key, line);
  return named && (await isSigned(key.bytes, bytesOf(note.signed), line.bytes, key.algorithm));
}

/** Returns the policy's witness that signed the certificate, or undefined. */
async function signerOf(certificate, { judges }) {
  for (const witness of judges) if (await isSignedBy(certificate, witness)) return witness;
  return undefined;
}

/**
 * @param {Uint8Array} file bytes of a .certificate file
 * @param policy see certification-policy.js
 * @returns {Promise<{verdict: 'sealed'|'open'|'altered'|'unknown'|'mixed'|'malformed'}>} the verdict and its details
 */
export async function verifyCertificates(file, policy) {
  let all;
  try {
    all = parse(file);
  } catch (problem) {
    if (problem instanceof Malformed) return { verdict: 'malformed', line: problem.line, flaw: problem.flaw };
    throw problem;
  }
  const [first] = all;
  const origin = covers(policy.origin, first.origin) ? first.origin : policy.origin;
  const signers = new Set();
  for (const one of all) {
    one.judge = await signerOf(one, policy);
    const [line] = one.note.signatures;
    // a certificate for another log is genuine, but not valid for this one
    if (one.judge && one.origin !== origin) return { verdict: 'unknown', signer: line.name };
    if (!one.judge) {
      const known = policy.judges.some(({ key }) => namesKey(key, line));
      return { verdict: known ? 'altered' : 'unknown', signer: line.name };
    }
    if (signers.has(one.judge) || one.caseName !== first.caseName) return { verdict: 'mixed' };
    signers.add(one.judge);
  }
  const last = all.map((one) => one.last).reduce((a, b) => (a > b ? a : b));
  const sameHistory = (one) => one.last === last && one.process === first.process && one.version === first.version;
  const covering = all.filter((one) => one.size > last);
  if (!covering.every(sameHistory)) return { verdict: 'mixed' };
  const consistent = [];
  for (const one of covering) if (!(await contradictsItself(one))) consistent.push(one);
  return { ...certificationStatus(consistent, policy), certificates: all, last, policy };
}

/** Whether the verdict certifies the case although the certificate's own findings rule that out. */
async function contradictsItself({ verdict, findings }) {
  const of = (kind) => findings.filter((one) => one.kind === kind);
  if (verdict === 'FOLLOWED') return findings.length > of('premises').length;
  if (verdict !== 'RECORDED') return false;
  if (of('deviations').length === 0 || of('notJudged').length > 0) return true;
  const recorded = new Set(of('recorded').map(referenceOf));
  for (const one of of('deviations')) if (!recorded.has(await identityOf(one))) return true;
  return false;
}

/** Returns the values by which a recording refers to a deviation. */
const identityOf = async (one) => JSON.stringify([String(one.leaf), one.element, one.code, await markOf(one)]);

/** Returns the identity that a recording refers to. A missing value becomes null and matches no deviation. */
const referenceOf = ({ element, details }) =>
  JSON.stringify([details.get('of'), element, details.get('what'), details.get('mark')]);

/** Computes a finding's mark as FindingFingerprint does. */
async function markOf({ step, details }) {
  const source = [...details].sort(([one], [other]) => (one < other ? -1 : 1));
  const framed = [String(step), ...source.flat()].map((each) => `${bytesOf(each).length}:${each},`);
  return base64url(await sha256(bytesOf(framed.join(''))));
}

/**
 * Combines the certificates that cover the case's last entry. A reported deviation cannot be outvoted. Keys with the
 * same name belong to one witness that has rotated its key; only its newest certificate counts.
 */
function certificationStatus(consistent, { needed }) {
  const byTime = [...consistent].sort((one, other) => Date.parse(one.at) - Date.parse(other.at));
  const newest = [...new Map(byTime.map((one) => [one.judge.key.name, one])).values()];
  const disputed = newest.some(({ verdict }) => verdict === 'DEVIATED');
  const sealed = newest.filter(({ verdict }) => CERTIFYING_VERDICTS.has(verdict)).map(({ at }) => at);
  sealed.sort((one, other) => Date.parse(one) - Date.parse(other));
  const since = disputed ? undefined : sealed[needed - 1];
  return { verdict: since === undefined ? 'open' : 'sealed', since, count: sealed.length };
}
