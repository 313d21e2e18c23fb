package org.chancery.console.verify;

import static org.chancery.console.verify.CheckpointSignersFixture.utf8;

import java.nio.file.Path;
import java.util.Base64;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;

/**
 * Records forged by an attacker who has the log's key and colluding witnesses, but not the key of the node named in the
 * record.
 */
final class ForgedNodeSignatures {

    private final LogStore store;
    private final CheckpointSignersFixture signers;
    private final BiConsumer<String, String> sink;

    ForgedNodeSignatures(LogStore store, CheckpointSignersFixture signers, BiConsumer<String, String> sink) {
        this.store = store;
        this.signers = signers;
        this.sink = sink;
    }

    /**
     * @param directory the directory for a new log
     * @param record a record signed by its node
     * @param other another signed record
     */
    static void generate(
            Path directory,
            CheckpointSignersFixture signers,
            String record,
            String other,
            BiConsumer<String, String> sink) {
        try (LogStore store = LogStore.open(directory)) {
            new ForgedNodeSignatures(store, signers, sink).generateAll(record, other);
        }
    }

    private void generateAll(String record, String other) {
        String value = signatureValue(record);
        byte[] bytes = Base64.getDecoder().decode(value);
        for (int bit = 0; bit < bytes.length * 8; bit += 29) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            commit("bit " + bit, record.replace(value, Base64.getEncoder().encodeToString(flipped)));
        }
        commit("that of another record", record.replace(value, signatureValue(other)));
        commit("no value", record.replace(value, ""));
        commit("another time", record.replace("01:00:00Z", "02:00:00Z"));
        commit("another node", record.replace("\"node\":\"engine-1\"", "\"node\":\"engine-2\""));
        commit("another algorithm", record.replaceFirst("\"algorithm\":\"[^\"]+\"", "\"algorithm\":\"rot13\""));
        commit("spaces", record.replace("\"signature\":{", "\"signature\": {"));
        commit("no signature at all", record.replaceFirst("\"signature\":\\{[^}]+}", "\"signature\":null"));
        String signature = record.substring(record.indexOf("\"signature\""), record.indexOf("\"term\""));
        commit("within another member", record.replace("\"term\"", "\"t\":{" + signature + "\"x\":1},\"term\""));
    }

    private static String signatureValue(String record) {
        int at = record.indexOf("\"value\":\"", record.indexOf("\"signature\"")) + 9;
        return record.substring(at, record.indexOf('"', at));
    }

    private void commit(String name, String record) {
        long index = store.head().size();
        store.append(new UUID(8, index), 3, index, utf8(record), new byte[] {1});
        Checkpoint checkpoint = signers.checkpoint(store.head());
        sink.accept(
                "node's signature, " + name,
                ReceiptFactory.of(store, index, checkpoint).text());
    }
}
