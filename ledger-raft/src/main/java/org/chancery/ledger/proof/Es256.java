package org.chancery.ledger.proof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.crypto.CipherParameters;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.bouncycastle.math.ec.WNafUtil;

/**
 * ECDSA on P-256 with SHA-256, as JWS encodes it (RFC 7518 §3.4). Every node verifies every record, and Bouncy Castle does
 * that seven times as fast as the JDK once it has tables for a key. Thread-safe.
 */
public final class Es256 {
    /** Holds only the keys of rosters, which officers have signed. */
    private static final Map<String, ECPublicKeyParameters> KEYS = new ConcurrentHashMap<>();

    /** Far more than the signatures of the records that are on their way through a node. */
    private static final int MAX_REMEMBERED = 4_096;

    /** The latest signatures that this process has made or verified. A leader sees each again when it applies the record. */
    private static final SequencedSet<Signed> VALID = new LinkedHashSet<>();

    private record Signed(String key, ByteBuffer text, ByteBuffer signature) {
        Signed(String key, byte[] text, byte[] signature) {
            this(key, ByteBuffer.wrap(text.clone()), ByteBuffer.wrap(signature.clone()));
        }
    }

    private Es256() {}

    /** @param publicKey the one that belongs to the private key, as {@link #verify} takes it */
    public static byte[] sign(CipherParameters privateKey, String publicKey, byte[] text) {
        byte[] signature = newSigner(true, privateKey, text).generateSignature();
        remember(new Signed(publicKey, text, signature));
        return signature;
    }

    /** @param key a SubjectPublicKeyInfo of P-256, in base64 */
    public static boolean verify(String key, byte[] text, byte[] signature) {
        Signed signed = new Signed(key, text, signature);
        synchronized (VALID) {
            if (VALID.contains(signed)) {
                return true;
            }
        }
        boolean valid =
                newSigner(false, KEYS.computeIfAbsent(key, Es256::parse), text).verifySignature(signature);
        if (valid) {
            remember(signed);
        }
        return valid;
    }

    private static void remember(Signed signed) {
        synchronized (VALID) {
            VALID.add(signed);
            if (VALID.size() > MAX_REMEMBERED) {
                VALID.removeFirst();
            }
        }
    }

    private static DSADigestSigner newSigner(boolean signs, CipherParameters key, byte[] text) {
        DSADigestSigner signer = new DSADigestSigner(new ECDSASigner(), new SHA256Digest(), PlainDSAEncoding.INSTANCE);
        signer.init(signs, key);
        signer.update(text, 0, text.length);
        return signer;
    }

    private static ECPublicKeyParameters parse(String key) {
        try {
            ECPublicKeyParameters parsed = (ECPublicKeyParameters)
                    PublicKeyFactory.createKey(Base64.getDecoder().decode(key));
            WNafUtil.configureBasepoint(parsed.getQ());
            return parsed;
        } catch (IOException e) {
            throw new IllegalArgumentException("a roster's key cannot be read", e);
        }
    }
}
