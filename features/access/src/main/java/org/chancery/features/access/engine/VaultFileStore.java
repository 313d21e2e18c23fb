package org.chancery.features.access.engine;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.ledger.Ledger;

/** Keeps a vault's files in the ledger only, as for a case's documents: in the private parts of {@code content-kept} records. */
record VaultFileStore(AccessContext context, VaultCipher cipher) {

    private static final int PART_BYTES = 1 << 20;
    private static final String PATH = "content";

    /** Returns the ids of the records. None has the command's id, so an interrupted command counts as not done. */
    List<UUID> write(byte[] file) {
        List<UUID> records = new ArrayList<>();
        for (int start = 0; start < file.length; start += PART_BYTES) {
            UUID record = UUID.randomUUID();
            byte[] part = cipher.encrypt(
                    record.toString(), Arrays.copyOfRange(file, start, Math.min(file.length, start + PART_BYTES)));
            CommandIdContext.runWith(
                    record,
                    () -> context.writeAnonymously(connection -> {
                        new VaultRepository(connection, cipher).countPart();
                        CaseEventRecorder.annotate(
                                connection,
                                new BusinessTransition("content-kept", context.now())
                                        .withPrivateValue(
                                                PATH, Base64.getEncoder().encodeToString(part)));
                    }));
            records.add(record);
        }
        return records;
    }

    byte[] read(List<UUID> records) {
        Ledger ledger = context.module().ledger();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (UUID record : records) {
            String part = ledger.find(record)
                    .map(committed -> ledger.leaf(committed.index()))
                    .map(leaf -> context.module()
                            .parse(leaf)
                            .withheld()
                            .apply(0)
                            .path(PATH)
                            .stringValue(null))
                    .orElseThrow(() -> new EngineException.Failed("the record " + record + " is missing", null));
            file.writeBytes(
                    cipher.decrypt(record.toString(), Base64.getDecoder().decode(part)));
        }
        return file.toByteArray();
    }
}
