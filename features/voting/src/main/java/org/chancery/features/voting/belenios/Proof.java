package org.chancery.features.voting.belenios;

import static org.chancery.features.voting.belenios.ElectionGroup.G;
import static org.chancery.features.voting.belenios.ElectionGroup.Q;
import static org.chancery.features.voting.belenios.ElectionGroup.hashToExponent;
import static org.chancery.features.voting.belenios.ElectionGroup.multiply;
import static org.chancery.features.voting.belenios.ElectionGroup.power;

import java.math.BigInteger;

/**
 * A challenge and its response (§4.3). On its own it is a Schnorr proof, which also serves as a signature.
 */
public record Proof(BigInteger challenge, BigInteger response) {

    /** @param prefix what is hashed before the commitment */
    static Proof ofKnowledge(BigInteger secret, String prefix) {
        BigInteger nonce = ElectionGroup.randomExponent();
        return answer(hashToExponent(prefix + power(G, nonce)), nonce, secret);
    }

    static Proof answer(BigInteger challenge, BigInteger nonce, BigInteger secret) {
        return new Proof(challenge, nonce.subtract(secret.multiply(challenge)).mod(Q));
    }

    boolean provesKnowledge(BigInteger publicKey, String prefix) {
        return isReduced() && challenge.equals(hashToExponent(prefix + commitment(G, publicKey)));
    }

    BigInteger commitment(BigInteger base, BigInteger element) {
        return multiply(power(base, response), power(element, challenge));
    }

    /** Adding the group's order would give a second valid proof, and so a copy of a ballot with a new tracking code. */
    boolean isReduced() {
        return challenge.compareTo(Q) < 0 && response.compareTo(Q) < 0;
    }
}
