package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.audit.CaseVerdict;
import org.chancery.audit.ProofPageData;
import org.chancery.audit.VerifyCommand;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.CommittedValue.Disclosure;
import org.chancery.ledger.CommittedValue.PersonalField;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.Salt;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.proof.ReceiptContents;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that committed values can be disclosed or withheld, but not changed, added or omitted, and that a later status
 * revokes a receipt.
 */
class ReceiptValuesTest {

    /** Computed independently with Python: HMAC-SHA-256 over "EST-1", 0, "id", 0, "650102". */
    private static final String COMMITMENT = "Rri6VQgYnpTTlylWSYZ9UdVWUOZwD0wBvJx0nCGTzJQ";

    @TempDir
    private Path directory;

    private ReceiptFixture log;
    private List<CommittedValue> values;
    private Receipt receipt;

    @BeforeEach
    void submitCase() {
        log = new ReceiptFixture(directory, 5);
        Salt salt = new Salt("0123456789abcdef".getBytes(StandardCharsets.UTF_8));
        values = List.of(
                new CommittedValue(
                        0,
                        "id",
                        Optional.of(new Disclosure(
                                salt, COMMITMENT, Optional.of(new PersonalField("EST-1", salt, "650102"))))),
                new CommittedValue(
                        2, "capital", Optional.of(new Disclosure(salt, "string:1000000.00", Optional.empty()))),
                new CommittedValue(
                        2, "name", Optional.of(new Disclosure(salt, "string:云杉 \"<b>\"\n", Optional.empty()))),
                new CommittedValue(
                        2, "scope", Optional.of(new Disclosure(salt, "string:[\"software\"]", Optional.empty()))));
        receipt = append(record("OPEN", commitments(values)), values);
    }

    @AfterEach
    void close() {
        log.close();
    }

    private static String commitments(List<CommittedValue> values) {
        return "{" + commitmentsJson(values.subList(0, 1))
                + ",\"type\":\"entered\"},{\"element\":\"start\",\"type\":\"passed\"},{"
                + commitmentsJson(values.subList(1, 4)) + ",\"type\":\"variable\"},";
    }

    private static String commitmentsJson(List<CommittedValue> values) {
        return values.stream()
                .map(value -> "\"" + value.name() + "\":\""
                        + hash(value.name(), value.opened().orElseThrow()) + "\"")
                .collect(Collectors.joining(",", "\"set\":{", "}"));
    }

    private static String hash(String name, Disclosure disclosure) {
        MessageDigest digest = MerkleHasher.sha256();
        digest.update(disclosure.salt().bytes());
        digest.update((name + "\0" + disclosure.value()).getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(digest.digest());
    }

    private static String record(String status, String before) {
        return "{\"case\":\"c1\",\"time\":\"2026-11-24T01:00:00Z\",\"transitions\":[" + before
                + "{\"facts\":{\"status\":\"" + status + "\"},\"type\":\"status\"}],\"v\":2}";
    }

    private Receipt append(String record, List<CommittedValue> disclosed) {
        LogStore store = log.store;
        long index = store.head().size();
        store.append(new java.util.UUID(8, index), 3, index, record.getBytes(StandardCharsets.UTF_8), new byte[] {1});
        return ReceiptContents.withValues(
                ReceiptFactory.of(store, index, log.checkpoint(store.head().size())), disclosed);
    }

    private ReceiptVerdict verify(String text) {
        return log.caseVerifier().verify(text.getBytes(StandardCharsets.UTF_8));
    }

    private ReceiptVerdict verifyWithValues(UnaryOperator<List<CommittedValue>> change) {
        return verify(ReceiptContents.withValues(receipt, change.apply(new ArrayList<>(values)))
                .text());
    }

    @Test
    void receiptIsValidWithAllSomeOrNoValuesDisclosed() {
        assertThat(verify(receipt.text()))
                .isInstanceOfSatisfying(
                        ReceiptVerdict.Valid.class,
                        valid -> assertThat(valid.values()).hasSize(4));
        for (int hidden = 0; hidden < values.size(); hidden++) {
            int at = hidden;
            assertThat(verifyWithValues(list -> {
                        list.set(at, list.get(at).withheld());
                        return list;
                    }))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
        }
        assertThat(verifyWithValues(list -> List.of())).isInstanceOf(ReceiptVerdict.Valid.class);
    }

    @Test
    void alteredFieldIsIdentified() {
        String text = receipt.text();
        assertThat(verify(text.replace("string:1000000.00", "string:9000000.00")))
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD, "capital"));
        assertThat(verify(text.replace("650102", "650103")))
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD, "id"));
        assertThat(verifyWithValues(list -> {
                    list.remove(2);
                    return list;
                }))
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD_MISSING, "name"));
        assertThat(verifyWithValues(list -> list.subList(0, 1)))
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD_MISSING, "capital"));
        assertThat(verifyWithValues(list -> {
                    list.add(list.get(3));
                    return list;
                }))
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD_ADDED, "scope"));
        CommittedValue other = new CommittedValue(
                2,
                "capital",
                Optional.of(new Disclosure(new Salt(new byte[16]), "string:1000000.00", Optional.empty())));
        assertThat(verifyWithValues(list -> {
                    list.set(1, other);
                    return list;
                }))
                .as("another salt")
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD, "capital"));
    }

    @Test
    void recordThatCommitsToNothingShowsNothing() {
        Receipt bare = ReceiptFactory.of(log.store, 1, log.checkpoint(6));
        assertThat(verify(ReceiptContents.withValues(bare, values.subList(0, 1)).text()))
                .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD_ADDED, "id"));
    }

    @Test
    void anyChangedByteOfAValueIsRejected() {
        byte[] bytes = receipt.text().getBytes(StandardCharsets.UTF_8);
        int end = receipt.text().indexOf("c2sp.org");
        int tried = 0;
        for (int at = receipt.text().indexOf("{\"name\":\"id"); at < end; at++) {
            for (int bit = 0; bit < 8; bit++, tried++) {
                byte[] changed = bytes.clone();
                changed[at] ^= (byte) (1 << bit);
                assertThat(log.caseVerifier().verify(changed))
                        .as("byte " + at + " bit " + bit)
                        .isNotInstanceOf(ReceiptVerdict.Valid.class);
            }
        }
        assertThat(tried).isGreaterThan(3_000);
    }

    @Test
    void commandPrintsReadableValues() throws IOException {
        Files.writeString(directory.resolve("r.receipt"), receipt.text());
        String key = log.key.verifierKey().text();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        VerifyCommand command = new VerifyCommand(Locale.ENGLISH, print, print);
        assertThat(command.run(
                        directory, ReceiptFixture.WITNESS.cosignFiles(directory, List.of("r.receipt", "--key", key))))
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("  id: 650102\n  capital: 1,000,000.00\n  name: 云杉 \"<b>\" \n  scope: software\n")
                .doesNotContain("string:");
        assertThat(command.run(directory, List.of("r.receipt", "--key", key, "--zone", "Moon")))
                .isEqualTo(2);
        assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("This is not a time zone: Moon\n");
    }

    @Test
    void oneValueHasOneForm() {
        for (String[] forms : new String[][] {
            {"{\"name\":\"id", "{ \"name\":\"id"},
            {"\\\"<b>", "\\u0022<b>"},
            {"\"transition\":2", "\"transition\":2.0"},
            {"云", "\\u4e91"}
        }) {
            assertThat(receipt.text()).contains(forms[0]);
            assertThat(verify(receipt.text().replace(forms[0], forms[1])))
                    .as(forms[1])
                    .isInstanceOf(ReceiptVerdict.Malformed.class);
        }
    }

    @Test
    void caseOrATextWithTheSeparatorInItIsRejected() {
        assertThat(receipt.text()).contains("\"case\":\"EST-1\"", "\"text\":\"650102\"");
        for (String[] forms : new String[][] {
            {"\"case\":\"EST-1\"", "\"case\":\"EST-1\\u0000x\""}, {"\"text\":\"650102\"", "\"text\":\"\\u0000650102\""}
        }) {
            assertThat(verify(receipt.text().replace(forms[0], forms[1])))
                    .as(forms[1])
                    .isInstanceOf(ReceiptVerdict.Malformed.class);
        }
    }

    @Test
    void invalidSignatureOfAKnownKeyInvalidatesEvenAValidOne() {
        LogSigningKeys other = LogSigningKeys.open(directory.resolve("other.p12"), "other.example/log");
        String note = other.sign(log.store.head(), java.time.Instant.parse("2026-11-24T01:02:03Z"))
                .note();
        byte[] both = (receipt.text() + note.substring(note.indexOf("\n\n") + 2)).getBytes(StandardCharsets.UTF_8);
        assertThat(log.caseVerifier().verify(both)).as("a stranger's line").isInstanceOf(ReceiptVerdict.Valid.class);
        for (List<VerifierKey> known : List.of(
                List.of(log.key.verifierKey(), other.verifierKey()),
                List.of(other.verifierKey(), log.key.verifierKey()))) {
            assertThat(new ReceiptVerifier(known).verify(both))
                    .isEqualTo(new ReceiptVerdict.Altered(ReceiptVerdict.Part.CHECKPOINT));
        }
    }

    @Test
    void laterStatusOfTheSameCaseRevokesAnEarlierOneDoesNot() {
        Receipt later = append(record("GRANTED", ""), List.of());
        ReceiptVerdict.Valid first = (ReceiptVerdict.Valid) verify(receipt.text());
        ReceiptVerdict.Valid second = (ReceiptVerdict.Valid) verify(later.text());
        byte[] bytes = receipt.text().getBytes(StandardCharsets.UTF_8);
        assertThat(log.caseVerifier().verify(bytes, List.of(second)))
                .isEqualTo(
                        new CaseVerdict.Revoked(first, "GRANTED", java.time.Instant.parse("2026-11-24T01:00:00Z"), 6));
        assertThat(log.caseVerifier().verify(later.text().getBytes(StandardCharsets.UTF_8), List.of(first)))
                .isEqualTo(second);
        Receipt same = append(record("OPEN", ""), List.of());
        assertThat(log.caseVerifier().verify(bytes, List.of((ReceiptVerdict.Valid) verify(same.text()), second)))
                .as("the newest counts")
                .isEqualTo(first);
        Receipt foreign = append(record("REFUSED", "").replace("c1", "c2"), List.of());
        assertThat(log.caseVerifier().verify(bytes, List.of((ReceiptVerdict.Valid) verify(foreign.text()))))
                .isEqualTo(first);
    }

    @Test
    void recordOfSeveralCasesRevokesWhatItStatesOfEach() {
        byte[] bytes = receipt.text().getBytes(StandardCharsets.UTF_8);
        ReceiptVerdict.Valid first = (ReceiptVerdict.Valid) verify(receipt.text());
        Receipt both = append(twoCaseRecord("c1", "REFUSED", "c2", "GRANTED"), List.of());
        assertThat(log.caseVerifier().verify(bytes, List.of((ReceiptVerdict.Valid) verify(both.text()))))
                .as("the case's own transition counts, not the last of the record")
                .isEqualTo(
                        new CaseVerdict.Revoked(first, "REFUSED", java.time.Instant.parse("2026-11-24T01:00:00Z"), 6));
        Receipt others = append(twoCaseRecord("c3", "REFUSED", "c2", "REFUSED"), List.of());
        ReceiptVerdict.Valid foreign = (ReceiptVerdict.Valid) verify(others.text());
        assertThat(log.caseVerifier().verify(bytes, List.of(foreign))).isEqualTo(first);
        assertThat(log.caseVerifier().verify(both.text().getBytes(StandardCharsets.UTF_8), List.of(foreign)))
                .as("one of its cases has another status by now")
                .isInstanceOfSatisfying(
                        CaseVerdict.Revoked.class,
                        revoked -> assertThat(revoked.byIndex()).isEqualTo(7));
    }

    /** A user with a proof page and a later receipt can pass the files in any order. */
    @Test
    void laterStatusRevokesThePageOfTheCaseWhateverTheOrderOfTheFiles() throws IOException {
        Receipt granted = append(record("GRANTED", ""), List.of());
        Receipt silent = append(record("OPEN", "").replace("\"status\"", "\"note\""), List.of());
        Receipt ofAnother = append(twoCaseRecord("c1", "GRANTED", "c2", "REFUSED"), List.of());
        Files.writeString(directory.resolve("case.html"), page(receipt, granted, silent, ofAnother));
        Files.writeString(directory.resolve("granted.receipt"), granted.text());
        Files.writeString(
                directory.resolve("others.receipt"),
                append(twoCaseRecord("c3", "OPEN", "c2", "GRANTED"), List.of()).text());
        assertThat(run("case.html")).startsWith("0 VALID");
        assertThat(run("case.html", "granted.receipt", "others.receipt"))
                .as("what became of other cases is nothing to this page")
                .startsWith("0 VALID");
        Files.writeString(
                directory.resolve("later.receipt"),
                append(record("WITHDRAWN", ""), List.of()).text());
        for (List<String> files : List.of(
                List.of("case.html", "later.receipt"),
                List.of("later.receipt", "case.html"),
                List.of("others.receipt", "later.receipt", "case.html"))) {
            assertThat(run(files.toArray(String[]::new)))
                    .as(files.toString())
                    .startsWith("1 REVOKED: the case's status became withdrawn")
                    .contains("File: case.html\n", "Entry 5 (from 0)");
        }
        assertThat(run("later.receipt", "granted.receipt"))
                .startsWith("1 REVOKED")
                .contains("File: granted.receipt\n");
        Files.writeString(directory.resolve("forged.receipt"), granted.text().replace("GRANTED", "REFUSED"));
        assertThat(run("later.receipt", "granted.receipt", "forged.receipt"))
                .startsWith("1 ALTERED")
                .contains("File: forged.receipt\n");
    }

    private String page(Receipt... receipts) {
        List<String> texts = Stream.of(receipts)
                .map(Receipt::text)
                .map(ReceiptFixture.WITNESS::cosignOnce)
                .toList();
        String key = log.key.verifierKey().text();
        return new ProofPageData(
                        "https://a.example/verify",
                        Optional.empty(),
                        key,
                        texts,
                        "",
                        new TreeMap<>(),
                        KeyHistory.NONE,
                        "Asia/Shanghai")
                .render();
    }

    /** Returns the exit code followed by the output. */
    private String run(String... files) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        List<String> arguments = new ArrayList<>(List.of(files));
        arguments.addAll(List.of("--key", log.key.verifierKey().text()));
        int code = new VerifyCommand(Locale.ENGLISH, print, print)
                .run(directory, ReceiptFixture.WITNESS.cosignFiles(directory, arguments));
        return code + " " + out.toString(StandardCharsets.UTF_8);
    }

    private static String twoCaseRecord(String one, String status, String other, String otherStatus) {
        return "{\"kind\":\"business\",\"time\":\"2026-11-24T01:00:00Z\",\"transitions\":[" + status(one, status) + ","
                + status(other, otherStatus) + "],\"v\":2}";
    }

    private static String status(String subject, String status) {
        return "{\"case\":\"" + subject + "\",\"facts\":{\"status\":\"" + status + "\"},\"type\":\"status\"}";
    }
}
