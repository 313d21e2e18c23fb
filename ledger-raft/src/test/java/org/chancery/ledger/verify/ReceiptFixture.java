package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.chancery.audit.CaseProofVerifier;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;

/** A log of up to a few hundred records, with its key, that issues real receipts. */
public final class ReceiptFixture implements AutoCloseable {

    public static final String ORIGIN = "chancery.example/main";
    public static final Instant SIGNED = Instant.parse("2026-11-24T01:02:03.456Z");

    public static final FakeCosigner WITNESS = new FakeCosigner("fixture.example/witness");

    public final LogSigningKeys key;
    public final LogStore store;

    public ReceiptFixture(Path directory, int records) {
        key = LogSigningKeys.open(directory.resolve("log.p12"), ORIGIN);
        store = LogStore.open(directory.resolve("store"));
        for (int i = 0; i < records; i++) {
            byte[] record = record(i).getBytes(StandardCharsets.UTF_8);
            store.append(new UUID(7, i), 3, i, record, new byte[] {1, 2, 3});
        }
    }

    public static String record(int i) {
        return "{\"case\":\"c-" + i % 17 + "\",\"kind\":\"business\",\"note\":\"设立登记\",\"term\":3,\"v\":1}";
    }

    public Checkpoint checkpoint(long size) {
        return key.sign(new TreeHead(size, store.root(size)), SIGNED);
    }

    /** Returns the record's receipt under the latest checkpoint. */
    public byte[] receipt(long index) {
        return receipt(index, checkpoint(store.head().size()));
    }

    public byte[] receipt(long index, Checkpoint checkpoint) {
        return ReceiptFactory.of(store, index, checkpoint).text().getBytes(StandardCharsets.UTF_8);
    }

    public ReceiptVerifier verifier() {
        return new ReceiptVerifier(List.of(key.verifierKey()));
    }

    public CaseProofVerifier caseVerifier() {
        return new CaseProofVerifier(verifier());
    }

    @Override
    public void close() {
        store.close();
    }
}
