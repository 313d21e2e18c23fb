package org.chancery.features.voting.belenios;

import static org.chancery.features.voting.belenios.ElectionGroup.G;
import static org.chancery.features.voting.belenios.ElectionGroup.divide;
import static org.chancery.features.voting.belenios.ElectionGroup.multiply;
import static org.chancery.features.voting.belenios.ElectionGroup.power;

import java.math.BigInteger;

/** An exponential ElGamal encryption of a small number (§4.11.1). */
public record Ciphertext(BigInteger alpha, BigInteger beta) {

    static final Ciphertext ZERO = new Ciphertext(BigInteger.ONE, BigInteger.ONE);

    static Ciphertext encrypt(BigInteger publicKey, int value, BigInteger randomness) {
        return new Ciphertext(
                power(G, randomness), multiply(power(publicKey, randomness), power(G, BigInteger.valueOf(value))));
    }

    /** Returns an encryption of the sum. */
    Ciphertext plus(Ciphertext other) {
        return new Ciphertext(multiply(alpha, other.alpha), multiply(beta, other.beta));
    }

    /** Returns an encryption of the difference. */
    Ciphertext minus(int value) {
        return value == 0 ? this : new Ciphertext(alpha, divide(beta, power(G, BigInteger.valueOf(value))));
    }

    /** Returns the form in which proofs hash it. */
    String text() {
        return alpha + "," + beta;
    }
}
