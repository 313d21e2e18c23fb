package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.ServiceLoader;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;
import org.chancery.ledger.verify.Ed25519Accelerator;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.Test;

/** A node must accept exactly the signatures that the offline verifier accepts. */
class BouncyCastleEd25519AcceleratorTest {

    /** L of RFC 8032 §5.1. */
    private static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

    private static final String TEXT = "a checkpoint\n";
    private static final byte[] MESSAGE = TEXT.getBytes(StandardCharsets.UTF_8);

    private final Ed25519Accelerator accelerator =
            ServiceLoader.load(Ed25519Accelerator.class).findFirst().orElseThrow();
    private final byte[] seed = new byte[32];
    private final byte[] publicKey = new byte[32];
    private final VerifierKey key;

    BouncyCastleEd25519AcceleratorTest() {
        Ed25519.generatePublicKey(seed, 0, publicKey, 0);
        key = new VerifierKey("w.example/lawfulness", publicKey);
    }

    @Test
    void acceptsAValidSignatureAndNoneWithAChangedByte() throws Exception {
        byte[] signature = new byte[64];
        Ed25519.sign(seed, 0, MESSAGE, 0, MESSAGE.length, signature, 0);
        assertThat(accelerator.confirms(publicKey, MESSAGE, signature)).isTrue();
        for (int i = 0; i < signature.length; i++) {
            byte[] changed = signature.clone();
            changed[i] ^= 1;
            assertThat(accelerator.confirms(publicKey, MESSAGE, changed)).isFalse();
        }
    }

    @Test
    void rejectsASignatureUnderAnotherKeyAfterAcceptingIt() {
        byte[] signature = new byte[64];
        Ed25519.sign(seed, 0, MESSAGE, 0, MESSAGE.length, signature, 0);

        for (int i = 0; i < publicKey.length; i++) {
            assertThat(accelerator.confirms(publicKey, MESSAGE, signature)).isTrue();
            byte[] other = publicKey.clone();
            other[i] ^= 1;
            assertThat(accelerator.confirms(other, MESSAGE, signature)).isFalse();
        }
    }

    @Test
    void rejectsASignatureThatOnlyTheCofactoredEquationAccepts() throws Exception {
        byte[] r = HexFormat.of().parseHex("ec" + "ff".repeat(30) + "7f"); // the point of order two
        byte[] scalar = Arrays.copyOf(sha512(seed), 32);
        scalar[0] &= (byte) 0xf8;
        scalar[31] = (byte) (scalar[31] & 0x7f | 0x40);
        BigInteger s = littleEndian(sha512(Arrays.concatenate(r, publicKey, MESSAGE)))
                .multiply(littleEndian(scalar))
                .mod(ORDER);
        byte[] signature = Arrays.concatenate(r, Arrays.reverse(BigIntegers.asUnsignedByteArray(32, s)));

        assertThat(Ed25519.verify(signature, 0, publicKey, 0, MESSAGE, 0, MESSAGE.length))
                .isTrue();
        SignedNote.Signature line = new SignedNote.Signature(key.name(), key.keyId(), signature);
        assertThat(key.verify(new SignedNote(TEXT, List.of(line)), line)).isFalse();
        assertThat(accelerator.confirms(publicKey, MESSAGE, signature)).isFalse();
    }

    private static byte[] sha512(byte[] bytes) throws Exception {
        return MessageDigest.getInstance("SHA-512").digest(bytes);
    }

    private static BigInteger littleEndian(byte[] bytes) {
        return new BigInteger(1, Arrays.reverse(bytes));
    }
}
