package org.chancery.console.access;

import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestationObjectConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecord;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationData;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationData;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.data.client.challenge.DefaultChallenge;
import com.webauthn4j.server.ServerProperty;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies registrations (§7.1) and assertions (§7.2) according to Web Authentication Level 3. User verification is
 * required; the authenticator's manufacturer is not checked.
 */
final class PasskeyChecks {

    /** COSE identifiers of ES256, EdDSA and RS256. */
    static final List<Integer> ALGORITHMS = List.of(-7, -8, -257);

    private static final Logger LOG = LoggerFactory.getLogger(PasskeyChecks.class);

    private final ObjectConverter converter = new ObjectConverter();
    private final WebAuthnManager checks = WebAuthnManager.createNonStrictWebAuthnManager(converter);

    /**
     * A verified credential; both components are base64url.
     *
     * @param attestation contains the public key
     */
    record Made(String id, String attestation) {}

    /** A parsed assertion that has not been verified yet. */
    record Shown(String id, AuthenticationData data) {}

    /** @param answer the browser's {@code RegistrationResponseJSON} */
    Optional<Made> made(PasskeyChallenge asked, String answer) {
        List<PublicKeyCredentialParameters> kinds = ALGORITHMS.stream()
                .map(number -> new PublicKeyCredentialParameters(
                        PublicKeyCredentialType.PUBLIC_KEY, COSEAlgorithmIdentifier.create(number)))
                .toList();
        return passing(() -> {
            RegistrationData data = checks.verifyRegistrationResponseJSON(
                    answer, new RegistrationParameters(server(asked), kinds, true, true));
            byte[] id = data.getAttestationObject()
                    .getAuthenticatorData()
                    .getAttestedCredentialData()
                    .getCredentialId();
            return new Made(text(id), text(data.getAttestationObjectBytes()));
        });
    }

    /** @param answer the browser's {@code AuthenticationResponseJSON} */
    Optional<Shown> shown(String answer) {
        return passing(() -> {
            AuthenticationData data = checks.parseAuthenticationResponseJSON(answer);
            return new Shown(text(data.getCredentialId()), data);
        });
    }

    /**
     * @param handle the expected user handle
     * @param count the last known signature counter
     * @return the new counter, if the assertion is valid for the credential
     */
    Optional<Long> proven(PasskeyChallenge asked, Shown shown, Made known, byte[] handle, long count) {
        if (!Arrays.equals(handle, shown.data().getUserHandle())) {
            return Optional.empty();
        }
        return passing(() -> {
            CredentialRecord credential = new CredentialRecordImpl(
                    new AttestationObjectConverter(converter).convert(known.attestation()), null, null, null);
            credential.setCounter(Math.max(count, credential.getCounter()));
            return checks.verify(
                            shown.data(), new AuthenticationParameters(server(asked), credential, null, true, true))
                    .getAuthenticatorData()
                    .getSignCount();
        });
    }

    private static ServerProperty server(PasskeyChallenge asked) {
        return ServerProperty.builder()
                .origin(new Origin(asked.origin()))
                .rpId(asked.site())
                .challenge(new DefaultChallenge(asked.value()))
                .build();
    }

    /** Catches all runtime exceptions: the input is untrusted, and the library's parsers throw undeclared ones. */
    private static <T> Optional<T> passing(Supplier<T> check) {
        try {
            return Optional.of(check.get());
        } catch (RuntimeException refused) {
            LOG.debug("A passkey was not accepted: {}", refused.getClass().getName());
            return Optional.empty();
        }
    }

    static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
