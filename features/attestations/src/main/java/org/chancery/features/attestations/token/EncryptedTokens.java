package org.chancery.features.attestations.token;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.json.JsonCodec;

/** Turns short-lived state into tokens that any node can read and nobody else can read or change (AES-GCM). */
public final class EncryptedTokens {

    private static final int MAX_LENGTH = 4_000;

    private final byte[] key;
    private final InstantSource clock;

    private record Envelope(long expires, String content) {}

    public EncryptedTokens(byte[] key, InstantSource clock) {
        this.key = key.clone();
        this.clock = clock;
    }

    public String write(Record content, Duration lifetime) {
        String json = JsonCodec.write(
                new Envelope(clock.instant().plus(lifetime).getEpochSecond(), JsonCodec.write(content)));
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(
                        AesGcm.encrypt(key, purpose(content.getClass()), json.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns empty if the token has expired, or is not one of this type. */
    public <T extends Record> Optional<T> read(String token, Class<T> type) {
        try {
            byte[] json = AesGcm.decrypt(
                    key, purpose(type), Base64.getUrlDecoder().decode(token.length() > MAX_LENGTH ? "" : token));
            return Optional.of(JsonCodec.read(new String(json, StandardCharsets.UTF_8), Envelope.class))
                    .filter(envelope -> clock.instant().getEpochSecond() < envelope.expires())
                    .map(envelope -> JsonCodec.read(envelope.content(), type));
        } catch (GeneralSecurityException | IllegalArgumentException forged) {
            return Optional.empty();
        }
    }

    private static byte[] purpose(Class<?> type) {
        return type.getSimpleName().getBytes(StandardCharsets.UTF_8);
    }
}
