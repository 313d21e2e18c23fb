package org.chancery.features.attestations;

import com.nimbusds.jose.jwk.ECKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Instant;
import java.util.Map;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.features.attestations.pki.BuiltInSeals;
import org.chancery.features.attestations.pki.PasskeySignature;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.token.Jwt;
import org.chancery.ledger.Sha256;

/** A wallet and a passkey in software, for scenarios, demo cases and benchmarks. Its key follows from its name. */
public final class SimulatedDevice {

    private static final BuiltInSeals KEYS = new BuiltInSeals(Sha256.of("simulated devices"));

    private static final byte USER_PRESENT_AND_VERIFIED = 0x05;
    private static final byte BACKED_UP = 0x18;

    private final Seal key;

    public SimulatedDevice(String name) {
        key = KEYS.require(Sha256.hex(name));
    }

    public ECKey publicKey() {
        return Jwt.publicKey(key);
    }

    /** Returns the credential with all its disclosures. */
    public String collect(CredentialService issuer, CredentialService.Offer offer, Instant now) {
        String proof = Jwt.signWithKey(
                key,
                "openid4vci-proof+jwt",
                Map.of("aud", offer.issuer(), "iat", now.getEpochSecond(), "nonce", issuer.newNonce()));
        return issuer.issue(issuer.redeem(offer.code()), offer.type(), proof);
    }

    /** Binds the credential to a request, with the disclosures that it has. */
    public String present(String credential, String audience, String nonce, Instant now) {
        return credential
                + Jwt.sign(
                        key,
                        "kb+jwt",
                        Map.of(
                                "aud",
                                audience,
                                "nonce",
                                nonce,
                                "iat",
                                now.getEpochSecond(),
                                "sd_hash",
                                Sha256.base64Url(credential)));
    }

    /** @param synced whether it claims that a vendor keeps a copy of the key */
    public PasskeySignature sign(byte[] document, boolean synced) {
        byte[] clientData = JsonCodec.write(Map.of(
                        "type",
                        "webauthn.get",
                        "challenge",
                        PasskeySignature.challenge(document),
                        "origin",
                        "https://simulated.invalid"))
                .getBytes(StandardCharsets.UTF_8);
        byte[] authenticatorData = ByteBuffer.allocate(37)
                .put(Sha256.of("simulated.invalid"))
                .put((byte) (USER_PRESENT_AND_VERIFIED | (synced ? BACKED_UP : 0)))
                .array();
        try {
            Signature signer = Signature.getInstance("SHA256withECDSA", key.provider());
            signer.initSign(key.key());
            signer.update(authenticatorData);
            signer.update(Sha256.of(clientData));
            return new PasskeySignature(
                    key.certificate().getSubjectPublicKeyInfo().getEncoded(),
                    authenticatorData,
                    clientData,
                    signer.sign());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot sign", e);
        }
    }
}
