package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.KeystoreSecret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

/** Outside the demo, keystores need a secret from outside the data directory. */
class KeystoreSettingsTest {

    @TempDir
    private Path data;

    @TempDir
    private Path elsewhere;

    @Test
    void onlyTheDemoRunsWithoutASecret() throws IOException {
        Files.writeString(data.resolve("purpose"), "demo");
        configure("secret", "");
        Files.writeString(data.resolve("purpose"), "production");
        assertThatThrownBy(() -> configure("secret", "")).hasMessageContaining("No keystore secret");
    }

    @Test
    void unsafeSecretIsRefused() throws IOException {
        assertThatThrownBy(() -> configure("secret", "short")).hasMessageContaining("at least 32");
        KeystoreSecret.generate(data.resolve("secret"));
        Path link = Files.createSymbolicLink(elsewhere.resolve("link"), data.resolve("secret"));
        assertThatThrownBy(() -> configure("secret-file", link)).hasMessageContaining("inside the data directory");
        Path file = Files.move(data.resolve("secret"), elsewhere.resolve("secret"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> configure("secret-file", file)).hasMessageContaining("chmod 600");
    }

    @Test
    void fileAndVariableUnlockTheSameKeys() throws IOException {
        Path file = elsewhere.resolve("secret");
        KeystoreSecret.generate(file);
        assertThatThrownBy(() -> KeystoreSecret.generate(file)).isInstanceOf(FileAlreadyExistsException.class);
        configure("secret-file", file);
        byte[] key = openKey();
        configure("secret", "wrong".repeat(8));
        assertThatThrownBy(this::openKey).hasMessageContaining("does not unlock");
        configure("secret", Files.readString(file));
        assertThat(openKey()).isEqualTo(key);
    }

    @Test
    void unprotectedKeyIsRefusedOnceASecretIsSet() {
        openKey();
        configure("secret", "other".repeat(8));
        assertThatThrownBy(this::openKey).hasMessageContaining("created without a keystore secret");
    }

    private byte[] openKey() {
        return FileSigningKey.open(data.resolve("keys/log.p12"), "log", "log.example")
                .publicKey();
    }

    private void configure(String setting, Object value) {
        MockEnvironment environment =
                new MockEnvironment().withProperty("chancery.keystore." + setting, value.toString());
        NodeConfiguration.ledgerNodeConfig(
                data, Binder.get(environment).bindOrCreate("chancery", ChanceryProperties.class));
    }
}
