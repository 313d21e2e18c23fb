import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha256 } from '@noble/hashes/sha2.js';
import {
  G,
  GROUP,
  divide,
  fingerprint,
  isPublicKey,
  power,
  product,
  proveAnyIsZero,
  proveKnowledge,
  randomExponent,
  sum,
  toExponent,
  toJson,
} from './group.js';

const text = ({ alpha, beta }) => `${alpha},${beta}`;
const minusOne = ({ alpha, beta }) => ({ alpha, beta: divide(beta, G) });

/** Encrypts the answer to a question with one choice. The first of its `size` ciphertexts stands for a blank vote. */
function encryptAnswer(key, voter, size, selected) {
  const randomness = Array.from({ length: size }, randomExponent);
  const choices = randomness.map((r, i) => ({ alpha: power(G, r), beta: product([power(key, r), i === selected ? G : 1n]) }));
  const [flag, ...options] = choices;
  const total = { alpha: product(options.map(({ alpha }) => alpha)), beta: product(options.map(({ beta }) => beta)) };
  const [ofFlag, ofTotal] = [randomness[0], sum(randomness.slice(1))];
  const context = `${voter}|${choices.map(text).join()}|`;
  const blank = selected === 0;
  return {
    choices,
    individual_proofs: choices.map((choice, i) =>
      proveAnyIsZero(key, `prove|${voter}|${text(choice)}|`, [choice, minusOne(choice)], i === selected ? 1 : 0, randomness[i]),
    ),
    overall_proof: proveAnyIsZero(key, `bproof1|${context}`, [flag, total].map(minusOne), blank ? 0 : 1, blank ? ofFlag : ofTotal),
    blank_proof: proveAnyIsZero(key, `bproof0|${context}`, [flag, total], blank ? 1 : 0, blank ? ofTotal : ofFlag),
  };
}

/**
 * Returns a signed ballot as JSON.
 *
 * @param parameters the election's JSON
 * @param selected an option, counted from 1, or 0 for a blank vote
 */
export function createBallot(parameters, credentialCode, selected) {
  const election = JSON.parse(parameters);
  const key = BigInt(election.public_key);
  if (election.group !== GROUP || !isPublicKey(key)) throw new Error('the election has no valid key');
  const secret = toExponent(pbkdf2(sha256, credentialCode, election.uuid, { c: 1000, dkLen: 32 }));
  const credential = power(G, secret);
  const voter = `${fingerprint(parameters)}|${credential}`;
  const ballot = {
    election_uuid: election.uuid,
    election_hash: fingerprint(parameters),
    credential,
    answers: [encryptAnswer(key, voter, election.questions[0].answers.length + 1, selected)],
  };
  const hash = fingerprint(toJson(ballot));
  return toJson({ ...ballot, signature: { hash, proof: proveKnowledge(secret, `sig|${hash}|`) } });
}
