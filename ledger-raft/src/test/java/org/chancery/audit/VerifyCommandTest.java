package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.ledger.TextSanitizer;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.KeyChangeRecordFixture;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.ReceiptFixture;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifyCommandTest {

    @TempDir
    private Path directory;

    private ReceiptFixture log;
    private Path receipt;

    @BeforeEach
    void createReceipt() throws IOException {
        log = new ReceiptFixture(directory, 20);
        receipt = Files.write(directory.resolve("r.receipt"), log.receipt(7));
        Files.createDirectory(directory.resolve("data"));
        Files.writeString(
                directory.resolve("data/log.vkey"),
                "# main log\n\n" + log.key.verifierKey().text() + "\n");
    }

    @AfterEach
    void close() {
        log.close();
    }

    private record Output(int code, String out, String err) {}

    private Output run(Locale locale, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = new VerifyCommand(
                        locale,
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(directory, withTrust(arguments));
        return new Output(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Adds the key file and a witness policy, unless the test gives its own. */
    private List<String> withTrust(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        if (!all.contains("--key") && !all.contains("--key-file")) {
            all.addAll(List.of("--key-file", "data/log.vkey"));
        }
        return all.contains("--policy") ? all : ReceiptFixture.WITNESS.cosignFiles(directory, all);
    }

    @Test
    void receiptOfAnErasureReadsAsItsCertificate() throws IOException {
        String record = "{\"case\":\"c-1\",\"time\":\"2026-11-23T10:00:00Z\",\"transitions\":[{\"confirmedBy\":\"k-b\","
                + "\"erasure\":\"e-1\",\"ground\":\"COURT_ORDER\",\"keys\":[\"k-1\",\"k-2\"],\"pending\":[\"voter-3\"],"
                + "\"purged\":[\"voter-1\",\"voter-2\"],\"requestedBy\":\"k-a\",\"type\":\"erased\"}],\"v\":3}";
        log.store.append(new UUID(8, 1), 3, 20, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        Files.write(directory.resolve("e.receipt"), log.receipt(20));
        Output output = run(Locale.ENGLISH, "e.receipt");
        assertThat(output.code).isZero();
        assertThat(output.out)
                .startsWith("VALID")
                .contains(
                        "CERTIFICATE OF ERASURE: of the case c-1",
                        "2026-11-23T10:00:00Z",
                        "k-1, k-2",
                        "ordered by a court",
                        "Requested by k-a, confirmed by k-b",
                        "copies: voter-1, voter-2",
                        "slow: voter-3");
        assertThat(run(Locale.CHINA, "e.receipt").out).contains("删除证明", "法院或主管机关要求");
        assertThat(run(Locale.ENGLISH, "r.receipt").out).doesNotContain("ERASURE");

        byte[] forged = new String(Files.readAllBytes(directory.resolve("e.receipt")), StandardCharsets.UTF_8)
                .replace("\"k-2\"", "\"k-3\"")
                .getBytes(StandardCharsets.UTF_8);
        Files.write(directory.resolve("f.receipt"), forged);
        output = run(Locale.ENGLISH, "f.receipt");
        assertThat(output.code).isEqualTo(1);
        assertThat(output.out).doesNotContain("ERASURE");
    }

    @Test
    void bareHouseholdErasureReceiptDoesNotIdentifyTheHousehold() throws IOException {
        String record = "{\"time\":\"2026-11-23T10:00:00Z\",\"transitions\":[{\"confirmedBy\":\"k-b\","
                + "\"requestedBy\":\"k-a\",\"type\":\"subject-erased\"}],\"v\":3}";
        log.store.append(new UUID(8, 1), 3, 20, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        Files.write(directory.resolve("e.receipt"), log.receipt(20));
        assertThat(run(Locale.ENGLISH, "e.receipt").out)
                .contains("CERTIFICATE OF ERASURE: what a device", "does not say which", "in this erasure alone");
        assertThat(run(Locale.CHINA, "e.receipt").out).contains("删除证明：某设备");
    }

    @Test
    void entryErasureReceiptNamesTheRegister() throws IOException {
        String record = "{\"time\":\"2026-11-23T10:00:00Z\",\"transitions\":[{\"register\":\"parcels\","
                + "\"type\":\"subject-erased\"}],\"v\":3}";
        log.store.append(new UUID(8, 1), 3, 20, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        Files.write(directory.resolve("e.receipt"), log.receipt(20));
        assertThat(run(Locale.ENGLISH, "e.receipt").out).contains("CERTIFICATE OF ERASURE", "in the register parcels");
    }

    @Test
    void validReceiptSaysSoFirstAndShowsRecordAndProof() {
        Output output = run(Locale.ENGLISH, "r.receipt");
        assertThat(output.out)
                .startsWith("VALID as of 2026-11-24 01:02:03.456 UTC\n")
                .contains("as entry 7 (from 0) of 20")
                .contains("    \"note\": \"设立登记\",\n")
                .contains(log.key.verifierKey().text());
        assertThat(output.code).isZero();
        assertThat(run(Locale.SIMPLIFIED_CHINESE, "r.receipt").out).startsWith("有效：截至 2026-11-24");
        assertThat(run(Locale.FRENCH, "r.receipt").out).startsWith("VALID");
    }

    @Test
    void alteredReceiptAndAForeignSignerAreNotValid() throws IOException {
        byte[] altered = log.receipt(7);
        altered[30] ^= 1;
        Files.write(receipt, altered);
        Output output = run(Locale.ENGLISH, "r.receipt");
        assertThat(output.out).startsWith("ALTERED: ").doesNotContain("Record\n");
        assertThat(output.code).isOne();
        Files.write(receipt, log.receipt(7));
        String foreign = LogSigningKeys.open(directory.resolve("foreign.p12"), "other.example")
                .verifierKey()
                .text();
        output = run(Locale.ENGLISH, "r.receipt", "--key", foreign);
        assertThat(output.out).startsWith("UNKNOWN SIGNER chancery.example/main\n");
        assertThat(output.code).isOne();
        Files.writeString(receipt, "chancery receipt v1\n");
        output = run(Locale.ENGLISH, "r.receipt");
        assertThat(output.out).startsWith("NOT A RECEIPT: line 1: ");
        assertThat(output.code).isOne();
    }

    @Test
    void signatureOfAnotherAlgorithmCanBeRequired() throws IOException {
        LogSigningKeys both = log.key.withKey(LogSigningKeys.openAdditional(
                directory.resolve("sm2.p12"), ReceiptFixture.ORIGIN, SignatureAlgorithm.SM2));
        Files.write(
                directory.resolve("both.receipt"), log.receipt(7, both.sign(log.store.head(), ReceiptFixture.SIGNED)));
        assertThat(run(Locale.ENGLISH, "both.receipt", "--require", "sm2").out).startsWith("NOT SIGNED AS DEMANDED");
        Files.writeString(
                directory.resolve("data/log.vkey"),
                both.verifierKeys().stream().map(key -> key.text() + "\n").collect(Collectors.joining()));
        Output output = run(Locale.ENGLISH, "both.receipt", "--require", "sm2");
        assertThat(output.out)
                .startsWith("VALID")
                .contains("signed by (SM2 with SM3): ")
                .contains("signed by (Ed25519): ");
        assertThat(output.code).isZero();
        output = run(Locale.ENGLISH, "r.receipt", "--require", "sm2");
        assertThat(output.out).startsWith("NOT SIGNED AS DEMANDED").contains("sm2");
        assertThat(output.code).isOne();
        output = run(Locale.ENGLISH, "r.receipt", "--require", "rot13");
        assertThat(output.err).contains("'rot13'");
        assertThat(output.code).isEqualTo(2);
    }

    @Test
    void keyHistoryRevokesKeys() throws IOException {
        LogSigningKeys next = LogSigningKeys.open(directory.resolve("next.p12"), ReceiptFixture.ORIGIN);
        String record = "{\"kind\":\"log-key\",\"transitions\":["
                + new KeyEvent.Compromised(log.key.verifierKey(), ReceiptFixture.SIGNED).json() + "],\"v\":3}";
        log.store.append(new UUID(9, 9), 3, 20, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        byte[] keyReceipt = log.receipt(20, next.sign(log.store.head(), ReceiptFixture.SIGNED));
        Files.writeString(
                directory.resolve("log.keys"),
                new KeyHistory(List.of(
                                ReceiptFixture.WITNESS.cosignOnce(new String(keyReceipt, StandardCharsets.UTF_8))))
                        .text());
        Files.writeString(directory.resolve("data/log.vkey"), next.verifierKey().text() + "\n");
        Output output = run(Locale.ENGLISH, "r.receipt", "--keys", "log.keys");
        assertThat(output.out)
                .startsWith("SIGNED WITH A STOLEN KEY")
                .contains("2026-11-24 01:02:03.456 UTC")
                .contains(log.key.verifierKey().text());
        assertThat(output.code).isOne();
        assertThat(run(Locale.SIMPLIFIED_CHINESE, "r.receipt", "--keys", "log.keys").out)
                .startsWith("用被盗的密钥签名");
        assertThat(run(Locale.ENGLISH, "r.receipt").out).startsWith("UNKNOWN SIGNER");
        output = run(Locale.ENGLISH, "r.receipt", "--keys", "r.receipt");
        assertThat(output.err).contains("r.receipt").contains("line 1");
        assertThat(output.code).isEqualTo(2);
    }

    @Test
    void printsWhoAuthorisedAKeyChangeAndRejectsUnauthorisedOnes() throws IOException {
        LogSigningKeys next = LogSigningKeys.open(directory.resolve("next.p12"), ReceiptFixture.ORIGIN);
        FileSigningKey clerk = FileSigningKey.open(directory.resolve("clerk.p12"), "officer", "clerk.example");
        List<KeyEvent> added = List.of(new KeyEvent.Added(next.verifierKey(), log.key.verifierKey()));
        String record = KeyChangeRecordFixture.record(
                added, KeyChangeRecordFixture.approvals(ReceiptFixture.ORIGIN, added, clerk));
        log.store.append(new UUID(9, 9), 3, 20, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
        String keyReceipt = new String(log.receipt(20), StandardCharsets.UTF_8);
        Files.writeString(
                directory.resolve("log.keys"),
                new KeyHistory(List.of(ReceiptFixture.WITNESS.cosignOnce(keyReceipt))).text());
        Files.write(directory.resolve("n.receipt"), log.receipt(3, next.sign(log.store.head(), ReceiptFixture.SIGNED)));
        Files.writeString(
                directory.resolve("officers.vkey"),
                KeyChangeRecordFixture.key(clerk).text() + "\n");
        Output output = run(Locale.ENGLISH, "n.receipt", "--keys", "log.keys", "--officers", "officers.vkey");
        assertThat(output.code).as(output.out).isZero();
        assertThat(output.out)
                .contains("Entry 20: from then on it signs with "
                        + next.verifierKey().text())
                .contains("Ordered by clerk.example: these are officers you trust");
        output = run(Locale.ENGLISH, "n.receipt", "--keys", "log.keys");
        assertThat(output.code).isZero();
        assertThat(output.out)
                .contains("Ordered by clerk.example, according to the entry")
                .contains("--officers");

        Files.writeString(
                directory.resolve("officers.vkey"), log.key.verifierKey().text() + "\n");
        output = run(Locale.ENGLISH, "n.receipt", "--keys", "log.keys", "--officers", "officers.vkey");
        assertThat(output.code).isOne();
        assertThat(output.out)
                .startsWith("A KEY CHANGE THAT WAS NOT ORDERED: entry 20 (from 0)")
                .contains("NOT ORDERED: it takes 1 officers, and none did");
        output = run(Locale.SIMPLIFIED_CHINESE, "n.receipt", "--keys", "log.keys", "--officers", "officers.vkey");
        assertThat(output.out).startsWith("密钥变更未经授权：日志第 20 条记录（从 0 起）");
        output = run(Locale.ENGLISH, "n.receipt", "--keys", "log.keys", "--officers", "n.receipt");
        assertThat(output.err).contains("n.receipt").contains("line 1");
        assertThat(output.code).isEqualTo(2);
    }

    @Test
    void keysCanBeGivenDirectlyAndInAFile() throws IOException {
        Path keys = Files.move(directory.resolve("data/log.vkey"), directory.resolve("k"));
        assertThat(run(Locale.ENGLISH, "--key-file", keys.toString(), receipt.toString()).code)
                .isZero();
        assertThat(run(
                                Locale.ENGLISH,
                                "r.receipt",
                                "--key",
                                log.key.verifierKey().text())
                        .code)
                .isZero();
    }

    @Test
    void explainsWhyAFileCannotBeChecked() throws IOException {
        assertThat(run(Locale.ENGLISH))
                .satisfies(output -> assertThat(output.code).isEqualTo(2));
        assertThat(run(Locale.ENGLISH, "--wrong", "r.receipt").err)
                .contains("'--wrong'")
                .contains("Usage");
        assertThat(run(Locale.ENGLISH, "missing.receipt").err).contains("missing.receipt cannot be read");
        assertThat(run(Locale.ENGLISH, "r.receipt", "--key", "nonsense").err).contains("nonsense");
        Files.writeString(directory.resolve("data/log.vkey"), "# none");
        Output output = run(Locale.ENGLISH, "r.receipt");
        assertThat(output.err)
                .contains("no trusted key in")
                .contains("log.vkey")
                .contains("--key");
        assertThat(output.code).isEqualTo(2);
    }

    /** In the C locale, a Chinese file name becomes an invalid path. Exit code 1 would mean an invalid receipt. */
    @Test
    void unexpectedErrorPrintsOneSentenceAndNoVerdict() {
        for (String[] arguments : new String[][] {
            {"\0.receipt"},
            {"r.receipt", "\0.receipt"},
            {"r.receipt", "--policy", "\0"},
            {"r.receipt", "--findings", "\0"}
        }) {
            Output output = run(Locale.ENGLISH, arguments);
            assertThat(output.code).isEqualTo(2);
            assertThat(output.err).startsWith("No file can be called '\\u0000").hasLineCount(1);
            assertThat(output.out).isEmpty();
        }
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream broken = new PrintStream(new ByteArrayOutputStream()) {
            @Override
            public void println(String line) {
                throw new IllegalStateException("nobody expected this");
            }
        };
        int code = new VerifyCommand(Locale.ENGLISH, broken, new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(directory, withTrust("r.receipt"));
        assertThat(code).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("This could not be checked")
                .endsWith("nobody expected this\n")
                .hasLineCount(1);
    }

    @Test
    void terminalControlCharactersAreEscaped() {
        assertThat(TextSanitizer.sanitize("a\u001b[2Jb\u202ec\u0007")).isEqualTo("a\\u001b[2Jb\\u202ec\\u0007");
    }

    @Test
    void everySentenceIsThereInBothLanguages() {
        ResourceBundle english = ResourceBundle.getBundle(
                "org.chancery.audit.words",
                Locale.ROOT,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
        ResourceBundle chinese = ResourceBundle.getBundle("org.chancery.audit.words", Locale.CHINESE);
        assertThat(chinese.keySet()).isEqualTo(english.keySet());
        assertThat(Arrays.stream(FormatError.values()).map(flaw -> "flaw." + flaw))
                .allMatch(english::containsKey);
        assertThat(Arrays.stream(ReceiptVerdict.Part.values()).map(part -> "altered." + part))
                .allMatch(english::containsKey);
        for (String key : english.keySet()) {
            assertThat(chinese.getString(key)).as(key).isNotEqualTo(english.getString(key));
        }
    }
}
