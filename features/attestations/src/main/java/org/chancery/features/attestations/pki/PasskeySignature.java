package org.chancery.features.attestations.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.util.HexFormat;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.ledger.Sha256;
import tools.jackson.databind.JsonNode;

/**
 * A WebAuthn assertion whose challenge commits to a document (Web Authentication Level 3, 6.3.3).
 *
 * @param publicKey a DER SubjectPublicKeyInfo
 */
public record PasskeySignature(byte[] publicKey, byte[] authenticatorData, byte[] clientData, byte[] signature) {

    private static final int MAX_BYTES = 4_000;
    private static final int FLAGS = 32;
    private static final int USER_PRESENT_AND_VERIFIED = 0x05;
    private static final int BACKUP_ELIGIBLE = 0x08;

    /** Returns the challenge in base64url. Its prefix keeps it apart from any other use of the key. */
    public static String challenge(byte[] document) {
        return challengeOfHash(Sha256.hex(document));
    }

    private static String challengeOfHash(String hex) {
        return Sha256.base64Url("chancery signature v1\n" + hex);
    }

    /** Returns whether it claims to sign the document with this SHA-256. It verifies nothing. */
    public boolean isFor(byte[] hash) {
        return new String(clientData, StandardCharsets.UTF_8)
                .contains('"' + challengeOfHash(HexFormat.of().formatHex(hash)) + '"');
    }

    /** Returns the SHA-256 of a public key, in base64url. */
    public String keyId() {
        return Sha256.base64Url(publicKey);
    }

    /** Returns whether a vendor may copy the key to other devices, so that its owner does not control it alone. */
    public boolean canBeSynced() {
        return (authenticatorData[FLAGS] & BACKUP_ELIGIBLE) != 0;
    }

    /** @throws GeneralSecurityException unless the key has signed this document, after verifying its user */
    public void verify(byte[] document) throws GeneralSecurityException {
        if (publicKey.length + authenticatorData.length + clientData.length + signature.length > MAX_BYTES) {
            throw new SignatureException("the signature is too large");
        }
        try {
            JsonNode client = JsonCodec.JSON.readTree(clientData);
            PublicKey key = new JcaPEMKeyConverter()
                    .setProvider(BouncyCastle.PROVIDER)
                    .getPublicKey(SubjectPublicKeyInfo.getInstance(publicKey));
            Signature verifier = Signature.getInstance(
                    switch (key.getAlgorithm()) {
                        case "EC", "ECDSA" -> "SHA256withECDSA";
                        case "RSA" -> "SHA256withRSA";
                        default -> "Ed25519";
                    },
                    BouncyCastle.PROVIDER);
            verifier.initVerify(key);
            verifier.update(authenticatorData);
            verifier.update(Sha256.of(clientData));
            if (!verifier.verify(signature)
                    || !client.path("type").asString("").equals("webauthn.get")
                    || !client.path("challenge").asString("").equals(challenge(document))
                    || (authenticatorData[FLAGS] & USER_PRESENT_AND_VERIFIED) != USER_PRESENT_AND_VERIFIED) {
                throw new SignatureException("the signature is wrong, or is for another document");
            }
        } catch (IOException | RuntimeException e) {
            throw new SignatureException("the signature is damaged", e); // the parsers throw undeclared exceptions
        }
    }
}
