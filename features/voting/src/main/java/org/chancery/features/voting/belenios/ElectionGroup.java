package org.chancery.features.voting.belenios;

import java.math.BigInteger;
import java.security.SecureRandom;
import org.bouncycastle.util.BigIntegers;
import org.chancery.features.voting.belenios.ProtocolException.Reason;
import org.chancery.ledger.Sha256;

/** The group {@code BELENIOS-2048}: the subgroup of prime order {@link #Q} of the integers modulo {@link #P} (§5.1). */
public final class ElectionGroup {

    public static final String NAME = "BELENIOS-2048";

    public static final BigInteger P = parseHex("""
            a3ef2d011fefb1b6e39e568fccdffb0fb7dc7ef3a791b6862791811d21fc35f21e6d36856b428030421f514ed40bfd4c
            06e092a495af8d79a2f85e0fb11c0ede07dd973f9c53e50930c6e82ac36de1ae3fb8c3aabfff12ce27a5022ddd8912d1
            07435012768a2cdd0a4091d8fa447f6c7ebc15a349fa318a6b4fe17d8d47e843a3e14dfa9b2162f4d7229abe93a188b4
            6b006517d6f6747ebbb29c9ec3099b607f18fb1a8bc858279aa8599411d998d3e3fada9e010840d082d8c31911acdd4a
            0e7992d0f18cc759cb5de0acf66a3882555bc810941e021b6a4ccfa04ee4008f878affa2375e2999b44f6cef17d70730
            1e59e0e6351e051ed9cec4157646e64f""");

    public static final BigInteger Q = parseHex("adb6066a73522565f4daa0f2579db7f2f0fa90c2168bc709e20263387d55c491");

    public static final BigInteger G = parseHex("""
            1307c1ab5f295885d7caa3a78a42415e31fd1c5807b61fb1e781878a52230a51988b98c259597f9c5a9dfd001d26ba31
            d9d8976f01d95a1c8262ee68a0e92cea541e5219e0d0d094301b894236823fe1d4bc04e29f3748aefd4f10d5b1a356a8
            643e673fd9d215fc8fe5fb9cf9fdb8ea88fdb1a3381a697fdf9c2458570b06d26aef1be365fdd90165f397c6b870df8c
            1b9e519edcee8bb0f74b7a1615a274ba60a7ea574a61f552d2dde0ce514e0927c4ff49b1964c4a913731ae4268d60d7f
            22127b6cbba44d453ac8b72fd04e0991b7aeff04867d8724ac638f5f34100d2d47aa680d43771902743d663f42d853c0
            41e1c91fe3823f4bcf284308f1d7e653""");

    static final SecureRandom RANDOM = new SecureRandom();

    private ElectionGroup() {}

    private static BigInteger parseHex(String digits) {
        return new BigInteger(digits.replace("\n", ""), 16);
    }

    static BigInteger power(BigInteger element, BigInteger exponent) {
        return element.modPow(exponent, P);
    }

    static BigInteger multiply(BigInteger first, BigInteger second) {
        return first.multiply(second).mod(P);
    }

    static BigInteger divide(BigInteger dividend, BigInteger divisor) {
        return multiply(dividend, divisor.modInverse(P));
    }

    static BigInteger randomExponent() {
        return BigIntegers.createRandomInRange(BigInteger.ONE, Q.subtract(BigInteger.ONE), RANDOM);
    }

    static BigInteger hashToExponent(String text) {
        return new BigInteger(1, Sha256.of(text)).mod(Q);
    }

    /** Every number from another party must pass this before it is used as an element. */
    static void requireMember(BigInteger number) {
        Reason.NOT_IN_GROUP.unless(number.signum() > 0
                && number.compareTo(P) < 0
                && power(number, Q).equals(BigInteger.ONE));
    }

    /** Also rejects the identity, whose private key everyone knows. */
    static void requirePublicKey(BigInteger number) {
        Reason.NOT_IN_GROUP.unless(!number.equals(BigInteger.ONE));
        requireMember(number);
    }
}
