package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.ConformanceStatementNote;
import org.chancery.audit.conformance.CaseStatement;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.FileSystemDiskIo;
import org.chancery.ledger.log.ReferenceMerkleTree;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.LogView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a witness checks every entry once, in order, and only if it was cosigned. */
class ConformanceAttestorTest {

    @TempDir
    private Path temp;

    private final ReferenceMerkleTree tree = new ReferenceMerkleTree();
    private final List<String> entries = new ArrayList<>();
    private final List<Long> checked = new ArrayList<>();
    private ConformanceAttestor attestor;

    /** Returns at most two entries per call. */
    private final LogView log = new LogView() {
        @Override
        public long size() {
            return entries.size();
        }

        @Override
        public List<Hash> consistencyProof(long from, long to) {
            throw new UnsupportedOperationException("a jury reads entries only");
        }

        @Override
        public List<byte[]> entries(long from, long to) {
            return entries.subList((int) from, (int) Math.min(to, from + 2)).stream()
                    .map(entry -> entry.getBytes(StandardCharsets.UTF_8))
                    .toList();
        }
    };

    private Instant now = Instant.parse("2026-11-24T01:02:03Z");
    private boolean model = true;

    /** Reports the finding that an entry's text names. One entry needs a model, which may be unavailable. */
    private final class FakeChecker implements ConformanceChecker {
        private boolean modelMissing;

        @Override
        public boolean canCheckMore() {
            return modelMissing && model;
        }

        @Override
        public List<ConformanceFinding> check(long leaf, byte[] record) {
            checked.add(leaf);
            if (new String(record, StandardCharsets.UTF_8).equals("modelled") && !model) {
                modelMissing = true;
                return List.of(new ConformanceFinding.Unchecked(leaf, "no model"));
            }
            return findingsFor(leaf, record);
        }
    }

    private List<ConformanceFinding> findingsFor(long leaf, byte[] record) {
        return switch (new String(record, StandardCharsets.UTF_8)) {
            case "unlawful" ->
                List.of(
                        new ConformanceFinding.Conformant(),
                        new ConformanceFinding.Deviation("case", leaf, "Task", "skipped"));
            case "withheld" -> List.of(new ConformanceFinding.Unchecked(leaf, "withheld"));
            case "broken" -> throw new IllegalStateException("a citizen's name");
            default -> List.of();
        };
    }

    @BeforeEach
    void setUp() {
        attestor = open();
    }

    private ConformanceAttestor open() {
        return open(FakeChecker::new);
    }

    private ConformanceAttestor open(Supplier<ConformanceChecker> checkers) {
        Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
        ConformanceStatementStore files =
                new ConformanceStatementStore(temp.resolve("log"), new FileSystemDiskIo(temp));
        FileSigningKey key = FileSigningKey.open(temp.resolve("lawfulness.p12"), "lawfulness", "w.example/lawfulness");
        CheckerSnapshotStore storage =
                new CheckerSnapshotStore(temp.resolve("judge"), new FileSystemDiskIo(temp), key, "log.example");
        return new ConformanceAttestor(
                "log.example", key, "w.example", checkers, files, temp.resolve("certificates"), storage, clock);
    }

    private TreeHead append(String... more) {
        for (String entry : more) {
            entries.add(entry);
            tree.add(entry.getBytes(StandardCharsets.UTF_8));
        }
        return new TreeHead(entries.size(), tree.root(entries.size()));
    }

    @Test
    void deviationIsListedInAllLaterStatements() throws Exception {
        attestor.attest(append("lawful", "unlawful", "lawful"), log);
        attestor.attest(append("withheld", "broken", "lawful"), log);
        ConformanceStatement attested = attestor.latestStatement().orElseThrow();
        assertThat(checked).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        assertThat(attested.findings())
                .containsExactly(
                        new ConformanceFinding.Deviation("case", 1, "Task", "skipped"),
                        new ConformanceFinding.Unchecked(3, "withheld"),
                        new ConformanceFinding.Unchecked(4, "the checker failed: IllegalStateException"));
        ConformanceStatementNote note = ConformanceStatementNote.parse(attested.note());
        assertThat(note.head()).isEqualTo(new TreeHead(6, tree.root(6)));
        assertThat(note.matchesFindings(attested.findings())).isTrue();
        assertThat(note.isSignedBy(VerifierKey.parse(attested.verifierKey()))).isTrue();
        SignedNote text = note.note();
        ConformanceStatementNote innocent = ConformanceStatementNote.parse(
                new SignedNote(text.text().replace("deviations 1", "deviations 0"), text.signatures()).render());
        assertThat(innocent.isSignedBy(VerifierKey.parse(attested.verifierKey())))
                .isFalse();
    }

    @Test
    void emptyLogIsConformant() throws Exception {
        attestor.attest(append(), log);
        assertThat(ConformanceStatementNote.parse(
                                attestor.latestStatement().orElseThrow().note())
                        .deviations())
                .isZero();
    }

    @Test
    void noStatementCoversEntriesThatWereNotCosigned() {
        TreeHead head = append("lawful", "unlawful");
        entries.set(1, "lawful");
        assertThatThrownBy(() -> attestor.attest(head, log)).isInstanceOf(LedgerException.Unavailable.class);
        assertThat(attestor.latestStatement()).isEmpty();
    }

    /** Once the log serves the cosigned entries, all are reread automatically and earlier results discarded. */
    @Test
    void wrongEntriesAreDiscardedAndReadAgainLater() {
        TreeHead head = append("lawful", "lawful", "unlawful");
        entries.set(0, "withheld");
        for (int seconds : new int[] {10, 20, 40}) {
            checked.clear();
            assertThatThrownBy(() -> attestor.attest(head, log))
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining(now.plusSeconds(seconds).toString());
            assertThat(checked).containsExactly(0L, 1L, 2L);
            now = now.plusSeconds(seconds - 1);
            checked.clear();
            assertThatThrownBy(() -> attestor.attest(head, log)).isInstanceOf(LedgerException.Unavailable.class);
            assertThat(checked).as("not before its time").isEmpty();
            now = now.plusSeconds(1);
        }
        entries.set(0, "lawful");
        attestor.attest(head, log);
        assertThat(attestor.latestStatement().orElseThrow().findings())
                .containsExactly(new ConformanceFinding.Deviation("case", 2, "Task", "skipped"));
    }

    @Test
    void caseIsCheckedOnceItsModelBecomesAvailable() {
        model = false;
        TreeHead head = append("lawful", "modelled", "unlawful");
        attestor.attest(head, log);
        assertThat(attestor.latestStatement().orElseThrow().findings())
                .hasSize(2)
                .contains(new ConformanceFinding.Unchecked(1, "no model"));
        ConformanceStatement first = attestor.latestStatement().orElseThrow();
        model = true;
        attestor.attest(head, log);
        assertThat(attestor.latestStatement())
                .as("it is asked for once a minute")
                .contains(first);
        now = now.plusSeconds(60);
        attestor.attest(head, log);
        assertThat(attestor.latestStatement().orElseThrow().findings())
                .containsExactly(new ConformanceFinding.Deviation("case", 2, "Task", "skipped"));
        checked.clear();
        now = now.plusSeconds(60);
        attestor.attest(head, log);
        assertThat(checked).isEmpty();
    }

    /** After a restart, the last statement is published until the whole log has been checked again. */
    @Test
    void lastStatementIsShownAgainAfterAStart() {
        attestor.attest(append("lawful", "unlawful"), log);
        ConformanceStatement first = attestor.latestStatement().orElseThrow();
        attestor.attest(append("withheld"), log);
        assertThat(open().latestStatement()).as("kept ten seconds apart").contains(first);
        attestor.save();
        ConformanceStatement last = attestor.latestStatement().orElseThrow();
        attestor = open();
        assertThat(attestor.latestStatement()).contains(last);
        checked.clear();
        now = now.plusSeconds(1);
        attestor.attest(last.head(), log);
        assertThat(checked).as("all anew, though it is stated").containsExactly(0L, 1L, 2L);
        assertThat(attestor.latestStatement().orElseThrow().findings()).isEqualTo(last.findings());
    }

    @Test
    void storedStatementOfAnotherSignerIsIgnored() throws IOException {
        attestor.attest(append("lawful", "unlawful"), log);
        Path statement = temp.resolve("log/lawfulness");
        Path list = temp.resolve("log/lawfulness.findings");
        String genuine = Files.readString(statement);
        Files.writeString(statement, genuine.replace("deviations 1", "deviations 0"));
        assertThat(open().latestStatement()).isEmpty();
        Files.writeString(statement, genuine);
        assertThat(open().latestStatement()).isPresent();
        Files.writeString(list, "");
        assertThat(open().latestStatement())
                .as("another list, as after a crash between the two")
                .isEmpty();
        Files.delete(list);
        assertThat(open().latestStatement()).isEmpty();
        attestor = open();
        now = now.plusSeconds(11);
        attestor.attest(append("lawful"), log);
        assertThat(open().latestStatement()).isEqualTo(attestor.latestStatement());
    }

    @Test
    void olderHeadChangesNothing() {
        TreeHead older = append("lawful");
        attestor.attest(append("unlawful"), log);
        ConformanceStatement attested = attestor.latestStatement().orElseThrow();
        attestor.attest(older, log);
        assertThat(attestor.latestStatement()).contains(attested);
    }

    /** Checks nothing, and returns the statements that the test queued as ended cases. */
    private static final class CaseEndingChecker implements ConformanceChecker {

        private final List<CaseStatement> ended = new ArrayList<>();

        @Override
        public List<ConformanceFinding> check(long leaf, byte[] record) {
            return List.of();
        }

        @Override
        public List<CaseStatement> pollEndedCases(String origin, TreeHead head) {
            List<CaseStatement> now = List.copyOf(ended);
            ended.clear();
            return now;
        }

        void addStatement(String verdict, TreeHead head) {
            ended.add(new CaseStatement(
                    "../../case",
                    "{\"case\":\"../../case\",\"deviations\":[],\"last\":0,"
                            + "\"notJudged\":[],\"origin\":\"log.example\",\"root\":\""
                            + head.root().base64()
                            + "\",\"size\":" + head.size() + ",\"type\":\"case-certificate\",\"v\":1,\"verdict\":\""
                            + verdict
                            + "\"}"));
        }
    }

    @Test
    void damagedCertificateFileStopsTheWitnessUntilItIsDeleted() throws Exception {
        Path file = Files.createDirectory(temp.resolve("certificates")).resolve(CaseCertificateStore.FILE);
        Files.writeString(file, "not a database ".repeat(100));
        CaseEndingChecker ending = new CaseEndingChecker();
        attestor = open(() -> ending);
        TreeHead one = append("a");
        ending.addStatement("followed", one);

        assertThatThrownBy(() -> attestor.attest(one, log)).hasMessageContaining("Cannot store a case certificate in");
        assertThat(attestor.certificates().find("../../case")).isEmpty();

        Files.delete(file);
        ending.addStatement("followed", one);
        attestor.attest(one, log);
        assertThat(attestor.certificates().find("../../case")).isPresent();
    }

    @Test
    void certifiesACaseOncePerVerdict() throws Exception {
        CaseEndingChecker ending = new CaseEndingChecker();
        Path storage = temp.resolve("certificates");
        attestor = open(() -> ending);
        TreeHead one = append("a");
        ending.addStatement("followed", one);
        attestor.attest(one, log);
        CaseCertificateNote first = attestor.certificates().find("../../case").orElseThrow();
        assertThat(first.isSignedBy(attestor.verifierKey())).isTrue();
        assertThat(first.head()).isEqualTo(one);
        assertThat(StoredCertificates.readAll(storage)).hasSize(1);

        ConformanceAttestor again = open(() -> ending);
        TreeHead two = append("b");
        ending.addStatement("followed", two);
        again.attest(two, log);
        assertThat(again.certificates().find("../../case").orElseThrow().at())
                .as("since when it holds stays")
                .isEqualTo(first.at());

        TreeHead three = append("c");
        ending.addStatement("deviated", three);
        again.attest(three, log);
        assertThat(again.certificates().find("../../case").orElseThrow().head()).isEqualTo(three);

        StoredCertificates.replace(storage, "deviated", "followed");
        assertThat(again.certificates().find("../../case"))
                .as("altered on the disk")
                .isEmpty();
    }

    /** A case is replayed for its certificate too, and the result may contradict the stored state. */
    @Test
    void alteredStateIsRebuiltBeforeSigning() {
        List<RuntimeException> contradictions = new ArrayList<>(
                Collections.nCopies(3, new CheckerStateStore.StateMismatchException("a case is another")));
        attestor = open(() -> new ConformanceChecker() {
            @Override
            public List<ConformanceFinding> check(long leaf, byte[] record) {
                checked.add(leaf);
                return List.of();
            }

            @Override
            public List<CaseStatement> pollEndedCases(String origin, TreeHead head) {
                if (!contradictions.isEmpty()) {
                    throw contradictions.removeFirst();
                }
                return List.of();
            }
        });
        TreeHead head = append("a", "b");
        for (int seconds : new int[] {10, 20, 40}) { // the backoff grows, although every read succeeded
            assertThatThrownBy(() -> attestor.attest(head, log))
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("saved checker state")
                    .hasMessageContaining("a case is another")
                    .hasMessageContaining(now.plusSeconds(seconds).toString());
            assertThat(attestor.latestStatement()).isEmpty();
            now = now.plusSeconds(seconds);
        }
        checked.clear();
        attestor.attest(head, log);
        assertThat(checked).containsExactly(0L, 1L);
        assertThat(attestor.latestStatement().orElseThrow().head()).isEqualTo(head);
    }
}
