package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.OFFICER;
import static org.chancery.engine.fixtures.TestActors.SECOND_OFFICER;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.chancery.audit.CaseProofVerifier;
import org.chancery.audit.CaseVerdict;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.h2.H2Directory;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.backup.BackupKeyFixture;
import org.chancery.ledger.raft.backup.LedgerBackup;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.KeepInFastTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests I6 on a real Raft group: two people in a case are erased, the others stay readable, and every proof still
 * verifies.
 */
@KeepInFastTier("I6: erased data is in no file of any voter")
class ErasureIT {

    private static final String LOG = "chancery.test/erasure";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final RetryingClient RETRY = new RetryingClient(TIMEOUT);

    @TempDir
    private Path directory;

    @TempDir
    private Path backups;

    private Path database() {
        return directory.resolve("engine/h2");
    }

    private Engine start(LedgerNode ledgerNode) {
        return EngineNode.start(
                new EngineConfig(
                        "engine-1",
                        new EngineConfig.Database.H2(database()),
                        Clock.systemUTC(),
                        List.of(LicenceBundles.withPersons()),
                        LicenceBundles.checks(),
                        true),
                ledgerNode.ledger(),
                ledgerNode.subjectKeys());
    }

    private static String submit(Engine engine) {
        Map<String, Object> form = new HashMap<>(LicenceBundles.application());
        form.put("holders", List.of(Map.of("name", "李云杉"), Map.of("name", "王胡杨"), Map.of("name", "陈思远")));
        form.put("plans", "奶制品");
        String number = RETRY.call(() -> engine.cases().start(FOUNDER, "licence", form, "a"));
        String task = engine.tasks().inbox(AMR_LI).getFirst().id();
        RETRY.complete(engine.tasks(), AMR_LI, task, Map.of("verdict", "grant", "reason", "符合"));
        return number;
    }

    /** Reads from the stopped node's database which subject's key encrypts each field. */
    private Map<String, String> subjectsByField(String number) throws Exception {
        Map<String, String> persons = new HashMap<>();
        try (Connection connection = DriverManager.getConnection(new H2Directory(database()).url(), "sa", "");
                PreparedStatement query =
                        connection.prepareStatement("select FIELD_, PERSON_ID_ from CH_FIELD where CASE_NUMBER_ = ?")) {
            query.setString(1, number);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    persons.put(rows.getString(1), rows.getString(2));
                }
            }
        }
        return persons;
    }

    private static Map<String, Field.State> states(Engine engine, String number) {
        return engine.cases().view(FOUNDER, number).fields().stream()
                .collect(Collectors.toMap(Field::name, Field::state));
    }

    private static void assertTwoSubjectsErased(LedgerNode ledgerNode, Engine engine, String number) throws Exception {
        assertThat(states(engine, number))
                .containsEntry("citizen", Field.State.ERASED)
                .containsEntry("holders[0]", Field.State.SHOWN)
                .containsEntry("holders[1]", Field.State.ERASED)
                .containsEntry("holders[2]", Field.State.SHOWN)
                .containsEntry("plans", Field.State.SHOWN)
                .containsEntry("reason", Field.State.SHOWN);
        AuditReport report = engine.audit(AUDITOR);
        assertThat(report.differences()).isEmpty();
        assertThat(report.erasedFields()).isEqualTo(2);

        CaseProofVerifier verifier =
                new CaseProofVerifier(new ReceiptVerifier(List.of(VerifierKey.parse(ledgerNode.verifierKey()))));
        for (long leaf : leaves(engine, number)) {
            String receipt = receipt(engine, number, leaf);
            assertThat(verifier.verify(receipt.getBytes(StandardCharsets.UTF_8)))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(receipt).doesNotContain("王胡杨", "650102199003074516");
        }
    }

    private static List<Long> leaves(Engine engine, String number) {
        List<Long> leaves = engine.cases().auditTrail(FOUNDER, number).stream()
                .map(CaseService.Step::leaf)
                .distinct()
                .toList();
        assertThat(leaves).hasSizeGreaterThan(1);
        return leaves;
    }

    /** Retries, because a receipt is available only once a signed checkpoint covers the leaf. */
    private static String receipt(Engine engine, String number, long leaf) throws InterruptedException {
        return retry(() -> engine.cases().receipt(FOUNDER, number, leaf).text());
    }

    private static String retry(Supplier<String> receipt) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return receipt.get();
            } catch (LedgerException.Unavailable notSigned) {
                if (System.nanoTime() > end) {
                    throw notSigned;
                }
                Thread.sleep(20);
            }
        }
    }

    /** Returns the subject ids for these fields, as a data officer sees them. */
    private static List<String> subjectIds(Engine engine, String number, List<String> fields) {
        return fields.stream()
                .map(field -> engine.erasures().dataSubjects(OFFICER, number).stream()
                        .filter(person -> person.fields().stream()
                                .anyMatch(one -> one.name().equals(field)))
                        .findFirst()
                        .orElseThrow()
                        .id())
                .toList();
    }

    /** Requests and confirms an erasure. A step whose response was lost is not executed twice. */
    private static String requestAndConfirm(Engine engine, String number, String person) {
        runOnce(() -> engine.erasures().request(OFFICER, number, person, LegalBasis.PERSON_REQUEST, true));
        String id = engine.erasures().list(OFFICER).stream()
                .filter(one -> one.person().equals(person))
                .findFirst()
                .orElseThrow()
                .id();
        runOnce(() -> engine.erasures().confirm(SECOND_OFFICER, id));
        return id;
    }

    private static void runOnce(Runnable action) {
        try {
            RETRY.run(action);
        } catch (EngineException.AlreadyDone taken) {
            // already done by an attempt whose response was lost
        }
    }

    /** Has two officers erase each subject, and waits until every voter has purged its copy of the keys. */
    private static void erase(Engine engine, String number, List<String> persons) throws InterruptedException {
        persons.forEach(person -> requestAndConfirm(engine, number, person));
        long end = System.nanoTime() + 2 * TIMEOUT.toNanos();
        while (!engine.erasures().list(OFFICER).stream()
                .allMatch(one -> one.state() == State.ERASED && one.pending().isEmpty())) {
            assertThat(System.nanoTime())
                    .as("time until every voter has purged")
                    .isLessThan(end);
            Thread.sleep(50);
        }
    }

    /** Creates a node backup and an online H2 backup, and unpacks them so that they can be searched. */
    private void backUp() throws Exception {
        BackupKeyFixture key = BackupKeyFixture.in(backups);
        LedgerBackup.create(
                LedgerNodeConfig.singleMachine(LOG, directory),
                backups.resolve("node"),
                key.recipient(),
                Optional.empty(),
                "");
        key.decryptAll(backups.resolve("node"));
        Path zip = backups.resolve("before.zip");
        try (Connection connection = DriverManager.getConnection(new H2Directory(database()).url(), "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("backup to '" + zip + "'");
        }
        for (Path file : filesOf(backups)) {
            if (file.toString().endsWith(".zip")) {
                unpack(file);
            }
        }
    }

    private void unpack(Path zip) throws IOException {
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Files.write(backups.resolve("unpacked-" + entry.getName().replace('/', '-')), in.readAllBytes());
            }
        }
    }

    private long countFilesWith(byte[] sought) throws IOException {
        String text = new String(sought, StandardCharsets.ISO_8859_1);
        long found = 0;
        for (Path root : List.of(directory, backups)) {
            for (Path file : filesOf(root)) {
                found += contains(file, text) ? 1 : 0;
            }
        }
        return found;
    }

    /** Retries if a file is replaced during the scan, since voters write continuously. */
    private static List<Path> filesOf(Path root) throws IOException {
        while (true) {
            try (Stream<Path> files = Files.walk(root)) {
                return files.filter(Files::isRegularFile).toList();
            } catch (UncheckedIOException e) {
                if (!(e.getCause() instanceof NoSuchFileException)) {
                    throw e;
                }
            }
        }
    }

    private static boolean contains(Path file, String text) throws IOException {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text);
        } catch (NoSuchFileException purgedJustNow) {
            return false;
        }
    }

    /** H2 stores a three-byte character without UTF-8's marker bits on the two continuation bytes. */
    private static byte[] toH2Encoding(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (bytes[i] & 0xC0) == 0x80 ? (byte) (bytes[i] & 0x3F) : bytes[i];
        }
        return bytes;
    }

    private void assertPlaintextOnDisk(String text, boolean expected) throws IOException {
        long found = countFilesWith(toH2Encoding(text));
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            found += countFilesWith(text.getBytes(charset));
        }
        assertThat(found > 0).as("files hold '" + text + "'").isEqualTo(expected);
    }

    private byte[] ciphertext(String number, String field) throws Exception {
        try (Connection connection = DriverManager.getConnection(new H2Directory(database()).url(), "sa", "");
                PreparedStatement query = connection.prepareStatement(
                        "select CIPHERTEXT_ from CH_FIELD where CASE_NUMBER_ = ? and FIELD_ = ?")) {
            query.setString(1, number);
            query.setString(2, field);
            try (ResultSet row = query.executeQuery()) {
                assertThat(row.next()).isTrue();
                return row.getBytes(1);
            }
        }
    }

    @Test
    void erasureRemovesPlaintextAndKeepsProofsValid() throws Exception {
        String number;
        List<String> erased;
        List<byte[]> keys = new ArrayList<>();
        List<byte[]> issued = new ArrayList<>();
        byte[] encrypted;
        try (LedgerNode ledgerNode = LedgerNode.start(LedgerNodeConfig.singleMachine(LOG, directory));
                Engine engine = start(ledgerNode)) {
            number = submit(engine);
            assertThat(states(engine, number)).doesNotContainValue(Field.State.ERASED);
            erased = subjectIds(engine, number, List.of("citizen", "holders[1]"));
            for (String person : erased) {
                keys.add(ledgerNode.subjectKeys().find(person).orElseThrow());
            }
            for (long leaf : leaves(engine, number)) {
                issued.add(receipt(engine, number, leaf).getBytes(StandardCharsets.UTF_8));
            }
            issued.add(RETRY.call(() -> engine.cases().proofPage(FOUNDER, number))
                    .html("https://permits.example/verify", ledgerNode.verifierKey(), ZoneOffset.UTC)
                    .getBytes(StandardCharsets.UTF_8));
            backUp();
            encrypted = ciphertext(number, "holders[1]");
            assertThat(countFilesWith(encrypted)).as("database and its backup").isGreaterThanOrEqualTo(1);
            for (byte[] key : keys) {
                assertThat(countFilesWith(key)).as("the search finds keys").isGreaterThanOrEqualTo(2);
            }
            assertPlaintextOnDisk("天山乳业", true); // a public value, to show that the search works
            erase(engine, number, erased);
            assertNoKeyOrPlaintextOnDisk(keys);
            assertTwoSubjectsErased(ledgerNode, engine, number);
        }
        Map<String, String> persons = subjectsByField(number);
        Files.delete(database().resolve("engine.mv.db"));
        try (LedgerNode ledgerNode = LedgerNode.start(LedgerNodeConfig.singleMachine(LOG, directory));
                Engine engine = start(ledgerNode)) {
            assertTwoSubjectsErased(ledgerNode, engine, number);
            assertNoKeyOrPlaintextOnDisk(keys);
            CaseProofVerifier verifier =
                    new CaseProofVerifier(new ReceiptVerifier(List.of(VerifierKey.parse(ledgerNode.verifierKey()))));
            assertThat(issued).hasSizeGreaterThan(2);
            for (byte[] file : issued) {
                assertThat(verifier.verify(file))
                        .isInstanceOfAny(ReceiptVerdict.Valid.class, CaseVerdict.ValidCase.class);
            }
        }
        assertThat(subjectsByField(number)).isEqualTo(persons);
        assertThat(countFilesWith(encrypted)).as("what is left is ciphertext").isGreaterThanOrEqualTo(1);
    }

    private void assertNoKeyOrPlaintextOnDisk(List<byte[]> keys) throws IOException {
        for (byte[] key : keys) {
            assertThat(countFilesWith(key)).isZero();
        }
        assertPlaintextOnDisk("王胡杨", false);
        assertPlaintextOnDisk("650102199003074516", false);
    }

    @Test
    void offlineVoterIsListedUntilItHasPurged() throws Exception {
        try (LedgerNode ledgerNode = LedgerNode.start(LedgerNodeConfig.singleMachine(LOG, directory));
                Engine engine = start(ledgerNode)) {
            String number = submit(engine);
            String person = subjectIds(engine, number, List.of("citizen")).getFirst();
            byte[] key = ledgerNode.subjectKeys().find(person).orElseThrow();
            ledgerNode.stop("voter-3");
            String id = requestAndConfirm(engine, number, person);
            assertThat(certificate(engine, id)).containsPattern("\"pending\":\\[[^]]*\"voter-3\"");
            ledgerNode.start("voter-3");
            erase(engine, number, List.of());
            assertThat(countFilesWith(key)).isZero();
            String certificate = certificate(engine, id);
            assertThat(certificate).contains("\"pending\":[]", "voter-3");
            CaseProofVerifier verifier =
                    new CaseProofVerifier(new ReceiptVerifier(List.of(VerifierKey.parse(ledgerNode.verifierKey()))));
            assertThat(verifier.verify(certificate.getBytes(StandardCharsets.UTF_8)))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
        }
    }

    private static String certificate(Engine engine, String id) throws InterruptedException {
        return retry(() -> engine.erasures().certificate(OFFICER, id).text());
    }
}
