package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.Test;

/** A node must accept exactly the certificates that the offline verifier accepts. */
class CertificateSignaturesTest {

    /** L of RFC 8032 §5.1. */
    private static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

    private static final String TEXT = CaseCertificateNote.text(
            Instant.parse("2026-11-24T04:00:00Z"),
            "{\"case\":\"c\",\"deviations\":[],\"first\":0,\"last\":0,\"model\":\"hash\",\"notJudged\":[],"
                    + "\"origin\":\"log.example\",\"process\":\"p\",\"root\":\""
                    + TreeHead.EMPTY.root().base64()
                    + "\",\"size\":1,\"steps\":3,\"type\":\"case-certificate\",\"v\":1,\"verdict\":\"followed\","
                    + "\"version\":1}");

    private static final byte[] MESSAGE = TEXT.getBytes(StandardCharsets.UTF_8);

    private final byte[] seed = new byte[32];
    private final byte[] publicKey = new byte[32];
    private final VerifierKey key;

    CertificateSignaturesTest() {
        Ed25519.generatePublicKey(seed, 0, publicKey, 0);
        key = new VerifierKey("w.example/lawfulness", publicKey);
    }

    @Test
    void acceptsAValidSignatureAndNoneWithAChangedByte() throws Exception {
        byte[] signature = new byte[64];
        Ed25519.sign(seed, 0, MESSAGE, 0, MESSAGE.length, signature, 0);
        assertThat(CertificateSignatures.isSignedBy(certificate(signature), key))
                .isTrue();
        for (int i = 0; i < signature.length; i++) {
            byte[] changed = signature.clone();
            changed[i] ^= 1;
            assertThat(CertificateSignatures.isSignedBy(certificate(changed), key))
                    .isFalse();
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
        assertThat(certificate(signature).isSignedBy(key)).isFalse();
        assertThat(CertificateSignatures.isSignedBy(certificate(signature), key))
                .isFalse();
    }

    private CaseCertificateNote certificate(byte[] signature) throws Exception {
        return CaseCertificateNote.parse(
                new SignedNote(TEXT, List.of(new SignedNote.Signature(key.name(), key.keyId(), signature))).render());
    }

    private static byte[] sha512(byte[] bytes) throws Exception {
        return MessageDigest.getInstance("SHA-512").digest(bytes);
    }

    private static BigInteger littleEndian(byte[] bytes) {
        return new BigInteger(1, Arrays.reverse(bytes));
    }
}
