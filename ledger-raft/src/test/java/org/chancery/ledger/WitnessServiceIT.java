package org.chancery.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.chancery.audit.attestation.ConformanceStatementNote;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.node.LedgerNodeIT;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the two local witnesses that start in the same process as the voters. */
@Tag(Suite.CLUSTER)
class WitnessServiceIT {

    private static final String ORIGIN = "chancery.test/main";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path data;

    @Test
    void bothWitnessesCosignAndAreInThePolicyFile() throws Exception {
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, data))) {
            Ledger ledger = node.ledger();
            for (int i = 1; i <= 3; i++) {
                append(ledger);
                int size = i;
                LedgerRetries.await(() -> bothSigned(ledger, size));
                Checkpoint cosigned =
                        ledger.witnesses().awaitCosigned(i, TIMEOUT).orElseThrow();
                CheckpointNote note = CheckpointNote.parse(cosigned.note());
                assertThat(note.head()).isEqualTo(cosigned.head());
                assertThat(note.isSignedBy(VerifierKey.parse(node.verifierKey())))
                        .isTrue();
                assertThat(policy().evaluate(note.note()).met()).isTrue();
                assertThat(policy().evaluate(note.note()).signed()).containsOnlyKeys("witness-1", "witness-2");
            }
            Checkpoint published = ledger.publishedCheckpoint();
            assertThat(published.head().size()).isEqualTo(3);
            assertThat(SignedNote.parse(published.note()).signatures()).hasSize(3);
            assertThat(SignedNote.parse(ledger.checkpoint().note()).signatures())
                    .hasSize(1);
            assertThat(ledger.witnesses().status())
                    .extracting(WitnessStatus::name)
                    .containsExactly(ORIGIN + "/witness-1", ORIGIN + "/witness-2");
            assertThat(ledger.witnesses().status())
                    .allSatisfy(witness -> assertThat(witness.failure()).isEmpty())
                    .allSatisfy(witness -> assertThat(witness.head().size()).isEqualTo(3));
        }
        String policyFile = Files.readString(data.resolve("witnesses.policy"));
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, data))) {
            Ledger ledger = node.ledger();
            assertThat(ledger.witnesses().awaitCosigned(3, TIMEOUT)).isPresent();
            assertThat(Files.readString(data.resolve("witnesses.policy"))).isEqualTo(policyFile);
        }
    }

    @Test
    void eachWitnessSignsItsCheckersFindings() throws Exception {
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, data))) {
            Ledger ledger = node.ledger();
            append(ledger);
            ConformanceChecker strict =
                    (leaf, record) -> List.of(new ConformanceFinding.Deviation("case", leaf, "Task", "never lawful"));
            ConformanceService.of(ledger.witnesses()).startChecking(() -> strict);
            append(ledger);
            LedgerRetries.await(() -> ConformanceService.of(ledger.witnesses()).conformanceStatements().stream()
                            .filter(statement -> statement.head().size() == 2)
                            .count()
                    == 2);
            for (ConformanceStatement statement :
                    ConformanceService.of(ledger.witnesses()).conformanceStatements()) {
                assertThat(statement.findings()).hasSize(2);
                ConformanceStatementNote note = ConformanceStatementNote.parse(statement.note());
                assertThat(note.isSignedBy(VerifierKey.parse(statement.verifierKey())))
                        .isTrue();
                assertThat(note.matchesFindings(statement.findings())).isTrue();
            }
        }
    }

    /** Must be polled, because a slow witness is skipped in one round and retried in the next. */
    private boolean bothSigned(Ledger ledger, int size) {
        try {
            Checkpoint cosigned =
                    ledger.witnesses().awaitCosigned(size, TIMEOUT).orElseThrow();
            return policy().evaluate(SignedNote.parse(cosigned.note())).met();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static void append(Ledger ledger) {
        LedgerRetries.append(ledger, LedgerNodeIT.record(UUID.randomUUID()));
    }

    @Test
    void witnessStartFailureIsReportedAndTheLogContinues() throws Exception {
        Files.createDirectories(data.resolve("witness-2"));
        Files.writeString(data.resolve("witness-2/keys"), "no folder");
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, data))) {
            Ledger ledger = node.ledger();
            append(ledger);
            Checkpoint cosigned = ledger.witnesses().awaitCosigned(1, TIMEOUT).orElseThrow();
            assertThat(SignedNote.parse(cosigned.note()).signatures()).hasSize(2);
            List<WitnessStatus> status = ledger.witnesses().status();
            assertThat(status.get(0).failure()).isEmpty();
            assertThat(status.get(1).failure()).isPresent();
        }
    }

    /** Witnesses detect a log that was restored from an old backup on all voters, or maliciously reset. */
    @Test
    void truncatedLogIsNoLongerCosigned() throws Exception {
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, data))) {
            Ledger ledger = node.ledger();
            for (int i = 0; i < 3; i++) {
                append(ledger);
            }
            assertThat(ledger.witnesses().awaitCosigned(3, TIMEOUT)).isPresent();
        }
        for (String voter : List.of("voter-1", "voter-2", "voter-3")) {
            for (String part : List.of("store", "raft", "persons")) {
                delete(data.resolve(voter).resolve(part));
            }
        }
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, data))) {
            Ledger ledger = node.ledger();
            append(ledger);
            assertThat(ledger.witnesses().awaitCosigned(1, Duration.ofSeconds(2)))
                    .isEmpty();
            LedgerRetries.await(() -> ledger.witnesses().status().stream()
                    .allMatch(witness -> witness.failure().orElse("").contains("entries are lost")));
            assertThat(ledger.publishedCheckpoint()).isEqualTo(ledger.checkpoint());
        }
    }

    private WitnessPolicy policy() throws Exception {
        return WitnessPolicy.parse(Files.readString(data.resolve("witnesses.policy")));
    }

    private static void delete(Path directory) throws Exception {
        try (var files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
