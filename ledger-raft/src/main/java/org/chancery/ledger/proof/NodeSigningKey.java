package org.chancery.ledger.proof;

import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.NoteSigner;
import org.chancery.ledger.log.Pkcs11SigningKey;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;

/**
 * The key with which a node signs its records, named after the node. Thread-safe.
 *
 * <p>A record's {@code signature} field covers its canonical text without that field; see
 * {@link org.chancery.ledger.verify.NodeSignature}.
 */
public final class NodeSigningKey {

    private static final String ROLE = "node";

    private final NoteSigner signer;
    private final VerifierKey key;

    /** Signature algorithms for records. */
    public enum Algorithm {
        ED25519(SignatureAlgorithm.ED25519),
        /** ECDSA on P-256 with SHA-256. */
        P256(SignatureAlgorithm.P256),
        /** SM2 with SM3. */
        SM2(SignatureAlgorithm.SM2);

        private final SignatureAlgorithm algorithm;

        Algorithm(SignatureAlgorithm algorithm) {
            this.algorithm = algorithm;
        }
    }

    private NodeSigningKey(NoteSigner signer) {
        this.signer = signer;
        this.key = signer.verifierKey();
    }

    /**
     * Loads or creates {@code node.ALGORITHM.p12} and its password file in the directory.
     *
     * @throws LedgerException.Unavailable if the file is unreadable or belongs to another node
     */
    public static NodeSigningKey fromFile(Path directory, String node, Algorithm algorithm) {
        Path file = directory.resolve(ROLE + "." + algorithm.algorithm.label() + ".p12");
        return new NodeSigningKey(FileSigningKey.open(file, ROLE, node, algorithm.algorithm));
    }

    /**
     * Opens a P-256 key that never leaves its token.
     *
     * @throws LedgerException.Unavailable if the token is unavailable, rejects the PIN or has no such key
     */
    public static NodeSigningKey fromToken(SigningConfig.Token token, String node) {
        return new NodeSigningKey(Pkcs11SigningKey.open(token, node));
    }

    /** Returns the public key as a C2SP verifier key. */
    public String text() {
        return key.text();
    }

    /**
     * Signs a record and returns the value of its {@code signature} field.
     *
     * @param record canonical JSON without that field
     * @throws LedgerException.Unavailable if the token fails to sign
     */
    public Map<String, String> sign(byte[] record) {
        return Map.of(
                "algorithm",
                key.algorithm().label(),
                "key",
                key.text(),
                "value",
                Base64.getEncoder().encodeToString(signer.sign(record)));
    }
}
