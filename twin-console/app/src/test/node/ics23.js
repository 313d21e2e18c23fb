// Verifies the ICS-23 proofs in a JSON file with the Cosmos library, and prints one result for each.
import { readFileSync } from 'node:fs';
import library from '@confio/ics23';

const { ics23, tendermintSpec, verifyMembership, verifyNonMembership } = library;
const bytes = (base64) => Buffer.from(base64, 'base64');

const results = JSON.parse(readFileSync(process.argv[2], 'utf8')).map(({ root, key, value, proof }) => {
  const parsed = ics23.CommitmentProof.fromObject(proof);
  return value === undefined
    ? verifyNonMembership(parsed, tendermintSpec, bytes(root), bytes(key))
    : verifyMembership(parsed, tendermintSpec, bytes(root), bytes(key), Buffer.from(value));
});
console.log(`results ${results.join(',')}`);
process.stdin.resume(); // the test ends this process
