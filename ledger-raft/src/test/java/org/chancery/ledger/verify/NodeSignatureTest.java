package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.chancery.ledger.NodeKey;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.Receipts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the optional node signature on a record. An invalid one makes the receipt invalid. */
class NodeSignatureTest {

    private static final String RECORD = "{\"kind\":\"business\",\"node\":\"engine-1\",\"term\":3,\"v\":3}";

    @TempDir
    private Path folder;

    private String signed(NodeKey.Algorithm algorithm) {
        var signature = NodeKey.inFile(folder, "engine-1", algorithm).sign(utf8(RECORD));
        return RECORD.replace(
                "\"term\"",
                "\"signature\":{\"algorithm\":\"" + signature.get("algorithm") + "\",\"key\":\"" + signature.get("key")
                        + "\",\"value\":\"" + signature.get("value") + "\"},\"term\"");
    }

    /** Appends the record to a new log and writes its receipt to a file. */
    private Path receipt(String record) throws Exception {
        Path file = folder.resolve(UUID.randomUUID() + ".receipt");
        LogKey key = LogKey.open(folder.resolve("log.p12"), ReceiptFixture.ORIGIN);
        Files.writeString(folder.resolve("log.vkey"), key.verifierKey().text());
        try (LogStore store = LogStore.open(folder.resolve("store " + UUID.randomUUID()))) {
            store.append(new UUID(1, 1), 3, 0, utf8(record), new byte[0]);
            return Files.writeString(
                    file,
                    Receipts.of(store, 0, key.sign(store.head(), ReceiptFixture.SIGNED))
                            .text());
        }
    }

    private Verdict verdict(String record) throws Exception {
        Path file = receipt(record);
        VerifierKey key = VerifierKey.parse(Files.readString(folder.resolve("log.vkey")));
        return new ReceiptVerifier(List.of(key)).verify(Files.readAllBytes(file));
    }

    @ParameterizedTest
    @EnumSource
    void itIsCheckedWithEveryAlgorithm(NodeKey.Algorithm algorithm) throws Exception {
        String record = signed(algorithm);
        assertThat(verdict(record)).isInstanceOf(Verdict.Valid.class);
        assertThat(NodeSignature.in(record).map(NodeSignature::key).map(VerifierKey::text))
                .hasValue(NodeKey.inFile(folder, "engine-1", algorithm).text());
        Verdict forged = new Verdict.Altered(Verdict.Part.NODE);
        assertThat(verdict(record.replace("\"v\":3", "\"v\":4"))).isEqualTo(forged);
        assertThat(verdict(record.replace("\"node\":\"engine-1\"", "\"node\":\"engine-2\"")))
                .isEqualTo(forged);
        assertThat(verdict(record.replaceFirst("\"signature\":\\{[^}]+}", "\"signature\":{}")))
                .isEqualTo(forged);
    }

    @Test
    void aRecordWithoutOneIsAsValidAsBefore() throws Exception {
        assertThat(verdict(RECORD)).isInstanceOf(Verdict.Valid.class);
        assertThat(NodeSignature.in(RECORD)).isEmpty();
    }

    @Test
    void theCommandSaysWhichNodeSignedAndHow() throws Exception {
        assertThat(said(Locale.ENGLISH, signed(NodeKey.Algorithm.SM2)))
                .contains("recorded by node engine-1, signed with SM2 with SM3: engine-1+");
        assertThat(said(Locale.SIMPLIFIED_CHINESE, signed(NodeKey.Algorithm.P256)))
                .contains("由节点 engine-1 记录并签名（P-256 与 SHA-256）: engine-1+");
        assertThat(said(Locale.ENGLISH, signed(NodeKey.Algorithm.SM2).replace("\"v\":3", "\"v\":4")))
                .contains("the signature of the node that made the record is not valid");
    }

    private String said(Locale locale, String record) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        String file = receipt(record).getFileName().toString();
        new VerifyCommand(locale, print, print).run(folder, List.of(file, "--key-file", "log.vkey"));
        return out.toString(StandardCharsets.UTF_8);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
