package org.chancery.ledger.raft.keyadmin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.raft.group.SigningKeyPreconditions;
import org.chancery.ledger.raft.keys.AdditionalSigningKeys;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which key is used when an interrupted key change is retried. */
class PreparedLogKeyTest {

    private static final String ORIGIN = "chancery.test/main";
    private static final LogKeyAdmin.KeySlot KEY_SLOT =
            new LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm.P256);
    private static final LogKeyAdmin.Reason ROUTINE = new LogKeyAdmin.Reason.Routine();
    private static final LogKeyAdmin.Reason LOST = new LogKeyAdmin.Reason.Lost();

    @TempDir
    private Path data;

    private VoterDirectory voter;
    private LogKeyFiles files;
    private VerifierKey current;

    @BeforeEach
    void setUp() {
        voter = new VoterDirectory(data.resolve("voter-1"));
        voter.create();
        files = new LogKeyFiles(data, SignatureAlgorithm.P256);
        byte[] key = new AdditionalSigningKeys(data, ORIGIN, List.of(voter))
                .openFileKey(SignatureAlgorithm.P256, false)
                .publicKey();
        current = new VerifierKey(ORIGIN, SignatureAlgorithm.P256, key);
    }

    private PreparedLogKey prepareFileKey(LogKeyAdmin.Reason reason) {
        SigningConfig signing = new SigningConfig(Set.of(SigningConfig.Algorithm.P256), Optional.empty());
        return PreparedLogKey.of(
                LedgerNodeConfig.singleMachine(ORIGIN, data).withSigning(signing), KEY_SLOT, reason, voter);
    }

    @Test
    void interruptedChangeResumesWithTheSameKey() {
        PreparedLogKey fresh = prepareFileKey(ROUTINE);
        assertThat(fresh.pending().previous()).isEqualTo(current);
        assertThat(prepareFileKey(LOST).key()).isEqualTo(fresh.key());
        files.activate(fresh.pending(), fresh.key());
        assertThat(prepareFileKey(ROUTINE).pending()).isEqualTo(fresh.pending());
    }

    @Test
    void compromiseResumesOnlyWithItsOwnKey() {
        LogKeyAdmin.Reason theft = new LogKeyAdmin.Reason.Compromised(Instant.EPOCH);
        VerifierKey inBackups = prepareFileKey(ROUTINE).key();
        PreparedLogKey fresh = prepareFileKey(theft);
        assertThat(fresh.key()).isNotEqualTo(inBackups);
        assertThat(prepareFileKey(theft).key()).isEqualTo(fresh.key());
        assertThat(prepareFileKey(new LogKeyAdmin.Reason.Compromised(Instant.EPOCH.plusSeconds(1)))
                        .key())
                .isNotEqualTo(fresh.key());
    }

    @Test
    void compromiseIsNotMistakenForAFinishedRotation() {
        PreparedLogKey rotated = prepareFileKey(ROUTINE);
        files.activate(rotated.pending(), rotated.key());
        assertThatThrownBy(() -> prepareFileKey(new LogKeyAdmin.Reason.Compromised(Instant.EPOCH)))
                .hasMessageContaining("Repeat that command first");
    }

    /** An abandoned change to a token key does not determine the next key's file name. */
    @Test
    void pendingTokenKeyCanBeReplacedByAFileKey() {
        LogKeyFiles.PendingKey token = files.writePending(voter, LogKeyFiles.tokenLocation("label"), current);
        PreparedLogKey fresh = prepareFileKey(ROUTINE);
        assertThat(fresh.pending()).isNotEqualTo(token);
        assertThat(fresh.pending().file()).startsWith("log.p-256-").endsWith(".p12");
        assertThat(fresh.pending().previous()).isEqualTo(current);
        assertThat(voter.logKey(fresh.pending().file())).exists();
        assertThat(voter.logKey(token.file())).doesNotExist();
    }

    @Test
    void changeWhoseKeyAlreadySignsIsCompletedFirst() {
        LogKeyFiles.PendingKey token = files.writePending(voter, LogKeyFiles.tokenLocation("label"), current);
        byte[] key = LogSigningKeys.openAdditional(data.resolve("other.p12"), ORIGIN, SignatureAlgorithm.P256)
                .publicKey();
        files.activate(token, new VerifierKey(ORIGIN, SignatureAlgorithm.P256, key));
        assertThatThrownBy(() -> prepareFileKey(LOST))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("token:label")
                .hasMessageContaining("Repeat that command first");
        assertThat(files.pending()).hasValue(token);
    }

    @Test
    void keyInATokenSignsForItsNextOneOrIsLost() {
        files.writeCurrent(LogKeyFiles.tokenLocation("label"), current);
        assertThatThrownBy(() -> prepareFileKey(ROUTINE))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("must sign the entry");
        assertThat(files.pending()).isEmpty();
        assertThat(prepareFileKey(LOST).pending().previous()).isEqualTo(current);
    }

    /** Simulates a crash after each step. A node may start only with a key that an entry has announced. */
    @Test
    void nodeDoesNotStartWithAnUnrecordedKey() throws IOException {
        LogKeyFiles main = LogKeyFiles.main(data);
        LogSigningKeys first = LogSigningKeys.open(voter.logKey("log.p12"), ORIGIN);
        Files.writeString(data.resolve("log.vkey"), first.verifierKey().text() + "\n");
        SigningKeyPreconditions.requireAnnounced(data);
        LogKeyFiles.PendingKey next = main.writePending(voter, main.newFileName(), main.currentKey());
        LogSigningKeys second = LogSigningKeys.open(voter.logKey(next.file()), ORIGIN);
        SigningKeyPreconditions.requireAnnounced(data); // the first key is still active
        main.writeHistory(historyWith(first, new KeyEvent.Compromised(first.verifierKey(), Instant.EPOCH)));
        assertThatThrownBy(() -> SigningKeyPreconditions.requireAnnounced(data))
                .as("it was stolen, as an entry says")
                .hasMessageContaining("key change is incomplete");
        main.writeHistory(KeyHistory.NONE);
        main.activate(next, second.verifierKey());
        assertThatThrownBy(() -> SigningKeyPreconditions.requireAnnounced(data))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("key change is incomplete")
                .hasMessageContaining("repeat the same ./chancery keys");
        main.writeHistory(historyWith(second, new KeyEvent.Added(second.verifierKey(), second.verifierKey())));
        assertThatThrownBy(() -> SigningKeyPreconditions.requireAnnounced(data))
                .hasMessageContaining("key change is incomplete");
        main.writeHistory(historyWith(second, new KeyEvent.Added(second.verifierKey(), first.verifierKey())));
        SigningKeyPreconditions.requireAnnounced(data);
        main.finish(next, List.of(voter));
        SigningKeyPreconditions.requireAnnounced(data);
    }

    /** The witness policy is never updated to the new key before that key is active. */
    @Test
    void thePolicyFollowsTheKey() throws IOException {
        LogKeyFiles main = LogKeyFiles.main(data);
        LogSigningKeys first = LogSigningKeys.open(voter.logKey("log.p12"), ORIGIN);
        Files.writeString(data.resolve("log.vkey"), first.verifierKey().text() + "\n");
        LogKeyFiles.PendingKey next = main.writePending(voter, main.newFileName(), main.currentKey());
        VerifierKey second =
                LogSigningKeys.open(voter.logKey(next.file()), ORIGIN).verifierKey();
        Path policy = Files.writeString(
                data.resolve("witnesses.policy"), "log " + first.verifierKey().text() + "\nquorum none\n");
        Path obstacle = Files.createDirectories(data.resolve("witnesses.policy.new/x"));
        assertThatThrownBy(() -> main.activate(next, second)).isInstanceOf(UncheckedIOException.class);
        assertThat(main.isInUse(next)).isTrue();
        assertThatThrownBy(() -> SigningKeyPreconditions.requireAnnounced(data))
                .hasMessageContaining("key change is incomplete");
        Files.delete(obstacle);
        main.activate(next, second);
        assertThat(policy).content().contains(second.text());
    }

    private KeyHistory historyWith(LogSigningKeys key, KeyEvent event) {
        String record = "{\"kind\":\"" + KeyEvent.KIND + "\",\"transitions\":[" + event.json() + "],\"v\":3}";
        try (LogStore store = LogStore.open(data.resolve("told " + UUID.randomUUID()))) {
            store.append(new UUID(7, 0), 3, 0, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
            return new KeyHistory(List.of(ReceiptFactory.of(store, 0, key.sign(store.head(), Instant.EPOCH))
                    .text()));
        }
    }
}
