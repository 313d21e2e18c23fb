package org.chancery.features.voting.belenios;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.features.voting.belenios.ProtocolException.Reason;

/**
 * A voter's encrypted answers, signed with their credential (§4.14, §4.15).
 *
 * @param credential the public credential
 */
public record Ballot(
        String electionUuid,
        String electionHash,
        BigInteger credential,
        List<EncryptedAnswer> answers,
        Optional<Signature> signature) {

    /** @param hash the fingerprint of the ballot without its signature */
    public record Signature(String hash, Proof proof) {}

    /** Accepts only the canonical form, so that nobody can give a signed ballot another tracking code. */
    public static Ballot parse(String text) {
        Ballot ballot = MessageCodec.read(text, Ballot.class);
        Reason.MALFORMED.unless(ballot.text().equals(text));
        return ballot;
    }

    /** @param values for each question, a 0 or 1 for each of its {@linkplain ElectionParameters.Question#size choices} */
    public static Ballot create(ElectionParameters election, VoterCredential credential, List<List<Integer>> values) {
        String voter = election.fingerprint() + "|" + credential.publicKey();
        return sign(
                election,
                credential,
                IntStream.range(0, values.size())
                        .mapToObj(i -> EncryptedAnswer.create(
                                election.publicKey(),
                                voter,
                                election.questions().get(i),
                                values.get(i)))
                        .toList());
    }

    public static Ballot sign(ElectionParameters election, VoterCredential credential, List<EncryptedAnswer> answers) {
        BigInteger key = credential.privateKey();
        BigInteger publicKey = ElectionGroup.power(ElectionGroup.G, key);
        String hash = new Ballot(election.uuid(), election.fingerprint(), publicKey, answers, Optional.empty()).hash();
        Signature signature = new Signature(hash, Proof.ofKnowledge(key, "sig|" + hash + "|"));
        return new Ballot(election.uuid(), election.fingerprint(), publicKey, answers, Optional.of(signature));
    }

    public String text() {
        return MessageCodec.write(this);
    }

    /** Checks everything but whether the credential is on the election's list. Takes about 10 ms for each choice. */
    public void verify(ElectionParameters election) {
        Reason.WRONG_ELECTION.unless(
                electionUuid.equals(election.uuid()) && electionHash.equals(election.fingerprint()));
        Reason.MALFORMED.unless(answers.size() == election.questions().size());
        ElectionGroup.requirePublicKey(credential);
        Reason.SIGNATURE.unless(signature
                .filter(signed -> signed.hash().equals(hash()))
                .filter(signed -> signed.proof().provesKnowledge(credential, "sig|" + signed.hash() + "|"))
                .isPresent());
        String voter = electionHash + "|" + credential;
        for (int i = 0; i < answers.size(); i++) {
            answers.get(i)
                    .verify(election.publicKey(), voter, election.questions().get(i));
        }
    }

    /** Returns the ciphertexts by question. */
    public List<List<Ciphertext>> choices() {
        return answers.stream().map(EncryptedAnswer::choices).toList();
    }

    private String hash() {
        return MessageCodec.fingerprint(
                new Ballot(electionUuid, electionHash, credential, answers, Optional.empty()).text());
    }
}
