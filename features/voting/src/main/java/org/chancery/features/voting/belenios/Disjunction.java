package org.chancery.features.voting.belenios;

import static org.chancery.features.voting.belenios.ElectionGroup.G;
import static org.chancery.features.voting.belenios.ElectionGroup.Q;
import static org.chancery.features.voting.belenios.ElectionGroup.hashToExponent;
import static org.chancery.features.voting.belenios.ElectionGroup.randomExponent;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The statement that at least one of the alternatives encrypts zero under a key. All proofs about answers (§4.12,
 * §4.13) and decryptions (§4.18) have this form, which is a disjunction of Chaum-Pedersen proofs.
 *
 * @param prefix what is hashed before the commitments
 */
record Disjunction(BigInteger key, String prefix, List<Ciphertext> alternatives) {

    /** @param randomness that of the alternative at this index, which encrypts zero */
    List<Proof> prove(int index, BigInteger randomness) {
        BigInteger nonce = randomExponent();
        List<Proof> proofs = new ArrayList<>();
        for (int i = 0; i < alternatives.size(); i++) {
            // With a challenge of zero, the commitments of the true alternative are those of the nonce.
            proofs.add(i == index ? new Proof(BigInteger.ZERO, nonce) : new Proof(randomExponent(), randomExponent()));
        }
        BigInteger challenge = hash(proofs).subtract(sumOfChallenges(proofs)).mod(Q);
        proofs.set(index, Proof.answer(challenge, nonce, randomness));
        return proofs;
    }

    boolean isProvedBy(List<Proof> proofs) {
        return proofs.size() == alternatives.size()
                && proofs.stream().allMatch(Proof::isReduced)
                && hash(proofs).equals(sumOfChallenges(proofs));
    }

    private BigInteger hash(List<Proof> proofs) {
        return hashToExponent(IntStream.range(0, proofs.size())
                .mapToObj(i -> proofs.get(i).commitment(G, alternatives.get(i).alpha()) + ","
                        + proofs.get(i).commitment(key, alternatives.get(i).beta()))
                .collect(Collectors.joining(",", prefix, "")));
    }

    private static BigInteger sumOfChallenges(List<Proof> proofs) {
        return proofs.stream()
                .map(Proof::challenge)
                .reduce(BigInteger.ZERO, BigInteger::add)
                .mod(Q);
    }
}
