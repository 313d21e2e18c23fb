package org.chancery.features.voting.belenios;

import java.math.BigInteger;
import java.util.List;
import org.chancery.features.voting.belenios.ProtocolException.Reason;

/** One trustee's contribution to decrypting the tally, by question and choice (§4.18). */
public record PartialDecryption(List<List<BigInteger>> decryptionFactors, List<List<Proof>> decryptionProofs) {

    static PartialDecryption create(ElectionParameters election, EncryptedTally tally, BigInteger privateKey) {
        BigInteger publicKey = ElectionGroup.power(ElectionGroup.G, privateKey);
        List<List<BigInteger>> factors = tally.map((question, choice) ->
                ElectionGroup.power(tally.get(question, choice).alpha(), privateKey));
        return new PartialDecryption(
                factors,
                tally.map((question, choice) -> statement(
                                election,
                                tally.get(question, choice),
                                publicKey,
                                factors.get(question).get(choice))
                        .prove(0, privateKey)
                        .getFirst()));
    }

    /**
     * Checks the proofs. They do not hash the factor, so a dishonest trustee can pass with a random one;
     * {@link ElectionTrustees#decrypt} then finds no result.
     */
    public void verify(ElectionParameters election, EncryptedTally tally, BigInteger publicKey) {
        Reason.MALFORMED.unless(tally.hasShapeOf(decryptionFactors) && tally.hasShapeOf(decryptionProofs));
        for (int question = 0; question < decryptionFactors.size(); question++) {
            for (int choice = 0; choice < decryptionFactors.get(question).size(); choice++) {
                BigInteger factor = decryptionFactors.get(question).get(choice);
                ElectionGroup.requireMember(factor);
                Reason.DECRYPTION.unless(statement(election, tally.get(question, choice), publicKey, factor)
                        .isProvedBy(List.of(decryptionProofs.get(question).get(choice))));
            }
        }
    }

    private static Disjunction statement(
            ElectionParameters election, Ciphertext sum, BigInteger publicKey, BigInteger factor) {
        return new Disjunction(
                sum.alpha(),
                "decrypt|" + election.fingerprint() + "|" + publicKey + "|",
                List.of(new Ciphertext(publicKey, factor)));
    }
}
