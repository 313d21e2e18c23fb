/* What the server runs, in an embedded interpreter. See BbsSigner.java. */
import { generateKeyPair, sign } from '@digitalbazaar/bbs-signatures';
import { CIPHERSUITE, utf8 } from './encoding.js';

const fromHex = (hex) => Uint8Array.from(hex.match(/../g), (pair) => parseInt(pair, 16));
const toHex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

let last = {};

async function keysOf(seed) {
  if (last.seed !== seed) last = { seed, keys: await generateKeyPair({ seed: fromHex(seed), ciphersuite: CIPHERSUITE }) };
  return last.keys;
}

const functions = {
  publicKey: async ({ seed }) => (await keysOf(seed)).publicKey,
  sign: async ({ seed, header, messages }) =>
    sign({ ...(await keysOf(seed)), header: utf8(header), messages: messages.map(utf8), ciphersuite: CIPHERSUITE }),
};

globalThis.bbs = {
  /** Returns an object that gets a `result` in hex, or an `error`. */
  call(name, json) {
    const outcome = {};
    functions[name](JSON.parse(json)).then(
      (bytes) => (outcome.result = toHex(bytes)),
      (error) => (outcome.error = String(error)),
    );
    return outcome;
  },
};
