/* Zero-knowledge proofs of one predicate, with BBS (draft-irtf-cfrg-bbs-signatures). */
import { deriveProof, verifyProof } from '@digitalbazaar/bbs-signatures';
import { base64url } from 'jose';
import { CIPHERSUITE, utf8 } from './encoding.js';
import { Refusal, check, findIssuer, mayIssue } from './trust.js';

export const BBS_CURVE = 'BLS12381G2';
export const PREFIX = 'bbs.';

const TRUE = '=true';

/** Returns the names of the predicates that hold. */
export const listTrue = ({ messages }) => messages.filter((text) => text.endsWith(TRUE)).map((text) => text.slice(0, -TRUE.length));

/** @param credential as CredentialService.Predicates */
export async function prove({ header, messages, signature, publicKey }, name, challenge) {
  const index = messages.indexOf(name + TRUE);
  const proof = await deriveProof({
    publicKey: base64url.decode(publicKey),
    signature: base64url.decode(signature),
    header: utf8(header),
    messages: messages.map(utf8),
    presentationHeader: utf8(challenge),
    disclosedMessageIndexes: [index],
    ciphersuite: CIPHERSUITE,
  });
  return PREFIX + base64url.encode(JSON.stringify({ header, index, name, proof: base64url.encode(proof) }));
}

/** @returns the issuer, the type, the predicate's name and the day for which it holds */
export async function verifyPredicate(text, issuers, challenge, now) {
  const { header, index, name, proof } = JSON.parse(new TextDecoder().decode(base64url.decode(text.slice(PREFIX.length))));
  const { iss, vct, day, exp } = JSON.parse(header);
  const issuer = findIssuer(issuers, iss);
  for (const key of issuer.keys.filter(({ crv }) => crv === BBS_CURVE)) {
    const valid = await verifyProof({
      publicKey: base64url.decode(key.x),
      proof: base64url.decode(proof),
      header: utf8(header),
      presentationHeader: utf8(challenge),
      disclosedMessages: [utf8(name + TRUE)],
      disclosedMessageIndexes: [index],
      ciphersuite: CIPHERSUITE,
    }).catch(() => false);
    if (valid) {
      check(mayIssue(issuer, vct, now), 'unauthorised-issuer');
      check(now < exp, 'expired');
      return { issuer, vct, name, day };
    }
  }
  throw new Refusal('proof');
}
