package org.chancery.ledger.raft.keyadmin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.LedgerRetries;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.node.LedgerNodeIT;
import org.chancery.ledger.verify.KeyAuthority;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.KeyOfficers;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.RecordedKeyEvent;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.VerifierTrust;
import org.chancery.testkit.GoCommand;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rotation, loss and compromise of the signing key on a log with three voters. */
@Tag(Suite.CLUSTER)
class LogKeyAdminIT {

    private static final String ORIGIN = "chancery.test/main";
    private static final Clock CLOCK = Clock.systemUTC();
    private static final Path GO = Path.of("src/test/go/lines/main.go").toAbsolutePath();

    private static final SigningConfig WITH_P256 =
            new SigningConfig(Set.of(SigningConfig.Algorithm.P256), Optional.empty());

    /** Template that tests copy: a log with one entry and an additional P-256 signature. */
    @TempDir
    private static Path initial;

    /** A copy of the template after rotation of its Ed25519 key. */
    @TempDir
    private static Path rotated;

    private static String firstKey;
    private static String oldReceipt;
    private static LogKeyAdmin.ChangeResult rotation;

    @TempDir
    private Path data;

    private LedgerNodeConfig config;
    private LogKeyAdmin.Officer clerk;
    private LogKeyAdmin.Officer auditor;

    @BeforeAll
    static void createLog() throws IOException {
        Files.writeString(
                initial.resolve("officers.vkey"),
                LogKeyAdmin.loadOrCreateOfficerKey(officer("clerk.test", initial)) + "\n"
                        + LogKeyAdmin.loadOrCreateOfficerKey(officer("auditor.test", initial)) + "\n");
        try (LedgerNode node =
                LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, initial).withSigning(WITH_P256))) {
            firstKey = node.verifierKey();
            oldReceipt = append(node.ledger());
        }
        copy(initial, rotated);
        rotation = LogKeyAdmin.rotate(
                LedgerNodeConfig.singleMachine(ORIGIN, rotated).withSigning(WITH_P256),
                new LogKeyAdmin.Reason.Routine(),
                List.of(officer("clerk.test", rotated)),
                CLOCK);
    }

    /** Copies the files of a stopped log. */
    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(each -> !each.equals(from)).toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static LogKeyAdmin.Officer officer(String name, Path directory) {
        return new LogKeyAdmin.Officer(name, directory.resolve(name + ".p12"));
    }

    @BeforeEach
    void setUp() {
        config = LedgerNodeConfig.singleMachine(ORIGIN, data).withSigning(WITH_P256);
        clerk = officer("clerk.test", data);
        auditor = officer("auditor.test", data);
    }

    @Test
    void ledgerReportsWhenItsKeyWasAdded() throws IOException, MalformedTextException {
        copy(rotated, data);
        try (LedgerNode node = LedgerNode.start(config)) {
            String added = new String(node.ledger().leaf(1).publicPart(), StandardCharsets.UTF_8);
            assertThat(added)
                    .contains(
                            "key-added",
                            "\"time\":\"" + node.ledger().logKeyAddedAt().orElseThrow() + "\"");
        }
        assertThat(history().addedAt(key(firstKey))).isEmpty();
    }

    @Test
    @Requires(Tool.GO)
    void rotationKeepsTheLogAndItsReceipts() throws IOException, InterruptedException, MalformedTextException {
        copy(rotated, data);
        LogKeyAdmin.ChangeResult change = rotation;
        assertThat(change.key()).startsWith(ORIGIN + "+").isNotEqualTo(firstKey);
        assertThat(change.entries()).containsExactly(1L, 2L);
        assertThat(mainKeyFiles()).allMatch(name -> name.startsWith("log-")).hasSize(2 * 3);
        KeyOfficers officers = KeyOfficers.parse(Files.readString(data.resolve("officers.vkey")));
        assertThat(VerifierTrust.of(List.of(key(firstKey)))
                        .withOfficers(officers)
                        .withHistory(history())
                        .revocations()
                        .events())
                .hasSize(2)
                .extracting(RecordedKeyEvent::authority)
                .containsOnly(new KeyAuthority.Authorized(List.of("clerk.test")));
        assertThat(data.resolve("witnesses.policy"))
                .content()
                .contains(change.key())
                .doesNotContain(firstKey);
        Path historyFile = data.resolve("log.keys");
        byte[] history = Files.readAllBytes(historyFile);
        assertThat(LogKeyAdmin.history(data)).hasValue(Files.readString(historyFile));
        Files.delete(historyFile);
        assertThat(LogKeyAdmin.history(data)).as("gone, and not unchanged").isEmpty();
        assertThat(LogKeyAdmin.history(initial)).hasValue(KeyHistory.NONE.text());
        Files.write(historyFile, history);
        try (LedgerNode node = LedgerNode.start(config)) {
            assertThat(node.verifierKey()).isEqualTo(change.key());
            String fresh = append(node.ledger());
            assertThat(verify(fresh, VerifierTrust.of(List.of(key(change.key())))))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
            for (String known : List.of(firstKey, change.key())) {
                VerifierTrust trust = VerifierTrust.of(List.of(key(known))).withHistory(history());
                assertThat(verify(oldReceipt, trust)).isInstanceOf(ReceiptVerdict.Valid.class);
                assertThat(verify(fresh, trust)).isInstanceOf(ReceiptVerdict.Valid.class);
            }
            Path note = Files.writeString(
                    data.resolve("note"), node.ledger().publishedCheckpoint().note());
            assertThat(runGoVerifier(note, change.key())).startsWith("1 verified");
            assertThat(runGoVerifier(note, firstKey)).doesNotContain("verified,");
            assertThat(node.ledger().witnesses().status())
                    .allMatch(witness -> witness.failure().isEmpty());
            String record = new String(node.ledger().leaf(2).publicPart(), StandardCharsets.UTF_8);
            assertThat(record)
                    .contains("\"key-retired\"")
                    .contains(firstKey)
                    .contains(LogKeyAdmin.loadOrCreateOfficerKey(clerk));
        }
    }

    @Test
    void compromiseNeedsTwoOfficersAndInvalidatesUnwitnessedCheckpoints() throws IOException, MalformedTextException {
        copy(initial, data);
        LogKeyAdmin.Reason theft =
                new LogKeyAdmin.Reason.Compromised(CLOCK.instant().minusSeconds(3600));
        for (List<LogKeyAdmin.Officer> tooFew :
                List.of(List.of(clerk), List.of(clerk, clerk), List.<LogKeyAdmin.Officer>of())) {
            assertThatThrownBy(() -> LogKeyAdmin.rotate(config, theft, tooFew, CLOCK))
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("The key was not changed");
        }
        LogKeyAdmin.Officer unknownOfficer = new LogKeyAdmin.Officer("stranger.test", data.resolve("stranger.p12"));
        LogKeyAdmin.loadOrCreateOfficerKey(unknownOfficer);
        assertThatThrownBy(() -> LogKeyAdmin.rotate(config, theft, List.of(clerk, unknownOfficer), CLOCK))
                .hasMessageContaining("stranger.test is not in");
        LogKeyAdmin.Reason futureCompromise =
                new LogKeyAdmin.Reason.Compromised(CLOCK.instant().plusSeconds(3600));
        assertThatThrownBy(() -> LogKeyAdmin.rotate(config, futureCompromise, List.of(clerk, auditor), CLOCK))
                .hasMessageContaining("in the future");
        for (String name : List.of("cl\"erk", "cl\\erk")) {
            LogKeyAdmin.Officer unreadable = new LogKeyAdmin.Officer(name, data.resolve("unreadable.p12"));
            assertThatThrownBy(() -> LogKeyAdmin.loadOrCreateOfficerKey(unreadable))
                    .hasMessageContaining("must not contain quotation marks");
            assertThatThrownBy(() -> LogKeyAdmin.rotate(config, theft, List.of(clerk, unreadable), CLOCK))
                    .hasMessageContaining("The key was not changed");
        }
        assertThat(data.resolve("unreadable.p12")).doesNotExist();
        assertThat(mainKeyFiles()).containsOnly("log.p12", "log.p12.password");
        LogKeyAdmin.ChangeResult change = LogKeyAdmin.rotate(config, theft, List.of(clerk, auditor), CLOCK);
        VerifierTrust trust = VerifierTrust.of(List.of(key(change.key()))).withHistory(history());
        assertThat(verify(oldReceipt, trust)).isInstanceOf(ReceiptVerdict.KeyRevoked.class);
        VerifierTrust oldTrust = VerifierTrust.of(List.of(key(firstKey))).withHistory(history());
        assertThat(verify(oldReceipt, oldTrust))
                .as("who knows only the stolen key learns that it was stolen, and no other key")
                .isInstanceOf(ReceiptVerdict.KeyRevoked.class);
        assertThat(oldTrust.logs()).containsExactly(key(firstKey));
        try (LedgerNode node = LedgerNode.start(config)) {
            assertThat(verify(node.ledger().receipt(0).text(), trust)).isInstanceOf(ReceiptVerdict.Valid.class);
        }
    }

    /** The rotation entry is in the log, but log.keys lacks its receipt, and its key is in the stolen backup. */
    @Test
    void compromiseRevokesTheKeyOfAFailedRotationAndIsRecordedOnce() throws IOException, MalformedTextException {
        copy(initial, data);
        Path obstacle = Files.createDirectories(data.resolve("log.keys.new/x"));
        assertThatThrownBy(() -> LogKeyAdmin.rotate(config, new LogKeyAdmin.Reason.Routine(), List.of(clerk), CLOCK))
                .isInstanceOf(UncheckedIOException.class);
        Files.delete(obstacle);
        String file = Files.readAllLines(data.resolve("log.next")).getFirst();
        String unused = LogSigningKeys.open(data.resolve("voter-1/keys/" + file), ORIGIN)
                .verifierKey()
                .text();

        LogKeyAdmin.Reason theft =
                new LogKeyAdmin.Reason.Compromised(CLOCK.instant().minusSeconds(3600));
        LogKeyAdmin.ChangeResult change = LogKeyAdmin.rotate(config, theft, List.of(clerk, auditor), CLOCK);
        assertThat(change.key()).isNotEqualTo(unused);
        assertThatThrownBy(() -> LogKeyAdmin.rotate(config, theft, List.of(clerk, auditor), CLOCK))
                .hasMessageContaining("already in the log");
        assertThat(VerifierTrust.of(List.of(key(change.key())))
                        .withHistory(history())
                        .revocations()
                        .compromisedSince())
                .containsOnlyKeys(firstKey, unused);
    }

    @Test
    void lostKeyIsReplacedAndALaterTheftOfItRecorded() throws IOException, MalformedTextException {
        copy(initial, data);
        for (int i = 1; i <= 3; i++) {
            Files.delete(data.resolve("voter-" + i + "/keys/log.p12"));
        }
        assertThatThrownBy(() -> LedgerNode.start(config))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("chancery keys lost");
        LogKeyAdmin.ChangeResult change =
                LogKeyAdmin.rotate(config, new LogKeyAdmin.Reason.Lost(), List.of(clerk), CLOCK);
        assertIncompleteRotationBlocksSigning(change.key());
        VerifierTrust trust = VerifierTrust.of(List.of(key(change.key()))).withHistory(history());
        assertThat(verify(oldReceipt, trust)).isInstanceOf(ReceiptVerdict.Valid.class);
        Instant since = CLOCK.instant().minusSeconds(3600);
        assertThatThrownBy(() ->
                        LogKeyAdmin.reportCompromised(config, change.key(), since, List.of(clerk, auditor), CLOCK))
                .hasMessageContaining("current key");
        LogKeyAdmin.reportCompromised(config, firstKey, since, List.of(clerk, auditor), CLOCK);
        trust = VerifierTrust.of(List.of(key(change.key()))).withHistory(history());
        assertThat(verify(oldReceipt, trust)).isInstanceOf(ReceiptVerdict.KeyRevoked.class);
    }

    /** Simulates a crash after the next key is installed but before the rotation entry is appended. */
    private void assertIncompleteRotationBlocksSigning(String present) throws IOException {
        Path next = data.resolve("log.next");
        Path current = data.resolve("log.current");
        String file = Files.readString(current);
        Files.writeString(next, "log-other.p12\n" + present + "\n");
        Files.writeString(current, "log-other.p12\n");
        assertThatThrownBy(() -> LedgerNode.start(config))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("key change is incomplete")
                .hasMessageContaining("repeat the same ./chancery keys");
        Instant since = CLOCK.instant().minusSeconds(3600);
        assertThatThrownBy(() -> LogKeyAdmin.reportCompromised(config, firstKey, since, List.of(clerk, auditor), CLOCK))
                .hasMessageContaining("key change is incomplete");
        LogKeyAdmin.KeySlot additional = new LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm.P256);
        assertThatThrownBy(() ->
                        LogKeyAdmin.rotate(config, additional, new LogKeyAdmin.Reason.Lost(), List.of(clerk), CLOCK))
                .hasMessageContaining("key change is incomplete");
        Files.writeString(current, file);
        Files.delete(next);
    }

    /** Simulates a crash that leaves the new key named or already active, with some entries missing. */
    @Test
    void interruptedKeyChangeIsCompleted() throws IOException, MalformedTextException {
        copy(rotated, data);
        LogKeyAdmin.ChangeResult change = rotation;
        String file = Files.readString(data.resolve("log.current")).strip();
        Files.writeString(data.resolve("log.next"), file + "\n" + firstKey + "\n");
        LogKeyAdmin.ChangeResult again =
                LogKeyAdmin.rotate(config, new LogKeyAdmin.Reason.Routine(), List.of(clerk), CLOCK);
        assertThat(again).isEqualTo(change);
        assertThat(data.resolve("log.next")).doesNotExist();
        Files.writeString(data.resolve("log.next"), "log-named.p12\n" + change.key() + "\n");
        LogKeyAdmin.ChangeResult other =
                LogKeyAdmin.rotate(config, new LogKeyAdmin.Reason.Routine(), List.of(clerk), CLOCK);
        assertThat(other.key()).isNotEqualTo(change.key());
        assertThat(other.entries()).containsExactly(3L, 4L);
        assertThat(mainKeyFiles()).containsOnly("log-named.p12", "log-named.p12.password");
        assertThat(VerifierTrust.of(List.of(key(firstKey)))
                        .withHistory(history())
                        .logs())
                .extracting(VerifierKey::text)
                .containsExactly(firstKey, change.key(), other.key());
    }

    /** A verifier that requires P-256 accepts both old and new receipts only if it has the key history. */
    @Test
    void additionalSignatureCanBeRequiredAfterItsKeyChanges() throws IOException, MalformedTextException {
        copy(initial, data);
        LogKeyAdmin.KeySlot line = new LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm.P256);
        LedgerNodeConfig without = config.withSigning(SigningConfig.ED25519_ONLY);
        assertThatThrownBy(() ->
                        LogKeyAdmin.rotate(without, line, new LogKeyAdmin.Reason.Routine(), List.of(clerk), CLOCK))
                .hasMessageContaining("chancery.signatures.additional");
        assertThat(data.resolve("log.p-256.next")).doesNotExist();
        LedgerNodeConfig both = config;
        String first = Files.readAllLines(data.resolve("log.vkey")).getLast();
        LogKeyAdmin.ChangeResult change =
                LogKeyAdmin.rotate(both, line, new LogKeyAdmin.Reason.Routine(), List.of(clerk), CLOCK);
        assertThat(change.entries()).containsExactly(1L, 2L);
        assertThat(Files.readAllLines(data.resolve("log.vkey"))).containsExactly(firstKey, change.key());
        assertThat(keyFiles())
                .filteredOn(name -> name.startsWith("log.p-256"))
                .hasSize(2 * 3)
                .allMatch(name -> name.startsWith("log.p-256-"));
        assertThat(keyFiles()).contains("log.p12");
        String fresh = history().receipts().getLast();
        for (String known : List.of(first, change.key())) {
            VerifierTrust trust = trustRequiringP256(firstKey, known);
            assertThat(verify(known.equals(first) ? fresh : oldReceipt, trust))
                    .isInstanceOf(ReceiptVerdict.NotSigned.class);
            assertThat(verify(oldReceipt, trust.withHistory(history()))).isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(verify(fresh, trust.withHistory(history()))).isInstanceOf(ReceiptVerdict.Valid.class);
            // trusting only the P-256 key
            assertThat(verify(fresh, VerifierTrust.of(List.of(key(known))).withHistory(history())))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
        }
        assertThatThrownBy(() -> LogKeyAdmin.reportCompromised(
                        both, change.key(), CLOCK.instant(), List.of(clerk, auditor), CLOCK))
                .hasMessageContaining("current key");

        String file = Files.readAllLines(data.resolve("log.p-256.current")).getFirst();
        for (int i = 1; i <= 3; i++) {
            Files.delete(data.resolve("voter-" + i + "/keys/" + file));
        }
        assertThatThrownBy(() -> LedgerNode.start(both))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining(file)
                .hasMessageContaining("chancery keys lost --algorithm p-256");
        LogKeyAdmin.ChangeResult third =
                LogKeyAdmin.rotate(both, line, new LogKeyAdmin.Reason.Lost(), List.of(clerk), CLOCK);
        String last = history().receipts().getLast();
        // Ed25519 alone cannot introduce a key to a verifier that requires P-256
        assertThat(verify(last, trustRequiringP256(firstKey, change.key()).withHistory(history())))
                .isInstanceOf(ReceiptVerdict.NotSigned.class);
        for (String receipt : List.of(oldReceipt, fresh, last)) {
            assertThat(verify(receipt, trustRequiringP256(firstKey, third.key()).withHistory(history())))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
        }
    }

    /** Configuration alone cannot add or remove an algorithm: verifiers that require it need a log entry. */
    @Test
    void additionalSignatureIsAddedAndRemovedByAnEntry() throws IOException, MalformedTextException {
        copy(initial, data);
        String first = Files.readAllLines(data.resolve("log.vkey")).getLast();
        LedgerNodeConfig without = config.withSigning(SigningConfig.ED25519_ONLY);
        assertThatThrownBy(() -> LedgerNode.start(without))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("chancery keys remove-algorithm --algorithm p-256");
        assertThat(LogKeyAdmin.removeAlgorithm(config, SigningConfig.Algorithm.P256, List.of(clerk), CLOCK))
                .isEqualTo(new LogKeyAdmin.ChangeResult(firstKey, List.of(1L)));
        assertThat(keyFiles()).noneMatch(name -> name.contains("p-256"));
        assertThat(data.resolve("log.vkey")).hasContent(firstKey);
        VerifierTrust demanding = trustRequiringP256(firstKey, first).withHistory(history());
        assertThat(demanding.revocations().maxTreeSize()).containsOnlyKeys(first);

        assertThatThrownBy(() -> LedgerNode.start(config))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("chancery keys add-algorithm --algorithm p-256");
        assertThatThrownBy(() -> LogKeyAdmin.addAlgorithm(without, SigningConfig.Algorithm.P256, List.of(clerk), CLOCK))
                .hasMessageContaining("chancery.signatures.additional");
        LogKeyAdmin.ChangeResult change =
                LogKeyAdmin.addAlgorithm(config, SigningConfig.Algorithm.P256, List.of(clerk), CLOCK);
        assertThat(change.entries()).containsExactly(2L);
        assertThat(change.key()).isNotEqualTo(first);
        assertThatThrownBy(() -> LogKeyAdmin.addAlgorithm(config, SigningConfig.Algorithm.P256, List.of(clerk), CLOCK))
                .hasMessageContaining("already");
        assertThat(VerifierTrust.of(List.of(key(firstKey)))
                        .withHistory(history())
                        .logs())
                .contains(key(change.key()));
        try (LedgerNode node = LedgerNode.start(config)) {
            assertThat(verify(append(node.ledger()), trustRequiringP256(firstKey, change.key())))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
        }
    }

    private static VerifierTrust trustRequiringP256(String... keys) throws MalformedTextException {
        List<VerifierKey> known = new ArrayList<>();
        for (String key : keys) {
            known.add(key(key));
        }
        return VerifierTrust.of(known).withRequiredAlgorithms(Set.of(SignatureAlgorithm.P256));
    }

    private static String append(Ledger ledger) {
        long index = LedgerRetries.append(ledger, LedgerNodeIT.record(UUID.randomUUID()))
                .index();
        return ledger.receipt(index).text();
    }

    private KeyHistory history() throws IOException, MalformedTextException {
        return KeyHistory.parse(Files.readString(data.resolve("log.keys")));
    }

    private List<String> mainKeyFiles() throws IOException {
        return keyFiles().stream().filter(name -> !name.startsWith("log.p-256")).toList();
    }

    private List<String> keyFiles() throws IOException {
        try (Stream<Path> files = Files.find(
                data,
                3,
                (file, attributes) -> file.getParent().endsWith("keys")
                        && file.getFileName().toString().startsWith("log")
                        && file.toString().contains("voter-"))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private static VerifierKey key(String text) throws MalformedTextException {
        return VerifierKey.parse(text);
    }

    private static ReceiptVerdict verify(String receipt, VerifierTrust trust) {
        return new ReceiptVerifier(trust).verify(receipt.getBytes(StandardCharsets.UTF_8));
    }

    private static String runGoVerifier(Path note, String key) throws IOException, InterruptedException {
        Process process =
                GoCommand.of("run", GO.toString(), note.toString(), key).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        return output;
    }
}
