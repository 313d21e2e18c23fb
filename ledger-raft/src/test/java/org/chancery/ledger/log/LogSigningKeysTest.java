package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSigningKeysTest {

    private static final String ORIGIN = "chancery.example/main";
    private static final TreeHead HEAD = new TreeHead(0, new Hash(MerkleHasher.empty()));
    private static final Instant NOW = Instant.parse("2026-11-24T01:02:03.456789Z");

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void setUp() {
        file = directory.resolve("keys").resolve("log.p12");
    }

    @Test
    void isMadeOnceAndReadableByItsOwnerAlone() throws IOException {
        LogSigningKeys created = LogSigningKeys.open(file, ORIGIN);
        assertThat(LogSigningKeys.open(file, ORIGIN).verifierKey()).isEqualTo(created.verifierKey());
        try (var files = Files.list(file.getParent())) {
            for (Path each : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(each)))
                        .as(each.toString())
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    void isRejectedWhenOthersMayReadItOrItsPassword() throws IOException {
        LogSigningKeys.open(file, ORIGIN);
        for (Path each : new Path[] {file, file.resolveSibling("log.p12.password")}) {
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rw-r-----"));
            assertThatThrownBy(() -> LogSigningKeys.open(file, ORIGIN))
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("chmod 600");
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void isRejectedForAnotherLogOrWithAnotherPassword() throws IOException {
        LogSigningKeys.open(file, ORIGIN);
        assertThatThrownBy(() -> LogSigningKeys.open(file, "chancery.example/side"))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("not the key of chancery.example/side");
        Files.writeString(file.resolveSibling("log.p12.password"), "wrong");
        assertThatThrownBy(() -> LogSigningKeys.open(file, ORIGIN)).isInstanceOf(LedgerException.Unavailable.class);
    }

    @Test
    void crashBetweenPasswordAndKeyIsRepairedAtNextStart() throws IOException {
        LogSigningKeys.open(file, ORIGIN);
        Files.delete(file);
        LogSigningKeys again = LogSigningKeys.open(file, ORIGIN);
        assertThat(LogSigningKeys.open(file, ORIGIN).verifierKey()).isEqualTo(again.verifierKey());
    }

    @Test
    void aCopySignsAsTheSameKey() throws MalformedTextException {
        LogSigningKeys key = LogSigningKeys.open(file, ORIGIN);
        Path other = directory.resolve("voter-2").resolve("log.p12");
        key.copyTo(other);
        Checkpoint signed = LogSigningKeys.open(other, ORIGIN).sign(HEAD, NOW);
        assertThat(CheckpointNote.parse(signed.note()).isSignedBy(key.verifierKey()))
                .isTrue();
        assertThatThrownBy(() -> key.copyTo(other)).isInstanceOf(LedgerException.Unavailable.class);
    }

    @Test
    void checkpointsReadBackAsSigned() throws MalformedTextException {
        LogSigningKeys key = LogSigningKeys.open(file, ORIGIN);
        Checkpoint signed = key.sign(HEAD, NOW);
        CheckpointNote note = CheckpointNote.parse(signed.note());
        assertThat(note.toCheckpoint()).isEqualTo(signed);
        assertThat(note.signedAt()).isEqualTo(Instant.parse("2026-11-24T01:02:03.456Z"));
        assertThat(note.isSignedBy(VerifierKey.parse(key.verifierKey().text()))).isTrue();
        assertThat(note.isSignedBy(LogSigningKeys.open(directory.resolve("other.p12"), ORIGIN)
                        .verifierKey()))
                .isFalse();
    }
}
