import { Aes256Gcm, CipherSuite, DhkemP256HkdfSha256, HkdfSha256 } from '@hpke/core';

/* The vault's format, as docs/reference/vault.md specifies it. Keys and short ciphertexts are in base64url. */

const suite = new CipherSuite({ kem: new DhkemP256HkdfSha256(), kdf: new HkdfSha256(), aead: new Aes256Gcm() });
const utf8 = (text) => new TextEncoder().encode(text);
const INFO = utf8('chancery vault 1');
const CROCKFORD = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CODE_LENGTH = 32;
const POINT_BYTES = 65;
const NONCE_BYTES = 12;

const random = (length) => crypto.getRandomValues(new Uint8Array(length));
const decode = (text) => Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));
const encode = (bytes) => toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

export function toBase64(buffer) {
  const bytes = new Uint8Array(buffer);
  let binary = '';
  for (let at = 0; at < bytes.length; at += 8192) binary += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return btoa(binary);
}

function concat(first, second) {
  const bytes = new Uint8Array(first.byteLength + second.byteLength);
  bytes.set(new Uint8Array(first));
  bytes.set(new Uint8Array(second), first.byteLength);
  return bytes;
}

/** Returns 160 random bits in groups of four characters. */
export function newCode() {
  return [...random(CODE_LENGTH)].map((byte) => CROCKFORD[byte % CROCKFORD.length]).join('').match(/.{4}/g).join('-');
}

/** Tolerates lower case, separators, full-width characters and the letters that look like digits. */
export function normalizeCode(code) {
  return code.normalize('NFKC').toUpperCase().replace(/[^0-9A-Z]/g, '').replaceAll('O', '0').replace(/[IL]/g, '1');
}

/** Returns the code's key pair, whose private key cannot be exported. Its `id` is the encoded public key. */
export async function deriveKeys(code) {
  const { privateKey, publicKey } = await suite.kem.deriveKeyPair(utf8(normalizeCode(code)).buffer);
  const jwk = await crypto.subtle.exportKey('jwk', privateKey);
  return {
    id: encode(await suite.kem.serializePublicKey(publicKey)),
    publicKey,
    privateKey: await crypto.subtle.importKey('jwk', jwk, privateKey.algorithm, false, ['deriveBits']),
  };
}

/** Binds a ciphertext to its vault, section and item, so that a server cannot move it. */
const associatedData = (item, part) => utf8([item.owner, item.register, item.section, item.id, part].join(' '));

async function seal(item, contentKey, recipientPublicKey) {
  const { enc, ct } = await suite.seal({ recipientPublicKey, info: INFO }, contentKey, associatedData(item, 'key'));
  return encode(concat(enc, ct));
}

function unseal(item, { privateKey, publicKey }) {
  const sealed = decode(item.sealedKey);
  return suite.open(
    { recipientKey: { privateKey, publicKey }, enc: sealed.slice(0, POINT_BYTES).buffer, info: INFO },
    sealed.slice(POINT_BYTES),
    associatedData(item, 'key'),
  );
}

async function aesGcm(operation, contentKey, iv, additionalData, bytes) {
  const key = await crypto.subtle.importKey('raw', contentKey, 'AES-GCM', false, [operation]);
  return crypto.subtle[operation]({ name: 'AES-GCM', iv, additionalData }, key, bytes);
}

async function decrypt(item, keys, part, bytes) {
  const [nonce, ciphertext] = [bytes.slice(0, NONCE_BYTES), bytes.slice(NONCE_BYTES)];
  return aesGcm('decrypt', await unseal(item, keys), nonce, associatedData(item, part), ciphertext);
}

/** Returns the SHA-256 of a file, as a record names it. */
export const digest = async (bytes) => encode(await crypto.subtle.digest('SHA-256', bytes));

/**
 * Verifies a department's record, which is a JWS (RFC 7515), and that it belongs where the item is.
 *
 * @returns its claims, with the issuer's name as `issuer`; undefined if it is not valid
 */
export async function verifyRecord(token, item, issuers) {
  const [header, payload, signature] = token.split('.');
  const [{ alg, typ, kid }, claims] = [header, payload].map((part) => JSON.parse(new TextDecoder().decode(decode(part))));
  const issuer = issuers.find(({ register, department }) => register === item.register && department === claims.iss);
  const jwk = issuer?.keys.find((key) => key.kid === kid);
  const belongs =
    claims.register === item.register &&
    claims.section === item.section &&
    (!item.identifier || claims.sub === item.identifier.trim().toUpperCase());
  if (alg !== 'ES256' || typ !== 'vault-record+jwt' || !jwk || !belongs) return undefined;
  const key = await crypto.subtle.importKey('jwk', jwk, { name: 'ECDSA', namedCurve: 'P-256' }, false, ['verify']);
  const signed = utf8(`${header}.${payload}`);
  const valid = await crypto.subtle.verify({ name: 'ECDSA', hash: 'SHA-256' }, key, decode(signature), signed);
  return valid ? { ...claims, issuer: issuer.name } : undefined;
}

/**
 * Encrypts a new item for its owner.
 *
 * @param summary `{text}`, `{name, type}` for a file, or `{token}` for a department's record
 * @param file its bytes, if any
 * @param id that of a delivery, which the item replaces
 */
export async function encryptItem(keys, register, section, summary, file, id = encode(random(16))) {
  const item = { owner: keys.id, register, section, id };
  const contentKey = random(32);
  const encrypt = async (part, bytes) => {
    const nonce = random(NONCE_BYTES);
    return concat(nonce, await aesGcm('encrypt', contentKey, nonce, associatedData(item, part), bytes));
  };
  return {
    ...item,
    sealedKey: await seal(item, contentKey, keys.publicKey),
    summary: encode(await encrypt('summary', utf8(JSON.stringify(summary)))),
    file: file && (await encrypt('file', file)),
  };
}

export async function decryptSummary(item, keys) {
  return JSON.parse(new TextDecoder().decode(await decrypt(item, keys, 'summary', decode(item.summary))));
}

export const decryptFile = (item, keys, ciphertext) => decrypt(item, keys, 'file', ciphertext);

/** Seals an item's content key to a department. */
export async function sealFor(item, keys, departmentKey) {
  return seal(item, await unseal(item, keys), await suite.kem.deserializePublicKey(decode(departmentKey).buffer));
}
