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
import org.chancery.audit.VerifyCommand;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.proof.NodeSigningKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the optional node signature on a record. An invalid one makes the receipt invalid. */
class NodeSignatureTest {

    private static final String RECORD = "{\"kind\":\"business\",\"node\":\"engine-1\",\"term\":3,\"v\":3}";

    @TempDir
    private Path directory;

    private String signedRecord(NodeSigningKey.Algorithm algorithm) {
        var signature =
                NodeSigningKey.fromFile(directory, "engine-1", algorithm).sign(utf8(RECORD));
        return RECORD.replace(
                "\"term\"",
                "\"signature\":{\"algorithm\":\"" + signature.get("algorithm") + "\",\"key\":\"" + signature.get("key")
                        + "\",\"value\":\"" + signature.get("value") + "\"},\"term\"");
    }

    /** Appends the record to a new log and writes its receipt to a file. */
    private Path writeReceipt(String record) throws Exception {
        Path file = directory.resolve(UUID.randomUUID() + ".receipt");
        LogSigningKeys key = LogSigningKeys.open(directory.resolve("log.p12"), ReceiptFixture.ORIGIN);
        Files.writeString(directory.resolve("log.vkey"), key.verifierKey().text());
        try (LogStore store = LogStore.open(directory.resolve("store " + UUID.randomUUID()))) {
            store.append(new UUID(1, 1), 3, 0, utf8(record), new byte[0]);
            return Files.writeString(
                    file,
                    ReceiptFactory.of(store, 0, key.sign(store.head(), ReceiptFixture.SIGNED))
                            .text());
        }
    }

    private ReceiptVerdict verify(String record) throws Exception {
        Path file = writeReceipt(record);
        VerifierKey key = VerifierKey.parse(Files.readString(directory.resolve("log.vkey")));
        return new ReceiptVerifier(List.of(key)).verify(Files.readAllBytes(file));
    }

    @ParameterizedTest
    @EnumSource
    void isCheckedWithEveryAlgorithm(NodeSigningKey.Algorithm algorithm) throws Exception {
        String record = signedRecord(algorithm);
        assertThat(verify(record)).isInstanceOf(ReceiptVerdict.Valid.class);
        assertThat(NodeSignature.findValid(record).map(NodeSignature::key).map(VerifierKey::text))
                .hasValue(NodeSigningKey.fromFile(directory, "engine-1", algorithm)
                        .text());
        ReceiptVerdict forged = new ReceiptVerdict.Altered(ReceiptVerdict.Part.NODE);
        assertThat(verify(record.replace("\"v\":3", "\"v\":4"))).isEqualTo(forged);
        assertThat(verify(record.replace("\"node\":\"engine-1\"", "\"node\":\"engine-2\"")))
                .isEqualTo(forged);
        assertThat(verify(record.replaceFirst("\"signature\":\\{[^}]+}", "\"signature\":{}")))
                .isEqualTo(forged);
    }

    @Test
    void unsignedRecordIsValid() throws Exception {
        assertThat(verify(RECORD)).isInstanceOf(ReceiptVerdict.Valid.class);
        assertThat(NodeSignature.findValid(RECORD)).isEmpty();
    }

    @Test
    void commandSaysWhichNodeSignedAndHow() throws Exception {
        assertThat(commandOutput(Locale.ENGLISH, signedRecord(NodeSigningKey.Algorithm.SM2)))
                .contains("recorded by node engine-1, signed with SM2 with SM3: engine-1+");
        assertThat(commandOutput(Locale.SIMPLIFIED_CHINESE, signedRecord(NodeSigningKey.Algorithm.P256)))
                .contains("由节点 engine-1 记录并签名（P-256 与 SHA-256）: engine-1+");
        assertThat(commandOutput(
                        Locale.ENGLISH,
                        signedRecord(NodeSigningKey.Algorithm.SM2).replace("\"v\":3", "\"v\":4")))
                .contains("the signature of the node that made the record is not valid");
    }

    private String commandOutput(Locale locale, String record) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        String file = writeReceipt(record).getFileName().toString();
        new VerifyCommand(locale, print, print)
                .run(directory, ReceiptFixture.WITNESS.cosignFiles(directory, List.of(file, "--key-file", "log.vkey")));
        return out.toString(StandardCharsets.UTF_8);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
