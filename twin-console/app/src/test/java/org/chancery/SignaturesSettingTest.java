package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.proof.NodeSigningKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Tests the settings that select the log's signature algorithms. */
class SignaturesSettingTest {

    private static SigningConfig signing(Map<String, String> settings) {
        ChanceryProperties properties = new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("chancery", ChanceryProperties.class);
        return NodeConfiguration.ledgerNodeConfig(Path.of("data"), properties).signing();
    }

    @Test
    void unsetItIsEd25519Alone() {
        assertThat(signing(Map.of())).isEqualTo(SigningConfig.ED25519_ONLY);
    }

    @Test
    void furtherAlgorithmsAndATokenAreReported() {
        assertThat(signing(Map.of("chancery.signatures.additional", "p-256,sm2"))
                        .additional())
                .isEqualTo(Set.of(SigningConfig.Algorithm.P256, SigningConfig.Algorithm.SM2));
        assertThat(signing(Map.of(
                                "chancery.signatures.token.library", "/lib/token.so",
                                "chancery.signatures.token.slot", "4711",
                                "chancery.signatures.token.pin-file", "/etc/pin"))
                        .token())
                .isEqualTo(Optional.of(
                        new SigningConfig.Token(Path.of("/lib/token.so"), 4711, "log", Path.of("/etc/pin"))));
    }

    @Test
    void unknownAlgorithmIsRejected() {
        assertThatThrownBy(() -> signing(Map.of("chancery.signatures.additional", "rot13")))
                .isInstanceOf(BindException.class);
    }

    /** The key is created when the setting is enabled, and the node keeps it. */
    @Test
    void recordsAreSignedIfItSaysSo(@TempDir Path directory) throws Exception {
        assertThat(recordKey(directory, Map.of())).isEmpty();
        assertThat(directory).isEmptyDirectory();
        for (String algorithm : List.of("ed25519", "p256", "sm2")) {
            Map<String, String> setting = Map.of("chancery.signatures.records", algorithm);
            String key = recordKey(directory, setting).orElseThrow();
            assertThat(key).startsWith("engine-1+");
            assertThat(recordKey(directory, setting)).hasValue(key);
        }
        assertThatThrownBy(() -> recordKey(directory, Map.of("chancery.signatures.records", "rot13")))
                .isInstanceOf(BindException.class);
    }

    private static Optional<String> recordKey(Path directory, Map<String, String> settings) {
        ChanceryProperties properties = new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("chancery", ChanceryProperties.class);
        return NodeConfiguration.recordKey(directory, "engine-1", properties.signatures())
                .map(NodeSigningKey::text);
    }
}
