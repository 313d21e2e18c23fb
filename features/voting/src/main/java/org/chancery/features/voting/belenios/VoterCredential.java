package org.chancery.features.voting.belenios;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The secret with which a voter signs ballots in one election (§4.8).
 *
 * @param code 14 characters and a check character
 */
public record VoterCredential(String electionUuid, String code) {

    private static final String DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final BigInteger BASE = BigInteger.valueOf(DIGITS.length());
    private static final int LENGTH = 14;
    private static final int CHECK_MODULUS = 53;
    private static final int ITERATIONS = 1_000;

    /** @param seed 32 secret bytes that look random */
    public static VoterCredential derive(String electionUuid, byte[] seed) {
        BigInteger number = new BigInteger(1, seed).mod(BASE.pow(LENGTH));
        int check =
                CHECK_MODULUS - number.mod(BigInteger.valueOf(CHECK_MODULUS)).intValue();
        return new VoterCredential(electionUuid, toBase58(number) + DIGITS.charAt(check));
    }

    /** Returns the number's last 14 digits. */
    static String toBase58(BigInteger number) {
        StringBuilder digits = new StringBuilder();
        for (BigInteger rest = number; digits.length() < LENGTH; rest = rest.divide(BASE)) {
            digits.append(DIGITS.charAt(rest.mod(BASE).intValue()));
        }
        return digits.reverse().toString();
    }

    BigInteger privateKey() {
        try {
            byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(code.toCharArray(), electionUuid.getBytes(UTF_8), ITERATIONS, 256))
                    .getEncoded();
            return new BigInteger(1, key).mod(ElectionGroup.Q);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("PBKDF2 is not available", e);
        }
    }

    /** Returns the public credential. Takes a few milliseconds. */
    public BigInteger publicKey() {
        return ElectionGroup.power(ElectionGroup.G, privateKey());
    }

    @Override
    public String toString() {
        return "VoterCredential[hidden]";
    }
}
