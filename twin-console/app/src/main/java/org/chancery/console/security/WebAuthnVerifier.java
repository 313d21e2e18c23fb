package org.chancery.console.security;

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
final class WebAuthnVerifier {

    /** COSE identifiers of ES256, EdDSA and RS256. */
    static final List<Integer> ALGORITHMS = List.of(-7, -8, -257);

    private static final Logger LOG = LoggerFactory.getLogger(WebAuthnVerifier.class);

    private final ObjectConverter converter = new ObjectConverter();
    private final WebAuthnManager webAuthn = WebAuthnManager.createNonStrictWebAuthnManager(converter);

    /**
     * A verified credential; both components are base64url.
     *
     * @param attestation contains the public key
     */
    record Registration(String id, String attestation) {}

    /** A parsed assertion that has not been verified yet. */
    record Assertion(String id, AuthenticationData data) {}

    /** @param response the browser's {@code RegistrationResponseJSON} */
    Optional<Registration> verifyRegistration(PasskeyChallenge challenge, String response) {
        List<PublicKeyCredentialParameters> algorithms = ALGORITHMS.stream()
                .map(number -> new PublicKeyCredentialParameters(
                        PublicKeyCredentialType.PUBLIC_KEY, COSEAlgorithmIdentifier.create(number)))
                .toList();
        return attempt(() -> {
            RegistrationData data = webAuthn.verifyRegistrationResponseJSON(
                    response, new RegistrationParameters(serverProperty(challenge), algorithms, true, true));
            byte[] id = data.getAttestationObject()
                    .getAuthenticatorData()
                    .getAttestedCredentialData()
                    .getCredentialId();
            return new Registration(base64Url(id), base64Url(data.getAttestationObjectBytes()));
        });
    }

    /** @param response the browser's {@code AuthenticationResponseJSON} */
    Optional<Assertion> parseAssertion(String response) {
        return attempt(() -> {
            AuthenticationData data = webAuthn.parseAuthenticationResponseJSON(response);
            return new Assertion(base64Url(data.getCredentialId()), data);
        });
    }

    /**
     * @param userHandle the expected user handle
     * @param count the last known signature counter
     * @return the new counter, if the assertion is valid for the credential
     */
    Optional<Long> verifyAssertion(
            PasskeyChallenge challenge, Assertion assertion, Registration registration, byte[] userHandle, long count) {
        if (!Arrays.equals(userHandle, assertion.data().getUserHandle())) {
            return Optional.empty();
        }
        return attempt(() -> {
            CredentialRecord credential = new CredentialRecordImpl(
                    new AttestationObjectConverter(converter).convert(registration.attestation()), null, null, null);
            credential.setCounter(Math.max(count, credential.getCounter()));
            return webAuthn.verify(
                            assertion.data(),
                            new AuthenticationParameters(serverProperty(challenge), credential, null, true, true))
                    .getAuthenticatorData()
                    .getSignCount();
        });
    }

    /** Returns the key as a DER SubjectPublicKeyInfo. */
    byte[] publicKey(Registration registration) {
        return new AttestationObjectConverter(converter)
                .convert(registration.attestation())
                .getAuthenticatorData()
                .getAttestedCredentialData()
                .getCOSEKey()
                .getPublicKey()
                .getEncoded();
    }

    private static ServerProperty serverProperty(PasskeyChallenge challenge) {
        return ServerProperty.builder()
                .origin(new Origin(challenge.origin()))
                .rpId(challenge.site())
                .challenge(new DefaultChallenge(challenge.value()))
                .build();
    }

    /** Catches all runtime exceptions: the input is untrusted, and the library's parsers throw undeclared ones. */
    private static <T> Optional<T> attempt(Supplier<T> check) {
        try {
            return Optional.of(check.get());
        } catch (RuntimeException rejected) {
            LOG.debug("A passkey was not accepted: {}", rejected.getClass().getName());
            return Optional.empty();
        }
    }

    static String base64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
